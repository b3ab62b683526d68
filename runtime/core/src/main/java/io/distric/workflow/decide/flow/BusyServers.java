package io.distric.workflow.decide.flow;

import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Options;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailureVerdict;
import io.distric.workflow.decide.values.TimeOptions;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.state.queue.ConnectionHolds;
import io.distric.workflow.state.steps.Patience;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.TaskState;
import java.util.List;
import java.util.Objects;

/** Lets tasks wait for a server that is busy, see {@link Patience} and {@link ConnectionHolds}. */
final class BusyServers {

  private static final List<String> BUSY = List.of("http_429", "http_503");

  /** One answer must not stop a connection for long: its limit can concern only one resource. */
  private static final long HOLD_MILLIS_MAX = 60_000;

  private BusyServers() {}

  /**
   * Returns whether a failed attempt is repeated, and does not count for the option {@code retry}.
   */
  static boolean isFree(InstanceDraft instance, int ordinal, FailureVerdict verdict, String code) {
    TaskPolicy policy = instance.header().policy(ordinal);
    return BUSY.contains(code)
        && verdict.kind() == FailureVerdict.Kind.NOT_PROCESSED
        && instance.plan().has(EngineFeature.PATIENT_RETRIES)
        && !policy.retriesAutomatically()
        && policy.retry().attempts() > 1
        && !instance.node(ordinal).task().options().isSet(Options.AT_MOST_ONCE)
        && patience(instance, ordinal).isLeft();
  }

  static Patience patience(InstanceDraft instance, int ordinal) {
    return values(instance.task(ordinal)).patience();
  }

  /** Counts an attempt that {@link #isFree}, and returns the delay before the next one. */
  static long usePatience(InstanceDraft instance, int ordinal, long entropy) {
    TaskState task = instance.task(ordinal);
    long wait = TimeOptions.policy(instance, ordinal).busyWaitMillis(task.failures() + 1, entropy);
    Scheduling values = values(task);
    instance.step(ordinal).schedule(values.withPatience(values.patience().after(wait)));
    return wait;
  }

  /** Holds back all tasks of the connection of a task whose server has sent a delay. */
  static void holdConnection(InstanceDraft instance, int ordinal, long retryAfterMillis) {
    if (retryAfterMillis <= 0 || !instance.has(EngineFeature.CONNECTION_HOLDS)) {
      return;
    }
    String connection = instance.header().connection(ordinal, instance.task(ordinal));
    if (!connection.isEmpty()) {
      long until = instance.now() + Math.min(retryAfterMillis, HOLD_MILLIS_MAX);
      instance
          .decision()
          .change(instance.context().holds(), new ConnectionHolds.Hold(connection, until));
    }
  }

  /**
   * Lets the {@code start_timeout} of a ready task begin again at the end of the last hold of its
   * connection. Returns false if it has passed since then too.
   */
  static boolean extendsStart(InstanceDraft instance, int ordinal) {
    TaskState task = instance.task(ordinal);
    long end = instance.context().holds().end(instance.header().connection(ordinal, task));
    long due = end + values(task).startMillis();
    if (due <= instance.now()) {
      return false;
    }
    instance.step(ordinal).startBy(due);
    return true;
  }

  private static Scheduling values(TaskState task) {
    return Objects.requireNonNullElse(task.scheduling(), Scheduling.NONE);
  }
}

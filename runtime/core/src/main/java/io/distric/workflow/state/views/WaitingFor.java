package io.distric.workflow.state.views;

import io.distric.codec.JsonText;
import io.distric.command.Batch;
import io.distric.command.Pause;
import io.distric.command.PauseMark;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.StartRule;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the event for which a step or an instance waits, except for a free worker. */
public final class WaitingFor {

  private WaitingFor() {}

  /** Returns the pause for which an instance waits, else why it has not started, else null. */
  static @Nullable String instance(InstanceState state) {
    PauseMark pause = state.header.pause;
    return pause == null ? start(state) : pause.awaited();
  }

  /** Returns why an instance has not started; null if it has. */
  static @Nullable String start(InstanceState state) {
    StartRule rule = state.header.start;
    return switch (state.phase) {
      case DELAYED -> moreItems(state) + "its start at " + Instant.ofEpochMilli(rule.notBefore());
      case QUEUED, STARTING -> "other instances with the business key '" + rule.key() + "'";
      case MAIN, COMPENSATION, ON_FAILURE, SETTLING, HELD -> null;
    };
  }

  private static String moreItems(InstanceState state) {
    Batch batch = Batch.of(state.header.fields);
    return batch == null ? "" : "more items (" + batch.size() + " of " + batch.max() + "), or ";
  }

  /**
   * Returns the event, or null if the step does not wait or needs a worker.
   *
   * @param limits the limits for which tasks wait
   */
  static @Nullable String of(InstanceState instance, PlanNode node, LimitReasons limits) {
    TaskState task = instance.tasks.get(node.ordinal());
    if (task == null || task.stage() == TaskState.Stage.RESET) {
      return previous(instance, node);
    }
    PauseMark pause = instance.header.pause;
    if (pause != null && (task.isParked() || (pause.stopped() && isBetweenStarts(task)))) {
      return pause.stopped() || isCause(pause.cause(), node)
          ? pause.awaited()
          : "the end of a pause";
    }
    return switch (task.stage()) {
      case WAITING -> attempt(instance, node, task.mark());
      case PAUSED -> pause((PlanNode.Wait) node.work(), task.mark());
      case NESTED -> nested(instance, node, task);

      case READY -> limits.of(instance.header, node, task);
      case RUNNING, COMPLETED, FAILED, CANCELLED, SKIPPED, RESET -> null;
    };
  }

  private static String attempt(InstanceState instance, PlanNode node, long at) {
    Effect undone = instance.effects == null ? null : instance.effects.lastUndone(node.id());
    return undone != null && undone.request().activeUntil() == at
        ? "the time limit of '"
            + undone.step()
            + "' at "
            + time(at)
            + ", as its request may still take effect"
        : "the next attempt at " + time(at);
  }

  private static @Nullable String nested(InstanceState instance, PlanNode node, TaskState task) {
    NestedRuns runs = task.runs();
    if (node.work() instanceof PlanNode.Block block && runs != null && runs.open().isEmpty()) {
      return "the end of '" + instance.header.plan.node(block.owner()).id() + "'";
    }
    if (task.mark() == Long.MAX_VALUE) {
      return null;
    }
    // The other steps have a timer only to look for room, or to go on with the next log entry.
    return node.work() instanceof PlanNode.Repeat
        ? "the next round at " + time(task.mark())
        : "room in its partition";
  }

  private static boolean isBetweenStarts(TaskState task) {
    return task.stage() == TaskState.Stage.WAITING
        || (task.stage() == TaskState.Stage.NESTED && task.mark() != Long.MAX_VALUE);
  }

  /** The tasks of an instance can wait for different pauses, and its mark names only one. */
  private static boolean isCause(Pause.Target cause, PlanNode node) {
    return cause.kind() == Pause.Kind.CONNECTION
        ? node.task().references().connections().contains(cause.name())
        : cause.name().equals(node.task().type());
  }

  /** Returns the steps that wait for the steps before them, as a JSON list; null without any. */
  static @Nullable String laterSteps(InstanceState instance) {
    List<String> later = new ArrayList<>();
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      boolean isNew = task == null || task.stage() == TaskState.Stage.RESET;
      if (isNew
          && InstanceRecords.isListed(instance, node)
          && !openBefore(instance, node).isEmpty()) {
        later.add(node.id());
      }
    }
    return later.isEmpty() ? null : new JsonText(64).texts(later).toString();
  }

  private static List<String> openBefore(InstanceState instance, PlanNode node) {
    List<String> open = new ArrayList<>();
    for (int before : node.before()) {
      TaskState task = instance.tasks.get(before);
      if (task == null || !task.stage().ended()) {
        open.add("'" + instance.header.plan.node(before).id() + "'");
      }
    }
    return open;
  }

  private static String previous(InstanceState instance, PlanNode node) {
    List<String> open = openBefore(instance, node);
    if (!open.isEmpty()) {
      return "the end of " + String.join(", ", open);
    }
    PauseMark pause = instance.header.pause;
    String start = pause != null && pause.stopped() ? pause.awaited() : start(instance);
    return start == null ? "the end of the undo tasks" : start;
  }

  private static String pause(PlanNode.Wait wait, long until) {
    if (wait.signals().isEmpty()) {
      return time(until);
    }
    return "the " + wait.awaited() + (until == Long.MAX_VALUE ? "" : ", until " + time(until));
  }

  /** Rounds up to seconds, so that the time has not come before it is shown. */
  public static String time(long millis) {
    return Instant.ofEpochMilli(millis)
        .plus(Duration.ofMillis(999))
        .truncatedTo(ChronoUnit.SECONDS)
        .toString();
  }
}

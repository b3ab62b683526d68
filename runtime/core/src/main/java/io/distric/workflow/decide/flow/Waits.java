package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.values.ConditionChecks;
import io.distric.workflow.decide.values.TimeOptions;
import io.distric.workflow.decide.values.TimeOptions.Deadline;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.steps.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Starts the steps that wait for a signal or a time, and ends them when their time has passed. */
public final class Waits {

  /** Longer waits never end by themselves. */
  private static final Duration LENGTH_MAX = Duration.ofDays(3_650_000);

  /** Maximum size of the values in {@code show}, which each list of instances contains. */
  private static final int SHOWN_BYTES_MAX = 16 << 10;

  private Waits() {}

  static void start(InstanceDraft instance, PlanNode node, PlanNode.Wait work) {
    int ordinal = node.ordinal();
    Deadline end = deadline(instance, node, work, instance.now());
    instance.step(ordinal).beginWait(end.time());
    Event.Failure failure = end.failure();
    if (failure == null && !work.signals().isEmpty() && instance.has(EngineFeature.NAMED_WAITS)) {
      failure = open(instance, node, shown(instance, work));
    }
    if (failure != null) {
      instance.step(ordinal).failLater(failure);
      return;
    }
    SignalWork.waitBegins(instance, ordinal);
    if (!work.signals().isEmpty()) {
      instance.follow(new FollowUp.TakeSignal(instance.id(), ordinal));
    }
  }

  /** Gives a moved wait a new id if it shows other values. Returns why it cannot, or null. */
  public static Event.@Nullable Failure showAgain(
      InstanceDraft moved, PlanNode node, PlanNode.Wait work) {
    Event.Failure invalid =
        work.show() == null ? null : ConditionChecks.refusal(moved, node.values());
    if (invalid != null) {
      return invalid;
    }
    byte[] shown = shown(moved, work);
    return Arrays.equals(shown, moved.task(node.ordinal()).shown())
        ? null
        : open(moved, node, shown);
  }

  private static byte @Nullable [] shown(InstanceDraft instance, PlanNode.Wait work) {
    return work.show() == null ? null : work.show().bind(instance.scope());
  }

  private static Event.@Nullable Failure open(
      InstanceDraft instance, PlanNode node, byte @Nullable [] shown) {
    if (shown != null && shown.length > SHOWN_BYTES_MAX) {
      return new Event.Failure(
          PlanNode.Wait.SHOW_TOO_LARGE,
          String.format(
              Locale.ROOT,
              "'show' of '%s' has %d bytes, but can have %d; show fewer or shorter values",
              node.id(),
              shown.length,
              SHOWN_BYTES_MAX));
    }
    instance.step(node).open(shown == null ? null : instance.counted(shown));
    return null;
  }

  /** Computes the end of a wait that has begun at {@code start}. It is not before the start. */
  public static Deadline deadline(
      InstanceDraft instance, PlanNode node, PlanNode.Wait work, long start) {
    long time =
        work.timeoutMillis() == Long.MAX_VALUE ? Long.MAX_VALUE : start + work.timeoutMillis();
    if (work.length() != null) {
      return switch (timeOrSame(instance, work.length().evaluate(instance.scope()))) {
        case Value.Length(Duration length) -> new Deadline(end(start, length), null);
        case Value.Time(Instant end) -> new Deadline(end(start, end), null);
        case Value _ ->
            noTime(time, "'" + node.id() + "' needs a duration such as 10m, or a timestamp");
      };
    }
    if (work.timeout() != null) {
      Value value = timeOrSame(instance, work.timeout().evaluate(instance.scope()));
      if (!(value instanceof Value.Length(Duration length))) {
        return noTime(
            time, TimeOptions.needs(instance, "timeout", node.id(), TimeOptions.DURATION, value));
      }
      time = end(start, length);
    }
    if (work.until() != null) {
      Value value = timeOrSame(instance, work.until().evaluate(instance.scope()));
      if (!(value instanceof Value.Time(Instant end))) {
        return noTime(time, TimeOptions.needs(instance, "until", node.id(), "a timestamp", value));
      }
      time = Math.min(time, end(start, end));
    }
    return new Deadline(time, null);
  }

  private static Deadline noTime(long time, String message) {
    return new Deadline(time, new Event.Failure(PlanNode.Wait.NO_TIME, message));
  }

  private static long end(long start, Instant end) {
    return end(start, Duration.between(Instant.ofEpochMilli(start), end));
  }

  /** Inputs and results are JSON, in which timestamps and durations are texts. */
  private static Value timeOrSame(InstanceDraft instance, Value value) {
    return instance.has(EngineFeature.WAIT_FOR_TEXT) && value instanceof Value.Text(var text)
        ? Times.instant(text).<Value>map(Value.Time::new).orElse(Functions.durationOrSame(value))
        : value;
  }

  private static long end(long now, Duration length) {
    if (length.compareTo(LENGTH_MAX) > 0) {
      return Long.MAX_VALUE;
    }
    return length.isNegative() ? now : now + length.toMillis();
  }

  /** Extends the time-out of a wait for a signal by the time of a pause. Ignores other steps. */
  public static void extend(InstanceDraft instance, PlanNode node, long millis) {
    TaskState task = instance.task(node.ordinal());
    if (task.stage() == TaskState.Stage.PAUSED && node.work() instanceof PlanNode.Wait wait) {
      instance.step(node).extendWait(extended(instance, wait, task.mark(), millis), millis);
    }
  }

  /** Returns the end of a wait after a pause. Only a time-out is extended, and only up to until. */
  public static long extended(InstanceDraft instance, PlanNode.Wait wait, long end, long millis) {
    if (wait.signals().isEmpty() || end == Long.MAX_VALUE) {
      return end;
    }
    return wait.until() != null
            && timeOrSame(instance, wait.until().evaluate(instance.scope()))
                instanceof Value.Time(Instant until)
        ? Math.min(end + millis, end(end, until))
        : end + millis;
  }

  /** Returns the time after which a signal is too late for a wait. */
  public static Instant lastArrival(InstanceDraft instance, PlanNode.Wait wait) {
    return wait.until() != null
            && instance.plan().has(EngineFeature.TIMELY_SIGNALS)
            && timeOrSame(instance, wait.until().evaluate(instance.scope()))
                instanceof Value.Time(Instant until)
        ? until
        : Instant.MAX;
  }

  /** Ends a wait whose time has passed. */
  static void timeOut(InstanceDraft instance, int ordinal, PlanNode.Wait work) {
    if (work.signals().isEmpty()) {
      Flow.completed(instance, ordinal, InstanceDraft.NOTHING);
      return;
    }
    Flow.failed(
        instance,
        ordinal,
        new Event.Failure(
            Causes.TIMEOUT, work.awaited() + " did not arrive " + limit(instance, ordinal, work)));
  }

  private static String limit(InstanceDraft instance, int ordinal, PlanNode.Wait work) {
    TaskState task = instance.task(ordinal);
    if (work.until() != null) {
      return "by " + Instant.ofEpochMilli(task.mark());
    }
    Duration limit =
        Duration.ofMillis(
            work.timeout() == null ? work.timeoutMillis() : task.mark() - task.startedAt());
    String time =
        instance.has(EngineFeature.DURATIONS_AS_IN_RULES) ? Times.spell(limit) : limit.toString();
    return "within " + time;
  }
}

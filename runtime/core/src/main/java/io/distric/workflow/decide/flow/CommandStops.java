package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.TaskState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a command that keeps stopping its own worker, for example by a reboot. */
final class CommandStops {

  private static final int STOPS_MAX = 3;

  /** A later stop has probably another cause. */
  private static final Duration AFTER_START_MAX = Duration.ofMinutes(10);

  /** Workers can take turns, so a task remembers this number of stops. */
  private static final int KEPT_MAX = 64;

  private CommandStops() {}

  /** Counts the stop that has ended a running attempt. Returns null unless the task has to fail. */
  static Event.@Nullable Failure count(InstanceDraft instance, int ordinal) {
    TaskState task = instance.task(ordinal);
    String worker = Objects.requireNonNull(task.worker()).worker();
    long hash = Mix.mix(0, worker);
    Scheduling values = Objects.requireNonNullElse(task.scheduling(), Scheduling.NONE);
    List<Long> stops =
        instance.now() - task.startedAt() > AFTER_START_MAX.toMillis()
            ? values.stops().stream().filter(it -> it != hash).toList()
            : Stream.concat(Stream.of(hash), values.stops().stream()).limit(KEPT_MAX).toList();
    instance.step(ordinal).schedule(values.withStops(stops));
    int times = Collections.frequency(stops, hash);
    String stopped = "worker '" + worker + "' has stopped ";
    if (times < STOPS_MAX) {
      instance
          .step(ordinal)
          .keepAttempt(
              new Event.Failure(Causes.WORKER_LOST, stopped + "during attempt " + task.attempt()));
      return null;
    }
    return new Event.Failure(
        Causes.WORKER_LOST,
        stopped
            + times
            + " times in a row within "
            + AFTER_START_MAX.toMinutes()
            + " minutes of the start of '"
            + instance.node(ordinal).task().type()
            + "', so the command probably restarts its worker or its host; let it exit before the"
            + " restart begins, or give the task the option at_most_once");
  }

  /** Ends the row of stops, because an attempt has ended by itself. */
  static void forget(InstanceDraft instance, int ordinal) {
    Scheduling values = instance.task(ordinal).scheduling();
    if (values != null && !values.stops().isEmpty()) {
      instance.step(ordinal).schedule(values.withStops(List.of()));
    }
  }
}

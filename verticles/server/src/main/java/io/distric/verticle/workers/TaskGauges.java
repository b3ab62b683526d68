package io.distric.verticle.workers;

import io.distric.telemetry.Metrics;
import io.distric.workflow.state.EngineGauges;
import io.distric.workflow.state.queue.PartnerUses;
import io.distric.workflow.state.steps.UnendedAttempt;
import io.distric.workflow.state.views.OldestTask;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The metrics of the tasks that a further worker could start, of the longest waits, and of the
 * attempts and hosts that hang. They have rows only for such tasks. One thread updates them.
 */
final class TaskGauges {

  /** An attempt hangs if it has not ended this long after the engine gave it up. */
  private static final long HANGS_MILLIS = 5000;

  /** Only the oldest attempts and the busiest hosts are named, because each gets a row. */
  private static final int NAMED_MAX = 10;

  private final GaugeRows startable;
  private final GaugeRows waiting;
  private final GaugeRows hanging;
  private final GaugeRows held;
  private final InstantSource clock;

  TaskGauges(MeterRegistry registry, InstantSource clock) {
    this.clock = clock;
    startable = new GaugeRows(Metrics.TASKS_STARTABLE, registry);
    waiting = new GaugeRows(Metrics.TASKS_WAITING, registry);
    hanging = new GaugeRows(Metrics.ATTEMPTS_HANGING, registry);
    held = new GaugeRows(Metrics.TASKS_HELD, registry);
  }

  void update(List<EngineGauges> partitions) {
    long millis = clock.millis();
    Map<Tags, Integer> tasks = new HashMap<>();
    for (EngineGauges state : partitions) {
      state
          .tasksByType()
          .keySet()
          .forEach(type -> tasks.putIfAbsent(Tags.of(Metrics.TYPE, type, "workers", "any"), 0));
      state
          .demands()
          .startable()
          .forEach(
              (demand, count) ->
                  tasks.merge(
                      Tags.of(
                          Metrics.TYPE,
                          demand.type(),
                          "workers",
                          demand.allows(Map.of()) ? "any" : "labelled"),
                      count,
                      Integer::sum));
    }
    startable.set(tasks);
    updateHeld(partitions);
    hanging.set(
        partitions.stream()
            .flatMap(state -> state.unended().values().stream())
            .filter(attempt -> !attempt.endsByTime() && millis - attempt.since() >= HANGS_MILLIS)
            .sorted(
                Comparator.comparingLong(UnendedAttempt::since).thenComparing(UnendedAttempt::id))
            .limit(NAMED_MAX)
            .collect(
                Collectors.toMap(
                    TaskGauges::tags, attempt -> (int) ((millis - attempt.since()) / 1000))));
  }

  private void updateHeld(List<EngineGauges> partitions) {
    Map<Tags, Integer> tasks = new HashMap<>();
    for (EngineGauges state : partitions) {
      state.demands().held().stream()
          .sorted(Comparator.comparingInt(PartnerUses.Held::running).reversed())
          .limit(NAMED_MAX)
          .forEach(
              it ->
                  tasks.merge(
                      Tags.of(Metrics.TYPE, it.partner().type(), "host", it.host())
                          .and("connection", it.partner().connection()),
                      it.waiting(),
                      Integer::sum));
    }
    held.set(tasks);
  }

  void updateWaits(List<OldestTask> oldest) {
    long millis = clock.millis();
    Map<Tags, Integer> seconds = new HashMap<>();
    for (OldestTask task : oldest) {
      seconds.merge(
          Tags.of(Metrics.TYPE, task.type(), "limited", Boolean.toString(task.isLimited())),
          Math.clamp((millis - task.since()) / 1000, 0, Integer.MAX_VALUE),
          Math::max);
    }
    waiting.set(seconds);
  }

  private static Tags tags(UnendedAttempt attempt) {
    return Tags.of("task", attempt.id().task().toString())
        .and("attempt", Integer.toString(attempt.id().attempt()))
        .and("workflow", attempt.workflow())
        .and("step", attempt.step())
        .and("worker", attempt.worker().worker());
  }
}

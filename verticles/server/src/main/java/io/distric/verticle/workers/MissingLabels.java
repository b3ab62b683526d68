package io.distric.verticle.workers;

import io.distric.api.TaskDemand;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the ready tasks that require labels which no worker has. The metric has a row only while
 * such tasks wait. One thread updates it.
 */
final class MissingLabels {

  /** Labels can be computed, so only this many get a row of their own. */
  private static final int NAMED_MAX = 20;

  private final ConnectedWorkers workers;
  private final GaugeRows gauge;

  MissingLabels(ConnectedWorkers workers, MeterRegistry registry) {
    this.workers = workers;
    this.gauge = new GaugeRows(Metrics.TASKS_LABELS_MISSING, registry);
  }

  /**
   * Compares the waiting tasks with the workers.
   *
   * @param waiting the number of tasks of each demand, in all partitions
   * @param nanos current time, by {@link System#nanoTime}
   */
  void update(Map<TaskDemand, Integer> waiting, long nanos) {
    Map<Tags, Integer> found = new HashMap<>();
    for (TaskDemand demand : workers.withMissingLabels(waiting.keySet(), nanos)) {
      Tags tags =
          Tags.of(Metrics.TYPE, demand.type(), "locality", String.valueOf(demand.locality()));
      boolean isNamed = found.size() < NAMED_MAX || found.containsKey(tags);
      found.merge(
          isNamed ? tags : tags.and("locality", "other require(…) options"),
          waiting.getOrDefault(demand, 0),
          Integer::sum);
    }
    gauge.set(found);
  }
}

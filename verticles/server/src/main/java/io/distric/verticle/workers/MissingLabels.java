package io.distric.verticle.workers;

import io.distric.api.TaskDemand;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the ready tasks that require labels which no worker has. The metric has a row only while
 * such tasks wait. One thread updates it.
 */
final class MissingLabels {

  private final ConnectedWorkers workers;
  private final MultiGauge gauge;
  private volatile Map<Tags, Integer> counts = Map.of();

  MissingLabels(ConnectedWorkers workers, MeterRegistry registry) {
    this.workers = workers;
    this.gauge = MultiGauge.builder(Metrics.TASKS_LABELS_MISSING).register(registry);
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
      found.merge(tags, waiting.getOrDefault(demand, 0), Integer::sum);
    }
    counts = found;
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (Tags tags : found.keySet()) {
      rows.add(MultiGauge.Row.of(tags, this, it -> it.counts.getOrDefault(tags, 0)));
    }
    gauge.register(rows);
  }
}

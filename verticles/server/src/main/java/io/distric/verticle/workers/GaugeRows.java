package io.distric.verticle.workers;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A gauge whose rows come and go. One thread sets them. */
final class GaugeRows {
  private final MultiGauge gauge;
  private volatile Map<Tags, Integer> values = Map.of();

  GaugeRows(String name, MeterRegistry registry) {
    gauge = MultiGauge.builder(name).register(registry);
  }

  void set(Map<Tags, Integer> latest) {
    values = latest;
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (Tags tags : latest.keySet()) {
      rows.add(MultiGauge.Row.of(tags, this, it -> it.values.getOrDefault(tags, 0)));
    }
    gauge.register(rows);
  }
}

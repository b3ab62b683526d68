package io.distric.vertx;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.Vertx;
import io.vertx.core.spi.metrics.MetricsProvider;
import io.vertx.micrometer.impl.AbstractMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The meters in the application's registry. Only this class needs Micrometer. Thread-safe. */
final class RegistryMeters implements Meters {

  private static final String PREFIX = "distric.worker.";

  private final MeterRegistry registry;
  private final Tags worker;
  private final Map<List<String>, Timer> timers = new ConcurrentHashMap<>();
  private final Map<List<Object>, Integer> values = new ConcurrentHashMap<>();
  private final List<Gauge> gauges = new CopyOnWriteArrayList<>();

  RegistryMeters(Vertx vertx, String workerName) {
    registry = registry(vertx);
    worker = Tags.of("worker", workerName);
  }

  private static MeterRegistry registry(Vertx vertx) {
    // BackendRegistries needs the name of the registry, which a verticle does not know.
    if (Meters.isPresent("io.vertx.micrometer.impl.AbstractMetrics")
        && vertx instanceof MetricsProvider provider
        && provider.getMetrics() instanceof AbstractMetrics metrics) {
      return metrics.registry();
    }
    return Metrics.globalRegistry;
  }

  @Override
  public void connected(int coordinators) {
    set("coordinators", worker, coordinators);
  }

  @Override
  public void load(String type, int running, int slots) {
    set("running", worker.and("type", type), running);
    set("slots", worker.and("type", type), slots);
  }

  private void set(String name, Tags tags, int value) {
    List<Object> key = List.of(name, tags);
    if (values.put(key, value) == null) {
      gauges.add(
          Gauge.builder(PREFIX + name, () -> values.getOrDefault(key, 0))
              .tags(tags)
              .register(registry));
    }
  }

  @Override
  public void attemptEnded(String type, String outcome, Duration time) {
    timers
        .computeIfAbsent(
            List.of(type, outcome),
            key -> registry.timer(PREFIX + "attempts", "type", type, "outcome", outcome))
        .record(time);
  }

  @Override
  public void close() {
    gauges.forEach(registry::remove);
    gauges.clear();
  }
}

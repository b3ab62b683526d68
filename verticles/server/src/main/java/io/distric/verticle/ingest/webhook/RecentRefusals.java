package io.distric.verticle.ingest.webhook;

import io.distric.endpoint.RefusalCause;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Thread-safe. Shows in a gauge which endpoints of a namespace have refused requests recently. It
 * has one entry for each declared endpoint and cause, and all servers of a node share it.
 */
public final class RecentRefusals {

  private final MeterRegistry registry;
  private final LongSupplier nanoTime;
  private final Map<Row, Long> lastAt = new ConcurrentHashMap<>();

  private record Row(String endpoint, RefusalCause cause) {}

  public RecentRefusals(MeterRegistry registry, LongSupplier nanoTime) {
    this.registry = registry;
    this.nanoTime = nanoTime;
  }

  void add(String endpoint, RefusalCause cause) {
    Row row = new Row(endpoint, cause);
    if (lastAt.put(row, nanoTime.getAsLong()) == null) {
      Gauge.builder(Metrics.ENDPOINT_REFUSING, () -> isRecent(row) ? 1 : 0)
          .tags(Metrics.ENDPOINT, endpoint, Metrics.REASON, cause.word())
          .register(registry);
    }
  }

  private boolean isRecent(Row row) {
    Long last = lastAt.get(row);
    return last != null && nanoTime.getAsLong() - last < RefusalCause.REPORTED_FOR.toNanos();
  }
}

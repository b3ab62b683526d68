package io.distric.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.LongSupplier;

/**
 * Shows the kinds of stored data of a log beside their limits.
 *
 * @param group name of the log
 */
public record StoredMeters(MeterRegistry registry, String group) {

  /**
   * Adds a kind of data. Any thread may call the two functions.
   *
   * @param setting name of its limit
   */
  public void add(String setting, LongSupplier bytes, LongSupplier bytesMax) {
    gauge(Metrics.STORED_BYTES, setting, bytes);
    gauge(Metrics.STORED_BYTES_LIMIT, setting, bytesMax);
  }

  private void gauge(String name, String setting, LongSupplier value) {
    Gauge.builder(name, value::getAsLong)
        .tags(Metrics.LIMIT, setting, Metrics.GROUP, group)
        .register(registry);
  }
}

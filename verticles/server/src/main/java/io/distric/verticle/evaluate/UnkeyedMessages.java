package io.distric.verticle.evaluate;

import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;

/**
 * Counts messages that use a business key although their id has selected their partition.
 * Thread-safe.
 */
public final class UnkeyedMessages {

  /** After this time, {@code distric doctor} takes the senders as corrected. */
  private static final Duration RECENT = Duration.ofHours(1);

  private final Counter all;
  private final InstantSource clock;
  private volatile long recentUntil;

  public UnkeyedMessages(MeterRegistry registry, InstantSource clock) {
    this.clock = clock;
    this.all = registry.counter(Metrics.UNKEYED_MESSAGES);
    var _ =
        Gauge.builder(Metrics.UNKEYED_SEARCHES, () -> clock.millis() < recentUntil ? 1 : 0)
            .register(registry);
  }

  /**
   * Counts a message.
   *
   * @param searches whether its result depends on the instances that have its business key
   */
  public void add(boolean searches) {
    all.increment();
    if (searches) {
      recentUntil = clock.millis() + RECENT.toMillis();
    }
  }
}

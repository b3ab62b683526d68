package io.distric.verticle.ingest.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.endpoint.RefusalCause;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RecentRefusalsTest {

  @Test
  void shouldReportFor15MinutesAfterTheLastRefusal() {
    // given
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    AtomicLong minutes = new AtomicLong();
    RecentRefusals refusals =
        new RecentRefusals(registry, () -> TimeUnit.MINUTES.toNanos(minutes.get()));
    refusals.add("alerts", RefusalCause.TOO_LARGE);

    // when
    minutes.set(10);
    refusals.add("alerts", RefusalCause.TOO_LARGE);

    // then
    Gauge gauge = registry.get(Metrics.ENDPOINT_REFUSING).gauge();
    minutes.set(24);
    assertEquals(1, gauge.value());
    minutes.set(25);
    assertEquals(0, gauge.value());
  }
}

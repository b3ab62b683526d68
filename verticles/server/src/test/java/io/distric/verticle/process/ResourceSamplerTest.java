package io.distric.verticle.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ResourceSamplerTest {

  private long nanos = 7;
  private long cpuNanos = 11;
  private final ResourceSampler sampler = new ResourceSampler(() -> nanos, () -> cpuNanos);

  @Test
  void shouldAverageTheCpuUseSinceThePreviousMeasurement() {
    // given
    advance(Duration.ofSeconds(1), Duration.ofMillis(100));
    assertEquals(100, sampler.sample().cpuUsedMillicores());

    // when
    advance(Duration.ofSeconds(2), Duration.ofSeconds(3));

    // then
    assertEquals(1500, sampler.sample().cpuUsedMillicores());
  }

  @Test
  void shouldMeasureAtMostOnceASecond() {
    // when
    advance(Duration.ofMillis(999), Duration.ofMillis(500));

    // then
    assertEquals(0, sampler.sample().cpuUsedMillicores());
  }

  private void advance(Duration elapsed, Duration cpu) {
    nanos += elapsed.toNanos();
    cpuNanos += cpu.toNanos();
  }
}

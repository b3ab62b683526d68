package io.distric.verticle.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RetentionClockTest {

  private static final long NOW = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  private long engine;
  private long millis;

  private final RetentionClock clock =
      new RetentionClock(() -> engine, () -> TimeUnit.MILLISECONDS.toNanos(millis));

  @Test
  void shouldRunBetweenEntriesAndNeverGoBack() {
    // given
    assertEquals(0, clock.millis());
    engine = NOW;
    assertEquals(NOW, clock.millis());

    // when
    millis += 5000;

    // then
    assertEquals(NOW + 5000, clock.millis());
    engine = 0;
    assertEquals(NOW + 5000, clock.millis());
  }

  @Test
  void shouldTakeTheTimeAfterARestartOnlyFromTheEngine() {
    // given
    long last = System.currentTimeMillis() - HOUR;
    engine = last;
    assertEquals(last, clock.millis());

    // when
    engine = last + HOUR / 2;

    // then
    assertEquals(last + HOUR / 2, clock.millis());
  }
}

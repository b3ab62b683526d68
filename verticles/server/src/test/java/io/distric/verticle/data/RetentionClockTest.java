package io.distric.verticle.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RetentionClockTest {

  private static final long NOW = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;

  private long engine;
  private long millis;

  @Test
  void shouldRunBetweenEntriesAndAfterARestart() {
    // given
    RetentionClock clock = startedAt(NOW);
    assertEquals(0, clock.millis());
    engine = NOW - HOUR;

    // when
    millis += 5000;

    // then
    assertEquals(NOW + 5000, clock.millis());
    engine = 0;
    assertEquals(NOW + 5000, clock.millis());
  }

  @Test
  void shouldIgnoreAWallClockThatIsFarAheadOrBehind() {
    // given
    RetentionClock ahead = startedAt(NOW + 24 * HOUR);
    RetentionClock behind = startedAt(NOW - 24 * HOUR);
    engine = NOW;
    assertEquals(NOW, ahead.millis());
    assertEquals(NOW, behind.millis());

    // when
    millis += 30 * HOUR;
    engine += 29 * HOUR;

    // then
    assertEquals(NOW + 30 * HOUR, ahead.millis());
    assertEquals(NOW + 30 * HOUR, behind.millis());
  }

  private RetentionClock startedAt(long wall) {
    return new RetentionClock(() -> engine, wall, () -> TimeUnit.MILLISECONDS.toNanos(millis));
  }
}

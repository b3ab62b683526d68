package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RefusalPaceTest {

  private final RefusalPace pace = new RefusalPace(0);

  @Test
  void shouldDelayOnlyTheRefusalsAfterABurst() {
    // when
    long burst = longestDelay(500);

    // then
    assertEquals(0, burst);
    assertEquals(1_000_000, pace.delayNanos(0));
    pace.answered(20_000);
    assertEquals(1_100_000, pace.delayNanos(0));
  }

  @Test
  void shouldLimitTheDelayAndForgetAFlood() {
    // when
    long flood = longestDelay(100_000);

    // then
    assertEquals(RefusalPace.DELAY_NANOS_MAX, flood);
    assertEquals(0, pace.delayNanos(TimeUnit.SECONDS.toNanos(1)));
  }

  private long longestDelay(int refusals) {
    return LongStream.range(0, refusals).map(_ -> pace.delayNanos(0)).max().orElseThrow();
  }
}

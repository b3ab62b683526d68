package io.distric.verticle.ingest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class RetryWatchTest {

  private static final long RETRY = RetryWatch.RETRY_NANOS;

  private final RetryWatch watch = new RetryWatch();

  @Test
  void shouldNotDelayClientsThatWereNotRefused() {
    assertEquals(0, watch.earlyNanos(5));
  }

  @Test
  void shouldReturnTheRestOfTheTimeAfterARefusal() {
    // given
    watch.refused(-10);

    // then
    assertEquals(RETRY - 15, watch.earlyNanos(5));
    assertEquals(1, watch.earlyNanos(RETRY - 11));
    assertEquals(0, watch.earlyNanos(RETRY - 10));
  }

  @Test
  void shouldBeginAgainWithEachRefusal() {
    // given
    watch.refused(0);
    watch.refused(100);

    // then
    assertEquals(100, watch.earlyNanos(RETRY));
  }
}

package io.distric.verticle.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

final class RateLimitsTest {

  private static final long SECOND = 1_000_000_000;

  @Test
  void shouldAcceptABurstAndThenTheRate() {
    // given
    RateLimits limits = new RateLimits(10, 20);

    // then
    assertEquals(0, limits.take("a", 20, 0));
    assertEquals(1, limits.take("a", 1, 0));
    assertEquals(0, limits.take("a", 10, SECOND));
    assertEquals(1, limits.take("a", 1, SECOND));
  }

  @Test
  void shouldNotCountTheRequestsThatItRefuses() {
    // given
    RateLimits limits = new RateLimits(1, 1);
    assertEquals(0, limits.take("a", 1, 0));

    // when
    for (int i = 0; i < 100; i++) {
      assertEquals(1, limits.take("a", 1, SECOND / 2));
    }

    // then
    assertEquals(0, limits.take("a", 1, SECOND));
  }

  @Test
  void shouldAllowTheBurstIfEventLoopsReadTheClockInAnotherOrder() {
    // given
    RateLimits limits = new RateLimits(1, 2);
    assertEquals(0, limits.take("a", 1, SECOND));

    // when, then
    assertEquals(0, limits.take("a", 1, SECOND - 1000));
  }

  @Test
  void shouldLimitEachClientSeparately() {
    // given
    RateLimits limits = new RateLimits(10, 10);
    limits.take("a", 10, 0);

    // then
    assertEquals(0, limits.take("b", 10, 0));
  }

  @Test
  void shouldAcceptARequestLargerThanTheBurst() {
    // given
    RateLimits limits = new RateLimits(10, 10);

    // then
    assertEquals(0, limits.take("a", 100, 0));
    assertEquals(10, limits.take("a", 10, 0));
  }

  @Test
  void shouldNotLimitWithoutARate() {
    // given
    RateLimits limits = new RateLimits(0, 1);

    // then
    assertEquals(0, limits.take("a", 1_000_000, 0));
    assertEquals(Map.of(), limits.headers("a", 0));
  }

  @Test
  void shouldTellAClientHowMuchIsLeft() {
    // given
    RateLimits limits = new RateLimits(10, 30);
    String policy = "\"messages\";q=30;w=3";

    // then
    assertEquals(
        Map.of("ratelimit-policy", policy, "ratelimit", "\"messages\";r=30;t=0"),
        limits.headers("a", 0));
    limits.take("a", 100, 0);
    assertEquals(
        Map.of("ratelimit-policy", policy, "ratelimit", "\"messages\";r=0;t=10"),
        limits.headers("a", 0));
    assertEquals(
        Map.of("ratelimit-policy", policy, "ratelimit", "\"messages\";r=10;t=2"),
        limits.headers("a", 8 * SECOND));
  }

  @Test
  void shouldCountTheMessagesOfAllThreads() throws Exception {
    // given
    RateLimits limits = new RateLimits(1, 1000);
    LongAdder accepted = new LongAdder();

    // when
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (int i = 0; i < 4; i++) {
        threads.execute(
            () -> {
              for (int message = 0; message < 1000; message++) {
                accepted.add(limits.take("a", 1, 0) == 0 ? 1 : 0);
              }
            });
      }
    }

    // then
    assertEquals(1000, accepted.sum());
  }

  @Test
  void shouldLimitTheNumberOfClients() {
    // given
    RateLimits limits = new RateLimits(1, 1);

    // when
    limits.take("first", 1, 0);
    for (int i = 0; i < 10_001; i++) {
      limits.take("client " + i, 1, 0);
    }

    // then
    assertEquals(0, limits.take("first", 1, 0));
  }
}

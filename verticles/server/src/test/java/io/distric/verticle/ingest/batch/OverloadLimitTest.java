package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates a server that answers its messages in their order, with an entry each 20 ms. */
final class OverloadLimitTest {

  private static final int ENTRY_MILLIS = 20;

  private final OverloadLimit limit = new OverloadLimit(Duration.ofSeconds(1), 0);
  private final Deque<Long> queue = new ArrayDeque<>();
  private long now;
  private long answered;
  private long refused;
  private long longestNanos;

  @ParameterizedTest
  @CsvSource({"2000, 2", "2000, 10", "40000, 2", "40000, 10"})
  void shouldKeepANewServerBusyAndItsWaitsShort(long capacity, long factor) {
    // when
    run(10_000, factor * capacity, capacity);

    // then
    assertTrue(answered > 9.5 * capacity, () -> answered + " answered");
    assertWaitsBelowASecond();
  }

  @ParameterizedTest
  @CsvSource({"20000, 2", "20000, 10", "100000, 2"})
  void shouldNoticeAnOverloadOfAServerThatWasFaster(long earlier, long factor) {
    // given
    run(5_000, earlier, earlier);
    run(5_000, 0, earlier);
    longestNanos = 0;

    // when
    run(10_000, factor * 20_000, 20_000);

    // then
    assertWaitsBelowASecond();
  }

  @ParameterizedTest
  @CsvSource({"200, 9000", "2000, 2000", "20000, 200", "20000, 900"})
  void shouldRefuseNothingBecauseOfAPause(long rate, int pauseMillis) {
    // given
    run(5_000, rate, 2 * rate);
    refused = 0;

    // when
    run(pauseMillis, rate, 0);
    run(30_000, rate, rate * 3 / 2);

    // then
    assertEquals(0, refused);
  }

  @Test
  void shouldBearAPauseAgainAfterAnOverload() {
    // given
    run(5_000, 20_000, 4_000);
    run(3_000, 2_000, 4_000);
    refused = 0;

    // when
    run(1_500, 2_000, 0);
    run(5_000, 2_000, 4_000);

    // then
    assertEquals(0, refused);
  }

  @Test
  void shouldTakeTheBurstOfClientsThatHaveObeyedRetryAfter() {
    // given
    run(5_000, 40_000, 20_000);
    run(1_000, 0, 20_000);
    refused = 0;

    // when
    run(1, 5_000_000, 20_000);

    // then
    assertEquals(0, refused);
  }

  @Test
  void shouldTakeOtherMessagesBesideOneLargeRequest() {
    // when
    limit.admitted(10_000);

    // then
    assertEquals(50, limit.percent(10_000, 0));
  }

  private void assertWaitsBelowASecond() {
    assertTrue(longestNanos < TimeUnit.SECONDS.toNanos(1), () -> longestNanos + " ns");
  }

  /** The rate of the clients and the capacity of the server are messages per second. */
  private void run(int millis, long rate, long capacity) {
    for (int step = 1; step <= millis; step++) {
      now += TimeUnit.MILLISECONDS.toNanos(1);
      for (long i = rate * (step - 1) / 1000; i < rate * step / 1000; i++) {
        offer();
      }
      if (step % ENTRY_MILLIS == 0) {
        answer((int) Math.min(queue.size(), capacity * ENTRY_MILLIS / 1000));
      }
    }
  }

  private void offer() {
    if (limit.percent(queue.size(), now) < 100) {
      limit.admitted(1);
      queue.add(now);
    } else {
      limit.reached(now);
      refused++;
    }
  }

  private void answer(int messages) {
    if (messages == 0) {
      return;
    }
    long oldest = now - queue.element();
    for (int i = 0; i < messages; i++) {
      queue.remove();
    }
    limit.answered(messages, oldest, queue.isEmpty() ? 0 : now - queue.element(), now);
    answered += messages;
    longestNanos = Math.max(longestNanos, oldest);
  }
}

package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class OverloadLimitTest {

  private static final long MILLI = 1_000_000;
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final OverloadLimit limit = new OverloadLimit(0);

  @Test
  void shouldAllowTheMessagesThatItAnswersSoon() {
    // given
    for (int milli = 1; milli <= 3_000; milli++) {
      answer(40);
      limit.messages(SECOND, milli * MILLI);
    }

    // then
    assertEquals(16_000, limit.messages(SECOND, 3_000 * MILLI), 100);
    assertEquals(OverloadLimit.BURST_MAX, limit.messagesInOverload(SECOND, 3_000 * MILLI));
    assertEquals(64_000, limit.messages(Duration.ofSeconds(4), 3_000 * MILLI), 400);
    assertEquals(OverloadLimit.MESSAGES_MIN, limit.messages(SECOND, 4_000 * MILLI));
  }

  @Test
  void shouldNotTakeABurstForAnOverload() {
    // when
    limit.reached(OverloadLimit.BURST_MAX, 0);

    // then
    assertFalse(limit.isOverloaded(0));
  }

  @Test
  void shouldEndAnOverloadAfterItsLastRefusal() {
    // when
    limit.reached(OverloadLimit.BURST_MAX + 1, 0);
    limit.reached(OverloadLimit.MESSAGES_MIN, 400 * MILLI);

    // then
    assertTrue(limit.isOverloaded(899 * MILLI));
    assertFalse(limit.isOverloaded(900 * MILLI));
  }

  @Test
  void shouldEndAnOverloadThatOnlyItsOwnLimitProlongs() {
    // given
    limit.reached(OverloadLimit.BURST_MAX + 1, 0);

    // when
    for (long nanos = 0; nanos <= OverloadLimit.OVERLOAD_NANOS_MAX; nanos += 100 * MILLI) {
      limit.reached(OverloadLimit.MESSAGES_MIN, nanos);
    }

    // then
    assertFalse(limit.isOverloaded(OverloadLimit.OVERLOAD_NANOS_MAX));
  }

  private void answer(int messages) {
    for (int i = 0; i < messages; i++) {
      limit.answered();
    }
  }
}

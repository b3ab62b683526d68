package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class OverloadLimitTest {

  private static final long PERIOD = OverloadLimit.PERIOD_NANOS;
  private static final int MAX = 65_536;

  private final OverloadLimit limit = new OverloadLimit(MAX, 0);

  @Test
  void shouldAllowAllMessagesWithoutOverload() {
    // given
    answer(100);

    // then
    assertEquals(MAX, limit.messages(PERIOD));
    assertEquals(MAX, limit.messages(10 * PERIOD));
  }

  @Test
  void shouldAllowAsManyMessagesAsWereAnsweredWhileItIsReached() {
    // given
    answer(10_000);
    limit.reached();

    // then
    assertEquals(MAX, limit.messages(PERIOD - 1));
    assertEquals(10_000, limit.messages(PERIOD));

    // when
    answer(24_000);
    limit.reached();

    // then
    assertEquals(12_000, limit.messages(3 * PERIOD));
  }

  @Test
  void shouldAllowSomeMessagesIfNoneWasAnswered() {
    // given
    limit.reached();

    // then
    assertEquals(OverloadLimit.MESSAGES_MIN, limit.messages(PERIOD));
  }

  @Test
  void shouldRiseAfterTheOverload() {
    // given
    answer(10_000);
    limit.reached();
    limit.messages(PERIOD);

    // then
    assertEquals(20_000, limit.messages(2 * PERIOD));
    assertEquals(40_000, limit.messages(3 * PERIOD));
    assertEquals(MAX, limit.messages(4 * PERIOD));
  }

  @Test
  void shouldForgetTheOverloadWhenNoRequestsArrive() {
    // given
    answer(10_000);
    limit.reached();

    // then
    assertEquals(MAX, limit.messages(4 * PERIOD));
  }

  @Test
  void shouldKeepTheHighestLimit() {
    // given
    OverloadLimit highest = new OverloadLimit(Integer.MAX_VALUE, 0);

    // then
    assertEquals(Integer.MAX_VALUE, highest.messages(PERIOD));
  }

  private void answer(int messages) {
    for (int i = 0; i < messages; i++) {
      limit.answered();
    }
  }
}

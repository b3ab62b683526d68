package io.distric.verticle.refusal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.telemetry.MessageLimit;
import io.distric.verticle.refusal.RefusedMessages.Subjects;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RefusedAttemptsTest {

  private static final MessageLimit FULL = MessageLimit.OPEN_INSTANCES;

  private final RefusedAttempts attempts = new RefusedAttempts(0);

  @Test
  void shouldHoldExactlyTheRecordsBehindARefusalOfAnAttemptOfAnySize() {
    // when
    refuseMany(1);

    // then
    assertEquals(FULL, attempts.pass(1, about(0, -1)));
    assertEquals(FULL, attempts.pass(1, about(-1)));
    assertNull(attempts.pass(1, about(-2)));
    assertNull(attempts.pass(2, about(0)));
  }

  @Test
  void shouldHoldTheRestOfAnAttemptWhoseSubjectsAreForgotten() {
    // given
    refuseMany(1);

    // when
    attempts.refuse(2, about(0), FULL, 1);

    // then
    assertEquals(FULL, attempts.pass(1, about(-2)));
    assertNull(attempts.pass(2, about(-2)));
    attempts.expire(RefusedAttempts.KEEP_NANOS);
    assertFalse(attempts.hasAnyOf(1));
    assertEquals(FULL, attempts.pass(2, about(0)));
  }

  private void refuseMany(int attempt) {
    LongStream.range(0, 100_000).forEach(key -> attempts.refuse(attempt, about(key), FULL, 0));
  }

  private static Subjects about(long... keys) {
    List<Long> all = LongStream.of(keys).boxed().toList();
    return new Subjects(all, all);
  }
}

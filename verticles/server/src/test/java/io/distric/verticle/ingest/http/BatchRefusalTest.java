package io.distric.verticle.ingest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class BatchRefusalTest {

  /** The messages are valid, so that each has its own result. */
  @Test
  void shouldNotRefuseABatchOfValidMessages() {
    // given
    Reply tooMuch = ProblemCode.EFFECTS_TOO_LARGE.problem("it does not fit");
    Reply unread = ProblemCode.MALFORMED_JSON.problem("it is no JSON");

    // then
    assertNull(BatchRefusal.of(new Reply[] {tooMuch, tooMuch}));
    assertNull(BatchRefusal.of(new Reply[] {unread, tooMuch}));
  }

  @Test
  void shouldRefuseABatchThatMustBeSentAgain() {
    // given
    Problem starting = ProblemCode.NOT_READY.retry("the node reads its log", 3);
    Problem unknown = ProblemCode.OUTCOME_UNKNOWN.unknown("the leader is lost", 1);
    Problem unread = ProblemCode.MALFORMED_JSON.problem("it is no JSON");

    // when
    Problem whole = BatchRefusal.of(new Reply[] {unread, starting, starting});
    Problem partly = BatchRefusal.of(new Reply[] {starting, unknown});

    // then
    assertEquals(503, Objects.requireNonNull(whole).status());
    assertEquals(3, whole.retryAfterSeconds());
    assertTrue(Objects.requireNonNull(partly).outcomeUnknown());
  }

  @Test
  void shouldRefuseInvalidEventsOnlyWithOthersThatMustBeSentAgain() {
    // given
    Problem invalid = ProblemCode.BAD_ENVELOPE.problem("it has no id");
    Problem overloaded = ProblemCode.OVERLOADED.retry("it has waited too long", 1);

    // when
    Problem whole = BatchRefusal.of(new Reply[] {invalid, overloaded});

    // then
    assertEquals(429, Objects.requireNonNull(whole).status());
    assertNull(BatchRefusal.of(new Reply[] {invalid, invalid}));
  }

  @Test
  void shouldRefuseABatchOfInvalidMessages() {
    // given
    Reply unread = ProblemCode.MESSAGE_TOO_LARGE.problem("it is too long");
    Reply unknown = ProblemCode.UNKNOWN_MESSAGE_TYPE.problem("it has no type");

    // then
    assertEquals(
        413, Objects.requireNonNull(BatchRefusal.of(new Reply[] {unread, unread})).status());
    assertEquals(
        422, Objects.requireNonNull(BatchRefusal.of(new Reply[] {unknown, unread})).status());
  }
}

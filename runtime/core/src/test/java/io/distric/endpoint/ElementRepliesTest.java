package io.distric.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ElementRepliesTest {

  private static final Receipt RECEIPT =
      new Receipt(
          "m", true, false, 1, List.of(), List.of(), 0, "", List.of(), List.of(), null, List.of(),
          List.of());

  @ParameterizedTest
  @CsvSource({
    "ok ok, 202, verified",
    "ok invalid, 202, bad_element",
    "invalid invalid, 422, bad_element",
    "ok busy, 503, incomplete",
    "invalid busy, 503, incomplete",
    "ok invalid unknown, 503, incomplete",
    "ok bug, 503, incomplete"
  })
  void shouldAskForARepetitionOnlyIfItCanHelp(String words, int status, String counted) {
    ElementReplies replies = replies(words);

    assertEquals(status, replies.problem().map(Problem::status).orElse(202));
    assertEquals(counted, replies.report().map(it -> it.reason().word()).orElse("verified"));
  }

  @Test
  void shouldSayWhetherAnythingMayHaveBeenAccepted() {
    Problem none = replies("busy busy").problem().orElseThrow();

    assertFalse(none.outcomeUnknown());
    assertEquals(7, none.retryAfterSeconds());
    assertTrue(replies("busy ok").problem().orElseThrow().outcomeUnknown());
    assertTrue(replies("busy unknown").problem().orElseThrow().outcomeUnknown());
  }

  @Test
  void shouldKeepTheValuesOfMessagesOutOfTheLog() {
    assertEquals(
        "1 of 2 elements were refused, the first at index 1: DC-1021 Message violates its schema",
        replies("ok invalid").report().orElseThrow().problem().detail());
  }

  private static ElementReplies replies(String words) {
    return new ElementReplies(
        Arrays.stream(words.split(" ")).map(ElementRepliesTest::reply).toList());
  }

  private static Reply reply(String word) {
    return switch (word) {
      case "ok" -> RECEIPT;
      case "invalid" -> ProblemCode.INVALID_MESSAGE.problem("'ann' is no number");
      case "busy" -> ProblemCode.OVERLOADED.retry("busy", 7);
      case "unknown" -> ProblemCode.OUTCOME_UNKNOWN.unknown("no result", 1);
      default -> ProblemCode.INTERNAL.problem("bug");
    };
  }
}

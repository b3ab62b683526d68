package io.distric.cause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.AuditRecord;
import io.distric.cause.ReleasedTexts.Parts;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These sentences are released. Do not change them: stored data contains them. */
final class ReleasedTextsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          true  | no free slot for 'mail'
          false | the worker stops
          """)
  void shouldReadTheReasonsOfWorkers(boolean refused, String reason) {
    assertEquals(refused, ReleasedTexts.isRefusedTask(reason));
  }

  @Test
  void shouldReadStoredFailures() {
    Parts undo =
        ReleasedTexts.undoFailure(
                "no refund; it had failed by: the instance did not end by its deadline")
            .orElseThrow();

    assertEquals("no refund", undo.first());
    assertTrue(ReleasedTexts.isDeadline(undo.second()));
    assertTrue(ReleasedTexts.isStrictFailure("a value of 'a' cannot be computed: x", "a", true));
    assertTrue(
        ReleasedTexts.isStrictFailure("the condition of 'a' cannot be decided: x", "a", false));
    assertFalse(ReleasedTexts.isStrictFailure("a value of 'b' cannot be computed: x", "a", true));
    assertEquals("must be a text", ReleasedTexts.withoutValue("must be a text, not 7"));
    assertEquals(
        "the last backup check failed: b",
        ReleasedTexts.backupCheck("the last backup failed: a; the last backup check failed: b"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CATALOG | propose 1: apply
          CATALOG | proposal 1 by 'a' rejected: apply
          CATALOG | require approval of catalog changes by a second person
          CATALOG | in namespace shop, catalog version 2: apply
          KEYS    | create key k for client 'a' with the roles [admin]
          KEYS    | in namespace shop: revoke key k of client 'a'
          KEYS    | revoke certificates of w1
          ACTION  | in namespace shop: done: cancel (reason 'a, catalog version 2')
          """)
  void shouldReadTheKindsOfAuditRecords(AuditRecord.Kind kind, String what) {
    assertEquals(kind, new AuditRecord(1, 0, "", 0, "a", what, "", "", "").kind());
  }

  @Test
  void shouldReadThePartsOfAuditRecords() {
    String answer =
        "done: answer step 's' of instance i of workflow 'w' at 2026-01-01T00:00:00Z with the"
            + " signal 'ok'";

    assertEquals(Optional.of(new Parts(answer, "{}")), ReleasedTexts.answer(answer + ": {}"));
    assertEquals(
        Optional.of("b7"), ReleasedTexts.startedBulkAction("done: start bulk action b7: {}"));
    assertEquals(Optional.of("wrong"), ReleasedTexts.freeText("done: cancel (reason 'wrong')"));
    assertTrue(ReleasedTexts.createsNamespace("create namespace 'shop' on [n1]"));
  }

  @Test
  void shouldRecognizeAStoredRefusalOfARepeatedAnswer() {
    assertTrue(
        ReleasedTexts.isRepeatedAnswer("a repetition does not answer an approval: the signal"));
  }
}

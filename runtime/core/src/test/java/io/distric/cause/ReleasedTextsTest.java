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

/** These sentences are released. Do not change them: older nodes write them and look for them. */
final class ReleasedTextsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          NO_LEADER | DC-5004 | nothing was accepted: this node does not lead replicated log 'tasks-0'; try again
          NO_LEADER | DC-5004 | the node is shutting down
          OLD_RULES | DC-5004 | the node that received the message does not have the newest rules yet; try again
          OTHER | DC-5004 | this node may not have the newest rules yet; try again
          OTHER | DC-1010 | the node is shutting down
          SEND_RESERVE_FULL | DC-1011 | open workflow instances fill coordinate.openInstancesMax or coordinate.openBytesMax, and the reserve for the messages of workflows
          NO_ROOM_FOR_SIGNAL | DC-1011 | instance 'i' already keeps 100 signals that no step has used; send this one later
          REPEATED_ANSWER | DC-3007 | a repetition does not answer an approval: the signal 'ok' was sent before a restart; check instance i, and answer it with a new idempotency key or message id
          UNRECORDED_EFFECTS_BEFORE_UPGRADE | DC-3007 | instance i cannot be retried: it has started before engine level 8, and has no record of its effects, so a retry could go on from an effect that was undone; check its effects, then restart or discard it
          UNRECORDED_EFFECTS | DC-3007 | instance i cannot be retried: it has started before engine level 8, and has no record of its effects, so a retry could go on from an effect that was undone; check its effects in the other systems, and confirm with --accept-unrecorded-effects (the parameter accept_unrecorded_effects)
          OTHER | DC-3007 | instance i cannot be retried: it has not failed
          """)
  void shouldReadProblems(Cause cause, String code, String detail) {
    assertEquals(cause, ReleasedTexts.causeOf(code, detail));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          true  | no free slot for 'mail'
          true  | the inputs of the running tasks fill the memory of the worker, with unstored results
          true  | the worker cannot start another thread
          false | the worker stops
          """)
  void shouldReadTheReasonsOfWorkers(boolean refused, String reason) {
    assertEquals(refused, ReleasedTexts.isRefusedTask(reason));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          NAMESPACE   | namespace 'shop' does not work on coordinator n2
          BACKUP      | the last backup failed: no answer
          BACKUP      | scheduled backups get the namespaces that the leader lacks without encryption
          OLD_COPY    | no erasure and no retention reaches the old data in /data/old
          LATE_TIMERS | timers and schedules are late: the time of workflows is 2h behind the clock, and catches up when no task runs
          OTHER       | coordinator n2 gives no report
          """)
  void shouldReadFindings(FindingTopic topic, String what) {
    assertEquals(topic, ReleasedTexts.topicOf(what));
  }

  @Test
  void shouldSplitHealthChecks() {
    String item = "  rule r keeps the results of release a4f23fec; with today's meaning, it fails";

    assertEquals(new Parts("version 3", item), ReleasedTexts.catalogCheck("version 3\n" + item));
    assertEquals(
        Optional.of(new Parts("no class", "replace the jars")),
        ReleasedTexts.packageFault("no class. To repair this, replace the jars"));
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

  /** A shorter phrase would still be read here, but older releases would miss it in our texts. */
  @Test
  void shouldWriteTheWholePhrasesThatOlderReleasesLookFor() {
    assertEquals("nothing was accepted: ", ReleasedTexts.NOTHING_ACCEPTED);
    assertEquals(
        " signals that no step has used; send this one later", ReleasedTexts.NO_ROOM_FOR_SIGNAL);
    assertEquals("a repetition does not answer an approval: ", ReleasedTexts.REPEATED_ANSWER);
    assertEquals("and has no record of its effects, so ", ReleasedTexts.UNRECORDED_EFFECTS);
    assertEquals(
        "--accept-unrecorded-effects (the parameter accept_unrecorded_effects)",
        ReleasedTexts.CONFIRMATION);
    assertEquals("the last backup ", ReleasedTexts.LAST_BACKUP);
    assertEquals(
        "scheduled backups get the namespaces that the leader lacks without encryption",
        ReleasedTexts.UNENCRYPTED_BACKUPS);
    assertEquals("no erasure and no retention reaches the old data in ", ReleasedTexts.OLD_COPY);
    assertEquals("timers and schedules are late", ReleasedTexts.LATE_TIMERS);
    assertEquals(" keeps the results of release ", ReleasedTexts.EARLIER_RESULTS);
  }
}

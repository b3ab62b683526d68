package io.distric.workflow.order;

import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.order.WrittenOrderTest.ordered;
import static io.distric.workflow.outcome.Outcome.Reason.NOT_POSSIBLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.command.Retry;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.MoveRig;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each capital letter is a task. A snapshot is written and read before each command. */
final class RefusalBlockTest {

  static final String LOOP = "foreach each: n in [1] { %s }";

  static final String GOING =
      "foreach each: n in [1, 2] with { keep_going: 5 } { if n == 1 { %s } }";

  @ParameterizedTest
  @ValueSource(strings = {"http_402", "http_404", "declined", "request_refused", "sql_23505"})
  void shouldRunTheBlockAfterARefusal(String code) {
    // when
    MoveRig rig =
        answering("A undo { U } P on refusal { B { why: P.error.code } continue } C", code);

    // then
    assertEquals("completed", rig.world.status());
    assertEquals(List.of("A", "P", "B " + code, "C"), rig.world.requests);
  }

  @ParameterizedTest
  @CsvSource({
    "'', http_404, A P U",
    "'', http_405, A P U",
    "'', http_415, A P U",
    "404, http_404, A P B",
    "404, http_402, A P B",
    "404, http_405, A P U"
  })
  void shouldTakeAnAmbiguousStatusForARefusalOnlyIfTheTaskListsIt(
      String listed, String code, String requests) {
    // given
    String steps =
        "A undo { U } P with { refusals: [%s] } on refusal { B continue }".formatted(listed);
    TestWorld world = TestWorld.upgraded(tasks(steps));
    world.failingInTurn.put("P", new ArrayDeque<>(List.of(code)));

    // when
    world.start("{}");

    // then
    assertEquals(requests, String.join(" ", world.requests));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http_401",
        "http_403",
        "http_407",
        "http_409",
        "http_501",
        "http_504",
        "http_3xx",
        "timeout",
        "bad_input",
        "auth_failed",
        "secret_missing",
        "plugin_error",
        "effect_unknown",
        "unexpected_status",
        "isolation_unavailable",
        "tables_full",
        "sql_42601",
        "sql_28000"
      })
  void shouldTreatAnotherFailureAsIfTheBlockWereNotThere(String code) {
    for (String undo : List.of("", "undo { V }")) {
      // given
      MoveRig plain = answering("A undo { U } P " + undo + " C", code);

      // when
      MoveRig rig = answering("A undo { U } P " + undo + " on refusal { B continue } C", code);

      // then
      plain.world.advance(MoveRig.HOUR);
      rig.world.advance(MoveRig.HOUR);
      assertEquals(plain.world.requests, rig.world.requests);
      assertEquals(plain.world.status(), rig.world.status());
      assertEquals(plain.world.error(), rig.world.error());
    }
  }

  @ParameterizedTest
  @CsvSource({"'', completed, PBC", "', retry: true', failed request_refused, P"})
  void shouldTakeAFinalFailIfWithoutAnEffectForARefusal(String more, String end, String requests) {
    // given
    String task =
        "P with { retry: 0, fail_if: { when: result.id > 0, effect: false" + more + " } }";

    // when
    MoveRig rig = new MoveRig(tasks(task + " on refusal { B continue } C"), "{}");

    // then
    assertEquals(end, rig.world.status());
    assertEquals(requests, String.join("", rig.world.requests));
  }

  @ParameterizedTest
  @CsvSource({"ANSWERED, tell", "BLOCKED, ''", "UNREPORTED, ''"})
  void shouldTakeTheFinalReplyOfAMailServerForARefusal(Delivery delivery, String next) {
    // given
    EngineRig rig = new EngineRig();
    String steps = "task mail: smtp.send on refusal { task tell: x.y continue }";
    rig.workflows.put("main", TestWorld.read(ordered(steps)).getFirst());
    Assignment mail = EngineRig.only(rig.start("main", "{}"));
    var failure = new Command.FailTask(mail.task(), mail.attempt(), "bad_input", "550", false);

    // when
    Applied applied = rig.apply(failure.withDelivery(delivery));

    // then
    assertEquals(next, String.join("", EngineRig.steps(applied)));
  }

  @Test
  void shouldUndoEarlierTasksIfTheBlockFails() {
    // when
    MoveRig rig = answering("A undo { U } P on refusal { fail no: 'no' } C", "declined");

    // then
    assertEquals("compensated no", rig.world.status());
    assertEquals(List.of("A", "U"), rig.world.effects);
  }

  @Test
  void shouldRunTheBlockOnlyOnceIfARetryContinuesIt() {
    // given
    MoveRig rig = MoveRig.failing(tasks("P on refusal { A B continue } C"), "{}", "P", "B");

    // when
    rig.world.repairAndRetry(null);

    // then
    assertEquals(List.of("P", "A", "B", "B", "C"), rig.world.requests);
  }

  @Test
  void shouldNotAdviseToRepeatTheCompletedElementsOfALoopThatKeepsGoing() {
    // given
    MoveRig rig = answering(GOING.formatted("P on refusal { fail no: 'no' }"), "declined");

    // when
    String preview = rig.preview(new Retry.Continue());

    // then
    assertTrue(preview.contains("would also repeat the completed elements"), preview);
    assertFalse(preview.contains("use --from"), preview);
  }

  @Test
  void shouldNotRunTheBlockBesideTheEffectOfAnEarlierRun() {
    // given
    MoveRig rig = MoveRig.failing(tasks("P on refusal { B continue } C"), "{}", "C");
    rig.world.failing.put("P", "declined");

    // when
    rig.world.retry("P");

    // then
    assertEquals("failed declined", rig.world.status());
    assertEquals("PCP", String.join("", rig.world.requests));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", LOOP})
  void shouldAskAgainAfterAMoveThatAddsTheBlock(String around) {
    // given
    MoveRig rig = MoveRig.failing(tasks(around.formatted("P C")), "{}", "P");

    // when
    rig.moveAndRetry(tasks(around.formatted("P on refusal { B continue } C")));

    // then
    assertEquals("PPBC", String.join("", rig.world.requests));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          P on refusal { continue } %s   | P %s                         | was refused
          P with { optional: true } %s   | P on refusal { continue } %s | has failed as an optional
          """)
  void shouldRefuseAMoveThatChangesTheMeaningOfAFailure(String before, String after, String why) {
    for (String around : List.of("%s", LOOP)) {
      for (String rest : List.of("C", "wait w: 1h")) {
        // given
        MoveRig rig =
            MoveRig.failing(tasks(around.formatted(before.formatted(rest))), "{}", "P", "C");

        // when
        String outcome = rig.move(tasks(around.formatted(after.formatted(rest))));

        // then
        assertRefused(NOT_POSSIBLE, "P' " + why, outcome);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          P on refusal { B fail no: 'no' } | futile no the retry keeps the outcome of 'P', and fails here again; to run it again, use --from P
          P with { optional: true } A if A.result.id > 0 and P.status == 'failed' { fail no: 'no' } | use --from P
          A if A.result.id > 0 { fail no: 'no' } | use --from A
          foreach each: n in [1] { P on refusal { fail no: 'no' } } | futile each[0].no the retry keeps the outcome of 'P', and fails here again; to run it again, use --from each
          A if true { fail no: 'no' } | restart the instance with another input
          """)
  void shouldWarnOfARetryThatCanOnlyFailAgain(String steps, String warning) {
    // given
    MoveRig rig = MoveRig.failing(tasks(steps), "{}", "P");
    List<String> requests = List.copyOf(rig.world.requests);

    // when
    String preview = rig.preview(new Retry.Continue());
    rig.world.repairAndRetry(null);

    // then
    assertTrue(preview.contains(warning), preview);
    assertEquals("failed no", rig.world.status());
    assertEquals(requests, rig.world.requests);
  }

  @Test
  void shouldNotWarnOfARetryThatAsksAgain() {
    // given
    MoveRig named = MoveRig.failing(tasks("P on refusal { fail no: 'no' }"), "{}", "P");
    String steps = "D undo { W } commit A undo { U } P on refusal { fail no: 'no' }";
    MoveRig undone = MoveRig.failing(tasks(steps), "{}", "P");

    // when
    String previews = named.preview(Retry.from("P")) + undone.preview(new Retry.Continue());
    named.world.repairAndRetry("P");
    undone.world.repairAndRetry(null);

    // then
    assertFalse(previews.contains("futile"), previews);
    assertEquals("completed", named.world.status());
    assertEquals("completed", undone.world.status());
  }

  /** Starts an instance in which the attempts of {@code P} fail with these codes in turn. */
  static MoveRig answering(String steps, String... codes) {
    return MoveRig.answering(tasks(steps), "P", List.of(codes));
  }

  static String tasks(String steps) {
    return ordered(steps.replaceAll("\\b[A-Z]\\b(?!\\.)", "task $0: x.y").replace('\'', '"'));
  }
}

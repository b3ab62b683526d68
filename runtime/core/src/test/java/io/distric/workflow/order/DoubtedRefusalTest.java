package io.distric.workflow.order;

import static io.distric.workflow.order.RefusalBlockTest.GOING;
import static io.distric.workflow.order.RefusalBlockTest.LOOP;
import static io.distric.workflow.order.RefusalBlockTest.answering;
import static io.distric.workflow.order.RefusalBlockTest.tasks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a refusal behind a doubt, in the notation of {@link RefusalBlockTest}. */
final class DoubtedRefusalTest {

  private static final String CHILD = "workflow c: c {} } } workflow c { steps { %s";

  private static final String OPTIONAL_LOOP =
      "foreach each: n in [1] with { optional: true } { %s } C";
  private static final String OPTIONAL_ROUND =
      "repeat r: until true with { optional: true, max: 2, every: 1s } { %s } C";
  private static final String OPTIONAL_CHILD =
      "workflow c: c {} with { optional: true } C } } workflow c { steps { %s";
  private static final String OPTIONAL_AROUND =
      "foreach all: m in [1] with { optional: true } { " + GOING + " } C";

  /** The first attempt of {@code P} is in doubt, and the second one is refused. */
  static final String TWICE = "P with { retry: { attempts: 2, backoff: 0s, on: ['timeout'] } }";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s",
        LOOP,
        GOING,
        CHILD,
        OPTIONAL_LOOP,
        OPTIONAL_ROUND,
        OPTIONAL_CHILD,
        OPTIONAL_AROUND,
        "parallel { foreach other: m in [1] { D undo { W } wait w: 1h } steps { wait v: 1s %s } }",
        "%s } on failure { compensate"
      })
  void shouldUndoNothingAfterARefusalBehindADoubt(String around) {
    // given
    String steps = around.formatted(TWICE + " undo { V } on refusal { B continue }");

    // when
    MoveRig rig = answering("A undo { U } " + steps, "timeout", "declined");
    rig.world.advance(1000);
    rig.world.advance(MoveRig.HOUR);

    // then
    assertEquals("failed declined", rig.world.status());
    assertTrue(rig.world.error().contains("'on refusal' has not run"), rig.world.error());
    assertEquals("APP", String.join("", rig.world.requests).replace("D", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", LOOP, CHILD})
  void shouldRunTheBlockIfTheRetryOfAnOperatorIsRefused(String around) {
    // given
    String steps = around.formatted(TWICE + " undo { V } on refusal { B fail no: 'no' }");
    MoveRig rig =
        answering(
            "A undo { U } " + steps.replace("B", "B undo { W }"),
            "timeout",
            "declined",
            "declined");
    String key = rig.world.keys.get("P");

    // when
    String preview = rig.preview(new Retry.Continue());
    rig.world.retry(null);

    // then
    assertTrue(preview.contains("P an earlier attempt may have had its effect; if"), preview);
    assertEquals(key, rig.world.keys.get("P"));
    assertEquals("compensated no", rig.world.status());
    assertEquals("APPPBWU", String.join("", rig.world.requests));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "parallel { %s steps { READ FAIL } }",
        "parallel { steps { READ AGAIN FAIL } %s }",
        "parallel { " + LOOP + " steps { READ AGAIN FAIL } }",
        "parallel { steps { READ AGAIN FAIL } " + LOOP + " }"
      })
  void shouldAskTheReceiverBeforeAParallelFailUndoesTheTask(String form) {
    // given: the reads delay D until P has failed, so the retry reaches the fail at once
    String steps =
        "A undo { U } "
            + form.formatted(TWICE + " undo { V } on refusal { B continue }")
                .replace("READ", "R with { read_only: true }")
                .replace("AGAIN", "S with { read_only: true }")
                .replace("FAIL", "D undo { W } fail no: 'no'");
    MoveRig refused = answering(steps, "timeout", "declined", "declined");
    MoveRig booked = answering(steps, "timeout", "declined");
    assertEquals("D", refused.world.requests.getLast());
    refused.world.requests.clear();
    booked.world.requests.clear();

    // when
    refused.world.retry(null);
    booked.world.retry(null);

    // then
    assertEquals("compensated no", refused.world.status());
    assertEquals("PWU", String.join("", refused.world.requests));
    assertEquals("compensated no", booked.world.status());
    assertEquals("PVWU", String.join("", booked.world.requests));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", LOOP})
  void shouldKeepTheDoubtIfTheReceiverHasNotJudgedTheRetry(String around) {
    // given
    MoveRig rig = answering(besideFail(around), "timeout", "declined", "http_401");
    rig.world.requests.clear();

    // when
    rig.world.retry(null);
    rig.world.advance(MoveRig.HOUR);

    // then
    assertEquals(List.of("P"), rig.world.requests);
    assertEquals("failed no", rig.world.status());

    // when
    rig.world.failing.put("P", "declined");
    rig.world.retry(null);

    // then
    assertEquals("PPWU", String.join("", rig.world.requests));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", LOOP})
  void shouldSendNothingIfAnOperatorCancelsARetryWithoutAWorker(String around) {
    // given
    MoveRig rig = answering(besideFail(around), "timeout", "declined");
    retryWithoutWorker(rig);

    // when
    rig.apply(new Command.CancelInstance(rig.world.instance(), "by hand"));
    rig.world.rig.reservations = List.of(EngineRig.WORKER);
    rig.world.advance(MoveRig.HOUR);

    // then
    assertEquals(List.of(), rig.world.requests);
    assertEquals("failed point_of_no_return", rig.world.status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", LOOP})
  void shouldNotAwaitAWorkerAfterTheDeadline(String around) {
    // given
    String steps = around.formatted(TWICE + " undo { V } on refusal { B continue }");
    String workflow =
        tasks("A undo { U } " + steps).replaceFirst("steps", "defaults { deadline: 1h } steps");
    MoveRig rig = MoveRig.answering(workflow, "P", List.of("timeout", "declined"));
    retryWithoutWorker(rig);

    // when
    rig.world.advance(MoveRig.DAY);
    rig.world.rig.reservations = List.of(EngineRig.WORKER);
    rig.world.advance(MoveRig.HOUR);

    // then
    assertEquals(List.of(), rig.world.requests);
    assertEquals("failed deadline", rig.world.status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", LOOP})
  void shouldKeepTheBookingOfACancelledChildUntilTheReceiverHasAnswered(String around) {
    // given
    String steps =
        besideFail(around).replace("parallel {", "parallel { workflow c: c {}")
            + " } } workflow c { steps { E undo { X } wait w: 1h } on failure { compensate";
    MoveRig refused = answering(steps, "timeout", "declined", "declined");
    MoveRig locked = answering(steps, "timeout", "declined", "http_401");
    assertTrue(refused.world.requests.contains("E"));
    refused.world.requests.clear();
    locked.world.requests.clear();

    // when
    refused.world.retry(null);
    locked.world.retry(null);
    locked.world.advance(MoveRig.HOUR);

    // then
    assertEquals(List.of("P"), locked.world.requests);
    assertEquals("PXWU", String.join("", refused.world.requests));
    assertEquals("compensated no", refused.world.status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http_407", "http_3xx", "unexpected_status", "sql_42601"})
  void shouldKeepTheDoubtAfterAFinalErrorThatIsNotTheReceivers(String code) {
    // given
    String steps = "A undo { U } " + TWICE + " undo { V } on refusal { B continue }";
    MoveRig rig = answering(steps, "timeout", "declined", code);

    // when
    rig.world.retry(null);
    rig.world.advance(MoveRig.HOUR);

    // then
    assertEquals("failed " + code, rig.world.status());
    assertEquals("APPP", String.join("", rig.world.requests));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s", LOOP})
  void shouldUndoAChildThatAWaitStopsWhileTheRetryIsOpen(String around) {
    // given: a retry that waits for a worker
    String steps =
        "parallel { "
            + around.formatted(TWICE + " undo { V } on refusal { continue }")
            + " wait s: signal('go') with { timeout: 5h } while { workflow c: c {} } }"
            + " } } workflow c { steps { E undo { X } wait w: 10h } on failure { compensate";
    MoveRig rig = answering(steps, "timeout", "declined");
    retryWithoutWorker(rig);

    // when
    rig.signal("go");
    rig.world.rig.reservations = List.of(EngineRig.WORKER);
    rig.world.advance(MoveRig.HOUR);

    // then
    assertEquals("completed", rig.world.status());
    assertEquals(List.of("P", "X"), rig.world.requests.stream().sorted().toList());
  }

  @Test
  void shouldKeepThePointOfACancelledChildAfterTheReceiverHasAnswered() {
    // given: F has no undo
    String steps =
        besideFail("%s").replace("parallel {", "parallel { workflow c: c {}")
            + " } on failure { compensate } }"
            + " workflow c { steps { parallel { E undo { X } F } wait w: 1h";
    MoveRig rig = answering(steps, "timeout", "declined", "declined");
    assertTrue(rig.world.requests.contains("F"));
    rig.world.requests.clear();

    // when
    rig.world.retry(null);

    // then
    assertEquals("PW", String.join("", rig.world.requests));
  }

  /** Returns steps whose retry reaches a {@code fail} while {@code P} is open. */
  private static String besideFail(String around) {
    return "A undo { U } parallel { "
        + around.formatted(TWICE + " undo { V } on refusal { B continue }")
        + (around.equals(LOOP) ? " steps { S with { read_only: true }" : " steps {")
        + " R with { read_only: true } D undo { W } fail no: 'no' } }";
  }

  private static void retryWithoutWorker(MoveRig rig) {
    rig.world.requests.clear();
    rig.world.rig.reservations = List.of();
    rig.world.retry(null);
  }

  @Test
  void shouldUndoNothingIfARetryFailsBeforeItReachesTheTask() {
    // given
    String steps = "A undo { U } D with { read_only: true } " + TWICE;
    MoveRig rig = answering(steps + " undo { V } on refusal { continue }", "timeout", "declined");
    rig.world.failing.put("D", "declined");

    // when
    rig.world.retry("D");

    // then
    assertEquals("failed declined", rig.world.status());
    assertEquals("ADPPD", String.join("", rig.world.requests));
  }

  @Test
  void shouldKeepADoubtAcrossAnAnswerThatIsNoRefusal() {
    // given
    String task = "P with { retry: { attempts: 3, backoff: 0s, on: ['timeout', 'http_407'] } }";

    // when
    MoveRig rig =
        answering(
            "A undo { U } " + task + " on refusal { B continue }",
            "timeout",
            "http_407",
            "declined");

    // then
    assertEquals("failed declined", rig.world.status());
    assertEquals("APPP", String.join("", rig.world.requests));
  }

  @Test
  void shouldNameAnOlderDoubtIfAMoveAddsTheBlock() {
    // given
    MoveRig rig = answering(TWICE, "timeout", "declined", "declined");

    // when
    String preview = rig.moveAndRetry(tasks(TWICE + " on refusal { B continue }"));

    // then
    assertTrue(preview.contains("refusal P an earlier attempt may have had its effect"), preview);
  }

  @Test
  void shouldUndoAContestedEffectOnTheOrderOfAnOperator() {
    // given
    MoveRig rig =
        answering(
            "A undo { U } " + TWICE + " undo { V } on refusal { continue }", "timeout", "declined");

    // when
    rig.apply(
        new Command.RetryInstance(rig.world.instance(), rig.sender, new Retry.UndoOnly(false)));
    rig.world.advance(MoveRig.HOUR);

    // then
    assertEquals("APPVU", String.join("", rig.world.requests));
  }

  @Test
  void shouldNotRunTheBlockIfAnOperatorSuppliesTheResult() {
    // given
    MoveRig rig = answering(TWICE + " on refusal { B continue } C", "timeout", "declined");

    // when
    rig.complete("P", "{}");

    // then
    assertEquals("PPC", String.join("", rig.world.requests));
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeout declined timeout declined", "http_504 http_504"})
  void shouldKeepTheDoubtOfAnElementIfAnOperatorCompletesAnother(String codes) {
    for (String last : List.of("complete", "retry")) {
      // given
      String loop = "foreach each: n in [1, 2] with { keep_going: 5 } { ";
      MoveRig rig = answering(loop + TWICE + " on refusal { B continue } }", codes.split(" "));
      rig.world.failing.put("P", "declined");

      // when
      String preview = rig.preview(new Retry.Repair("each[0].P", "{}"));
      rig.complete("each[0].P", "{}");

      // then
      assertFalse(preview.contains("refusal each"), preview);
      assertFalse(rig.world.requests.contains("B"));
      assertTrue(rig.world.error().contains("'on refusal' has not run"), rig.world.error());

      // when
      if (last.equals("retry")) {
        rig.world.retry(null);
      } else {
        rig.complete("each[1].P", "{}");
      }

      // then
      assertEquals("completed", rig.world.status());
      assertEquals(last.equals("retry"), rig.world.requests.contains("B"));
    }
  }

  @Test
  void shouldIgnoreADoubtAboutATaskThatOnlyReads() {
    // given
    String lookup = TWICE.replace("with {", "with { read_only: true,");

    // when
    MoveRig rig = answering(lookup + " on refusal { B continue }", "timeout", "unknown_person");

    // then
    assertEquals("PPB", String.join("", rig.world.requests));
  }

  @ParameterizedTest
  @ValueSource(strings = {OPTIONAL_LOOP, OPTIONAL_ROUND, OPTIONAL_CHILD, OPTIONAL_AROUND})
  void shouldContinueInsideAnOptionalStepIfAnOperatorRetries(String around) {
    // given
    String steps = "A undo { U } " + around.formatted(TWICE + " on refusal { B continue }");
    MoveRig refused = answering(steps, "timeout", "declined", "declined");
    MoveRig locked = answering(steps, "timeout", "declined", "http_401");

    // when
    refused.world.retry(null);
    locked.world.retry(null);

    // then
    assertEquals("completed", refused.world.status());
    assertEquals("APPPBC", String.join("", refused.world.requests));
    assertEquals("failed http_401", locked.world.status());
    assertEquals("APPP", String.join("", locked.world.requests));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "parallel { OUTER { LOOP } STOP }",
        "parallel { workflow c: c {} with { optional: true } STOP } } } workflow c { steps { LOOP",
        "parallel { workflow c: c {} STOP } } } workflow c { steps { D undo { W } OUTER { LOOP }",
        "wait s: signal('go') with { timeout: 1s, optional: true } while { OUTER { LOOP } } C"
      })
  void shouldLetNoStopOfAnOptionalStepHideTheDoubt(String form) {
    // given
    String steps =
        form.replace("OUTER", "foreach all: m in [1] with { optional: true }")
            .replace("STOP", "steps { wait v: 1s finish f: {} }")
            .replace(
                "LOOP",
                "foreach each: n in [1, 2] with { keep_going: 5 } { if n == 1 { "
                    + TWICE
                    + " on refusal { B continue } } wait w: 1h }");
    MoveRig doubted = answering(steps, "timeout", "declined");
    MoveRig locked = answering(steps, "http_401");

    // when
    doubted.world.advance(1000);
    locked.world.advance(1000);

    // then
    assertEquals("failed declined", doubted.world.status());
    assertTrue(doubted.world.error().contains("'on refusal' has not run"), doubted.world.error());
    assertEquals("PP", String.join("", doubted.world.requests).replace("D", ""));
    assertEquals("completed", locked.world.status());

    // when
    doubted.world.requests.clear();
    doubted.world.failing.put("P", "declined");
    doubted.world.retry(null);
    doubted.world.advance(MoveRig.HOUR);

    // then
    assertEquals("completed", doubted.world.status());
    assertEquals("PB", String.join("", doubted.world.requests).replace("C", ""));
  }

  @Test
  void shouldGoOnInsideAnOptionalLoopIfAnOperatorSuppliesTheResult() {
    // given
    String steps = OPTIONAL_LOOP.formatted(TWICE + " on refusal { B continue } D");
    MoveRig rig = answering(steps, "timeout", "declined");

    // when
    rig.complete("each[0].P", "{}");

    // then
    assertEquals("completed", rig.world.status());
    assertEquals("PPDC", String.join("", rig.world.requests));
  }
}

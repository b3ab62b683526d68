package io.distric.workflow.decide.guards;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.ROOT;
import static io.distric.workflow.decide.GuardRig.STARTER;
import static io.distric.workflow.decide.GuardRig.TOM;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.decide.GuardRig.text;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static io.distric.workflow.outcome.Outcome.Reason.ROLE_MISSING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that moves, retries and cancellations do not avoid approvals. */
final class ProtectionsTest {

  private static final String ORDER =
      """
      const LIMIT = 5000
      workflow main {
        allow { signal: ["client"] }
        wait pause: 1h
        wait approval: signal("approved") after pause if input.amount > LIMIT
          with { timeout: 1d, roles: ["finance", "board"], payload: { ok: "boolean" } }
        fail refused: "no" after approval if approval.result.ok == false
        task pay: bank.pay after refused
      }
      """;

  private static final String KEYED_CHILD =
      """
      workflow main { workflow asked: check { id: "k" } %s  task pay: bank.pay after asked }
      workflow check { key input.id  wait answer: signal("approved") with { roles: ["finance"] } }
      """;

  private static final String WITHOUT_ROLES =
      ORDER.replace("roles: [\"finance\", \"board\"], ", "");

  private static final String NESTED =
      """
      workflow main {
        wait pause: 1h
        foreach each: item in [1, 2] after pause { workflow asked: check }
        task pay: bank.pay after each
      }
      workflow check { allow { signal: ["finance"] }  wait answer: signal("approved") with { roles: ["finance"] } }
      """;

  private static final String TWO =
      """
      workflow main {
        wait first: signal("approved") with { separate: true, timeout: 1d }
        wait second: signal("approved") after first with { separate: true }
      }
      """;

  private static final String RISK =
      """
      workflow main {
        task risk: ml.score
        wait approval: signal("approved") if risk.result.high with { timeout: 1d, roles: ["finance"] }
        task pay: bank.pay after approval
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          roles: ["finance", "board"],    | ''
          "board"                         | "board", "operator"
          timeout: 1d                     | timeout: 1d, optional: true
          LIMIT = 5000                    | LIMIT = 9000
          input.amount > LIMIT            | false
          approval                        | other
          signal("approved")              | signal("approved", "other")
          payload: { ok: "boolean" }      | payload: { "ok?": "boolean" }
          approval.result.ok == false     | false
          fail refused: "no"              | task refused: core.noop
          bank.pay after refused          | bank.pay after approval
          pay: bank.pay after refused     | charge: bank.pay
          """)
  void shouldLeaveAMoveThatWeakensAnApprovalToThoseWhoCouldAnswer(String old, String changed) {
    // given
    GuardRig rig = new GuardRig(ORDER).started();
    String next = ORDER.replace(old, changed);
    assertNotEquals(ORDER, next);

    // when
    String refused = rig.move(next, OTTO);

    // then
    assertRefused(APPROVAL_AVOIDED, "the approval 'approval' of workflow 'main'", refused);
    assertEquals(List.of(), rig.world.requests);
    assertEquals(DONE, rig.move(next, MARIA));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "finance", "board"       | "finance"
          timeout: 1d              | timeout: 2d, separate: true
          bank.pay after refused   | bank.transfer { v: 2 } after refused
          wait pause: 1h           | wait pause: 2h  task greet: mail.send after approval
          task pay:                | task log: x.y if approval.result.ok  task pay:
          signal: ["client"]       | start: [], signal: ["client"]
          """)
  void shouldLetEachOperatorMoveToAVersionThatKeepsTheApproval(String old, String changed) {
    GuardRig rig = new GuardRig(ORDER).started();

    assertNotEquals(ORDER, ORDER.replace(old, changed));
    assertEquals(DONE, rig.move(ORDER.replace(old, changed), OTTO));
  }

  @Test
  void shouldMoveWithoutAGuardBelowTheLevelOfGuards() {
    // given
    String old = ORDER.replace("allow { signal: [\"client\"] }", "");
    GuardRig rig = new GuardRig(old, EngineFeature.GUARDS.level() - 1).started();

    // when
    String moved = rig.move(old.replace("\"board\"", "\"operator\""), OTTO);

    // then
    assertEquals(DONE, moved);
    assertNull(rig.cancelled().fields().bytes(Field.PROTECTIONS));
  }

  @Test
  void shouldGuardTheSignalRolesOfAWorkflowWithoutApprovals() {
    // given
    String open = "workflow main { wait paid: signal(\"approved\") }";
    GuardRig rig =
        new GuardRig(open.replace("{ wait", "{ allow { signal: [\"finance\"] } wait")).started();

    // when
    String refused = rig.move(open, OTTO);

    // then
    assertRefused(APPROVAL_AVOIDED, "allow.signal of workflow 'main'", refused);
    assertEquals(DONE, rig.move(open, ROOT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [1, 2]                       | []
          asked: check                 | asked: check if false
          asked: check                 | asked: check with { optional: true }
          bank.pay after each          | bank.pay
          roles: ["finance"]           | roles: ["finance"], timeout: 1s, optional: true
          ["finance"]                  | ["client"]
          """)
  void shouldGuardTheApprovalsInLoopsAndChildren(String old, String changed) {
    GuardRig rig = new GuardRig(NESTED).started();

    assertRefused(APPROVAL_AVOIDED, "roles finance", rig.move(NESTED.replace(old, changed), OTTO));
    assertEquals(DONE, rig.move(NESTED.replace("bank.pay", "bank.transfer"), OTTO));
  }

  @Test
  void shouldNotLetAMoveTurnARefusalIntoAPayment() {
    // given
    GuardRig rig = waiting(ORDER);
    assertEquals(DONE, rig.signal(rig.world.instance(), MARIA, "{'ok':false}"));

    // when
    String refused = rig.move(ORDER.replace("approval.result.ok == false", "false"), OTTO);

    // then
    assertRefused(APPROVAL_AVOIDED, "'approval'", refused);
    assertEquals(DONE, rig.move(ORDER, OTTO));
    assertEquals(DONE, rig.retry(null, OTTO));
    assertEquals("failed no", rig.world.status());
  }

  @Test
  void shouldMoveAfterTheAnswerButGuardARetryThatRepeatsTheWait() {
    // given
    GuardRig rig = waiting(ORDER);
    rig.world.failing.put("pay", "declined");
    assertEquals(DONE, rig.approve(MARIA));

    // when
    String moved = rig.move(WITHOUT_ROLES, OTTO);

    // then
    assertEquals(DONE, moved);
    assertRefused(APPROVAL_AVOIDED, "roles finance, board", rig.retry("pause", OTTO));
    assertEquals(DONE, rig.retry("pay", OTTO));
    assertEquals(DONE, rig.retry("approval", TOM));
    assertEquals("tom", PendingAuditEntry.oldest(rig.world.rig.engine.values(), 9).getLast().who());
  }

  @Test
  void shouldCountAMoveAsAnAnswerToASeparateWait() {
    // given
    GuardRig rig = new GuardRig(TWO).started();
    String onlyFirst = TWO.replace("after first with { separate: true }", "after first");

    // when
    String byStarter = rig.move(onlyFirst, STARTER);
    String both = rig.move(TWO.replace("separate: true", "separate: false"), ROOT);
    String one = rig.move(onlyFirst, MARIA);

    // then
    assertRefused(APPROVAL_AVOIDED, "has started the instance", byStarter);
    assertRefused(APPROVAL_AVOIDED, "several waits", both);
    assertEquals(DONE, one);
    // The instance keeps her signal for the second wait, but the first one does not take it.
    assertEquals(DONE, rig.approve(MARIA));
    assertEquals(Status.PENDING, EngineRig.task(rig.waiting(), "first").status());
  }

  @Test
  void shouldRememberAnAnswerToAWaitThatAMoveMakesSeparate() {
    // given
    GuardRig rig = new GuardRig(TWO.replace("separate: true", "separate: false")).started();
    assertEquals(DONE, rig.approve(MARIA));

    // when
    assertEquals(DONE, rig.move(TWO + "workflow unused { task t: x.y }", OTTO));

    // then
    assertRefused(ROLE_MISSING, "has already answered", rig.approve(MARIA));
  }

  @Test
  void shouldGuardARetryWhoseNewResultsCouldSkipTheApproval() {
    // given
    GuardRig rig = new GuardRig(RISK);
    rig.world.reads.put("risk", "{'high':true}");
    rig.started().world.advance(86_400_000);
    rig.world.reads.put("risk", "{'high':false}");

    // when
    String refused = rig.retry("risk", OTTO);

    // then
    assertRefused(APPROVAL_AVOIDED, "'approval'", refused);
    assertEquals(DONE, rig.retry("approval", OTTO));
    assertRefused(APPROVAL_AVOIDED, "'approval'", text(rig.runAgain(rig.cancelled(), OTTO)));
    assertEquals(List.of("risk"), rig.world.requests);
  }

  @Test
  void shouldGuardARetryThatStartsAWeakerVersion() {
    // given
    GuardRig rig = waiting(ORDER);
    assertRefused(APPROVAL_AVOIDED, "'approval'", rig.move(WITHOUT_ROLES, OTTO));
    InstanceRecord cancelled = rig.cancelled();

    // when
    String refused = text(rig.runAgain(cancelled, OTTO));

    // then
    assertRefused(APPROVAL_AVOIDED, "a new start weakens", refused);
    assertEquals(DONE, text(rig.runAgain(cancelled, MARIA)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow asked: check with { optional: true }",
        "foreach asked: item in [1] with { optional: true } { workflow inner: check }"
      })
  void shouldGuardACancellationAfterWhichTheParentGoesOn(String step) {
    // given
    GuardRig rig =
        new GuardRig(
                """
                workflow main { %s  task pay: bank.pay after asked }
                workflow check { wait answer: signal("approved") with { roles: ["finance"] } }
                """
                    .formatted(step))
            .started();
    UUID child = rig.waiting().id();

    // when
    String refused = rig.cancel(child, OTTO);

    // then
    assertRefused(APPROVAL_AVOIDED, "roles finance", refused);
    assertEquals(List.of(), rig.world.requests);
    assertEquals(DONE, rig.cancel(child, MARIA));
    assertEquals(List.of("pay"), rig.world.requests);
  }

  @Test
  void shouldLetEachOperatorCancelAChildThatEndsItsParent() {
    // given
    GuardRig rig = waiting(NESTED);

    // when
    String cancelled = rig.cancel(rig.waiting().id(), OTTO);

    // then
    assertEquals(DONE, cancelled);
    assertEquals(List.of(), rig.world.requests);
  }

  @Test
  void shouldLetANewInstanceWaitForAChildWhoseReplacementWouldSkipAnApproval() {
    // given
    GuardRig rig = new GuardRig(KEYED_CHILD.formatted("with { optional: true }")).started();
    UUID child = rig.waiting().id();

    // when
    UUID next = replaceCheck(rig);

    // then
    assertEquals(List.of(), rig.world.requests);
    assertEquals(child, rig.waiting().id());
    assertEquals(DONE, rig.approve(MARIA));
    assertEquals(List.of("pay"), rig.world.requests);
    assertEquals(next, rig.waiting().id());
  }

  @ParameterizedTest
  @CsvSource({"7, '', 0", "6, 'with { optional: true }', 1"})
  void shouldReplaceAChildThatEndsItsParentAndEachChildAtAnOlderLevel(
      int level, String options, int payments) {
    // given
    GuardRig rig = new GuardRig(KEYED_CHILD.formatted(options), level).started();

    // when
    UUID next = replaceCheck(rig);

    // then
    assertEquals(next, rig.waiting().id());
    assertEquals(payments, rig.world.requests.size());
  }

  private static UUID replaceCheck(GuardRig rig) {
    TaggedFields fields =
        TaggedFields.NONE.with(Field.BUSINESS_KEY, "k").with(Field.KEY_LIMIT, "replace 1");
    Command.Run run =
        new Command.Run("rule", "check", 1, TestWorld.json("{}"), Options.NONE, fields);
    return EngineRig.instance(
        rig.world.run(EngineRig.message("otto", "again", List.of(run), List.of())));
  }

  private static GuardRig waiting(String workflows) {
    GuardRig rig = new GuardRig(workflows).started();
    rig.world.advance(3_600_000);
    return rig;
  }
}

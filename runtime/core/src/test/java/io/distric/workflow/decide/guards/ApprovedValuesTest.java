package io.distric.workflow.decide.guards;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.TOM;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static io.distric.workflow.outcome.Outcome.Reason.ROLE_MISSING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.MoveRig;
import io.distric.workflow.outcome.MovePreview;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an approval covers the parameters of the tasks behind it. */
final class ApprovedValuesTest {

  private static final String RULE = "with { roles: [\"finance\"], separate: true }";
  private static final String ASK = "wait ok: signal(\"approved\") " + RULE;

  private static final String LATER =
      """
      const BANK = { url: "https://a.example", fee: 1 }
      workflow main {
        %s
        wait later: 1d after ok
        task side: t.side { n: 1 } after pause
        wait pause: 1d
        task pay: http.post { url: BANK.url, body: { to: "A", fee: BANK.fee, n: side.result } } after later
        foreach each: item in ["x"] after later { task part: t.part { of: item } }
        workflow child: payout { to: "C" } after later
      }
      workflow payout { input { to: string, fee: int = 2 }  task send: t.send { to: input.to, fee: input.fee } }
      """
          .formatted(ASK);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ASK task payee: t.look after ok  task pay: t.pay { to: payee.result.iban }            | pay
          ASK task payee: t.look after ok  task e: t.e { v: payee.result }  task pay: t.pay { to: e.result } | pay
          ASK task payee: t.look after ok  foreach l: i in payee.result.all { task pay: t.pay { to: i } } | l.pay
          ASK task payee: t.look after ok  workflow c: out { to: payee.result.iban }            | c.pay
          ASK workflow c: find after ok  task pay: t.pay { to: c.result.iban }                  | pay
          ASK wait w: 1h after ok while { task payee: t.look  task pay: t.pay { to: payee.result } } | w[while].pay
          foreach l: i in [1] { ASK task payee: t.look after ok  task pay: t.pay { to: payee.result } } | l.pay
          workflow c: ask  task payee: t.look after c  task pay: t.pay { to: payee.result.iban } | pay
          """)
  void shouldLeaveAResultThatAnApprovedTaskReadsToThoseWhoCouldAnswer(String steps, String task) {
    // given
    MoveRig rig = MoveRig.failing(workflows(steps), "{}", "payee");
    approve(rig, MARIA);
    String result = "{'iban':'B','all':['B']}";

    // when, then
    assertRefused(APPROVAL_AVOIDED, "the approval 'ok'", rig.complete("payee", result));
    assertRefused(APPROVAL_AVOIDED, "the approval 'ok'", rig.skip("payee"));
    assertEquals(List.of(), audited(rig));

    rig.sender = MARIA;
    String listed = "parameters " + task + " to; behind the approval 'ok'";
    String effects = preview(rig, new Repair("payee", result.replace('\'', '"')));
    assertTrue(effects.contains(listed), effects);
    assertEquals(DONE, rig.complete("payee", result));
    assertTrue(audited(rig).getFirst().contains("'" + task + "' (to; behind the approval 'ok')"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ASK task payee: t.look after ok  task pay: t.pay { to: "A" } after payee        | 0
          ASK task payee: t.look after ok  task pay: http.post { url: payee.result.url }  | 1
          wait ok: signal("approved") with { separate: true }  task payee: t.look after ok  task pay: t.pay { to: payee.result } | 1
          """)
  void shouldLetEachOperatorSupplyOtherResults(String steps, int records) {
    // given
    MoveRig rig = MoveRig.failing(workflows(steps), "{}", "payee");
    approve(rig, MARIA);

    // when, then
    assertEquals(DONE, rig.complete("payee", "{'url':'https://b.example'}"));
    assertEquals(records, audited(rig).size());
  }

  @Test
  void shouldCountTheSenderOfAResultAsAStarter() {
    // given
    String steps = "task payee: t.look  wait ok: signal(\"approved\") after payee " + RULE;
    MoveRig rig = MoveRig.failing(workflows(steps), "{}", "payee");
    rig.sender = MARIA;

    // when
    assertEquals(DONE, rig.complete("payee", "{'iban':'B'}"));

    // then
    assertRefused(ROLE_MISSING, "has supplied the result", rig.signal("approved"));
    approve(rig, TOM);
    assertEquals("completed", rig.world.status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wait ok: signal(\"approved\") after payee " + RULE,
        "workflow ok: ask after payee",
        "foreach ok: i in [1] after payee { wait one: signal(\"approved\") " + RULE + " }"
      })
  void shouldDropTheHeldAnswerToAnApprovalThatARetryRepeats(String approval) {
    // given
    String steps =
        "task payee: t.look  WAIT  wait p: 1h after ok  task pay: t.pay { to: payee.result } after"
            + " p";
    MoveRig rig = new MoveRig(workflows(steps.replace("WAIT", approval)), "{}");
    rig.world.failing.put("pay 1", "declined");
    approve(rig, MARIA);
    approve(rig, TOM);
    rig.world.advance(MoveRig.HOUR);
    rig.world.requests.clear();

    // when
    assertEquals(DONE, retry(rig, "payee", OTTO));

    // then
    rig.world.advance(MoveRig.DAY);
    assertEquals(List.of("payee"), rig.world.requests);
  }

  @Test
  void shouldDropTheHeldAnswerToTheApprovalOfAChildThatStartsAgain() {
    // given
    MoveRig rig =
        MoveRig.failing(
            """
            workflow main { task first: t.first  workflow c: child after first }
            workflow child {
              task book: t.book undo { task free: t.free }
              %s  wait p: 1h after ok  task pay: t.pay after p
              on failure { compensate }
            }
            """
                .formatted(ASK),
            "{}",
            "pay");
    approve(rig, MARIA);
    approve(rig, TOM);
    rig.world.advance(MoveRig.HOUR);
    rig.world.requests.clear();

    // when
    assertEquals(DONE, retry(rig, null, OTTO));

    // then
    rig.world.advance(MoveRig.DAY);
    assertEquals(List.of("book"), rig.world.requests);
  }

  @Test
  void shouldKeepAHeldAnswerToAnApprovalThatHasNotBegun() {
    // given
    String steps = "wait p: 1h  task x: t.x after p  wait ok: signal(\"approved\") after x " + RULE;
    MoveRig rig = MoveRig.failing(workflows(steps), "{}", "x");
    approve(rig, MARIA);
    rig.world.advance(MoveRig.HOUR);

    // when
    rig.world.repairAndRetry(null);

    // then
    assertEquals("completed", rig.world.status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          to: "A"          | to: "B"          | pay body
          fee: 1           | fee: 100         | pay body
          http.post        | http.put         | pay the task type
          n: 1             | n: 2             | pay body
          ["x"]            | ["y"]            | each.part of
          to: "C"          | to: "D"          | child.send to
          fee: int = 2     | fee: int = 3     | child.send fee
          task pay:        | task pay2:       | pay replaced
          """)
  void shouldLeaveAMoveThatChangesAnApprovedTaskToThoseWhoCouldAnswer(
      String old, String changed, String effect) {
    // given
    MoveRig rig = new MoveRig(LATER, "{}");
    approve(rig, MARIA);
    String next = replaced(old, changed);

    // when, then
    assertRefused(APPROVAL_AVOIDED, "the approval 'ok'", rig.move(next));
    rig.sender = TOM;
    String effects = rig.move(next);
    assertTrue(effects.startsWith("parameters " + effect + "; behind the approval 'ok'"), effects);
    assertEquals(1, audited(rig).size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.example   | b.example                            | parameters pay url; behind the approval 'ok'
          wait pause: | task tell: t.tell after pay  wait pause: | parameters tell a new task; behind the approval 'ok'
          } } after later | } } after later with { timeout: 5s } | ''
          """)
  void shouldLetEachOperatorChangeAnAddressOrAnOptionAndAddATask(
      String old, String changed, String effects) {
    MoveRig rig = new MoveRig(LATER, "{}");
    approve(rig, MARIA);

    assertEquals(effects, rig.move(replaced(old, changed)));
  }

  @Test
  void shouldLetEachOperatorChangeATaskBeforeTheAnswerAndBeforeLevel8() {
    MoveRig old = new MoveRig(LATER, "{}", 7);
    approve(old, MARIA);

    assertEquals("", new MoveRig(LATER, "{}").move(replaced("\"A\"", "\"B\"")));
    assertEquals("", old.move(replaced("\"A\"", "\"B\"")));
  }

  @Test
  void shouldCoverATaskAfterAMoveHasRemovedTheRolesOfItsApproval() {
    // given
    MoveRig rig = new MoveRig(LATER, "{}");
    approve(rig, MARIA);
    String open = replaced(RULE, "");
    assertEquals("", rig.move(open));

    // when, then
    assertRefused(APPROVAL_AVOIDED, "finance", rig.move(open.replace("\"A\"", "\"B\"")));
  }

  @Test
  void shouldNotRepeatACompletedTaskThatAMoveHasChanged() {
    // given
    String text = workflows("ASK task pay: t.pay { to: \"A\" } after ok  task x: t.x after pay");
    MoveRig rig = MoveRig.failing(text, "{}", "x");
    approve(rig, MARIA);
    assertEquals("", rig.move(text.replace("\"A\"", "\"B\"")));

    // when, then
    assertRefused(APPROVAL_AVOIDED, "which a move has changed", retry(rig, "pay", OTTO));
    assertEquals(DONE, retry(rig, "x", OTTO));
    assertEquals(DONE, retry(rig, "ok", OTTO));
    assertFalse(rig.world.requests.contains("pay B"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          workflow c: child after ok                                                   | c.pay
          wait w: 1d after ok while { task pay: t.pay { to: "A" }  wait p: 1h after pay } | w[while].pay
          """)
  void shouldCoverTheCompletedTasksOfANestedInstanceThatCanStartAgain(String step, String task) {
    // given
    String text =
        """
        workflow main { %s  %s }
        workflow child { task pay: t.pay { to: "A" }  wait p: 1h after pay }
        """
            .formatted(ASK, step);
    MoveRig rig = new MoveRig(text, "{}");
    approve(rig, MARIA);

    // when
    String moved = rig.move(text.replace("\"A\"", "\"B\""));

    // then
    assertRefused(APPROVAL_AVOIDED, "the task '" + task + "' (to)", moved);
  }

  @ParameterizedTest
  @CsvSource({"after ok, true", "'', false"})
  void shouldLetEachOperatorRepeatOnlyALookupThatTheApproverCannotHaveSeen(
      String after, boolean allowed) {
    // given
    String steps = "ASK task payee: t.look AFTER  task pay: t.pay { to: payee.result } after ok";
    MoveRig rig = MoveRig.failing(workflows(steps.replace("AFTER", after)), "{}", "pay 1");
    approve(rig, MARIA);

    // when
    String retried = retry(rig, "payee", OTTO);

    // then
    if (!allowed) {
      assertRefused(APPROVAL_AVOIDED, "it changes the task 'pay' (to)", retried);
      retried = retry(rig, "payee", MARIA);
    }
    assertEquals(DONE, retried);
    assertEquals(1, audited(rig).size());
  }

  private static String workflows(String steps) {
    return """
    workflow main { %s }
    workflow out { task pay: t.pay { to: input.to } }
    workflow find { task payee: t.look  output { iban: payee.result.iban } }
    workflow ask { ASK }
    """
        .formatted(steps)
        .replace("ASK", ASK);
  }

  private static String replaced(String old, String changed) {
    assertNotEquals(LATER, LATER.replace(old, changed));
    return LATER.replace(old, changed);
  }

  private static void approve(MoveRig rig, Requester sender) {
    rig.sender = sender;
    assertEquals(DONE, rig.signal("approved"));
    rig.sender = OTTO;
  }

  private static String retry(MoveRig rig, @Nullable String from, Requester sender) {
    return rig.apply(new Command.RetryInstance(rig.world.instance(), sender, Retry.from(from)));
  }

  private static String preview(MoveRig rig, Repair repair) {
    Command.RetryInstance retry =
        new Command.RetryInstance(rig.world.instance(), rig.sender, repair);
    MovePreview preview = rig.world.rig.engine.previewRepair(retry, rig.world.rig.now + 1);
    assertEquals(DONE, GuardRig.text(preview.outcome()));
    return MoveRig.text(preview.effects());
  }

  private static List<String> audited(MoveRig rig) {
    return PendingAuditEntry.oldest(rig.world.rig.engine.values(), 9).stream()
        .map(PendingAuditEntry::what)
        .filter(it -> it.contains("changes the parameters of"))
        .toList();
  }
}

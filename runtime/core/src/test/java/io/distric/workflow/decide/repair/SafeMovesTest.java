package io.distric.workflow.decide.repair;

import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.decide.MoveRig.DAY;
import static io.distric.workflow.decide.MoveRig.HOUR;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static io.distric.workflow.outcome.Outcome.Reason.NOT_POSSIBLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.command.TaggedFields;
import io.distric.workflow.EngineRig;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A move computes timers again, skips inserted steps and applies defaults. */
final class SafeMovesTest {

  private static final String OVERDUE =
      """
      workflow main {
        input { invoice: string }
        task mail: t.mail
        wait grace: signal("paid") after mail with { timeout: 2d, optional: true }
        task suspend: t.suspend { invoice: input.invoice } after grace if grace.status == "failed"
      }
      """;

  private static final String CHANGED =
      """
      workflow main {
        input { invoice: string, language: string, fee: int = 500 }
        task charge: t.charge
        task mail: t.mail after charge
        wait grace: signal("paid") after mail with { timeout: 14d, optional: true }
        task suspend: t.suspend { fee: input.fee } after grace if grace.status == "failed"
      }
      """;

  private static final String INVOICE = "{'invoice':'a'}";

  @Test
  void shouldApplyALongerTimeOutAndDefaultsAndSkipTheInsertedStep() {
    // given
    MoveRig rig = new MoveRig(OVERDUE, INVOICE);
    rig.world.advance(DAY);

    // when
    String effects = rig.move(CHANGED);
    rig.world.advance(13 * DAY - 2);
    List<String> early = List.copyOf(rig.world.effects);
    rig.world.advance(1);

    // then
    assertEquals(
        "input fee; violation /language is missing; timer grace time-out 48h>336h; skip charge",
        effects);
    assertEquals(List.of("mail"), early);
    assertEquals(List.of("mail", "suspend 500"), rig.world.effects);
    assertTrue(
        rig.world.end().fields().textOrEmpty(TaggedFields.Field.VIOLATIONS).contains("language"));
  }

  @Test
  void shouldKeepTheOldBehaviourUntilTheUpgradeIsFinished() {
    // given
    MoveRig rig = new MoveRig(OVERDUE, INVOICE, 6);

    // when
    String effects = rig.move(CHANGED);
    rig.world.advance(2 * DAY);

    // then
    assertEquals("start charge", effects);
    assertEquals(List.of("mail", "charge", "suspend"), rig.world.effects);
  }

  @Test
  void shouldFireATimerWhoseNewTimeHasPassed() {
    // given
    MoveRig rig = new MoveRig(OVERDUE, INVOICE);
    rig.world.advance(DAY);

    // when
    String effects = rig.move(OVERDUE.replace("2d", "1h"));

    // then
    assertEquals(
        "fire grace time-out 48h>1h; fail grace signal 'paid' did not arrive within 1h; start"
            + " suspend",
        effects);
    assertEquals(List.of("mail", "suspend a"), rig.world.effects);
  }

  @Test
  void shouldAddChangeAndRemoveTheDeadline() {
    // given
    String flow = "workflow main { %s wait p: 30d }";
    MoveRig rig = new MoveRig(flow.formatted(""), "{}");
    rig.world.advance(DAY);

    // when, then
    assertEquals("timer deadline never>48h", rig.move(flow.formatted("defaults { deadline: 2d }")));
    assertEquals("timer deadline 48h>72h", rig.move(flow.formatted("defaults { deadline: 3d }")));
    assertEquals("timer deadline 72h>never", rig.move(flow.formatted("")));
    assertEquals(
        "fire deadline never>1h; cancel p; end failed",
        rig.move(flow.formatted("defaults { deadline: 1h }")));
    assertEquals("failed deadline", rig.world.status());
  }

  @Test
  void shouldRunAnInsertedStepOnRequestAndRefuseAMisspeltOne() {
    // given
    MoveRig rig = new MoveRig(OVERDUE, INVOICE);

    // when, then
    assertRefused(NOT_POSSIBLE, "has no step 'chrage'", rig.move(CHANGED, "chrage"));
    assertTrue(rig.move(CHANGED, "charge").endsWith("start charge"));
    assertEquals(List.of("mail", "charge"), rig.world.effects);
  }

  @Test
  void shouldWarnOfASkippedResultThatIsReadAndKeepTheTimeOfAFailure() {
    // given
    String flow = "workflow main { %s  task a: t.a %s  task b: t.b { %s } after a }";
    MoveRig rig = MoveRig.failing(flow.formatted("", "", ""), "{}", "b");
    rig.world.advance(DAY);

    // when
    String effects = rig.move(flow.formatted("task x: t.x", "after x", "v: x.result.v"));

    // then
    assertEquals("skip x expressions read its missing result", effects);
    assertEquals(EngineRig.START, rig.open().completedAt());
  }

  @Test
  void shouldMoveBackAfterAStepWasSkipped() {
    // given
    MoveRig rig = new MoveRig(OVERDUE, INVOICE);
    var _ = rig.move(CHANGED);

    // when
    String effects = rig.move(OVERDUE);
    rig.world.advance(2 * DAY);

    // then
    assertEquals("timer grace time-out 336h>48h", effects);
    assertEquals("completed", rig.world.status());
    assertNull(rig.world.end().fields().text(TaggedFields.Field.VIOLATIONS));
  }

  @Test
  void shouldRefuseInvalidTimesAndInputsOfStrictWorkflows() {
    // given
    MoveRig rig = new MoveRig(OVERDUE, INVOICE);
    String strict = CHANGED.replace("task charge", "defaults { strict_input: true } task charge");

    // when, then
    assertRefused(NOT_POSSIBLE, "/language", rig.move(strict));
    assertRefused(
        NOT_POSSIBLE, "'timeout' of 'grace'", rig.move(OVERDUE.replace("2d", "input.invoice")));
  }

  @Test
  void shouldMoveRunningAndHeldElementsAndUndoThemWithTheNewVersion() {
    // given
    String flow =
        """
        workflow main {
          %s
          foreach each: n in [1, 2%s] {
            %s
            task book: t.book { n: n } %s undo { task %s: t.cancel { n: n } }
            wait p: %s after book
          }
          task pay: t.pay after each
          on failure { compensate }
        }
        """;
    MoveRig rig = new MoveRig(flow.formatted("", "", "", "", "cancel", "1h"), "{}");
    rig.world.failing.put("pay", "no_luck");
    rig.world.advance(HOUR);

    // when
    String effects =
        rig.move(
            flow.formatted(
                "task log: t.log",
                ", 3",
                "task check: t.check { n: n }",
                "after check",
                "refund",
                "2h"));
    rig.world.advance(2 * HOUR);
    rig.world.advance(2 * HOUR);

    // then
    assertEquals("timer each[1].p pause 2h>3h; start log; skip each[1].check", effects);
    assertEquals(
        List.of("book 1", "book 2", "log", "check 3", "book 3", "refund 3", "refund 2", "refund 1"),
        rig.world.effects);
    assertEquals("compensated no_luck", rig.world.status());
  }

  @Test
  void shouldRefuseAListThatChangesAStartedElement() {
    // given
    String flow = "workflow main { foreach each: d in [%s, 3h] { wait p: d } }";
    MoveRig rig = new MoveRig(flow.formatted("1h"), "{}");

    // when, then
    assertRefused(NOT_POSSIBLE, "has started element 0", rig.move(flow.formatted("2h")));
  }

  @Test
  void shouldMoveARunningChildWithItsNewInput() {
    // given
    String flows =
        """
        workflow main { workflow c: child { grace: %s } }
        workflow child { input { grace: duration %s } wait p: input.grace task t: t.t { %s } after p }
        """;
    MoveRig rig = new MoveRig(flows.formatted("1h", "", ""), "{}");

    // when
    String effects = rig.move(flows.formatted("5h", ", fee: int = 7", "fee: input.fee"));
    String other = rig.move("workflow main { workflow c: other } workflow other { wait p: 1h }");
    rig.world.advance(5 * HOUR);

    // then
    assertEquals("input c fee; input c grace; timer c.p pause 1h>5h", effects);
    assertRefused(NOT_POSSIBLE, "does not run workflow 'child'", other);
    assertEquals(List.of("t 7"), rig.world.effects);
  }

  @Test
  void shouldComputeThePauseBetweenRoundsAgain() {
    // given
    String flow =
        "workflow main { repeat poll: until ask.result.id == 2 with { every: %s, max: 5 } { task"
            + " ask: t.ask } }";
    MoveRig rig = new MoveRig(flow.formatted("1h"), "{}");

    // when, then
    assertEquals("timer poll next round 1h>4h", rig.move(flow.formatted("4h")));
    rig.world.advance(4 * HOUR);
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldNotPredictThatALimitFiresWhichAPauseHasStopped() {
    // given
    String flow =
        """
        workflow main {
          defaults { deadline: %1$s }
          wait end: signal("paid") with { timeout: %1$s } while { wait g: %1$s  task s: t.s after g }
        }
        """;
    MoveRig rig = new MoveRig(flow.formatted("10h"), "{}");
    Pause.Target target = Pause.Target.of(rig.world.instance());
    rig.world.advance(2 * HOUR);
    var _ = rig.apply(new Command.PauseWork(target, "", "otto"));
    rig.world.advance(20 * HOUR);

    // when
    String effects = rig.move(flow.formatted("4h"));
    var _ = rig.apply(new Command.ResumeWork(target));
    rig.world.advance(HOUR);

    // then
    assertEquals(
        "timer deadline 10h>4h; timer end time-out 10h>4h; fire end[while].g pause 10h>4h;"
            + " complete end[while].g; start end[while].s",
        effects);
    assertEquals(List.of("s"), rig.world.requests);
    assertEquals(Status.RUNNING, rig.open().status());
  }

  @Test
  void shouldKeepTheChosenBranchIfACaseIsInsertedBeforeIt() {
    // given
    String flow =
        """
        workflow main {
          switch s: input.kind { %s case "b" { wait p: 1h  task b: t.b after p } }
        }
        """;
    MoveRig rig = new MoveRig(flow.formatted(""), "{'kind':'b'}");

    // when
    String effects = rig.move(flow.formatted("case \"a\" { task a: t.a }"));
    rig.world.advance(HOUR);

    // then
    assertEquals("skip a", effects);
    assertEquals(List.of("b"), rig.world.effects);
  }

  @Test
  void shouldRefuseAnOrderThatTheInstanceCannotKeep() {
    // given
    MoveRig rig =
        new MoveRig("workflow main { wait w: 1h  task s: t.s  task y: t.y after w }", "{}");

    // when
    String refusal =
        rig.move("workflow main { wait w: 1h  task s: t.s after w  task y: t.y after s }");

    // then
    assertRefused(NOT_POSSIBLE, "step 'y' would not wait for 'w'", refusal);
  }

  @Test
  void shouldStartNewStepsOfAnInstanceThatHandlesItsFailure() {
    // given
    String flow = "workflow main { fail a: \"no\"  on failure { wait p: 1h  %s } }";
    MoveRig rig = new MoveRig(flow.formatted(""), "{}");

    // when
    String effects = rig.move(flow.formatted("task alert: t.alert"));
    rig.world.advance(HOUR);

    // then
    assertEquals("start alert", effects);
    assertEquals("failed no", rig.world.status());
  }

  @Test
  void shouldMoveAndRetryInOneCommandOrDoNeither() {
    // given
    String flow =
        """
        workflow main {
          foreach each: n in [1] { %s task a: t.a %s  %s task b: t.b { v: %s } after a %s }
        }
        """;
    MoveRig open = new MoveRig(OVERDUE, INVOICE);
    MoveRig rig = MoveRig.failing(flow.formatted("", "", "", "1", ""), "{}", "b 1");

    // when
    String effects =
        rig.moveAndRetry(
            flow.formatted("task x: t.x", "after x", "task fix: t.fix after a", "2", ", fix"));

    // then
    assertEquals("start each; skip each[0].x; start each[0].fix", effects);
    assertEquals(List.of("a", "fix", "b 2"), rig.world.effects);
    assertRefused(NOT_POSSIBLE, "it has not failed", open.moveAndRetry(CHANGED));
    assertEquals(1, open.open().version());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wait ok: signal(\"ok\") with { roles: [\"finance\"] }  task a: t.a after ok",
        "workflow ok: approval  task a: t.a after ok",
        "foreach done: n in [1] { task d: t.d  wait ok: signal(\"ok\") with { roles: [\"finance\"]"
            + " } } task a: t.a"
      })
  void shouldSkipAnInsertedApprovalOnlyForASenderWhoCouldAnswerIt(String first) {
    // given
    String flow =
        """
        workflow main { %s  wait p: 1h after a  task pay: t.pay after p }
        workflow approval { wait yes: signal("ok") with { roles: ["finance"] } }
        """;
    String loop = first.startsWith("foreach") ? "foreach done: n in [1] { task d: t.d }" : "";
    MoveRig rig = new MoveRig(flow.formatted(loop + " task a: t.a"), "{}");

    // when, then
    assertRefused(APPROVAL_AVOIDED, "finance", rig.move(flow.formatted(first)));
    assertRefused(APPROVAL_AVOIDED, "finance", rig.move(flow.formatted(first), "ok"));
    rig.sender = GuardRig.MARIA;
    assertFalse(rig.move(flow.formatted(first)).contains("AVOIDED"));
    rig.world.advance(HOUR);
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldRunAnInsertedApprovalForWhichTheRemainingStepsWait() {
    // given
    MoveRig rig = new MoveRig("workflow main { wait p: 1h  task pay: t.pay after p }", "{}");
    String flow =
        """
        workflow main {
          wait ok: signal("ok") with { roles: ["finance"] }
          wait p: 1h after ok
          task pay: t.pay after p, ok
        }
        """;

    // when
    String effects = rig.move(flow, "ok");
    rig.world.advance(HOUR);

    // then
    assertEquals("start ok", effects);
    assertEquals(List.of(), rig.world.effects);
  }

  @Test
  void shouldNotLetADefaultDecideAboutAnApproval() {
    // given
    String flow =
        """
        workflow main {
          input { amount: int %s }
          wait p: 1h
          wait ok: signal("ok") after p if input.amount > 100 with { roles: ["finance"] }
        }
        """;
    MoveRig rig = new MoveRig(flow.formatted(""), "{}");

    // when, then
    assertRefused(APPROVAL_AVOIDED, "depends on an input", rig.move(flow.formatted("= 0")));
  }
}

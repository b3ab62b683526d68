package io.distric.workflow.decide.repair;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.decide.MoveRig.HOUR;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static io.distric.workflow.outcome.Outcome.Reason.NOT_POSSIBLE;
import static io.distric.workflow.outcome.Outcome.Reason.START_NOT_ALLOWED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.EngineLimits;
import io.distric.command.Requester;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.MoveRig;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operators skip failed steps, supply their results, or start again with a changed input. */
final class RepairsTest {

  private static final String ORDER =
      """
      workflow main {
        task reserve: t.reserve
        task charge: t.charge after reserve
        task ship: t.ship { payment: charge.result.id ?? "none", status: charge.status }
      }
      """;

  private static final String APPROVAL = "signal(\"ok\") %s with { roles: [\"finance\"] %s }";

  @Test
  void shouldSkipAFailedStepAndKeepItsFailure() {
    // given
    MoveRig rig = MoveRig.failing(ORDER, "{}", "charge");

    // when, then
    assertRefused(NOT_POSSIBLE, "these have failed: charge", rig.skip("reserve"));
    assertEquals(DONE, rig.skip("charge"));
    assertEquals(List.of("reserve", "charge", "ship none skipped"), rig.world.requests);
    assertEquals("otto", EngineRig.task(rig.world.end(), "charge").worker());
    assertTrue(
        rig.world.end().fields().textOrEmpty(TaggedFields.Field.PAST_ATTEMPTS).contains("no_luck"));
  }

  @Test
  void shouldSupplyTheResultOfAFailedTask() {
    // given
    MoveRig rig = MoveRig.failing(ORDER, "{}", "charge");
    String huge = "'" + "x".repeat(EngineLimits.INITIAL.resultBytesMax()) + "'";

    // when, then
    assertRefused(NOT_POSSIBLE, "the result has more than", rig.complete("charge", huge));
    assertEquals(DONE, rig.complete("charge", "{'id':'by hand'}"));
    assertEquals(List.of("reserve", "charge", "ship by hand completed"), rig.world.requests);
  }

  @Test
  void shouldRepairAStepInALoopInABlockAndUndoItLater() {
    // given
    String flow =
        """
        workflow main {
          wait end: signal("paid") with { undo_on: ["paid"] } while {
            foreach each: n in [1, 2, 3] {
              task book: t.book { n: n } undo { task cancel: t.cancel { id: book.result.id } }
            }
          }
        }
        """;
    MoveRig rig = MoveRig.failing(flow, "{}", "book 2");

    // when

    String result = rig.complete("end[while].each[1].book", "{'id':77}");
    var _ = rig.signal("paid");

    // then

    assertEquals(DONE, result);
    assertEquals(
        List.of("book 1", "book 3", "cancel 2", "cancel 77", "cancel 1"), rig.world.effects);
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldSkipAnUndoThatWasDoneByHand() {
    // given
    String flow =
        """
        workflow main {
          task book: t.book undo { task cancel: t.cancel }
          fail stop: "no" after book
          on failure { compensate }
        }
        """;
    MoveRig rig = MoveRig.failing(flow, "{}", "cancel");

    // when, then
    assertRefused(NOT_POSSIBLE, "these have failed: cancel", rig.skip("stop"));
    assertEquals(DONE, rig.skip("cancel"));
    assertEquals("compensated no", rig.world.status());
    assertEquals(List.of("book", "cancel"), rig.world.requests);
  }

  static Stream<String> guardedByX() {
    return Stream.of(
        "wait x: " + APPROVAL.formatted("", ", timeout: 1h"),
        "task x: t.x  wait ok: " + APPROVAL.formatted("if x.result.risky", ""),
        "task x: t.x  task y: t.y { v: x.result.v }  wait ok: "
            + APPROVAL.formatted("if y.result.risky", ""),
        "workflow c: child  wait ok: " + APPROVAL.formatted("if c.result.risky", ""),
        "task x: t.x  wait ok: "
            + APPROVAL.formatted("", "")
            + " fail no: \"no\" if not ok.result.ok and x.result.v",
        "foreach x: n in [1] { task t: t.x  wait ok: " + APPROVAL.formatted("after t", "") + " }",
        "wait x: signal(\"stop\") with { timeout: 1h } while { wait ok: "
            + APPROVAL.formatted("", "")
            + " }",
        "allow { signal: [\"finance\"] } wait x: signal(\"ok\") with { timeout: 1h }");
  }

  @ParameterizedTest
  @MethodSource("guardedByX")
  void shouldLetOnlyASenderWhoCouldAnswerRepairAStepOnWhichAGuardDepends(String steps) {
    // given
    MoveRig rig =
        MoveRig.failing(
            "workflow main { %s }  workflow child { task x: t.x  output { risky: x.result.v } }"
                .formatted(steps),
            "{}",
            "x",
            "t");
    rig.world.advance(HOUR);

    // when, then
    assertRefused(APPROVAL_AVOIDED, "finance", rig.skip("x"));
    rig.sender = GuardRig.MARIA;
    assertEquals(DONE, rig.skip("x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fail no: \"no\" if ok.result.ok  task pay: t.pay after no",
        "foreach x: n in [1] { fail no: \"no\" if ok.result.ok }  task pay: t.pay after x",
        "wait x: 1h while { fail no: \"no\" if ok.result.ok }  task pay: t.pay after x"
      })
  void shouldNotSkipTheFailureThatFollowsARefusal(String steps) {
    // given
    MoveRig rig =
        new MoveRig(
            "workflow main { wait ok: %s  %s }".formatted(APPROVAL.formatted("", ""), steps), "{}");
    rig.sender = GuardRig.MARIA;
    var _ = rig.signal("ok");
    rig.sender = GuardRig.OTTO;

    // when, then
    assertRefused(APPROVAL_AVOIDED, "finance", rig.skip("no"));
    assertEquals(List.of(), rig.world.effects);
  }

  @ParameterizedTest
  @CsvSource({"foreach x: n in %s, [1], []", "wait x: %s while, 1h, 1ms"})
  void shouldNotMoveAroundTheFailureThatFollowsARefusal(String around, String old, String now) {
    // given
    String flow =
        "workflow main { wait ok: %s  %s { wait d: 10m  fail no: \"no\" after d if ok.result.ok } }"
            .formatted(APPROVAL.formatted("", ""), around);
    MoveRig rig = new MoveRig(flow.formatted(old), "{}");

    // when, then
    assertRefused(APPROVAL_AVOIDED, "finance", rig.move(flow.formatted(now)));
  }

  @Test
  void shouldLetEverybodySkipAStepThatOnlyPrecedesAnApproval() {
    // given
    MoveRig rig =
        MoveRig.failing(
            "workflow main { task x: t.x  wait ok: %s  task pay: t.pay after ok }"
                .formatted(APPROVAL.formatted("after x", "")),
            "{}",
            "x");

    // when, then
    assertEquals(DONE, rig.skip("x"));
    assertEquals(Status.PENDING, EngineRig.task(rig.open(), "ok").status());
    assertEquals(List.of(), rig.world.effects);
  }

  @Test
  void shouldObeyAllowStartAndApprovalsWhenTheInputChanges() {
    // given
    GuardRig closed =
        new GuardRig("workflow main { allow { start: [\"finance\"] }  wait p: 1h }").started();
    GuardRig guarded =
        new GuardRig(
                "workflow main { wait ok: %s }"
                    .formatted(APPROVAL.formatted("if input.amount > 10", "")))
            .started();
    InstanceRecord first = closed.cancelled();
    InstanceRecord second = guarded.cancelled();

    // when, then
    assertRefused(
        START_NOT_ALLOWED,
        "changed input",
        GuardRig.text(restart(closed, first, "{}", GuardRig.OTTO)));
    assertEquals(DONE, GuardRig.text(restart(closed, first, "{}", GuardRig.MARIA)));
    assertRefused(
        APPROVAL_AVOIDED,
        "changed input",
        GuardRig.text(restart(guarded, second, "{'amount':1}", GuardRig.OTTO)));
    assertEquals(
        DONE, GuardRig.text(restart(guarded, second, "{'amount':6000,'note':1}", GuardRig.OTTO)));
  }

  @Test
  void shouldRefuseBothTheFirstStarterAndTheSenderOfAChangedInputAsApprovers() {
    // given
    GuardRig rig =
        new GuardRig("workflow main { wait ok: signal(\"approved\") with { separate: true } }")
            .started();

    // when
    UUID again = GuardRig.instance(restart(rig, rig.cancelled(), "{}", GuardRig.MARIA));

    // then
    assertTrue(rig.signal(again, GuardRig.MARIA, "{}").contains("separate"));
    assertTrue(rig.signal(again, GuardRig.STARTER, "{}").contains("separate"));
    assertEquals(DONE, rig.signal(again, GuardRig.TOM, "{}"));
  }

  @Test
  void shouldRefuseTheSenderOfAChangedInputAsApproverAlsoAfterACancellationAndARetry() {
    // given
    GuardRig rig =
        new GuardRig(
                "workflow main { wait ok: signal(\"approved\") if input.amount > 10 with {"
                    + " separate: true } }")
            .started();
    UUID second = GuardRig.instance(restart(rig, rig.cancelled(), "{}", GuardRig.MARIA));
    InstanceRecord ended =
        rig.world.run(new Command.CancelInstance(second, "test")).finished().getLast();

    // when
    UUID third = GuardRig.instance(rig.runAgain(ended, GuardRig.TOM));

    // then
    assertTrue(rig.signal(third, GuardRig.MARIA, "{}").contains("separate"));
    assertEquals(DONE, rig.signal(third, GuardRig.TOM, "{}"));
  }

  /** The new input of a {@link GuardRig} is always the same, so this chooses the earlier one. */
  private static Outcome restart(
      GuardRig rig, InstanceRecord ended, String earlier, Requester sender) {
    TaggedFields fields =
        Starter.ofRetry(ended.fields(), sender.name())
            .withBytes(TaggedFields.Field.EARLIER_INPUT, TestWorld.json(earlier));
    return rig.accept("retry", sender, "", fields);
  }
}

package io.distric.workflow.order;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.decide.MoveRig.DAY;
import static io.distric.workflow.decide.MoveRig.HOUR;
import static io.distric.workflow.order.WrittenOrderTest.ordered;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static io.distric.workflow.outcome.Outcome.Reason.NOT_POSSIBLE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@code if} around an approval and its {@code on timeout} belong to the approval. */
final class GuardedBlocksTest {

  private static final String LARGE = "{'amount':6000}";
  private static final String PAYMENT =
      ordered(
          """
          task quote: x.quote
          if input.amount > 5000 and quote.result.id > 0 {
            wait review: approval("ok") with { roles: ["finance"], timeout: 1d } on timeout {
              task remind: x.mail { to: "ann" }
              wait pause: 1h
              wait late: approval("ok") with { roles: ["finance"], timeout: 2d } on timeout {
                fail expired: "expired"
              }
            }
            if not (review.result.ok ?? late.result.ok) { finish refused: {} }
          }
          task pay: x.pay
          """);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          > 5000 | > 9000
          timeout: 1d | timeout: 1s
          fail expired: "expired" | continue
          fail expired | task early: x.pay fail expired
          wait pause: 1h | wait pause: 1h if true { continue }
          if not ( | if false and not (
          finish refused: {} | task refused: x.log
          task quote: x.quote | task quote: x.quote if true { task early: x.pay }
          """)
  void shouldNeedAnApproverForAWeakerVersion(String part, String replacement) {
    // given
    MoveRig rig = new MoveRig(PAYMENT, LARGE);

    // when
    String outcome = rig.move(PAYMENT.replace(part, replacement));

    // then
    assertRefused(APPROVAL_AVOIDED, "finance", outcome);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "ann" | "bob"
          finish refused | task log: x.log finish refused
          task pay: x.pay | task pay: x.pay if input.amount < 1 { task thank: x.mail }
          """)
  void shouldLetAnOperatorMakeOtherChanges(String part, String replacement) {
    // given
    MoveRig rig = new MoveRig(PAYMENT, LARGE);

    // when
    String outcome = rig.move(PAYMENT.replace(part, replacement));
    rig.sender = MARIA;

    // then
    assertEquals("", outcome);
    assertEquals(DONE, rig.signal("ok"));
    assertEquals(List.of("quote", "pay"), rig.world.effects);
  }

  @Test
  void shouldRefuseAnswersToTheClosedApproval() {
    // given
    MoveRig rig = new MoveRig(PAYMENT, LARGE);
    rig.sender = MARIA;
    rig.world.advance(DAY);

    // when
    String meanwhile = rig.signal("ok");
    rig.world.advance(HOUR);

    // then
    assertRefused(NOT_POSSIBLE, "not open", meanwhile);
    assertRefused(NOT_POSSIBLE, "more than one wait", rig.signal("ok"));
    assertEquals(List.of("quote", "remind ann"), rig.world.effects);
  }

  @Test
  void shouldNotLetARepairPassTheEndOfTheBlock() {
    // given
    MoveRig rig = new MoveRig(PAYMENT, LARGE);

    // when
    List.of(DAY, HOUR, 2 * DAY).forEach(rig.world::advance);

    // then
    assertRefused(APPROVAL_AVOIDED, "finance", rig.skip("expired"));
    assertRefused(
        APPROVAL_AVOIDED,
        "finance",
        rig.apply(new Command.RetryInstance(rig.world.instance(), OTTO, Retry.from("quote"))));
    assertRefused(
        APPROVAL_AVOIDED,
        "finance",
        rig.moveAndRetry(PAYMENT.replace("fail expired", "if true { continue } fail expired")));
  }

  @Test
  void shouldNotLetAnUndoneStepDecideTheConditionAgain() {
    // given
    String undone =
        "task hold: x.hold undo { task free: x.free } commit task quote: x.quote undo { task drop:"
            + " x.drop }";
    String text =
        PAYMENT
            .replace("task quote: x.quote", undone)
            .replace("\"ann\" }", "\"ann\" } with { optional: true }");
    MoveRig rig = new MoveRig(text, LARGE);
    List.of(DAY, HOUR, 2 * DAY).forEach(rig.world::advance);

    // when
    String outcome =
        rig.apply(new Command.RetryInstance(rig.world.instance(), OTTO, Retry.from(null)));

    // then
    assertEquals("drop", rig.world.effects.getLast());
    assertRefused(APPROVAL_AVOIDED, "finance", outcome);
  }

  @Test
  void shouldLetAnOperatorSkipTheReminder() {
    // given
    MoveRig rig = MoveRig.failing(PAYMENT, LARGE, "remind ann");
    rig.world.advance(DAY);

    // when
    String outcome = rig.skip("remind");

    // then
    assertEquals(DONE, outcome);
    assertEquals(List.of("quote"), rig.world.effects);
  }

  @Test
  void shouldNotLetARepairDecideTheCondition() {
    // given
    MoveRig undecided = new MoveRig(PAYMENT, "{'amount':'1'}");
    MoveRig unquoted = MoveRig.failing(PAYMENT, LARGE, "quote");

    // when
    String skipped = undecided.skip("if input.amount > 5000 and quote.result.id > 0");
    String moved = undecided.moveAndRetry(PAYMENT.replace("input.amount > 5000", "false"));
    String supplied = unquoted.complete("quote", "{'id':0}");

    // then
    assertRefused(NOT_POSSIBLE, "a condition cannot be skipped", skipped);
    assertRefused(APPROVAL_AVOIDED, "finance", moved);
    assertRefused(APPROVAL_AVOIDED, "finance", supplied);
  }

  @Test
  void shouldNotSkipANewBlockWithAnApproval() {
    // given
    String rest = " wait w: 1h task pay: x.pay";
    MoveRig rig = new MoveRig(ordered(rest), LARGE);

    // when
    String outcome =
        rig.move(
            ordered(
                "if input.amount > 1 { wait review: approval(\"ok\") with { roles: [\"finance\"] }"
                    + " }"
                    + rest));

    // then
    assertRefused(APPROVAL_AVOIDED, "finance", outcome);
  }

  @Test
  void shouldMoveAnOpenApprovalFromTheGraphFormWithoutAnApprover() {
    // given
    MoveRig rig =
        new MoveRig(
            """
            workflow main {
              defaults { strict_values: "all" }
              wait review: approval("ok") if input.amount > 5000 with { roles: ["finance"] }
              task pay: x.pay after review if review.result.ok ?? true
            }
            """,
            LARGE);

    // when
    String outcome =
        rig.move(
            ordered(
                """
                if input.amount > 5000 { wait review: approval("ok") with { roles: ["finance"] } }
                if review.result.ok ?? true { task pay: x.pay }
                """));
    rig.sender = MARIA;

    // then
    assertEquals("", outcome);
    assertEquals(DONE, rig.signal("ok"));
    assertEquals("completed", rig.world.status());
  }
}

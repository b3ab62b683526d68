package io.distric.workflow.decide.guards;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.decide.MoveRig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that several moves cannot replace a task that an approval covers. */
final class ReplacedTasksTest {

  private static final String PAY = "task pay: t.pay { to: \"A\" } after day ";
  private static final String OTHER = "task pay2: t.pay { to: \"B\" } after day ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PAY                  | PAY OTHER | OTHER
          PAY                  | ''        | OTHER
          PAY                  | ''        | task pay: t.pay { to: "B" } after day
          PAY                  | PAY OTHER | OTHER PAY if input.never == 1
          PAY                  | PAY if input.never == 1 | OTHER PAY if input.never == 1
          PAY                  | PAY OTHER | OTHER finish end: {} after pay2  PAY, end
          PAY                  | PAY workflow d: out after day with { detached: true } | workflow d: out after day with { detached: true }
          workflow d: out after day with { detached: true } | OTHER workflow d: out after day with { detached: true } | OTHER
          workflow c: out after day | OTHER workflow c: out after day | OTHER
          PAY                  | PAY workflow c: out after day | workflow c: out after day
          foreach l: i in [1] after day { task a: t.a } | foreach l: i in [1] after day { task a: t.a  task b: t.b } | foreach l: i in [1] after day { task b: t.b }
          foreach l: i in [1] after day { task a: t.a } | OTHER foreach l: i in [1] after day { task a: t.a } | OTHER foreach l: i in [] after day { task a: t.a }
          """)
  void shouldLeaveTheSecondMoveToThoseWhoCouldAnswer(String first, String second, String third) {
    // given
    MoveRig rig = approved(first, 9);
    assertAllowed(rig, second);

    // when, then
    assertRefused(APPROVAL_AVOIDED, "together with an earlier move", rig.move(version(third)));
    rig.sender = MARIA;
    assertAllowed(rig, third);
  }

  @Test
  void shouldRememberAnAddedTaskThroughFurtherMoves() {
    // given
    MoveRig rig = approved(PAY, 9);
    assertAllowed(rig, PAY + OTHER);
    assertAllowed(rig, PAY + OTHER + "wait more: 1h after day");

    // when
    String moved = rig.move(version(OTHER));

    // then
    assertRefused(APPROVAL_AVOIDED, "it replaces 'pay' by 'pay2'", moved);
    rig.world.advance(MoveRig.DAY);
    assertTrue(rig.world.effects.contains("pay A"));
  }

  @Test
  void shouldRememberAnAddedTaskThatHasRunInARoundAndIsRemovedAgain() {
    // given
    String loop =
        PAY + "repeat r: until false after ok with { max: 9, every: 1h } { task a: t.a  %s }";
    MoveRig rig = approved(loop.formatted(""), 9);
    assertAllowed(rig, loop.formatted("task b: t.b"));
    rig.world.advance(MoveRig.HOUR);
    assertTrue(rig.world.effects.contains("b"));

    // when
    String moved = rig.move(version(loop.formatted("").replace(PAY, "")));

    // then
    assertRefused(APPROVAL_AVOIDED, "it replaces 'pay' by 'b'", moved);
  }

  @Test
  void shouldLetEachOperatorRemoveATaskWithoutAReplacement() {
    // given
    MoveRig rig = approved(PAY, 9);
    assertAllowed(rig, PAY + OTHER);

    // when, then
    assertAllowed(rig, PAY);
    assertAllowed(rig, "");
  }

  @Test
  void shouldLetEachOperatorAddATaskToALoopThatReadsItsResult() {
    // given
    String loop =
        "repeat r: until r.result.a.id > 5 after day with { max: 9, every: 1h } { task a: t.a  %s"
            + " }";
    MoveRig rig = approved(loop.formatted(""), 9);

    // when, then
    assertAllowed(rig, loop.formatted("task b: t.b"));
    assertAllowed(rig, loop.formatted("task b: t.b") + " finish end: {} after r");
  }

  @Test
  void shouldBeginAnewAfterAnApproverHasReplacedTheTask() {
    // given
    MoveRig rig = approved(PAY, 9);
    assertAllowed(rig, "");
    rig.sender = MARIA;
    assertAllowed(rig, OTHER);
    rig.sender = OTTO;

    // when, then
    assertAllowed(rig, OTHER + "task tell: t.tell after pay2");
  }

  @Test
  void shouldAllowBothMovesAtLevel8() {
    // given
    MoveRig rig = approved(PAY, 8);

    // when, then
    assertAllowed(rig, PAY + OTHER);
    assertAllowed(rig, OTHER);
  }

  private static MoveRig approved(String steps, int level) {
    MoveRig rig = new MoveRig(version(steps), "{}", level);
    rig.sender = MARIA;
    assertEquals(DONE, rig.signal("approved"));
    rig.sender = OTTO;
    return rig;
  }

  private static void assertAllowed(MoveRig rig, String steps) {
    long before = rig.open().version();
    String moved = rig.move(version(steps));
    assertTrue(rig.open().version() > before, moved);
  }

  private static String version(String steps) {
    return """
    workflow main { wait ok: signal("approved") with { roles: ["finance"] }  wait day: 1d after ok  %s }
    workflow out { task send: t.send { to: "C" } }
    """
        .formatted(steps.replace("PAY", PAY).replace("OTHER", OTHER));
  }
}

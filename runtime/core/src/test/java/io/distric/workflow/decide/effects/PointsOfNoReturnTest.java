package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.MoveRig;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which effects a workflow with {@code steps} undoes, and how an operator goes on. */
final class PointsOfNoReturnTest {

  /** Writes {@code +a} as a task with the undo {@code una}, and {@code !a} as one without. */
  private static TestWorld failAt(String request, String workflow) {
    TestWorld world = new TestWorld(text(workflow));
    world.failing.put(request, "refused");
    world.start("{}");
    return world;
  }

  private static String text(String workflow) {
    return ("workflow main { " + workflow + " }")
        .replaceAll("[+](\\w+)", "task $1: x.make {} undo { task un$1: x.back {} }\n")
        .replaceAll("!(\\w+)", "task $1: x.make {}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          steps { +a +b !z } | compensated | a b unb una
          steps { !s +a !z } | compensated | s a una
          steps { +a !s !z } | failed | a s
          steps { +a !s with { optional: true } !z } | compensated | a s una
          steps { +a !s with { read_only: true } !z } | compensated | a s una
          steps { +a !s with { read_only: false } !z } | failed | a s
          defaults { auto_undo: true } +a !s after a with { read_only: true } !z after s | compensated | a s una
          steps { +a task s: http.get {} !z } | compensated | a s una
          steps { +a !s +b !z } | failed | a s b unb
          steps { +a commit +b !z } | failed | a b unb
          steps { +a if false { commit } !z } | compensated | a una
          steps { +a if true { !s } +b !z } | failed | a s b unb
          steps { parallel { +a !s } +b !z } | failed | a s b unb
          steps { parallel { steps { +a commit } +b } !z } | failed | a b unb
          steps { +a !s !z } on failure { compensate } | compensated | a s una
          steps { +a commit +b !s !z } on failure { compensate } | failed | a b s unb
          defaults { auto_undo: false } steps { +a !z } | failed | a
          defaults { auto_undo: true } +a !z after a | compensated | a una
          steps { +a foreach e: i in [1] { commit } !z } | failed | a
          steps { +a workflow c: c {} !z } } workflow c { !s | failed | a s
          steps { workflow c: c {} } } workflow c { +a !s after a !z after s | failed | a s
          steps { workflow c: c {} !z } } workflow c { steps { !s +a } | compensated | s a una
          steps { +a workflow c: c {} with { optional: true } !z } } workflow c { !s | failed | a s
          steps { parallel { !s workflow c: c {} } } } workflow c { steps { +a !z } | failed | s a
          steps { parallel { !s workflow c: c {} with { optional: true } } !z } } workflow c { steps { +a !z } | compensated | s a una
          workflow c: c {} } workflow c { steps { +a !z } | compensated | a una
          workflow c: c {} on failure { compensate } } workflow c { steps { +a !s !z } | failed | a s
          """)
  void shouldUndoUpToThePoint(String workflow, String status, String effects) {
    // when
    TestWorld world = failAt("z", workflow);

    // then
    assertEquals(status + " refused", world.status());
    assertEquals(effects, String.join(" ", world.effects));
  }

  @ParameterizedTest
  @CsvSource({
    "steps { +a !s +b !z }",
    "steps { +a foreach e: i in [1] { !s +b !z } }",
    "steps { +a !s foreach e: i in [1] { +b } !z }",
    "steps { workflow c: c {} } } workflow c { steps { +a !s +b !z }"
  })
  void shouldRunOnlyTheUndoneStepsAgain(String workflow) {
    // given
    TestWorld world = failAt("z", workflow);
    assertTrue(world.error().contains("no return: 's' has no undo, and has had"), world.error());

    // when
    world.repairAndRetry(null);

    // then
    assertEquals("completed", world.status());
    assertEquals("a s b z unb b z", String.join(" ", world.requests));
    assertEquals("a s b unb b z", String.join(" ", world.effects));
  }

  @Test
  void shouldCountARepeatedRequestAfterAMoveHasRemovedReadOnly() {
    // given
    String workflow =
        """
        workflow main {
          task s: x.make {} with { read_only: %s }
          fail stop: "stands" after s if s.effect_stands
        }
        """;
    MoveRig rig = MoveRig.failing(workflow.formatted(true), "{}", "s");
    rig.world.failing.clear();

    // when
    String effects = rig.moveAndRetry(workflow.formatted(false));

    // then
    assertEquals("failed stands", rig.world.status(), effects);
  }

  @Test
  void shouldContinueALoopAtTheRoundThatWasUndone() {
    // given
    TestWorld world =
        failAt(
            "s 2",
            "steps { repeat r: until r.round == 2 with { every: 1s, max: 2 } { +a task s: x.make {"
                + " n: r.round } } }");
    world.advance(1000);

    // when
    world.repairAndRetry(null);

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("a", "s 1", "a", "s 2", "una", "a", "s 2"), world.requests);
  }

  @Test
  void shouldLeaveACancellationBehindThePointToAnOperator() {
    // given
    TestWorld world = failAt("", "steps { +a commit +b !s wait w: 1d }");
    world.run(new Command.CancelInstance(world.instance(), "too late", false, Requester.UNKNOWN));
    assertEquals("failed point_of_no_return", world.status());

    // when
    world.run(new Command.RetryInstance(world.instance(), new Retry.UndoOnly(false)));

    // then
    assertEquals("cancelled cancelled", world.status());
    assertEquals("a b s unb una", String.join(" ", world.effects));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          workflow c: c {} with { optional: true } } } workflow c { steps { +a !s !z } on failure { !alert | a s alert
          foreach e: i in [1] with { optional: true } { +a !s !z } | a s
          """)
  void shouldGoOnAfterAnOptionalStepHasStoppedAtItsPoint(String steps, String effects) {
    // when
    TestWorld world = failAt("z", "steps { " + steps + " }");

    // then
    assertEquals("completed", world.status());
    assertEquals(effects, String.join(" ", world.effects));
  }

  @Test
  void shouldKeepCommittedEffectsAtASignalOfUndoOn() {
    // given
    TestWorld world =
        failAt(
            "",
            "steps { wait w: signal(\"off\") with { undo_on: [\"off\"] } while { +a commit +b !s }"
                + " }");

    // when
    world.run(new Command.SendSignal(world.instance(), "off", TestWorld.json("{}"), "ann"));

    // then
    assertEquals("completed", world.status());
    assertEquals("a b s unb", String.join(" ", world.effects));
  }

  @Test
  void shouldKeepThePointAfterARetryFromAnEarlierStep() {
    // given
    TestWorld world = failAt("z", "steps { foreach e: i in [1] { +a +b } !s !z }");
    world.failing.put("b", "refused");

    // when
    world.retry("e");

    // then
    assertEquals("a b s", String.join(" ", world.effects));
  }

  @ParameterizedTest
  @CsvSource({
    "+a !s !z, completed",
    "+a !s +b !z, failed refused",
    "foreach e: i in [1] { +a !s +b !z }, failed refused"
  })
  void shouldSkipAStepOnlyIfNoTaskBeforeItWasUndone(String steps, String status) {
    // given
    TestWorld world = failAt("z", "steps { " + steps + " }");
    List<String> before = List.copyOf(world.requests);

    // when
    world.run(new Command.RetryInstance(world.instance(), new Retry.Repair("z", null)));

    // then
    assertEquals(status, world.status());
    assertEquals(before, world.requests);
  }

  @ParameterizedTest
  @CsvSource({
    "steps { +a wait w: 1d }",
    "workflow c: c {}",
    "foreach e: i in [1] { workflow c: c {} }"
  })
  void shouldKeepAnOpenBranchBesideThePoint(String branch) {
    // given
    TestWorld world =
        failAt(
            "",
            "steps { parallel { !s "
                + branch
                + " } } on failure { !alert } } workflow c { steps { +a wait w: 1d }");

    // when
    world.run(new Command.CancelInstance(world.instance(), "too late", false, Requester.UNKNOWN));

    // then
    assertEquals("failed point_of_no_return", world.status());
    assertEquals("s a alert", String.join(" ", world.effects));
    world.retry(null);
    world.advance(86_400_000);
    assertEquals("completed", world.status());
    assertEquals("s a alert", String.join(" ", world.effects));
  }

  @Test
  void shouldKeepACommitThatAMoveRenumbers() {
    // given
    TestWorld world = failAt("z", "steps { +a +b commit !z }");
    assertEquals(Outcome.Done.DONE, world.move(text("steps { +a commit +b commit !z }")));
    world.failing.put("b", "refused");

    // when
    world.retry("b");

    // then
    assertEquals("a b", String.join(" ", world.effects));
  }
}

package io.distric.workflow.order;

import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.decide.MoveRig.HOUR;
import static io.distric.workflow.order.WrittenOrderTest.ordered;
import static io.distric.workflow.outcome.Outcome.Reason.NOT_POSSIBLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves instances between versions whose blocks differ. */
final class MovedBlocksTest {

  private static final String INPUT = "{'yes':true,'no':false}";
  private static final String LOOP = "foreach each: n in [1] { %s }";

  /** Each capital letter is a task, and the first version fails at {@code B}. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          if input.yes { B } else { C } D | if input.no { B } else { C } D | BD
          if input.yes { B } else { C } | if not input.yes { C } else { B } | B
          if input.yes { B } else { C } | if input.no { N } else if input.yes { B } else { C } | B
          if input.no { A } B | if not input.no { N } else { A C } B | NB
          if input.yes { A B } D | A B D | ABD
          A B C D | if input.yes { A B C } else { N } D | ABCD
          A B D | A if input.no { B } D | AD
          if input.yes { A B C } D | A B if input.no { C } D | ABD
          if input.yes { A B C } D | if input.yes { A B if input.no { C } } D | ABD
          if input.no { if input.yes { A } } B if input.yes { C } | B if input.yes { C } | BC
          A B | if input.yes { N } A commit B | AB
          A commit B | N commit A commit B | AB
          if input.absent { A } D | if input.absent ?? true { A } D | AD
          """)
  void shouldKeepEachDecisionWithItsSteps(String before, String after, String effects) {
    for (String around : List.of("%s", LOOP)) {
      // given
      MoveRig rig = MoveRig.failing(tasks(around.formatted(before)), INPUT, "B");
      rig.world.failing.clear();

      // when
      String preview = rig.moveAndRetry(tasks(around.formatted(after)));

      // then
      assertEquals("completed", rig.world.status(), preview);
      assertEquals(effects, String.join("", rig.world.effects), around);
      assertTrue(!preview.contains("if ") && !preview.contains("commit"), preview);
      assertDistinctAttempts(rig);
    }
  }

  @Test
  void shouldContinueTheAttemptsOfUndosAfterMovesThatRemoveBlocks() {
    // given
    String steps = "%s B undo { U } C undo { V } D";
    String child = ordered("workflow c: c {}") + tasks(steps).replace("main", "c");
    String block = "if input.absent ?? true { task %s: x.y } ";
    String first = child.formatted(block.formatted("A") + block.formatted("E"));
    MoveRig rig = MoveRig.failing(first, INPUT, "D", "V");
    rig.world.failing.clear();

    // when
    rig.move(child.formatted("task A: x.y " + block.formatted("E")));
    String preview = rig.moveAndRetry(child.formatted("task A: x.y task E: x.y"));

    // then
    assertEquals(
        List.of("A", "B", "C", "E", "U", "V"),
        rig.world.effects.stream().sorted().toList(),
        preview);
    assertDistinctAttempts(rig);
  }

  /** A worker ignores an attempt that it knows, and a late result would end the wrong task. */
  private static void assertDistinctAttempts(MoveRig rig) {
    assertEquals(rig.world.attempts.stream().distinct().toList(), rig.world.attempts);
  }

  /** Level 10 keeps the wrong result, because its replicas must agree with older releases. */
  @ParameterizedTest
  @CsvSource({
    "11, foreach each: n in [1] { %s }, B",
    "11, workflow c: c {} } workflow c { %s, B",
    "10, foreach each: n in [1] { %s }, ''"
  })
  void shouldKeepTheCaseOfAStoppedRunInTheGraphForm(int level, String around, String effects) {
    // given
    String graph = "workflow main { " + around.formatted("switch s: 1 + 1 { %s %s }") + " }";
    String other = "case 1 { task A: x.y }";
    String chosen = "case 2 { task B: x.y }";
    MoveRig rig = MoveRig.failing(graph.formatted(other, chosen), INPUT, level, "B");
    rig.world.failing.clear();

    // when
    String preview = rig.moveAndRetry(graph.formatted(chosen, other));

    // then
    assertEquals("completed", rig.world.status(), preview);
    assertEquals(effects, String.join("", rig.world.effects));
  }

  @Test
  void shouldKeepTheCaseOfARunThatOpensAgainForAnUndo() {
    // given
    String graph =
        """
        workflow main { foreach each: n in [1] { switch s: 1 + 1 { %s %s } } }
        workflow c { task C: x.y undo { task U: x.y } task B: x.y after C on failure { compensate } }
        """;
    String other = "case 1 { task A: x.y }";
    String chosen = "case 2 { task D: x.y workflow c: c {} after D }";
    MoveRig rig = MoveRig.failing(graph.formatted(other, chosen), INPUT, "B", "U");
    rig.world.failing.clear();

    // when
    rig.moveAndRetry(graph.formatted(chosen, other));
    rig.world.retry(null);

    // then
    assertEquals("DCUCB", String.join("", rig.world.effects));
  }

  @Test
  void shouldQuoteACommitAsItIsWritten() {
    // given
    MoveRig rig = new MoveRig(tasks("parallel { wait w: 1h A } commit"), INPUT);

    // when
    String outcome = rig.move(tasks("wait w: 1h A commit"));

    // then
    assertRefused(NOT_POSSIBLE, "step 'commit' would not wait for 'w'", outcome);
  }

  @Test
  void shouldMoveADeadLetterFromTheGraphForm() {
    // given
    String graph =
        "workflow main { task A: x.y if input.no task B: x.y if not input.no task C: x.y after A, B"
            + " }";
    MoveRig rig = MoveRig.failing(graph, INPUT, "B");
    rig.world.failing.clear();
    String key = rig.world.keys.get("B");

    // when
    rig.moveAndRetry(tasks("if input.no { A } else { B } C"));

    // then
    assertEquals(List.of("B", "C"), rig.world.effects);
    assertEquals(key, rig.world.keys.get("B"));
  }

  @Test
  void shouldEvaluateANewBlockForAStepThatMustRun() {
    // given
    MoveRig rig = new MoveRig(tasks("wait w: 1h"), INPUT);

    // when
    rig.move(tasks("if input.yes { A B } if input.no { C } wait w: 1h"), "A", "C");
    rig.world.advance(HOUR);

    // then
    assertEquals(List.of("A"), rig.world.effects);
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldRunANewBlockOnTimeoutAtTheRetry() {
    // given
    String wait = "wait w: signal(\"go\") with { timeout: 1h } ";
    MoveRig rig = new MoveRig(tasks(wait + "B"), INPUT);
    rig.world.advance(HOUR);

    // when
    rig.moveAndRetry(tasks(wait + "on timeout { A continue } B"));

    // then
    assertEquals(List.of("A", "B"), rig.world.effects);
  }

  @Test
  void shouldKeepEffectsBeforeACommitThatAMoveInserts() {
    // given
    String steps = "A undo { U } %s B undo { V } wait w: 1h C";
    MoveRig rig = MoveRig.failing(tasks(steps.formatted("")), INPUT, "C");

    // when
    rig.move(tasks(steps.formatted("commit")));
    rig.world.advance(HOUR);

    // then
    assertEquals(List.of("A", "B", "V"), rig.world.effects);
  }

  @Test
  void shouldRefuseToDropAPassedCommit() {
    // given
    MoveRig rig = new MoveRig(tasks("A commit wait w: 1h B"), INPUT);

    // when
    String outcome = rig.move(tasks("A wait w: 1h commit B"));

    // then
    assertRefused(NOT_POSSIBLE, "it has passed a 'commit'", outcome);
  }

  @Test
  void shouldRefuseToDropACommitThatAStoppedRunHasPassed() {
    // given
    MoveRig rig = MoveRig.failing(tasks(LOOP.formatted("A commit B")), INPUT, "B");

    // when
    String outcome = rig.move(tasks(LOOP.formatted("A B")));

    // then
    assertRefused(NOT_POSSIBLE, "it has passed a 'commit'", outcome);
  }

  private static String tasks(String steps) {
    return ordered(steps.replaceAll("[A-Z]", "task $0: x.y"));
  }
}

package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Pause;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UntriedTasksTest {
  private static final Command PAUSE =
      new Command.PauseWork(new Pause.Target(Pause.Kind.TASK_TYPE, "mial"), "", "ann");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          task a: mial                          | task a: mail                          | a
          task a: mial                          | task b: mail                          | b
          task a: mial                          | wait a: 1s  task b: mail after a      | b
          foreach e: n in [1] { task a: mial }  | foreach e: n in [1] { task a: mail }  | a
          """)
  void shouldReplaceATaskThatHasHadNoAttempt(String before, String after, String effect) {
    // given
    TestWorld world = new TestWorld("workflow main { " + before + " }");
    world.run(PAUSE);
    world.start("{}");

    // when
    List<Entry.Definition> next = world.nextVersion("workflow main { " + after + " }");
    world.run(
        new Command.MoveInstance(
            world.instance(), next.getFirst().version(), next, GuardRig.OTTO, MoveOptions.NONE));
    world.advance(1000);

    // then
    assertEquals(List.of(effect), world.effects);
    assertEquals("completed", world.status());
  }

  @Test
  void shouldKeepTheTypeOfATaskThatHasHadAnAttempt() {
    // given
    MoveRig rig = MoveRig.failing("workflow main { task a: mial }", "{}", "a");

    // when
    String refusal = rig.move("workflow main { task a: mail }");

    // then
    assertTrue(refusal.contains("has started as"), refusal);
  }
}

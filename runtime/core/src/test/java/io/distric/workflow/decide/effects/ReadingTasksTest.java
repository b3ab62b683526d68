package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.StandingEffects;
import io.distric.command.TaskOwners;
import io.distric.workflow.TestWorld;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The built-in tasks that only read have no effect, but a user's type with their name has one. */
final class ReadingTasksTest {

  @ParameterizedTest
  @CsvSource({
    "table.get, 9, false, 0",
    "workers.list, 9, false, 0",
    "table.get, 9, true, 1",
    "table.get, 8, false, 1"
  })
  void shouldLeaveAnEffectOnlyWithTheTypeOfAUser(String type, int level, boolean own, int effects) {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { task read: " + type + "  fail no: \"no\" after read }", level);
    world.run(TaskOwners.mark(type, own));
    TaskOwners.decided(world.rig.engine.values()).forEach(world::run);

    // when
    world.start("{}");

    // then
    StandingEffects standing = StandingEffects.of(world.end());
    assertEquals(effects, standing == null ? 0 : standing.listed().size());
  }
}

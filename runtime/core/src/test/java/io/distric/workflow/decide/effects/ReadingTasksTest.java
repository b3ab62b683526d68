package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.StandingEffects;
import io.distric.command.TaskOwners;
import io.distric.workflow.TestWorld;
import org.jspecify.annotations.Nullable;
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { labels: input.none }                             | 9 | false | the parameter 'labels'
          { labels: { role: "web", zone: input.none } }      | 9 | false | the label 'zone'
          { labels: input.a > 0 ? { b: input.none } : {} }   | 9 | false | the label 'b'
          { labels: { a: input.a, b: input.none ?? "x" } }   | 9 | false |
          {}                                                 | 9 | false |
          { labels: input.none }                             | 9 | true  |
          { labels: input.none }                             | 8 | false |
          """)
  void shouldNotListWorkersIfALabelIsMissing(
      String params, int level, boolean own, @Nullable String missing) {
    // given
    TestWorld world =
        new TestWorld("workflow main { task read: workers.list " + params + " }", level);
    world.run(TaskOwners.mark("workers.list", own));
    TaskOwners.decided(world.rig.engine.values()).forEach(world::run);

    // when
    world.start("{\"a\": 1}");

    // then
    assertEquals(missing == null ? "completed" : "failed bad_input", world.status());
    assertTrue(
        missing == null || world.end().error().message().contains(missing + " has no value"));
  }
}

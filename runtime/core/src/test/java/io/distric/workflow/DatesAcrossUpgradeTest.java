package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link TestWorld} compares each entry with a replica that was restored from a snapshot. */
final class DatesAcrossUpgradeTest {

  private static final int DAYS = EngineFeature.DATES_AS_DAYS.level();

  /** The day is a Friday (5). Its midnight in UTC is a Thursday (4) in New York. */
  private static final String INPUT = "{'day': '2027-03-05'}";

  private static final String WORKFLOWS =
      """
      const NY = "America/New_York"
      const FIXED = weekday("2027-03-05", NY)
      workflow main {
        input { day: timestamp }
        key date(input.day, NY)
        configuration { day: weekday("2027-03-05", "-05:00") }
        steps {
          wait go: signal("go")
          task constant: t.a { v: weekday("2027-03-05", "-05:00") }
          if weekday(input.day, NY) == 5 { task branch: t.a { v: 5 } } else { task other: t.a { v: 4 } }
          foreach each: day in [input.day] { task element: t.a { v: weekday(day, NY) } }
          workflow call: child { day: input.day }
        }
        output { v: [weekday(input.day, NY), FIXED, configuration.day, call.result.v,
          call.result.fallback] }
      }
      workflow child {
        input { day: string  fallback: int = weekday("2027-03-05", "-05:00") }
        output { v: weekday(input.day, NY), fallback: input.fallback }
      }
      """;

  @ParameterizedTest
  @CsvSource({"11, 11, 4", "11, 12, 4", "12, 12, 5"})
  void shouldKeepTheDaysWithWhichAnInstanceBegan(int first, int last, int weekday) {
    // given
    TestWorld world = world(first);
    world.start(INPUT);

    // when
    world.run(new Command.RaiseLevel(last));

    // then
    assertEnd(world, weekday);
  }

  @Test
  void shouldCorrectNewInstancesOfAVersionThatHasOpenOnes() {
    // given
    TestWorld world = world(DAYS - 1);
    world.start(INPUT);
    world.run(new Command.RaiseLevel(DAYS));

    // when
    world.start(INPUT);

    // then
    assertEnd(world, 5);
  }

  @Test
  void shouldKeepTheDaysAndTheKeyOfAMovedInstance() {
    // given
    TestWorld world = world(DAYS - 1);
    world.start(INPUT);
    world.run(new Command.RaiseLevel(DAYS));

    // when
    world.move(WORKFLOWS);

    // then
    assertEnd(world, 4);
    assertEquals(2, world.end().version());
  }

  /** Adds the workflows after the first entry, whose level 1 cannot read a date without a time. */
  private static TestWorld world(int level) {
    TestWorld world = new TestWorld("", level);
    TestWorld.read(WORKFLOWS).forEach(it -> world.rig.workflows.put(it.id(), it));
    return world;
  }

  private static void assertEnd(TestWorld world, int weekday) {
    world.run(
        new Command.SendSignal(
            world.instance(), "go", TestWorld.json("{}"), "ann", "k", null, List.of()));
    assertEquals("{'v':[%1$d,%1$d,%1$d,%1$d,%1$d]}".formatted(weekday), world.output());
    assertEquals(
        List.of(weekday, weekday, weekday),
        world.requests.stream().map(it -> Integer.valueOf(it.replaceAll(".* ", ""))).toList());
    assertEquals("2027-03-0" + weekday, world.end().fields().text(TaggedFields.Field.BUSINESS_KEY));
  }
}

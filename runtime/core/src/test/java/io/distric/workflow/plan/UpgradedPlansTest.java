package io.distric.workflow.plan;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.TaskDemand;
import io.distric.api.WorkerFeature;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.UpgradeMark;
import io.distric.dsl.ast.Step;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An instance has the safe defaults exactly if it has the mark of an upgraded catalog. */
final class UpgradedPlansTest {

  private static final String SCORE =
      """
      workflow main {
        task score: core.echo { valeu: 99 }
        fail fraud: "fraud" after score if score.result.value > 80
      }
      """;

  @Test
  void shouldRunBothPlansOfOneVersion() {
    TestWorld world = new TestWorld(SCORE, 12);
    world.start("{}");
    String before = world.status();

    world.run(new Command.RaiseLevel(13));
    world.rig.marksStarts = true;
    world.start("{}");
    String marked = world.status();
    world.rig.marksStarts = false;
    world.start("{}");

    assertEquals(
        List.of("completed", "failed value_invalid", "completed"),
        List.of(before, marked, world.status()));
  }

  @Test
  void shouldRestoreTheSameStateIfAMarkedStartPrecedesTheLevelOfItsPartition() {
    TestWorld world = new TestWorld("workflow main { wait a: 1h }", 12);
    world.rig.marksStarts = true;
    world.start("{}");

    world.run(new Command.RaiseLevel(13));

    assertArrayEquals(
        EngineRig.snapshot(world.rig.engine), EngineRig.snapshot(world.rig.restored()));
  }

  @ParameterizedTest
  @CsvSource({"signal, 12, 0", "signal, 13, 1", "approval, 12, 0", "approval, 13, 1"})
  void shouldDemandTheOffsetOfATimeInAPayload(String form, int level, int violations) {
    String text =
        "workflow main { wait a: " + form + "(\"s\") with { payload: { at: \"timestamp\" } } }";
    Step wait = TestWorld.read(text).getFirst().allSteps().getFirst();
    AnswerRule rule = AnswerRule.of((Step.Wait) wait, level);
    WorkflowLanguage language = new EngineRig().language();

    byte[] local = TestWorld.json("{'at':'2027-03-05T23:30:00'}");
    byte[] exact = TestWorld.json("{'at':'2027-03-05T23:30:00Z'}");

    assertEquals(violations, rule.violations("s", local, language).size());
    assertEquals(List.of(), rule.violations("s", exact, language));
  }

  @Test
  void shouldKeepThePlanInAChildAndAfterARetry() {
    TestWorld world =
        TestWorld.upgraded(SCORE.replace("main", "child") + "workflow main { workflow c: child }");
    world.start("{}");

    world.retry(null);

    assertEquals("failed value_invalid", world.status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          input { n: int }                                            | failed input_invalid
          input { n: int } defaults { strict_input: false }           | completed
          task b: x.y { n: input.none }                               | failed value_invalid
          task b: x.y { n: input.none } defaults { strict_values: false } | completed
          output { n: a.result.none }                                 | failed value_invalid
          output { n: { m: input.none } }                             | failed value_invalid
          finish end: { n: a.result.none } after a                    | failed value_invalid
          output { n: a.result.none ?? null }                         | completed
          output { n: a.result.none } defaults { strict_values: true } | completed
          task b: x.y if false output { n: b.result.n }               | completed
          repeat r: until true if false with { every: 1s, max: 2 } { task b: x.y } fail no: "no" after r if b.status == "failed" | completed
          input { n: string, note?: string } output { n: input.note } | completed
          """)
  void shouldGiveAGraphTheSafeDefaults(String clauses, String status) {
    String text = "workflow main { task a: x.y " + clauses + " }";
    TestWorld marked = TestWorld.upgraded(text);
    TestWorld unmarked = new TestWorld(text);

    marked.start("{'n':'9000'}");
    unmarked.start("{'n':'9000'}");

    assertEquals(status, marked.status());
    assertEquals("completed", unmarked.status());
  }

  @Test
  void shouldNameTheMisspeltFieldOfAnOutputWithSteps() {
    TestWorld world =
        TestWorld.upgraded("workflow main { steps { task a: x.y } output { n: a.result.totl } }");

    world.start("{}");

    assertTrue(world.error().contains("a.result.totl is missing"), world.error());
  }

  @ParameterizedTest
  @CsvSource({"false, false, false", "false, true, true", "true, true, true", "true, false, false"})
  void shouldGiveAMovedInstanceThePlanThatItsVersionIsMeantFor(
      boolean wasMarked, boolean isUpgraded, boolean isMarked) {
    String text = "workflow main { task a: x.y }";
    TestWorld world = new TestWorld(text);
    world.rig.marksStarts = wasMarked;
    world.failing.put("a", "refused");
    world.start("{}");

    move(world, 2, world.nextVersion(text), isUpgraded);
    world.repairAndRetry(null);

    assertEquals(isMarked, UpgradeMark.isIn(world.end().fields()));
  }

  @Test
  void shouldKeepTheMarkInAMoveBackToAVersionThatHasRunWithIt() {
    String text = "workflow main { task a: x.y }";
    TestWorld world = TestWorld.upgraded(text);
    world.failing.put("a", "refused");
    world.start("{}");
    move(world, 2, world.nextVersion(text), true);

    move(world, 1, List.of(), false);
    world.repairAndRetry(null);

    assertTrue(UpgradeMark.isIn(world.end().fields()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | task t: x.y                                                | x.y require(host: "db9")
          true  | foreach f: x in [1] { workflow g: inner }                  | x.y require(host: "db9")
          true  | task t: x.y with { locality: prefer(zone: "a") }           | x.y prefer(zone: "a")
          true  | defaults { locality: prefer(zone: "a") } workflow g: inner | x.y prefer(zone: "a")
          false | task t: x.y                                                | ''
          """)
  void shouldLetChildrenInheritTheLocality(boolean isMarked, String child, String demands) {
    TestWorld world =
        new TestWorld(
            """
            workflow main { defaults { locality: require(host: input.host) }  workflow c: child }
            workflow child { %s }
            workflow inner { task t: x.y }
            """
                .formatted(child));
    world.rig.marksStarts = isMarked;
    world.rig.reservations =
        List.of(new Entry.SlotReservation("w", "w/1", List.of("x.y"), 100, 10_000));

    world.start("{'host':'db9'}");

    assertEquals(
        demands,
        world.rig.engine.gauges().specialDemands().keySet().stream()
            .map(TaskDemand::key)
            .collect(Collectors.joining()));
  }

  @ParameterizedTest
  @CsvSource({"false, input.url, false", "true, input.url, true", "true, '\"http://a\"', false"})
  void shouldDemandGuardsOnlyForAChosenHostInAMarkedInstance(
      boolean isMarked, String url, boolean demands) {
    TestWorld world = new TestWorld("workflow main { task a: http.get { url: " + url + " } }");
    world.rig.marksStarts = isMarked;
    world.rig.reservations = List.of();

    world.start("{'url':'http://a'}");

    assertEquals(
        demands,
        world.rig.engine.gauges().specialDemands().keySet().stream()
            .anyMatch(it -> it.needs().contains(WorkerFeature.GUARDS)));
  }

  private static void move(
      TestWorld world, long version, List<Entry.Definition> definitions, boolean isUpgraded) {
    Command move =
        new Command.MoveInstance(
            world.instance(),
            version,
            definitions,
            Requester.UNKNOWN,
            MoveOptions.NONE.marked(isUpgraded));
    assertEquals(List.of(Outcome.Done.DONE), world.run(move).outcomes());
  }
}

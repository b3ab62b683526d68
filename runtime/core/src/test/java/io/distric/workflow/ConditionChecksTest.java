package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ConditionFault;
import io.distric.command.EngineFeature;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests conditions that read missing values, or compare values of different types. */
final class ConditionChecksTest {

  private static final String STRICT = "defaults { strict_values: true } ";

  private static final String MISSPELT =
      """
      task s: a.score
      fail no: "fraud" after s if s.result.scoer > 80
      task pay: a.pay after no
      """;

  private static TestWorld started(String steps, String input) {
    TestWorld world = new TestWorld(main(steps));
    world.start(input);
    return world;
  }

  private static String main(String steps) {
    return "workflow main { " + steps + "\n}";
  }

  private static List<String> faults(TestWorld world) {
    return ConditionFault.of(world.end()).stream()
        .map(it -> it.step() + " " + it.kind() + ": " + it.message())
        .toList();
  }

  @Test
  void shouldRecordAMissingValueAndGoOn() {
    // when
    TestWorld world = started(MISSPELT, "{}");

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("s", "pay"), world.effects);
    assertEquals(List.of("no missing_value: s.result.scoer is missing"), faults(world));
  }

  @Test
  void shouldRecordNothingBelowItsLevel() {
    // given
    TestWorld world = new TestWorld(main(MISSPELT), EngineFeature.CONDITION_FAULTS.level() - 1);

    // when
    world.start("{}");

    // then
    assertEquals(List.of(), faults(world));
  }

  @Test
  void shouldFailAStrictWorkflowAndUndoItsTasks() {
    // when
    TestWorld world =
        started(
            STRICT
                + """
                task hold: a.hold undo { task release: a.release }
                fail no: "limit" after hold if input.amount > 1000
                task pay: a.pay after no
                on failure { compensate  task alert: a.alert { task: error.task } }
                """,
            "{'amount':'9000.00'}");

    // then
    assertEquals("compensated value_invalid", world.status());
    assertEquals(
        "the condition of 'no' cannot be decided: input.amount > 1000 compares a text with a"
            + " number; convert the value, for example with number() or text()",
        world.error());
    assertEquals(List.of("hold", "release", "alert no"), world.effects);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "task x: a.x if input.no",
        "task x: a.x if input.no with { optional: true }",
        "wait x: signal(\"ok\") if input.no with { roles: [\"boss\"], timeout: 1d, optional: true"
            + " }",
        "wait x: 1d if input.no while { task inner: a.inner }",
        "foreach x: i in [1] if input.no with { optional: true } { task inner: a.inner }",
        "foreach x: i in [1] { task inner: a.inner if input.no }",
        "repeat x: until input.no with { every: 1s, max: 3 } { wait inner: 1s if false }",
        "switch x: input.no { case true { task inner: a.inner } else { task other: a.other } }",
        "switch x: 1 if input.no { case 1 { task inner: a.inner } }"
      })
  void shouldFailEachKindOfStepAndContinueAfterACorrection(String step) {
    // given
    String steps = STRICT + step + "\n task pay: a.pay after x";
    TestWorld world = started(steps, "{'no':null}");
    assertEquals("failed value_invalid", world.status());
    world.retry(null);
    assertEquals("failed value_invalid", world.status());
    assertEquals(1, faults(world).size());
    assertEquals(List.of(), world.requests);
    String fallback = step.startsWith("repeat") ? "true" : "false";

    // when
    Outcome moved = world.move(main(steps.replace("input.no", "(input.no ?? " + fallback + ")")));

    // then: a move does not change the condition of an approval
    if (step.contains("roles")) {
      assertEquals(Outcome.Reason.APPROVAL_AVOIDED, ((Outcome.Rejection) moved).reason());
    } else {
      world.retry(null);
      assertEquals("completed", world.status());
      assertEquals("pay", world.effects.getLast());
    }
  }

  @Test
  void shouldLetAnOptionalStepCoverTheConditionsInsideIt() {
    // when
    TestWorld world =
        started(
            STRICT + "foreach x: i in [1] with { optional: true } { task t: a.t if i.no }", "{}");

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("t missing_value: i.no is missing"), faults(world));
  }

  @Test
  void shouldRefuseAMoveThatMakesTheGateOfAnApprovalLenient() {
    // given
    String steps =
        """
        wait ok: signal("approved") with { roles: ["finance"] }
        fail no: "refused" after ok if not ok.result.ok
        task pay: a.pay after no
        """;
    TestWorld world = started(STRICT + steps, "{}");

    // when
    Outcome moved = world.move(main(steps));

    // then
    assertEquals(Outcome.Reason.APPROVAL_AVOIDED, ((Outcome.Rejection) moved).reason());
  }

  @Test
  void shouldReadDeclaredTimesAsTimes() {
    // when
    TestWorld world =
        started(
            "input { items: list<{ due: timestamp }>, late: duration } "
                + STRICT
                + "task t: a.t if any(input.items, i => i.due + input.late * 2 > now())",
            "{'items':[{'due':'2999-01-01T00:00:00Z'}],'late':'1d'}");

    // then
    assertEquals(List.of("t"), world.effects);
    assertEquals(List.of(), faults(world));
  }

  @Test
  void shouldIgnoreTheStepsOfOtherBranches() {
    // when
    TestWorld world = started(STRICT + "switch s: 1 { case 2 { task t: a.t if input.no } }", "{}");

    // then
    assertEquals("completed", world.status());
  }

  @Test
  void shouldKeepTheCodeOfAFailWhoseMessageIsMissing() {
    // when
    TestWorld world = started(STRICT + "fail no: \"late\" with { message: input.why }", "{}");

    // then
    assertEquals("failed late", world.status());
    assertEquals(List.of("no missing_value: input.why is missing"), faults(world));
  }

  @Test
  void shouldKeepEachFaultOnceAndOnlyTheFirstOnes() {
    // given
    String tasks =
        IntStream.range(0, 30)
            .mapToObj(i -> "task t" + i + ": a.t if item.no")
            .collect(Collectors.joining("\n"));

    // when
    TestWorld world = started("foreach each: item in [1, 2, 3] { " + tasks + " }", "{}");

    // then
    assertEquals(ConditionFault.KEPT_MAX, faults(world).stream().distinct().count());
    assertEquals(ConditionFault.KEPT_MAX, faults(world).size());
  }
}

package io.distric.workflow.decide.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ConditionFault;
import io.distric.command.EngineFeature;
import io.distric.workflow.TestWorld;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Missing values in parameters, with and without {@code strict_values: "all"}. */
final class StrictParametersTest {

  private static final String ALL = "defaults { strict_values: \"all\" } ";
  private static final String INPUT = "{'n':1,'nothing':null,'list':[{'a':1},{'b':null}]}";

  private static TestWorld started(String steps, int level) {
    TestWorld world =
        new TestWorld("workflow main { " + steps + "\n} workflow other { task t: a.t }", level);
    world.start(INPUT);
    return world;
  }

  private static TestWorld started(String steps) {
    return started(steps, EngineFeature.LEVEL_MAX);
  }

  private static List<String> faults(TestWorld world) {
    return ConditionFault.of(world.end()).stream()
        .map(it -> it.step() + ": " + it.message())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "input.no",
        "{ deep: [input.no] }",
        "\"a ${input.no}\"",
        "input.nothing + 1",
        "input.no ?? input.neither",
        "input.no > 1 ? 1 : 2",
        "input.n > 0 ? input.no : 2",
        "count(input.list, e => e.a != 0)",
        "filter(input.list, e => e.a > 0)",
        "any(input.list, e => e.a > 1)",
        "all(input.list, e => e.a > 0)",
        "sum(input.list, e => e.a)"
      })
  void shouldFailAStepOnlyUnderAll(String value) {
    // when
    TestWorld all = started(ALL + "task x: a.x { v: " + value + " }");
    TestWorld conditions =
        started("defaults { strict_values: true } task x: a.x { v: " + value + " }");

    // then
    assertEquals("failed value_invalid", all.status());
    assertEquals(List.of(), all.requests);
    assertEquals("completed", conditions.status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "input.no ?? 0",
        "input.no ?? null",
        "input.nothing",
        "{ deep: [input.nothing] }",
        "input.no is present ? input.no : input.nothing",
        "count(input.list, e => e.a is present and e.a > 0)",
        "sum(input.list, e => e.a ?? 0)",
        "map(input.list, e => e.a ?? e.b)",
        "secret(\"token\")",
        "clock() + 1d",
        "length([input.nothing])",
        "filter(map(input.list, e => { b: e.b ?? input.nothing }), e => true)"
      })
  void shouldAcceptNullAndHandledValues(String value) {
    assertEquals("completed", started(ALL + "task x: a.x { v: " + value + " }").status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow x: other { v: input.no }",
        "workflow x: other { v: input.no } with { detached: true }",
        "task x: a.x if input.no",
        "task x: a.x with { idempotency_key: \"pay-${input.no}\" }",
        "task x: a.x { v: sum([input.nothing], e => e) }",
        "foreach x: e in filter(input.list, e => e.a > 0) { task t: a.t }",
        "wait x: input.no ? 1s : 2s",
        "finish x: { v: input.no ? 1 : 2 }",
        "task x: core.noop output { v: input.no ? 1 : 2 }",
        "repeat x: until true with { every: 1s, max: 1 } { carry v: { a: input.no } then x.v task"
            + " t: a.t }",
        "repeat x: until true with { every: 1s, max: 1 } { carry v: 0 then input.no ? 1 : 2 task t:"
            + " a.t }"
      })
  void shouldCoverEachKindOfStep(String step) {
    // when
    TestWorld world = started(ALL + step);

    // then
    assertEquals("failed value_invalid", world.status());
  }

  @Test
  void shouldLeaveOutAMissingFieldOfTheOutput() {
    assertEquals(
        "{'n':1}", started(ALL + "task x: a.x output { n: input.n, v: input.no }").output());
  }

  @Test
  void shouldNameTheValueAndGoOnAfterAnOptionalStep() {
    // when
    TestWorld world =
        started(
            ALL
                + "task x: a.x { v: input.no } with { optional: true } output { why:"
                + " x.error.message }");

    // then
    assertTrue(
        world.output().contains("a value of 'x' cannot be computed: input.no is missing"),
        world.output());
  }

  @Test
  void shouldNotSendAnUndoWithoutItsAmount() {
    // when
    TestWorld world =
        started(
            ALL
                + "task x: a.x undo { task u: a.u { v: input.no } } fail f: \"no\" after x on"
                + " failure { compensate }");

    // then
    assertEquals("failed compensation_failed", world.status());
    assertEquals(List.of("x"), world.requests);
  }

  @Test
  void shouldRecordOnlyTheConditionsInsideParametersWithoutAll() {
    // given
    String step =
        "task x: a.x { failed: count(input.list, e => e.a != 0), note: input.n > 0 ? input.no : 1"
            + " }";

    // when
    TestWorld world = started(step);

    // then
    assertEquals(List.of("x: e.a is missing"), faults(world));
    assertEquals(List.of(), faults(started(step, 8)));
  }
}

package io.distric.workflow.decide.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests options whose times and durations are expressions. */
final class TimeOptionsTest {

  private static final String INPUT = "{'d':'4s','at':'2023-11-14T22:13:27Z'}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wait a: signal(\"s\") with { timeout: LONG } | 9000 | signal 's' did not arrive within 9s",
        "wait a: signal(\"s\") with { timeout: input.d } | 4000 | signal 's' did not arrive within"
            + " 4s",
        "wait a: signal(\"s\") with { until: input.at, timeout: LONG } | 7000"
            + " | signal 's' did not arrive by 2023-11-14T22:13:27Z",
        "defaults { deadline: LONG * 2 }  wait a: 1d | 18000 | the instance did not end by its"
            + " deadline",
        "workflow c: child { d: input.d } | 4000"
            + " | workflow 'child': the instance did not end by its deadline"
      })
  void shouldEndAtTheComputedTime(String steps, long millis, String error) {
    // given
    TestWorld world = world(steps);
    world.start(INPUT);

    // when
    long timer = world.rig.engine.gauges().nextTimer();
    world.advance(millis);

    // then
    assertEquals(EngineRig.START + millis, timer);
    assertEquals(error, world.error());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "task a: x.a with { timeout: input.d } | 4000",
        "defaults { timeout: LONG }  task a: x.a | 9000",
        "defaults { timeout: input.none }  task a: x.a with { timeout: 2s } | 2000",
        "defaults { timeout: input.d }  foreach each: n in [1] { task a: x.a } | 4000"
      })
  void shouldLimitAnAttempt(String steps, long millis) {
    // when
    Applied started = world(steps).rig.start("main", INPUT.replace('\'', '"'));

    // then
    assertEquals(EngineRig.START + millis, EngineRig.only(started).deadline());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "defaults { deadline: LONG }  wait a: 1d",
        "wait a: signal(\"s\") with { timeout: LONG }",
        "repeat r: until false with { every: LONG, max: 2 } { task a: x.a }"
      })
  void shouldFollowTheConstantOfAMove(String steps) {
    // given
    TestWorld world = world(steps);
    world.start("{}");
    world.advance(1000);

    // when
    world.move("const LONG = 20s  workflow main { " + steps + " }");

    // then
    assertEquals(EngineRig.START + 20_000, world.rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldDelayARetry() {
    // given
    EngineRig rig =
        world("task a: x.a with { retry: { attempts: 2, backoff: fixed(LONG), jitter: 0% } }").rig;
    Assignment first = EngineRig.only(rig.start("main", "{}"));

    // when
    rig.fail(first, "broken", true);

    // then
    assertEquals(EngineRig.START + 9000, rig.engine.gauges().nextTimer());
  }

  @Test
  void shouldPauseAsTheLastRoundSays() {
    // given
    TestWorld world =
        world(
            "repeat poll: until false with { every: 1s * a.result.wait, max: 2 } { task a: x.a }");
    world.reads.put("a", "{'wait':30}");

    // when
    world.start("{}");

    // then
    assertEquals(EngineRig.START + 30_000, world.rig.engine.gauges().nextTimer());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "task a: x.a with { timeout: input.bad } | option 'timeout' of 'a' needs a duration above"
            + " zero",
        "defaults { deadline: input.bad }  task a: x.a | option 'deadline' of 'main' needs a"
            + " duration",
        "repeat r: until false with { every: input.bad, max: 2 } { wait w: 1ms } | option 'every'"
            + " of 'r'"
      })
  void shouldFailWithoutADuration(String steps, String part) {
    // given
    TestWorld world = world(steps);

    // when
    world.start("{'bad':'soon'}");
    world.advance(1);

    // then
    assertEquals("failed option_invalid", world.status());
    assertTrue(world.error().contains(part) && world.error().endsWith("\"soon\""), world.error());
    assertEquals(List.of(), world.requests);
  }

  @ParameterizedTest
  @CsvSource({"true, 7, true", "false, 7, false", "true, 6, false"})
  void shouldPublishTheTimeOutOfAnOptionalWait(boolean optional, int level, boolean published) {
    // given
    String wait = "wait a: signal(\"s\") with { timeout: 1s, optional: " + optional + " }";
    TestWorld world = new TestWorld("workflow main { " + wait + " }", level);
    world.start("{}");
    world.rig.now += 1000;

    // when
    List<String> events = EngineRig.events(world.rig.apply(new Command.Advance()));

    // then
    assertEquals("a failed 0", events.getFirst());
    assertEquals(published, events.get(1).equals("a timed out"));
    assertFalse(events.subList(2, events.size()).contains("a timed out"));
  }

  private static TestWorld world(String steps) {
    return new TestWorld(
        "const LONG = 9s  workflow main { "
            + steps
            + " }  workflow child { defaults { deadline: input.d }  wait long: 1d }");
  }
}

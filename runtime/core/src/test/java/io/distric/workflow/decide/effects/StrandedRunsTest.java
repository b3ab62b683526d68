package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.api.InstanceRecord;
import io.distric.api.StandingEffects;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which effects an instance lists after the failure of an optional child or loop. */
final class StrandedRunsTest {

  private static final String CHILD = "workflow c: c {} with { optional: true }";

  /** Writes {@code +a} as a task with an undo, and {@code !a} as one without. z is refused. */
  private static TestWorld world(String main, String child, int level) {
    TestWorld world =
        new TestWorld(
            "workflow main { steps { %s } } workflow c { steps { %s } }"
                .formatted(main.replace("CHILD", CHILD), child)
                .replaceAll("[+](\\w+)", "task $1: x.make {} undo { task un$1: x.back {} }\n")
                .replaceAll("!(\\w+)", "task $1: x.make {}"),
            level);
    world.failing.put("z", "refused");
    world.failing.put("doubt", "timeout");
    world.failing.put("unbad", "refused");
    return world;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CHILD | +a !doubt | c.a c.doubt?
          CHILD | +a !s +b !z | c.a c.s
          CHILD | +a commit !z | c.a
          CHILD | !s !z | c.s
          CHILD | +bad !z | c.bad
          !own CHILD | foreach e: i in [1] { +a } !s !z | c.s c.e[0].a
          foreach e: i in [1] with { optional: true } { +a !s !z } | !s | e[0].a e[0].s
          foreach e: i in [1, 2] { !own CHILD } | +a !s !z | e[0].c.a e[0].c.s e[1].c.a e[1].c.s
          CHILD | +a !z | ''
          CHILD | !s +a !z | ''
          CHILD | !z | ''
          CHILD | +a !s | ''
          !own !doubt with { optional: true } | !s | ''
          """)
  void shouldListTheEffectsOfRunsThatEndedHalfDone(String main, String child, String expected) {
    // given
    TestWorld world = world(main, child, 12);

    // when
    world.start("{}");

    // then
    assertEquals("completed", world.status());
    assertEquals(expected, stranded(world.end()));
  }

  @Test
  void shouldListThemWhileTheInstanceIsOpen() {
    // given
    TestWorld world = world("CHILD wait end: 1h", "+a !s !z", 12);

    // when
    world.start("{}");

    // then
    assertEquals("c.a c.s", stranded(EngineRig.open(world.rig.engine).getFirst()));
  }

  @Test
  void shouldKeepThoseOfLateRounds() {
    // given
    String loop = "repeat r: until r.round == 30 with { max: 50, every: 1ms } { CHILD }";
    TestWorld world = world(loop, "!s !z", 12);

    // when
    world.start("{}");
    for (int round = 0; round < 30; round++) {
      world.advance(1);
    }

    // then
    StandingEffects effects = Objects.requireNonNull(StandingEffects.stranded(world.end()));
    assertEquals("r[29].c.s", effects.listed().getLast().step());
    assertEquals(List.of(30, 0L), List.of(effects.listed().size(), effects.more()));
  }

  @Test
  void shouldForgetThemIfARetryCompletesTheChild() {
    // given
    TestWorld world = world("CHILD !z", "+a !s !z", 12);
    world.start("{}");
    assertEquals("c.a c.s", stranded(world.end()));

    // when
    world.repairAndRetry("c");

    // then
    assertEquals("completed", world.status());
    assertEquals("", stranded(world.end()));
  }

  @Test
  void shouldMarkNothingBeforeTheUpgradeIsFinished() {
    // given
    TestWorld world = world("CHILD", "+a !s !z", 11);

    // when
    world.start("{}");

    // then
    assertNull(StandingEffects.stranded(world.end()));
  }

  private static String stranded(InstanceRecord instance) {
    StandingEffects effects = StandingEffects.stranded(instance);
    return effects == null
        ? ""
        : effects.listed().stream()
            .map(it -> it.step() + (it.certain() ? "" : "?"))
            .collect(Collectors.joining(" "));
  }
}

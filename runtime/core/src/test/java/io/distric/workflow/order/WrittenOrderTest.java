package io.distric.workflow.order;

import static io.distric.workflow.decide.MoveRig.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the blocks of workflows with {@code steps}. */
final class WrittenOrderTest {

  static String ordered(String steps) {
    return "workflow main { steps { " + steps + " } }";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "input.absent > 1",
        "input.text > 1",
        "input.text",
        "input.none",
        "1 / input.zero > 1",
        "number(input.text) > 1"
      })
  void shouldFailIfAConditionCannotBeEvaluated(String condition) {
    // given
    String text =
        """
        workflow main {
          defaults { strict_values: false }
          steps {
            foreach each: n in [1] with { optional: true } {
              repeat rounds: until true with { max: 1, every: 1s, optional: true } {
                if %s { task a: x.y with { optional: true } } else { task b: x.y }
              }
            }
            task c: x.y
          }
        }
        """
            .formatted(condition);

    // when
    MoveRig rig = new MoveRig(text, "{'text':'x','none':null,'zero':0}");

    // then
    assertEquals("failed value_invalid", rig.world.status());
    assertTrue(rig.world.error().contains("'if " + condition + "'"), rig.world.error());
    assertFalse(rig.world.error().contains("??"), rig.world.error());
    assertEquals(List.of(), rig.world.requests);
  }

  @Test
  void shouldEvaluateAConditionOnce() {
    // given
    String text =
        ordered("if clock() < now() + 1h { wait p: 2h task a: x.y } else { task b: x.y }");
    MoveRig rig = MoveRig.failing(text, "{}", "a");

    // when
    rig.world.advance(2 * HOUR);
    rig.world.repairAndRetry("a");

    // then
    assertEquals(List.of("a", "a"), rig.world.requests);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "with { timeout: input.absent } | wait_no_time",
        "with { timeout: input.absent ? 1h : 2h } | value_invalid",
        "with { timeout: 1h } while { fail inner: \"timeout\" } | timeout"
      })
  void shouldHandleOnlyTheTimeOutOfTheWait(String rest, String code) {
    // when
    MoveRig rig =
        new MoveRig(
            ordered("wait w: signal(\"go\") " + rest + " on timeout { task a: x.y continue }"),
            "{}");

    // then
    assertEquals("failed " + code, rig.world.status());
    assertEquals(List.of(), rig.world.requests);
  }

  @Test
  void shouldShowOnlyNamedSteps() {
    // given
    String text =
        ordered(
            "task a: x.y foreach each: n in [1] { if n == 1 { task b: x.y } } commit if true {"
                + " finish f: { all: each.result } }");

    // when
    MoveRig rig = new MoveRig(text, "{}");

    // then
    assertEquals("{'all':[{'b':{'id':2}}]}", rig.world.output());
    assertEquals(
        List.of("a[]", "each[a]", "f[each]"),
        rig.world.rig.engine.graph(rig.world.end(), null).orElseThrow().steps().stream()
            .map(it -> it.id() + it.after())
            .toList());
  }

  @Test
  void shouldKeepKeysAndTaskIdsIfBlocksAreAdded() {
    // given
    String loop = " foreach each: n in [1] { %s } ";
    MoveRig plain =
        new MoveRig(ordered("task a: x.y" + loop.formatted("task b: x.y") + "task c: x.y"), "{}");

    // when
    MoveRig nested =
        new MoveRig(
            ordered(
                "if true { task a: x.y } commit"
                    + loop.formatted("if true { task b: x.y }")
                    + "parallel { steps { task c: x.y } }"),
            "{}");

    // then
    assertEquals(3, plain.world.keys.size());
    assertEquals(plain.world.keys, nested.world.keys);
    assertEquals(
        plain.world.end().tasks().getLast().id(), nested.world.end().tasks().getLast().id());
  }

  @Test
  void shouldNumberStepsAsWrittenDespiteAContinue() {
    // given
    String text =
        ordered(
            """
            wait w: signal("go") with { timeout: 1h } on timeout {
              if true { task a: x.y } else { task b: x.y  continue }
              task c: x.y
              continue
            }
            """);
    MoveRig rig = new MoveRig(text, "{}");

    // when
    rig.world.advance(HOUR);

    // then
    assertEquals(List.of("a", "c"), rig.world.requests);
    assertEquals(
        List.of("w", "a", "b", "c"),
        rig.world.end().tasks().stream().map(it -> it.step()).toList());
  }

  @Test
  void shouldNotTakeANamedSwitchForABlock() {
    // given
    String text =
        "workflow main { switch `if input.x`: input.x { case true { task a: x.y } else { task b:"
            + " x.y } } }";

    // when
    MoveRig rig = new MoveRig(text, "{}");

    // then
    assertEquals(List.of("b"), rig.world.requests);
  }

  @Test
  void shouldSkipTheStepsOfABlockWhoseSignalCameEarly() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main { steps {
              wait pause: 1s
              wait w: signal("go") while { task a: x.y }
              if a.status == "skipped" { task b: x.y }
            } }
            """);
    world.start("{}");
    world.run(new Command.SendSignal(world.instance(), "go", TestWorld.json("{}"), "ann"));

    // when
    world.advance(1000);

    // then
    assertEquals(List.of("b"), world.requests);
  }
}

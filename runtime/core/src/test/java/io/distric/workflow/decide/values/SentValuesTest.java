package io.distric.workflow.decide.values;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.SentInputs;
import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.MoveRig;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ended tasks show the input that they were sent. */
final class SentValuesTest {

  private static final String FLOW =
      """
      workflow main {
        task charge: t.charge { cents: input.cents + %s, key: secret("stripe") }
          undo { task refund: t.refund { id: charge.result.id, why: error.code } }
        wait p: 1h after charge
        fail stop: "no" after p
        task never: t.never { a: 1 } after stop
        on failure { compensate }
      }
      """;

  @Test
  void shouldKeepWhatWasSentAlsoAfterAMoveToOtherParameters() {
    // given
    MoveRig rig = new MoveRig(FLOW.formatted(1), "{'cents':100}");
    String sent = input(rig, rig.open(), "charge");

    // when
    assertEquals("", rig.move(FLOW.formatted(2)));
    assertEquals("", rig.move(FLOW.formatted(3)));
    String moved = input(rig, rig.open(), "charge");
    rig.world.advance(MoveRig.HOUR);

    // then
    assertTrue(sent.startsWith("{\"cents\":101,\"key\":\"") && !sent.contains("stripe"), sent);
    assertEquals(sent, moved);
    assertEquals(sent, input(rig, rig.world.end(), "charge"));
    assertEquals("{\"id\":1,\"why\":\"no\"}", input(rig, rig.world.end(), "refund"));
    assertNull(SentInputs.find(rig.world.end(), "never"));
  }

  @Test
  void shouldKeepTheInputOfEachRound() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              repeat poll: until ask.result.id == 2 with { every: 1h, max: 3 } {
                task ask: t.ask { last: poll.result.ask.id ?? 0, round: poll.round }
              }
            }
            """);
    world.start("{}");
    world.rig.now += MoveRig.HOUR;

    // when
    Assignment second = EngineRig.only(world.rig.apply(new Command.Advance()));
    InstanceRecord round = world.rig.complete(second, "{\"id\":2}").finished().getFirst();

    // then
    assertEquals("{\"last\":1,\"round\":2}", EngineRig.text(second.input()));
    assertArrayEquals(second.input(), SentInputs.find(round, "ask"));
  }

  @Test
  void shouldKeepNoLargeInputsAndNoneBeforeTheUpgradeIsFinished() {
    // given
    String flow = "workflow main { task a: t.a { text: input.text }  task b: t.b { n: 1 } }";
    String input = "{'text':'" + "x".repeat(SentValues.INPUT_BYTES_MAX) + "'}";

    // when
    InstanceRecord large = new MoveRig(flow, input).world.end();
    InstanceRecord old = new MoveRig(flow, input, 6).world.end();

    // then
    assertNull(SentInputs.find(large, "a"));
    assertNotNull(SentInputs.find(large, "b"));
    assertNull(SentInputs.find(old, "b"));
  }

  private static String input(MoveRig rig, InstanceRecord instance, String step) {
    return rig.world.rig.engine.graph(instance, step).stream()
        .flatMap(graph -> graph.steps().stream())
        .flatMap(it -> Stream.ofNullable(it.input()))
        .map(EngineRig::text)
        .collect(Collectors.joining());
  }
}

package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests signals with idempotency keys, and waits for times from the input. */
final class WaitInputsTest {

  private static final String TWICE =
      """
      workflow main {
        wait one: signal("approved")
        wait two: signal("approved") after one
        output { a: one.result, b: two.result }
      }
      """;

  @Test
  void shouldUseASignalOnceForEachKeyClientAndInstance() {
    // given
    TestWorld world = new TestWorld(TWICE);
    world.start("{}");
    UUID other = world.instance();
    world.start("{}");
    world.run(signal(other, "ann", "0", null));

    // when
    world.run(signal(world.instance(), "ann", "1", null));
    Applied repeated = world.run(signal(world.instance(), "ann", "1", null));
    Applied changed = world.run(signal(world.instance(), "ann", "9", null));
    world.run(signal(world.instance(), "bob", "2", null));
    Applied afterEnd = world.run(signal(world.instance(), "bob", "2", null));

    // then
    assertEquals("{'a':1,'b':2}", world.output());
    assertEquals(List.of(Outcome.Done.DONE), repeated.outcomes());
    assertEquals(Outcome.Reason.KEY_REUSED, EngineRig.refusal(changed));
    assertEquals(List.of(Outcome.Done.DONE), afterEnd.outcomes());
  }

  @Test
  void shouldCompareThePayloadsOfSignalsAsJsonValues() {
    // given
    TestWorld world = new TestWorld(TWICE);
    world.start("{}");
    world.run(signal(world.instance(), "ann", "{'x':1,'y':2}", null));

    // when
    Applied repeated = world.run(signal(world.instance(), "ann", "{ 'y': 2, 'x': 1 }", null));
    Applied changed = world.run(signal(world.instance(), "ann", "{'x':2,'y':1}", null));

    // then
    assertEquals(List.of(Outcome.Done.DONE), repeated.outcomes());
    assertEquals(Outcome.Reason.KEY_REUSED, EngineRig.refusal(changed));
    assertEquals(1, world.rig.engine.gauges().openInstances());
  }

  @Test
  void shouldNotGiveARepeatedSignalToTheNextInstanceWithTheBusinessKey() {
    // given
    TestWorld world = new TestWorld("workflow main { wait one: signal(\"approved\") }");
    world.start("{}");
    world.run(signal(world.instance(), "ann", "1", "order-7"));
    world.start("{}");

    // when
    world.run(signal(world.instance(), "ann", "1", "order-7"));

    // then
    assertEquals(1, world.rig.engine.gauges().openInstances());
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "duration = 10s, {}",
        "duration, {'at':'10s'}",
        "timestamp, {'at':'2023-11-14T22:13:30Z'}"
      })
  void shouldWaitForATypedInput(String type, String input) {
    // given
    TestWorld world =
        new TestWorld("workflow main { input { at: " + type + " }  wait pause: input.at }");
    world.start(input);

    // when
    world.advance(9_999);
    int open = world.rig.engine.gauges().openInstances();
    world.advance(1);

    // then
    assertEquals(1, open);
    assertEquals("completed", world.status());
  }

  private static Command signal(UUID instance, String sender, String payload, String businessKey) {
    return new Command.SendSignal(
        instance, "approved", TestWorld.json(payload), sender, "k1", businessKey, List.of());
  }
}

package io.distric.workflow;

import static io.distric.workflow.TestWorld.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests waits with several signals, and with a condition. */
final class SignalChoiceTest {

  private static final String EITHER =
      """
      workflow main {
        wait pause: 1m
        wait answer: signal("approved", "rejected") after pause with { timeout: 1h }
        output { name: answer.signal, n: answer.result.n }
      }
      """;

  private static final String ITEMS =
      """
      workflow main {
        foreach each: item in input.items {
          wait answer: signal("approved") with { where: answer.result.sku == item.sku, timeout: 1h, optional: true }
          task ship: shop.ship { sku: item.sku, n: answer.result.n } after answer if answer.status == "completed"
        }
      }
      """;

  @Test
  void shouldCompleteWithAnyOfItsSignals() {
    // given
    TestWorld world = started(EITHER, "{}");
    world.advance(60_000);

    // when
    send(world, "rejected", "{'n':1}", "ann");

    // then
    assertEquals("{'name':'rejected','n':1}", world.output());
  }

  @Test
  void shouldTakeTheSignalThatArrivedFirst() {
    // given
    TestWorld world = started(EITHER, "{}");
    send(world, "rejected", "{'n':1}", "ann");
    send(world, "approved", "{'n':2}", "ann");

    // when
    world.advance(60_000);

    // then
    assertEquals("{'name':'rejected','n':1}", world.output());
  }

  @Test
  void shouldNameAllSignalsAfterATimeOut() {
    // given
    TestWorld world = started(EITHER, "{}");
    world.advance(60_000);

    // when
    world.advance(3_600_000);

    // then
    assertTrue(
        world.error().contains("signal 'approved' or 'rejected' did not arrive within 1h"),
        world::error);
  }

  @Test
  void shouldNotGiveALateAnswerToTheNextElement() {
    // given: the first element has timed out, and the answer for the third comes early
    TestWorld world = started(ITEMS, "{'items':[{'sku':'a'},{'sku':'b'},{'sku':'c'}]}");
    world.advance(3_600_000);
    send(world, "approved", "{'sku':'a','n':1}", "ann");
    send(world, "approved", "{'n':2}", "ann");
    send(world, "approved", "{'sku':'c','n':3}", "ann");
    assertEquals(List.of(), world.effects);

    // when
    send(world, "approved", "{'sku':'b','n':4}", "ann");

    // then
    assertEquals(
        List.of("ship b 4", "ship c 3"),
        world.effects.stream().map(it -> it.replaceFirst(".*\\.", "")).toList());
    assertEquals("completed", world.status());
  }

  @Test
  void shouldReadTheSenderAndEarlierSteps() {
    // given
    TestWorld world =
        started(
            """
            workflow main {
              wait first: signal("ok")
              wait second: signal("ok") after first with { where: second.sender != first.sender }
              output { by: [first.sender, second.sender] }
            }
            """,
            "{}");
    send(world, "ok", "{}", "ann");
    send(world, "ok", "{}", "ann");

    // when
    send(world, "ok", "{}", "bob");

    // then
    assertEquals("{'by':['ann','bob']}", world.output());
  }

  @Test
  void shouldTakeAHeldSignalWhenAMoveCorrectsTheCondition() {
    // given
    String wrong =
        """
        workflow main { wait answer: signal("ok") with { where: answer.result.n == 9 } }
        """;
    TestWorld world = started(wrong, "{}");
    send(world, "ok", "{'n':1}", "ann");

    // when
    world.move(wrong.replace('9', '1'));

    // then
    assertEquals(0, world.rig.engine.gauges().openInstances());
  }

  private static TestWorld started(String workflow, String input) {
    TestWorld world = new TestWorld(workflow);
    world.start(input);
    return world;
  }

  private static void send(TestWorld world, String name, String payload, String sender) {
    Applied applied =
        world.run(new Command.SendSignal(world.instance(), name, json(payload), sender));
    assertEquals(List.of(Outcome.Done.DONE), applied.outcomes());
  }
}

package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server of {@link TestWorld} ignores a request with a known key. */
final class OwnKeysTest {

  private static final String CHARGE =
      """
      task charge: shop.call {} with { idempotency_key: "A7" }
        undo { task refund: shop.call {} with { idempotency_key: "back-A7" } }
      """;

  private static final String SHIP = " task ship: shop.call {} ";

  private static TestWorld order(String steps) {
    TestWorld world =
        TestWorld.upgraded(
            "workflow main { steps { %s %s } } workflow money { steps { %s } }"
                .formatted(steps.replace("CHARGE", CHARGE), SHIP, CHARGE));
    world.failing.put("ship", "refused");
    return world;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CHARGE",
        "workflow pay: money {}",
        "foreach each: n in [1] { CHARGE }",
        "foreach each: n in [1] { workflow pay: money {} }",
        "repeat once: until true with { every: 1s, max: 1 } { CHARGE }"
      })
  void shouldChargeAndRefundInEachRestart(String steps) {
    // given
    TestWorld world = order(steps);
    world.start("{}");

    // when
    world.restart("{}");
    world.failing.clear();
    world.restart("{}");

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("charge", "refund", "charge", "refund", "charge", "ship"), world.effects);
    assertEquals("A7:again2", world.keys.get("charge"));
    assertEquals("back-A7:again1", world.keys.get("refund"));
  }

  @Test
  void shouldRefundADefaultKeyAgainWithTheKeyOfTheAuthor() {
    // given
    TestWorld world = order(CHARGE.replace("with { idempotency_key: \"A7\" }", ""));
    world.start("{}");

    // when
    world.restart("{}");

    // then
    assertEquals(List.of("charge", "refund", "charge", "refund"), world.effects);
  }

  private static TestWorld withStandingEffect(boolean isUpgraded) {
    String text =
        """
        workflow main { steps {
          task print: shop.call {} with { idempotency_key: "label-A7" }
          commit
          workflow pay: money {}
        } }
        workflow money { steps { %s %s } on failure { compensate } }
        """
            .formatted(CHARGE, SHIP);
    TestWorld world = isUpgraded ? TestWorld.upgraded(text) : new TestWorld(text);
    world.failing.put("ship", "refused");
    world.start("{}");
    return world;
  }

  @Test
  void shouldChangeOnlyUndoneKeysInRetriesAndInTheRestartOfADeadLetter() {
    // given
    TestWorld world = withStandingEffect(true);

    // when
    world.retry(null);
    world.failing.clear();
    world.restart("{}");

    // then
    assertEquals(
        List.of("print", "charge", "refund", "charge", "refund", "charge", "ship"), world.effects);
    assertEquals("label-A7", world.keys.get("print"));
  }

  @Test
  void shouldKeepTheKeysOfAnInstanceWithTheOldRules() {
    // given
    TestWorld world = withStandingEffect(false);

    // when
    world.repairAndRetry(null);

    // then
    assertEquals("A7", world.keys.get("charge"));
  }

  @Test
  void shouldKeepAKeyWithASuffixWhileItsEffectStands() {
    // given
    TestWorld world = order("CHARGE");
    world.start("{}");
    world.failing.put("refund", "refused");
    world.restart("{}");

    // when
    world.failing.clear();
    world.restart("{}");

    // then
    assertEquals(List.of("charge", "refund", "charge", "ship"), world.effects);
    assertEquals("A7:again1", world.keys.get("charge"));
  }

  @Test
  void shouldRefundOnceWhatTwoElementsHaveChargedWithOneKey() {
    // given
    TestWorld world = order("foreach each: n in [1, 2] { CHARGE }");

    // when
    world.start("{}");

    // then
    assertEquals(List.of("charge", "refund"), world.effects);
  }

  @Test
  void shouldChargeAgainInALaterRound() {
    // given
    TestWorld world =
        TestWorld.upgraded(
            """
            workflow main { steps {
              repeat tries: until tries.round == 3 with { every: 1s, max: 3 } {
                workflow pay: money {} with { optional: true }
              }
            } }
            workflow money { steps { %s fail no: "declined" } }
            """
                .formatted(CHARGE));

    // when
    world.start("{}");
    world.advance(1_000);
    world.advance(1_000);

    // then
    assertEquals(
        List.of("charge", "refund", "charge", "refund", "charge", "refund"), world.effects);
  }

  @Test
  void shouldFollowTheKeysOfElementsToOtherPositions() {
    // given
    TestWorld world =
        order("foreach each: n in input.items { " + CHARGE.replace("A7", "${n}") + " }");
    List<Integer> items = IntStream.range(0, 30).boxed().toList();
    world.start("{'items':" + items + "}");

    // when
    world.failing.clear();
    world.restart("{'items':" + items.reversed() + "}");

    // then
    assertEquals(60, Collections.frequency(world.effects, "charge"));
    assertEquals("0:again1", world.keys.get("charge"));
  }

  @Test
  void shouldRefuseARestartThatLacksTheKeys() {
    // given
    TestWorld world = order("CHARGE");
    TaggedFields lost = TaggedFields.NONE.withBytes(TaggedFields.Field.UNDONE_KEYS, new byte[0]);
    Command.Run run =
        new Command.Run(
            "rule", "main", 1, TestWorld.json("{}"), Options.NONE, Starter.ofRetry(lost, "otto"));

    // when
    Outcome outcome =
        world
            .run(EngineRig.message("client", "again", List.of(run), List.of()))
            .outcomes()
            .getFirst();

    // then
    assertTrue(outcome.toString().contains("more than 10000 undone tasks"), outcome::toString);
  }
}

package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** After a move, no effect is repeated, dropped or forgotten without a message. */
final class MovedEffectsTest {

  static final List<String> PLACES =
      List.of(
          "STEPS",
          "foreach each: n in [1] { STEPS }",
          "repeat once: until true with { every: 1s, max: 1 } { STEPS }",
          "workflow other: child",
          "foreach each: n in [1] { workflow other: child }");

  private static final String PAY = "task pay: shop.call { amount: 10 }";

  @ParameterizedTest
  @FieldSource("PLACES")
  void shouldRefuseToRenameAStepThatHasStarted(String place) {
    // given
    String steps = PAY + "  task mail: shop.call after pay  task end: shop.call after mail";
    TestWorld world = failed(place, steps, "mail", "down");

    // when
    Outcome started = world.move(workflows(place, steps.replace("pay", "charge")));
    Outcome notStarted = world.move(workflows(place, steps.replace("end", "last")));
    world.repairAndRetry(null);

    // then
    assertRefused(started, "step 'pay'", "has started, but does not exist");
    assertEquals(Outcome.Done.DONE, notStarted);
    assertEquals(List.of("pay 10", "mail", "last"), world.effects);
  }

  @ParameterizedTest
  @FieldSource("PLACES")
  void shouldRefuseOtherParametersForATaskWhoseEffectIsUnknown(String place) {
    // given
    TestWorld world = failed(place, PAY, "pay 10", "timeout");
    world.failing.put("pay 10", "down");
    world.retry(null);
    String corrected = PAY.replace("10", "99");

    // when
    Outcome refused = world.move(workflows(place, corrected));
    world.move(workflows(place, corrected + " with { idempotency_key: \"second\" }"));
    world.retry(null);

    // then
    assertRefused(refused, "step 'pay'", "may have had its effect");
    assertEquals(List.of("pay 10", "pay 99"), world.effects);
  }

  @ParameterizedTest
  @FieldSource("PLACES")
  void shouldGiveATaskAKeyForEachOfItsInputs(String place) {
    // given
    TestWorld world = failed(place, PAY, "pay 10", "declined");
    world.failing.put("pay 99", "declined");
    String first = world.keys.get("pay 10");

    // when
    world.move(workflows(place, "task new: shop.call  " + PAY.replace("10", "99")));
    world.retry(null);
    world.move(workflows(place, "task new: shop.call  " + PAY));
    world.repairAndRetry(null);

    // then
    assertEquals("completed", world.status());
    assertNotEquals(first, world.keys.getOrDefault("pay 99", first));
    assertEquals(first, world.keys.get("pay 10"));
  }

  @ParameterizedTest
  @CsvSource({"STEPS, 1, 1", "STEPS, 2, 2", "foreach each: n in [1] { STEPS }, 2, 2"})
  void shouldUndoABookingFromBeforeARetryFromAStep(String place, String quote, int bookings) {
    // given
    String book = "task book: shop.call { n: quote.result } undo { task cancel: shop.call }";
    String main =
        "workflow main { task quote: shop.call  %s  task pay: shop.call after %s  END }"
            .formatted(place.replace("STEPS", book), place.equals("STEPS") ? "book" : "each");
    TestWorld world = new TestWorld(main.replace("END", ""));
    world.reads.put("quote", "1");
    world.failing.put("pay", "down");
    world.start("{}");

    // when
    world.move(main.replace("END", "on failure { compensate }"));
    world.reads.put("quote", quote);
    world.retry("quote");

    // then
    assertEquals("compensated down", world.status());
    assertEquals(bookings, Collections.frequency(world.effects, "cancel"));
  }

  @Test
  void shouldGiveANewKeyIfOnlyTheInputOfAChildChanges() {
    // given
    String steps = "task pay: shop.call { amount: input.amount }";
    TestWorld world = failed("workflow other: child { amount: 10 }", steps, "pay 10", "declined");

    // when
    world.move(workflows("workflow other: child { amount: 99 }", steps));
    world.retry(null);

    // then
    assertEquals("completed", world.status());
    assertNotEquals(world.keys.get("pay 10"), world.keys.get("pay 99"));
  }

  private static TestWorld failed(String place, String steps, String request, String code) {
    TestWorld world = new TestWorld(workflows(place, steps));
    world.failing.put(request, code);
    world.start("{}");
    return world;
  }

  private static String workflows(String place, String steps) {
    return "workflow main { %s }\nworkflow child { %s }"
        .formatted(place.replace("STEPS", steps), steps);
  }

  private static void assertRefused(Outcome outcome, String step, String why) {
    String text = assertInstanceOf(Outcome.Rejection.class, outcome).toString();
    assertTrue(text.contains(step) && text.contains(why), text);
  }
}

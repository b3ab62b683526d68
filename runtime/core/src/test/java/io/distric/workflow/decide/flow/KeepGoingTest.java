package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.EngineLimits;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The world also compares each entry with an engine that it has restored from a snapshot. */
final class KeepGoingTest {

  private static final String PAY =
      """
      task hold: bank.hold { p: p } undo { task free: bank.free { p: p } }
      task pay: bank.pay { p: p } undo { task back: bank.back { p: p } }
      """;
  private static final String OPEN = "task open: bank.open undo { task close: bank.close } ";
  private static final String ONLY_PAY = "task pay: bank.pay { p: p } ";

  private TestWorld world = new TestWorld("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow main { steps { OPEN LOOP } }",
        "workflow main { steps { OPEN LOOP } on failure { compensate } }",
        "workflow main { OPEN GRAPH on failure { compensate } }",
        "workflow main { steps { OPEN foreach outer: o in [1] { LOOP } } }",
        "workflow main { steps { OPEN repeat r: until r.round == 1 with { max: 1, every: 1s } {"
            + " LOOP } } }",
        "workflow main { steps { OPEN workflow c: child } on failure { compensate } } workflow"
            + " child { steps { LOOP } }"
      })
  void shouldUndoOnlyTheFailedElementAndRetryOnlyThat(String form) {
    String graph =
        loop("keep_going: 9", PAY.replace("pay { p: p }", "pay { p: p } after hold"))
            .replace("] with", "] after open with");
    start(
        form.replace("OPEN", OPEN)
            .replace("LOOP", loop("keep_going: 9", PAY))
            .replace("GRAPH", graph),
        "pay 2");

    assertEquals("failed declined", world.status());
    assertError("1 of 4 elements of 'each' failed: 1 (declined); the first was element 1 of");
    assertError("point of no return: a loop with keep_going has failed");
    assertRequests("open, hold 1, pay 1, hold 2, pay 2, free 2, hold 3, pay 3, hold 4, pay 4");
    world.repairAndRetry(null);
    assertRequests("hold 2, pay 2");
    assertEquals("completed", world.status());
  }

  @Test
  void shouldStartNoElementAfterTheLimitAndCountAgainInARetry() {
    start(main(loop("keep_going: 2", ONLY_PAY)), "pay 1", "pay 3");

    assertError("2 of 4 elements of 'each' failed: 0 (declined), 2 (declined); 1 more did not run");
    assertRequests("pay 1, pay 2, pay 3");
    world.failing.remove("pay 3");
    world.retry(null);
    assertError("1 of 4 elements of 'each' failed: 0 (declined); the first");
    assertRequests("pay 1, pay 3, pay 4");
  }

  @Test
  void shouldLetRunningElementsEndAtTheLimit() {
    start(main(loop("parallel: 3, keep_going: 1", PAY)), "hold 1");

    assertRequests("hold 1, hold 2, hold 3, pay 2, pay 3");
    assertEquals("failed declined", world.status());
  }

  @Test
  void shouldGiveADeadLetterAlthoughEachElementWasUndone() {
    start(main(loop("keep_going: 1", PAY)), "pay 1");

    assertEquals("failed declined", world.status());
    assertRequests("hold 1, pay 1, free 1");
  }

  @Test
  void shouldRepeatARequestInDoubtWithItsKey() {
    world =
        new TestWorld(main(loop("keep_going: 9", "task pay: bank.pay { p: p } with { retry: 1 }")));
    world.failing.put("pay 2", "timeout");
    world.start("{}");

    world.repairAndRetry(null);

    assertRequests("pay 1, pay 2, pay 3, pay 4, pay 2");
    assertEquals("pay 1, pay 2, pay 3, pay 4", String.join(", ", world.effects));
  }

  @Test
  void shouldNotRepeatThePointOfNoReturnOfAFailedElement() {
    start(main(loop("keep_going: 1", "task mail: x.mail { p: p } " + PAY)), "pay 1");
    assertRequests("mail 1, hold 1, pay 1, free 1");

    world.retry(null);

    assertRequests("hold 1, pay 1, free 1");
  }

  @Test
  void shouldKeepTheCommitAfterARetry() {
    start(main(OPEN + loop("keep_going: 9", PAY) + " task last: x.last"), "pay 4", "last");
    world.failing.remove("pay 4");
    world.requests.clear();

    world.retry(null);

    assertRequests("hold 4, pay 4, last");
    assertEquals("failed declined", world.status());
  }

  @Test
  void shouldKeepTheCompletedElementsIfTheLoopExceedsALimitAfterAFailure() {
    String steps = PAY + "task big: x.big { p: p } with { read_only: true }";
    world =
        new TestWorld(
            "workflow main { steps { "
                + loop("keep_going: 9", steps)
                + " } output { all: each.result } }");
    String half = "{'text':'" + "x".repeat(EngineLimits.INITIAL.resultBytesMax() / 2) + "'}";
    world.reads.putAll(Map.of("big 2", half, "big 3", half));
    world.failing.put("hold 1", "declined");

    world.start("{}");

    assertEquals("failed result_too_large", world.status());
    assertRequests("hold 1, hold 2, pay 2, big 2, hold 3, pay 3, big 3");
  }

  @Test
  void shouldUndoEverythingIfNoElementHasFailed() {
    start(main(OPEN + loop("keep_going: 9", PAY) + " task last: x.last"), "last");

    assertEquals("compensated declined", world.status());
  }

  @Test
  void shouldUndoEverythingAtACancellationBeforeTheLoopHasFailed() {
    start(main(OPEN + loop("keep_going: 9", PAY + "if p == 3 { wait w: 1h }")), "pay 2");
    world.requests.clear();

    world.run(new Command.CancelInstance(world.instance(), "", false, Requester.UNKNOWN));

    assertRequests("back 3, free 3, back 1, free 1, close");
    assertEquals("cancelled cancelled", world.status());
  }

  @Test
  void shouldLetAnOperatorUndoTheDeadLetter() {
    start(main(OPEN + loop("keep_going: 1", PAY)), "pay 2");
    world.requests.clear();

    world.run(new Command.RetryInstance(world.instance(), new Retry.UndoOnly(false)));

    assertRequests("back 1, free 1, close");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldGiveTheDeadLetterAtAFinishInAnElement(int parallel) {
    String steps = ONLY_PAY + "if p == 3 { finish done: { by: p } } wait w: 1ms";
    start(main(loop("keep_going: 9, parallel: " + parallel, steps)), "pay 1");
    settle();
    assertEquals("failed declined", world.status());
    world.requests.clear();

    world.repairAndRetry(null);
    settle();

    assertRequests("pay 1");
    assertEquals("{'by':3}", world.output());
  }

  @Test
  void shouldFinishInAnElementThatHadFailed() {
    start(main(loop("keep_going: 1", ONLY_PAY + "if p == 1 { finish done: {} }")), "pay 1");

    world.repairAndRetry(null);

    assertEquals("completed", world.status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow main { steps { parallel { LOOP STOP } } }",
        "workflow main { steps { parallel { STOP LOOP } } }",
        "workflow main { steps { parallel { STOP workflow c: child } } } workflow child { steps {"
            + " LOOP } }",
        "workflow main { steps { foreach o: x in [1, 2] with { parallel: 2 } { if x == 1 { STOP }"
            + " else { LOOP } } } }"
      })
  void shouldRetryTheFailedElementsBeforeAFinishBesideTheLoop(String form) {
    String loop = loop("keep_going: 9", ONLY_PAY + "if p == 3 { wait w: 1h }");
    start(
        form.replace("LOOP", loop).replace("STOP", "steps { wait s: 1m  finish done: { by: 0 } }"),
        "pay 1",
        "pay 2");
    world.advance(60_000);
    assertEquals("failed declined", world.status());
    assertRequests("pay 1, pay 2, pay 3");

    world.failing.remove("pay 1");
    world.retry(null);
    assertError("1 of 4 elements of 'each' failed: 1 (declined)");
    world.repairAndRetry(null);

    assertRequests("pay 1, pay 2, pay 2");
    assertEquals("{'by':0}", world.output());
  }

  @Test
  void shouldGiveTheDeadLetterIfAWaitStopsTheLoop() {
    String loop = loop("keep_going: 9", ONLY_PAY + "if p == 3 { wait w: 1h }");
    start(main("wait limit: 1m while { " + loop + " }"), "pay 1");

    world.advance(60_000);

    assertError("1 of 4 elements of 'each' failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOOP", OPEN + "LOOP", OPEN + "foreach outer: o in [1] { LOOP }"})
  void shouldGiveTheDeadLetterIfAWaitStopsAChildWithTheLoop(String form) {
    String loop = loop("keep_going: 9", ONLY_PAY + "if p == 3 { wait w: 1h }");
    start(
        main("wait limit: 1m while { workflow c: child }")
            + " workflow child { steps { %s } }".formatted(form.replace("LOOP", loop)),
        "pay 1");

    world.advance(60_000);

    assertEquals("failed declined", world.status());
    assertError("1 of 4 elements of 'each' failed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "parallel { BOTH steps { wait s: 1m  finish done: {} } }",
        "wait s: 1m while { parallel { BOTH } }"
      })
  void shouldUndoNothingBesideTheLoopWhenAStopBecomesItsFailure(String form) {
    String both =
        loop("keep_going: 9", ONLY_PAY + "if p == 3 { wait w: 1h }")
                .replace(ONLY_PAY, "task pay: bank.pay { p: p } undo { task back: bank.back } ")
            + " steps { "
            + OPEN
            + " wait rest: 1h }";
    start(main(form.replace("BOTH", both)), "pay 1");
    world.requests.clear();

    world.advance(60_000);

    assertEquals("failed declined", world.status());
    assertRequests("");
  }

  @Test
  void shouldRetryTheFailedElementsOfEachLoopBeforeAFinish() {
    String first = loop("keep_going: 9", ONLY_PAY + "if p == 2 { wait w: 1h }");
    String second =
        """
        foreach more: q in [1, 2] with { keep_going: 9 } {
          task tip: bank.tip { q: q } undo { task back: bank.back { q: q } }
          wait v: 10s
          if q == 2 { wait u: 1h }
        }
        """;
    String stop = "steps { wait s: 1m  finish done: { by: 0 } }";
    start(main("parallel { " + first + second + stop + " }"), "pay 1", "tip 1");
    world.advance(60_000);
    world.requests.clear();

    world.repairAndRetry(null);
    world.advance(10_000);

    assertRequests("pay 1, tip 1");
    assertEquals("{'by':0}", world.output());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "foreach outer: o in [1, 2] { if o == 1 { LOOP } else { finish done: {} } }",
        "repeat r: until r.round == 2 with { max: 2, every: 1s } { if r.round == 1 { LOOP } else {"
            + " finish done: {} } }"
      })
  void shouldFinishAfterARetryHasCompletedTheFailedElements(String form) {
    start(main(form.replace("LOOP", loop("keep_going: 9", ONLY_PAY))), "pay 1");

    world.repairAndRetry(null);
    world.advance(1000);

    assertEquals("completed", world.status());
  }

  @Test
  void shouldFailForEarlierElementsAfterAMoveRemovesTheOption() {
    String steps = ONLY_PAY + "if p == 2 { wait w: 1m }";
    start(main(loop("keep_going: 9", steps)), "pay 1");

    assertEquals(Outcome.Done.DONE, world.move(main(loop("parallel: 1", steps))));
    world.advance(60_000);

    assertError("1 of 4 elements of 'each' failed");
    assertRequests("pay 1, pay 2");
  }

  private static String loop(String options, String steps) {
    return "foreach each: p in [1, 2, 3, 4] with { " + options + " } { " + steps + " }";
  }

  private static String main(String steps) {
    return "workflow main { steps { " + steps + " } }";
  }

  private void start(String workflows, String... failing) {
    world = new TestWorld(workflows);
    for (String request : failing) {
      world.failing.put(request, "declined");
    }
    world.start("{}");
  }

  private void settle() {
    for (int i = 0; i < 5; i++) {
      world.advance(1);
    }
  }

  private void assertError(String part) {
    assertTrue(world.error().contains(part), world::error);
  }

  /** Checks the requests since the last call. */
  private void assertRequests(String expected) {
    assertEquals(expected, String.join(", ", world.requests));
    world.requests.clear();
  }
}

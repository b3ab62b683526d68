package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A retry continues loops and child workflows where they stopped. */
final class NestedRetriesTest {

  private static final String LETTER =
      """
      task letter: shop.call with { at_most_once: true }
      task note: shop.call { letter: letter.result.id }
      """;

  private static final String BOOKINGS =
      """
      foreach each: who in input.items {
        task book: shop.call { who: who } undo { task cancel: shop.call { who: who, id: book.result.id } }
      }
      task pay: shop.call after each
      on failure { compensate }
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "foreach each: n in [1] { STEPS }",
        "foreach each: n in [1] { foreach inner: m in [1] { STEPS } }",
        "repeat once: until true with { every: 1s, max: 1 } { STEPS }",
        "workflow other: child",
        "foreach each: n in [1] { workflow other: child }"
      })
  void shouldKeepTheCompletedTasksOfANestedInstance(String form) {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { %s }\nworkflow child { %s }"
                .formatted(form.replace("STEPS", LETTER), LETTER));
    world.failing.put("note 1", "down");
    world.start("{}");

    // when
    world.retry(null);
    world.repairAndRetry(null);

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("letter", "note 1", "note 1", "note 1"), world.requests);
    assertEquals(0, world.rig.engine.gauges().openInstances());
  }

  @Test
  void shouldKeepTheCompletedTasksOfCancelledElementsAfterAMove() {
    // given
    String loop = "workflow main { foreach each: n in [1, 2] with { parallel: 2 } { %s } }";
    TestWorld world = new TestWorld(loop.formatted(LETTER));
    world.failing.put("note 1", "down");
    world.start("{}");
    world.requests.clear();

    // when
    world.move(loop.formatted("task first: shop.call  " + LETTER));
    world.repairAndRetry(null);

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("first", "note 1", "first", "note 2"), world.requests);
  }

  @Test
  void shouldNameTheLoopIfARetryIsToBeginInsideIt() {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { foreach each: n in [1] { foreach inner: m in [1] { %s } } }"
                .formatted(LETTER));
    world.failing.put("note 1", "down");
    world.start("{}");

    // when
    Applied refused =
        world.run(new Command.RetryInstance(world.instance(), new Retry.From("letter")));

    // then
    String outcome = refused.outcomes().toString();
    assertTrue(outcome.contains("is inside the loop 'each'; retry from 'each'"), outcome);
  }

  @Test
  void shouldContinueARepeatWithItsNextRoundAfterTheDeadline() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              defaults { deadline: 90s }
              repeat pages: until pages.round == 3 with { every: 1m, max: 5 } {
                task page: shop.call { n: pages.round }
              }
            }
            """);
    world.start("{}");
    world.advance(60_000);
    world.advance(30_000);

    // when
    world.retry(null);

    // then
    assertEquals("completed", world.status());
    assertEquals(List.of("page 1", "page 2", "page 3"), world.requests);
  }

  @Test
  void shouldRepeatOnlyTheFailedUndosOfALoop() {
    // given
    TestWorld world = new TestWorld("workflow main { " + BOOKINGS + " }");
    world.failing.putAll(Map.of("pay", "declined", "cancel ann 1", "down", "cancel cy 3", "down"));
    world.start("{'items':['ann','bob','cy']}");
    String failed = world.status() + ": " + world.error();
    world.requests.clear();

    // when
    world.failing.remove("cancel cy 3");
    world.retry(null);
    String stillFailed = world.status();
    world.repairAndRetry(null);

    // then
    assertEquals(
        "failed compensation_failed: step 'each' could not undo its task: element 0 of 'each': step"
            + " 'cancel' could not undo its task: cancel ann 1 failed; 1 more could not either; it"
            + " had failed by: pay failed",
        failed);
    assertEquals("failed compensation_failed", stillFailed);
    assertEquals("compensated declined", world.status());
    assertEquals(List.of("cancel cy 3", "cancel ann 1", "cancel ann 1"), world.requests);
  }

  @Test
  void shouldRepeatTheUndoOfAChildWithoutUndoingAParentThatDoesNotCompensate() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              task letter: shop.call undo { task apology: shop.call }
              workflow trip: child { items: ["ann"] } after letter
            }
            workflow child { STEPS }
            """
                .replace("STEPS", BOOKINGS));
    world.failing.putAll(Map.of("pay", "declined", "cancel ann 2", "down"));
    world.start("{}");
    String failed = world.status();

    // when
    world.repairAndRetry(null);
    String undone = world.status();
    world.retry(null);

    // then
    assertEquals("failed compensation_failed", failed);
    assertEquals("failed declined", undone);
    assertEquals("completed", world.status());
    assertEquals(List.of("letter", "book ann", "cancel ann 2", "book ann", "pay"), world.effects);
  }

  @Test
  void shouldEndAnElementThatRepeatsItsUndoWhenTheInstanceEndsAtOnce() {
    // given
    TestWorld world = new TestWorld("workflow main { " + BOOKINGS + " }");
    world.failing.putAll(Map.of("pay", "declined", "cancel ann 1", "down"));
    world.start("{'items':['ann']}");
    world.rig.apply(new Command.RetryInstance(world.instance(), new Retry.Continue()));

    // when
    world.run(new Command.CancelInstance(world.instance(), "stop", true, Requester.UNKNOWN));

    // then
    assertEquals(0, world.rig.engine.gauges().openInstances());
    assertEquals(
        "stop; these tasks were not undone: each", world.error().replaceAll("; it had[^;]*", ""));
  }

  @Test
  void shouldRefuseToRepeatUndosOfALoopThatFailedBeforeTheUpgrade() {
    // given
    TestWorld world =
        new TestWorld(
            "workflow main { " + BOOKINGS + " }", EngineFeature.NESTED_RETRIES.level() - 1);
    world.failing.putAll(Map.of("pay", "declined", "cancel ann 1", "down"));
    world.start("{'items':['ann']}");
    world.run(new Command.RaiseLevel(EngineFeature.LEVEL_MAX));

    // when
    Applied retried = world.run(new Command.RetryInstance(world.instance(), new Retry.Continue()));

    // then
    assertEquals(Outcome.Reason.NOT_POSSIBLE, EngineRig.refusal(retried));
  }
}

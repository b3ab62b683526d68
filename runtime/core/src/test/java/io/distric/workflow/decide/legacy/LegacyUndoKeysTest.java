package io.distric.workflow.decide.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * All attempts of an undo in an instance from engine level 7 have one key. {@link TestWorld} checks
 * after each entry that a snapshot keeps it.
 */
final class LegacyUndoKeysTest {

  /** The refund reads a task that is undone, so a key computed after a retry has a hash. */
  private static final String FLOW =
      """
      workflow main { task first: t.first  %s }
      workflow middle { workflow inner: payment }
      workflow payment {
        task hold: t.hold undo { task release: t.release }
        task charge: t.charge after hold undo { task refund: t.refund { id: hold.result.id } %s }
        wait go: 1s after charge
        task book: t.book after go
        on failure { compensate }
      }
      """;

  private static final String CHILD = "workflow pay: payment after first";
  private static final String REFUND = "refund 2";

  @ParameterizedTest
  @ValueSource(
      strings = {
        CHILD,
        "workflow pay: middle after first",
        "foreach each: n in [1] after first { workflow pay: payment }"
      })
  void shouldKeepAKeyFromLevel7(String step) {
    // given
    TestWorld world = waiting(FLOW.formatted(step, ""));
    world.advance(1000);
    world.run(new Command.RaiseLevel(8));

    // when
    world.retry(null);
    world.retry(null);

    // then
    assertRefundedOnce(world, 3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepAnOwnKeyThatAMoveChanges(boolean sentAtLevel7) {
    // given
    String key = "with { idempotency_key: \"%s\" }";
    TestWorld world = waiting(FLOW.formatted(CHILD, key.formatted("a")));
    world.advance(sentAtLevel7 ? 1000 : 0);
    world.run(new Command.RaiseLevel(8));
    world.advance(1000);

    // when
    Outcome moved = world.move(FLOW.formatted(CHILD, key.formatted("b")));
    world.retry(null);

    // then
    assertEquals(Outcome.Done.DONE, moved);
    assertRefundedOnce(world, 2);
  }

  @Test
  void shouldKeepTheKeyOfARepetitionAtLevel7() {
    // given
    TestWorld world = waiting(FLOW.formatted(CHILD, ""));
    world.failing.put(REFUND, "down");
    world.advance(1000);
    world.failing.put(REFUND, "timeout");
    world.retry(null);
    world.run(new Command.RaiseLevel(8));

    // when
    world.retry(null);

    // then
    assertRefundedOnce(world, 3);
  }

  @Test
  void shouldKeepTheKeyIfTheLevelRisesBetweenARetryAndItsAttempt() {
    // given
    TestWorld world = waiting(FLOW.formatted(CHILD, ""));
    world.advance(1000);
    world.rig.reservations = List.of();
    world.rig.apply(new Command.RetryInstance(world.instance(), new Retry.Continue()));
    world.rig.apply(new Command.RaiseLevel(8));
    world.rig.reservations = List.of(EngineRig.WORKER);

    // when
    Assignment again = EngineRig.only(world.rig.advance(1));

    // then
    assertEquals(world.keys.get(REFUND), again.idempotencyKey());
  }

  @ParameterizedTest
  @CsvSource({"payment, 0", "middle, 0", "payment, 1", "middle, 1"})
  void shouldKeepTheKeyOfAnUndoThatWaitsForItsTurn(String child, int earlierRetries) {
    // given
    String loop =
        "foreach each: n in [1, 2] after first with { parallel: 2 } { workflow pay: %s }"
            .formatted(child);
    String flow = FLOW.formatted(loop, "");
    TestWorld world = waiting(flow);
    world.failing.put("refund 3", "timeout");
    world.advance(1000);
    for (int i = 0; i < earlierRetries; i++) {
      world.retry(null);
    }
    Map<String, String> sent = Map.copyOf(world.keys);
    retryAndRaiseLevel(world);

    // when
    var _ = world.move(flow);
    world.requests.clear();
    resume(world);

    // then
    assertEquals(List.of("refund 3", REFUND), world.requests);
    assertEquals(sent, world.keys);
  }

  @Test
  void shouldKeepTheKeyInAnElementThatARetryHasNotStartedYet() {
    // given
    String flow =
        """
        workflow main {
          task first: t.first
          foreach each: n in [1, 2] after first with { parallel: %d } {
            wait slow: 1s if n == 1
            wait end: signal("paid") if n == 2 with { undo_on: ["paid"] } while {
              task hold: t.hold undo { task release: t.release }
              task charge: t.charge after hold undo { task refund: t.refund { id: hold.result.id } }
            }
          }
        }
        """;
    TestWorld world = waiting(flow.formatted(2));
    world.run(new Command.SendSignal(world.instance(), "paid", TestWorld.json("{}"), "ann"));
    assertEquals(Outcome.Done.DONE, world.move(flow.formatted(1)));
    world.retry(null);
    world.run(new Command.RaiseLevel(8));

    // when
    var _ = world.move(flow.formatted(1));
    world.advance(1000);

    // then
    assertRefundedOnce(world, 2);
  }

  @Test
  void shouldKeepTheKeyOfTheFirstRetryIfTheLevelRisesAfterTheSecond() {
    // given
    TestWorld world = waiting(FLOW.formatted(CHILD, ""));
    world.failing.put(REFUND, "down");
    world.advance(1000);
    world.failing.put(REFUND, "timeout");
    world.retry(null);
    retryAndRaiseLevel(world);

    // when
    resume(world);

    // then
    assertRefundedOnce(world, 3);
  }

  @Test
  void shouldKeepTheKeyIfOnlyTheLastRetryHasCountedTheTaskThatTheUndoReads() {
    // given
    TestWorld world = waiting(FLOW.formatted(CHILD, ""));
    world.failing.put("release", "down");
    world.advance(1000);
    world.failing.remove("release");
    world.retry(null);
    retryAndRaiseLevel(world);

    // when
    resume(world);

    // then
    assertRefundedOnce(world, 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldKeepTheKeyOfAnUndoThatReadsATaskOutsideItsLoop(int earlierRetries) {
    // given
    String flow =
        """
        workflow main { task first: t.first  workflow pay: payment after first }
        workflow payment {
          task hold: t.hold undo { task release: t.release }
          foreach each: n in [1] after hold {
            task charge: t.charge undo { task refund: t.refund { id: hold.result.id } }
          }
          wait go: 1s after each
          task book: t.book after go
          on failure { compensate }
        }
        """;
    TestWorld world = waiting(flow);
    world.advance(1000);
    for (int i = 0; i < earlierRetries; i++) {
      world.retry(null);
    }
    String sent = world.keys.get(REFUND);
    retryAndRaiseLevel(world);

    // when
    resume(world);

    // then
    assertEquals(2 + earlierRetries, Collections.frequency(world.requests, REFUND));
    assertEquals(sent, world.keys.get(REFUND));
  }

  /** Leaves the world without a worker, so that no attempt follows the retry. */
  private static void retryAndRaiseLevel(TestWorld world) {
    world.rig.reservations = List.of();
    world.retry(null);
    world.run(new Command.RaiseLevel(8));
  }

  private static void resume(TestWorld world) {
    world.rig.reservations = List.of(EngineRig.WORKER);
    world.advance(1);
  }

  private static TestWorld waiting(String flow) {
    TestWorld world = new TestWorld(flow, 7);
    world.failing.put("book", "down");
    world.failing.put(REFUND, "timeout");
    world.start("{}");
    return world;
  }

  private static void assertRefundedOnce(TestWorld world, int attempts) {
    assertEquals(attempts, Collections.frequency(world.requests, REFUND));
    assertEquals(List.of(REFUND), world.effects.stream().filter(REFUND::equals).toList());
  }
}

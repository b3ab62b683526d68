package io.distric.workflow.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.Outcome;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
    world.rig.apply(new Command.RetryInstance(world.instance(), null));
    world.rig.apply(new Command.RaiseLevel(8));
    world.rig.reservations = List.of(EngineRig.WORKER);

    // when
    Assignment again = EngineRig.only(world.rig.advance(1));

    // then
    assertEquals(world.keys.get(REFUND), again.idempotencyKey());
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

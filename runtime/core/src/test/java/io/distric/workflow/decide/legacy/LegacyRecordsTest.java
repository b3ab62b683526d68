package io.distric.workflow.decide.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.MoveRig;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances from engine level 7 get a record, or refuse what would need one. */
final class LegacyRecordsTest {

  private static final String FLOW =
      """
      const FEE = %d
      workflow main {
        foreach each: n in [1, 2] {
          task charge: t.charge { n: n * FEE } undo { task refund: t.refund { n: n * FEE } }
        }
        wait go: signal("go") after each
        task ship: t.ship after go
        %s
      }
      """;

  private static final String COMPENSATE = "on failure { compensate }";
  private static final String TELL = "task tell: t.tell { code: error.code }";

  private static final String CHILD_IN_BLOCK =
      """
      workflow main {
        wait end: signal("stop") with { timeout: 1h, optional: true, undo_on: ["stop"] } while {
          workflow pay: payment with { optional: true }
          task hold: t.hold after pay undo { task release: t.release }
        }
        task ship: t.ship after end
        on failure { compensate }
      }
      workflow payment {
        task charge: t.charge undo { task refund: t.refund }
        task book: t.book after charge
        on failure { compensate  task tell: t.tell { code: error.code } }
      }
      """;

  @Test
  void shouldKeepTheKeyOfAnUndoInASecondRun() {
    // given
    String flow =
        """
        workflow main { task first: t.first  workflow pay: payment after first }
        workflow payment {
          task charge: t.charge undo { task refund: t.refund { id: charge.result.id } }
          task book: t.book after charge
          on failure { compensate }
        }
        """;
    TestWorld world = new TestWorld(flow, 7);
    world.failing.put("book", "down");
    world.start("{}");
    world.failing.put("refund 4", "timeout");
    world.retry(null);
    world.run(new Command.RaiseLevel(8));
    world.failing.remove("refund 4");

    // when
    world.retry(null);

    // then
    assertEquals(List.of("first", "charge", "refund 2", "charge", "refund 4"), world.effects);
  }

  @Test
  void shouldRefundTheOldFeeAfterAMove() {
    // given
    MoveRig rig = upgraded(FLOW.formatted(5, COMPENSATE));

    // when
    String effects = rig.move(FLOW.formatted(9, COMPENSATE));
    long open = rig.world.rig.engine.gauges().openInstances();
    rig.world.run(new Command.CancelInstance(rig.world.instance(), "stop"));

    // then
    assertEquals("", effects);
    assertEquals(1, open);
    assertEquals(List.of("charge 5", "charge 10", "refund 10", "refund 5"), rig.world.effects);
  }

  @Test
  void shouldRefuseWhatNeedsElementsThatWereNotKept() {
    // given
    MoveRig rig = upgraded(FLOW.formatted(5, ""));
    rig.world.failing.put("ship", "down");
    var _ = rig.signal("go");

    // when
    String move = rig.move(FLOW.formatted(5, COMPENSATE));
    String from =
        rig.apply(new Command.RetryInstance(rig.world.instance(), new Retry.From("each")));
    rig.world.repairAndRetry(null);

    // then
    assertTrue(move.contains("has no record of its effects"), move);
    assertTrue(from.contains("it would forget what 'each' has done"), from);
    assertEquals("completed", rig.world.status());
    assertEquals(List.of("charge 5", "charge 10", "ship"), rig.world.effects);
  }

  @Test
  void shouldNotGoOnAfterACompensationThatLevel7HasFailed() {
    // given
    String flow =
        """
        workflow main { workflow pay: payment  task ship: t.ship after pay  on failure { compensate } }
        workflow payment {
          task check: t.check
          task charge: t.charge after check undo { task refund: t.refund }
        }
        """;
    MoveRig rig = new MoveRig(flow, "{}", 7);
    rig.world.failing.put("charge", "declined");
    rig.world.start("{}");
    rig.world.failing.clear();
    rig.world.failing.put("ship", "down");
    rig.world.retry("pay");
    rig.world.run(new Command.RaiseLevel(8));

    // when
    String retry = rig.apply(new Command.RetryInstance(rig.world.instance(), new Retry.Continue()));

    // then
    assertEquals("failed compensation_failed", rig.world.status());
    assertTrue(retry.contains("could go on from an effect that was undone"), retry);
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 8})
  void shouldRepeatTheFailedUndoOfAChildInABlockOnlyWithARetry(int level) {
    // given
    TestWorld world = new TestWorld(CHILD_IN_BLOCK, level);
    List.of("book", "refund", "ship").forEach(request -> world.failing.put(request, "down"));
    world.start("{}");
    world.run(new Command.RaiseLevel(8));
    world.failing.remove("refund");

    // when
    world.advance(MoveRig.HOUR);
    String beforeRetry = world.status();
    world.retry(null);

    // then
    assertEquals("failed compensation_failed", beforeRetry);
    assertEquals("compensated down", world.status());
    assertEquals(
        List.of("charge", "tell compensation_failed", "hold", "release", "refund", "tell down"),
        world.effects);
  }

  @ParameterizedTest
  @CsvSource({
    "TELL, false",
    "TELL, true",
    "foreach all: n in [1] { TELL }, false",
    "foreach all: n in [1] { TELL }, true"
  })
  void shouldGiveOnFailureNewKeysAfterARetryAtLevel7(String handler, boolean moves) {
    // given
    String flow =
        """
        workflow main {
          task charge: t.charge
          wait go: 1h after charge
          task ship: t.ship after go
          on failure { %s }
        }
        """
            .formatted(handler.replace("TELL", TELL));
    TestWorld world = new TestWorld(flow, 7);
    world.failing.put("charge", "declined");
    world.start("{}");
    world.repairAndRetry(null);
    world.run(new Command.RaiseLevel(8));
    if (moves) {
      assertEquals(Outcome.Done.DONE, world.move(flow));
    }
    world.failing.put("ship", "down");

    // when
    world.advance(MoveRig.HOUR);

    // then
    assertEquals(List.of("tell declined", "charge", "tell down"), world.effects);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldGiveOnFailureNewKeysInAChildThatARetryAtLevel7HasStartedAgain(boolean moves) {
    // given
    String flow =
        """
        workflow main { workflow pay: payment }
        workflow payment {
          task charge: t.charge
          wait go: 1h after charge
          task ship: t.ship after go
          on failure { task tell: t.tell { code: error.code } }
        }
        """;
    TestWorld world = new TestWorld(flow, 7);
    world.failing.put("charge", "declined");
    world.start("{}");
    world.repairAndRetry("pay");
    world.run(new Command.RaiseLevel(8));
    if (moves) {
      assertEquals(Outcome.Done.DONE, world.move(flow));
    }
    world.failing.put("ship", "down");

    // when
    world.advance(MoveRig.HOUR);

    // then
    assertEquals(List.of("tell declined", "charge", "tell down"), world.effects);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldGiveANewKeyToATaskWithAnUndoInAChildOfOnFailure(boolean moves) {
    // given
    String flow =
        """
        workflow main {
          task charge: t.charge
          wait go: 1h after charge
          task ship: t.ship after go
          on failure { workflow notify: notice }
        }
        workflow notice { task tell: t.tell undo { task revoke: t.revoke } }
        """;
    TestWorld world = new TestWorld(flow, 7);
    world.failing.put("charge", "declined");
    world.start("{}");
    world.repairAndRetry(null);
    world.run(new Command.RaiseLevel(8));
    if (moves) {
      assertEquals(Outcome.Done.DONE, world.move(flow));
    }
    world.failing.put("ship", "down");

    // when
    world.advance(MoveRig.HOUR);

    // then
    assertEquals(List.of("tell", "charge", "tell"), world.effects);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldGiveOnFailureNewKeysInAChildThatStartsAgainAfterTheUpgrade(boolean moves) {
    // given
    String flow =
        """
        workflow main {
          foreach each: n in [1] { wait go: 1h  workflow pay: payment after go }
        }
        workflow payment {
          task charge: t.charge
          on failure { task tell: t.tell { code: error.code } }
        }
        """;
    TestWorld world = new TestWorld(flow, 7);
    world.failing.put("charge", "declined");
    world.start("{}");
    world.advance(MoveRig.HOUR);
    world.repairAndRetry("each");
    world.run(new Command.RaiseLevel(8));
    if (moves) {
      assertEquals(Outcome.Done.DONE, world.move(flow));
    }
    world.failing.put("charge", "down");

    // when
    world.advance(MoveRig.HOUR);

    // then
    assertEquals(List.of("tell declined", "tell down"), world.effects);
  }

  private static MoveRig upgraded(String flow) {
    MoveRig rig = new MoveRig(flow, "{}", 7);
    rig.world.run(new Command.RaiseLevel(8));
    return rig;
  }
}

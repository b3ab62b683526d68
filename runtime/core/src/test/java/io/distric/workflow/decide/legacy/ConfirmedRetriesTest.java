package io.distric.workflow.decide.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.cause.Cause;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Retry;
import io.distric.workflow.decide.MoveRig;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After a confirmation, an instance without a record goes on as it did at engine level 7. */
final class ConfirmedRetriesTest {

  private static final String TRIP =
      """
      workflow main {
        task pay: t.pay
        workflow leg: seat after pay
        task done: t.done after leg
      }
      workflow seat {
        task take: t.take undo { task free: t.free }
        task mail: t.mail after take
        task book: t.book { seat: take.result.id } after mail
        on failure { compensate }
      }
      """;

  private static final String FEES =
      """
      const FEE = 5
      workflow main {
        task pay: t.pay
        foreach each: n in [1, 2] after pay {
          task charge: t.charge { n: n * FEE } undo { task refund: t.refund { n: n * FEE } }
        }
        task ship: t.ship after each
      }
      """;

  private static final String CHILDREN =
      """
      workflow main {
        task pay: t.pay
        foreach each: n in [1] after pay { task charge: t.charge undo { task refund: t.refund } }
        workflow leg: seat after each
      }
      workflow seat { task take: t.take { row: 1 }  task book: t.book after take }
      """;

  /** A dead letter, and a command for it with or without the confirmation. */
  record Case(
      String doubt, String flow, String failing, BiFunction<MoveRig, Boolean, Command> command) {
    @Override
    public String toString() {
      return doubt;
    }
  }

  static Stream<Case> cases() {
    String newKeys = "it cannot tell which tasks of 'leg' need new keys";
    return Stream.of(
        new Case(newKeys, TRIP, "book 2", retry(new Retry.Continue())),
        new Case(newKeys, TRIP, "book 2", retry(new Retry.Repair("leg", null))),
        new Case(
            "it would forget what 'leg' has done, and " + newKeys,
            TRIP,
            "book 2",
            retry(new Retry.From("leg"))),
        new Case(
            "it would forget what 'each' has done", FEES, "ship", retry(new Retry.From("each"))),
        new Case(
            "its undo tasks could get other values",
            FEES,
            "ship",
            move(FEES.replace("= 5", "= 9"))),
        new Case(
            "tasks of 'leg' could send other parameters",
            TRIP,
            "book 2",
            move(TRIP.replace("t.mail", "t.mail { v: 2 }"))),
        new Case(
            "the tasks after 'take' could get new keys",
            CHILDREN,
            "book",
            move(CHILDREN.replace("row: 1", "row: 2"))));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void shouldGoOnAsLevel7DoesAfterTheConfirmation(Case given) {
    // given
    MoveRig old = failed(given.flow, given.failing, 7);
    String done = old.apply(given.command.apply(old, false));
    MoveRig rig = failed(given.flow, given.failing, 9);

    // when
    String refusal = rig.apply(given.command.apply(rig, false));
    String confirmed = rig.apply(given.command.apply(rig, true));

    // then
    assertTrue(refusal.contains(given.doubt), refusal);
    assertTrue(refusal.contains("confirm with --accept-unrecorded-effects"), refusal);
    assertFalse(refusal.contains("restart"), refusal);
    assertEquals(done, confirmed);
    assertEquals("completed", rig.world.status());
    assertEquals(old.world.requests, rig.world.requests);
    assertEquals(old.world.keys, rig.world.keys);
    assertEquals(1, rig.world.requests.stream().filter("pay"::equals).count());
  }

  @ParameterizedTest
  @MethodSource("cases")
  void shouldGiveTheCauseThatOlderNodesReadFromTheText(Case given) {
    for (int level : List.of(8, 9)) {
      // given
      MoveRig rig = failed(given.flow, given.failing, level);

      // when
      var refusal =
          (Outcome.Rejection) rig.world.run(given.command.apply(rig, false)).outcomes().getFirst();

      // then
      assertEquals(
          level == 8 ? Cause.UNRECORDED_EFFECTS_BEFORE_UPGRADE : Cause.UNRECORDED_EFFECTS,
          refusal.cause());
    }
  }

  @Test
  void shouldNameTheDoubtsOfAMoveAndOfItsRetryInOneRefusal() {
    // given
    MoveRig rig = failed(TRIP, "book 2", 9);

    // when
    String refusal = rig.apply(move(TRIP.replace("t.mail", "t.mail { v: 2 }")).apply(rig, false));

    // then
    assertTrue(refusal.contains("tasks of 'leg' could send other parameters"), refusal);
    assertTrue(refusal.contains("it cannot tell which tasks of 'leg' need new keys"), refusal);
  }

  @Test
  void shouldListTheDoubtInADryRun() {
    // given
    MoveRig rig = failed(TRIP, "book 2", 9);
    var retry =
        new Command.RetryInstance(rig.world.instance(), rig.sender, new Retry.Continue(), true);

    // when
    String effects =
        MoveRig.text(rig.world.rig.engine.previewRepair(retry, rig.world.rig.now).effects());

    // then
    assertTrue(effects.contains("doubt leg it cannot tell which tasks"), effects);
  }

  @Test
  void shouldRefuseAtLevel8AsItsReleaseDoes() {
    // given
    MoveRig rig = failed(TRIP, "book 2", 8);

    // when
    String refusal = rig.apply(retry(new Retry.Continue()).apply(rig, true));

    // then
    assertTrue(
        refusal.endsWith("need new keys; check its effects, then restart or discard it"), refusal);
  }

  @Test
  void shouldGoOnAfterACompensationThatLevel7HasFailed() {
    // given
    String flow =
        """
        workflow main { workflow pay: payment  task ship: t.ship after pay  on failure { compensate } }
        workflow payment {
          task check: t.check
          task charge: t.charge after check undo { task refund: t.refund }
        }
        """;
    MoveRig rig = failed(flow, "charge", 7);
    rig.world.failing.put("ship", "down");
    rig.world.retry("pay");
    rig.world.failing.clear();
    rig.world.run(new Command.RaiseLevel(9));

    // when
    String refusal = rig.apply(retry(new Retry.Continue()).apply(rig, false));
    var _ = rig.apply(retry(new Retry.Continue()).apply(rig, true));

    // then
    assertTrue(refusal.contains("could go on from an effect that was undone"), refusal);
    assertEquals("completed", rig.world.status());
  }

  /** Returns a dead letter from level 7, in data that has been raised to a level. */
  private static MoveRig failed(String flow, String request, int level) {
    MoveRig rig = MoveRig.failing(flow, "{}", 7, request);
    assertEquals("failed no_luck", rig.world.status());
    rig.world.failing.clear();
    rig.world.run(new Command.RaiseLevel(level));
    return rig;
  }

  private static BiFunction<MoveRig, Boolean, Command> retry(Retry way) {
    return (rig, accepts) ->
        new Command.RetryInstance(rig.world.instance(), rig.sender, way, accepts);
  }

  private static BiFunction<MoveRig, Boolean, Command> move(String flow) {
    return (rig, accepts) -> {
      List<Entry.Definition> next = rig.world.nextVersion(flow);
      MoveOptions options = new MoveOptions(List.of(), true, new TreeMap<>(), accepts);
      return new Command.MoveInstance(
          rig.world.instance(), next.getFirst().version(), next, rig.sender, options);
    };
  }
}

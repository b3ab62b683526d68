package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.MoveRig;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** An undo keeps the values of its effect when its instance moves. */
final class MovedUndosTest {

  static final List<String> PLACES =
      List.of(
          "STEPS",
          "foreach each: n in [1] { STEPS }",
          "repeat once: until true with { every: 1s, max: 1 } { STEPS }",
          "wait end: signal(\"never\") with { ends_with_steps: true } while { STEPS }",
          "workflow other: child");

  private static final String CHARGE = "task charge: t.charge { n: FEE }";
  private static final String REFUND = " undo { task refund: t.refund { n: FEE } }";

  @ParameterizedTest
  @FieldSource("PLACES")
  void shouldRefundWhatWasChargedAfterAChangeOfTheFee(String place) {
    // given
    MoveRig rig = new MoveRig(flow(500, place, CHARGE + REFUND), "{}");

    // when
    String effects = rig.move(flow(900, place, CHARGE + REFUND));
    cancel(rig);

    // then
    assertEquals("", effects);
    assertEquals(List.of("charge 500", "refund 500"), rig.world.effects);
  }

  @ParameterizedTest
  @FieldSource("PLACES")
  void shouldComputeACorrectedUndoWithTheOldValues(String place) {
    // given
    MoveRig rig = new MoveRig(flow(500, place, CHARGE + REFUND), "{}");
    String corrected = REFUND.replace("FEE", "FEE * 100, id: charge.result.id, unit: UNIT");

    // when
    var _ = rig.move(flow(700, place, CHARGE + REFUND));
    String effects = rig.move(flow(900, place, CHARGE + corrected));
    cancel(rig);

    // then
    assertTrue(effects.matches("undo \\S*refund gets other parameters"), effects);
    assertEquals(List.of("charge 500", "refund 50000 1 cent"), rig.world.effects);
  }

  @ParameterizedTest
  @FieldSource("PLACES")
  void shouldRunAnUndoThatAMoveHasAdded(String place) {
    // given
    MoveRig rig = new MoveRig(flow(500, place, CHARGE), "{}");

    // when
    String effects = rig.move(flow(900, place, CHARGE + REFUND));
    cancel(rig);

    // then
    assertTrue(effects.matches("undo \\S*refund is new"), effects);
    assertEquals(List.of("charge 500", "refund 500"), rig.world.effects);
    assertEquals("cancelled cancelled", rig.world.status());
  }

  @Test
  void shouldNameAnEffectWhoseNewUndoNeedsAResultThatWasNotKept() {
    // given
    String place = PLACES.get(1);
    MoveRig rig = new MoveRig(flow(500, place, CHARGE), "{}");

    // when
    String effects = rig.move(flow(500, place, CHARGE + REFUND.replace("FEE", "charge.result.id")));
    cancel(rig);
    String failed = rig.world.status();
    String byHand = rig.skip("each[0].refund");

    // then
    assertEquals(
        "remain each[0].charge its undo needs 'charge.result.id', which was not kept", effects);
    assertEquals("failed compensation_failed", failed);
    assertEquals(GuardRig.DONE, byHand);
    assertEquals("cancelled cancelled", rig.world.status());
    assertEquals(List.of("charge 500"), rig.world.effects);
  }

  @Test
  void shouldSayThatCountedEffectsRemain() {
    // given
    String place = "repeat all: until all.round == 22 with { every: 1s, max: 22 } { STEPS }";
    MoveRig rig = new MoveRig(flow(5, place, CHARGE), "{}");
    IntStream.range(0, 22).forEach(_ -> rig.world.advance(1000));

    // when
    String effects = rig.move(flow(5, place, CHARGE + REFUND));
    cancel(rig);

    // then
    assertTrue(effects.contains("remain all[*].charge the record has only counted"), effects);
    assertEquals(20, Collections.frequency(rig.world.effects, "refund 5"));
    assertTrue(rig.world.error().contains("no details of 'all[*].charge'"), rig.world.error());
  }

  @Test
  void shouldRefundBeforeAChildThatHasCompensatedChargesAgain() {
    // given
    String flow =
        """
        workflow main { task note: t.note  workflow pay: payment after note }
        workflow payment {
          task hold: t.hold undo { task release: t.release }
          task charge: t.charge after hold %s
          task ship: t.ship after charge
          on failure { compensate }
        }
        """;
    MoveRig rig = MoveRig.failing(flow.formatted(""), "{}", "ship");

    // when
    var _ = rig.moveAndRetry(flow.formatted("undo { task refund: t.refund }"));
    rig.world.repairAndRetry(null);

    // then
    assertEquals(
        "note, hold, charge, release, refund, hold, charge, ship",
        String.join(", ", rig.world.effects));
  }

  @Test
  void shouldKeepTheTypeOfAConstantAndAnInputThatWasMissing() {
    // given
    String flow =
        """
        const TERM = %s
        workflow main {
          input { fee%s }
          task charge: t.charge { n: input.fee ?? 1, days: TERM / 1d }
            undo { task refund: t.refund { n: input.fee ?? 1, days: TERM / 1d } }
          wait long: 1d after charge
          on failure { compensate }
        }
        """;
    MoveRig rig = new MoveRig(flow.formatted("3d", "?: int"), "{}");

    // when
    var _ = rig.move(flow.formatted("9d", ": int = 7"));
    cancel(rig);

    // then
    assertEquals(
        rig.world.effects.getFirst().replace("charge", "refund"), rig.world.effects.get(1));
    assertTrue(rig.world.effects.getFirst().startsWith("charge 1"), rig.world.effects::toString);
  }

  private static void cancel(MoveRig rig) {
    rig.world.run(new Command.CancelInstance(rig.world.instance(), "stop"));
  }

  private static String flow(int fee, String place, String steps) {
    return """
    const FEE = %d
    const UNIT = "cent"
    workflow main { %s  wait long: 1d  on failure { compensate } }
    workflow child { %s }
    """
        .formatted(fee, place.replace("STEPS", steps), steps);
  }
}

package io.distric.workflow.decide.repair;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.outcome.Outcome.Reason.NOT_POSSIBLE;
import static io.distric.workflow.outcome.Outcome.Reason.START_NOT_ALLOWED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.MoveRig;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A dead letter undoes its effects before a restart. */
final class DeadLetterUndosTest {

  private static final String TRIP =
      """
      workflow main {
        task mail: t.mail
        task book: t.book after mail undo { task free: t.free }
        workflow hotel: rooms after book
        task charge: t.charge after hotel
      }
      workflow rooms { task room: t.room undo { task leave: t.leave } }
      """;

  private static final List<String> FORWARD = List.of("mail", "book", "room", "charge");

  @Test
  void shouldUndoEachEffectOnceAlsoWithoutCompensate() {
    // given
    MoveRig rig = MoveRig.failing(TRIP, "{}", "charge");

    // when
    String first = undo(rig);
    String second = undo(rig);

    // then
    assertEquals(DONE, first);
    assertRefused(NOT_POSSIBLE, "not in the list of dead letters", second);
    assertEquals(List.of("leave", "free"), undos(rig));
    assertEquals(Status.CANCELLED, rig.world.end().status());
    StandingEffects left = Objects.requireNonNull(StandingEffects.of(rig.world.end()));
    assertEquals("mail", left.listed().getFirst().step());
    assertFalse(left.undoable());
  }

  @Test
  void shouldRepeatOnlyTheUndoThatHasFailed() {
    // given
    MoveRig rig = MoveRig.failing(TRIP, "{}", "charge", "leave");
    undo(rig);
    assertEquals(Causes.COMPENSATION_FAILED, Objects.requireNonNull(rig.open().error()).code());
    assertTrue(Objects.requireNonNull(StandingEffects.of(rig.open())).undoable());
    rig.world.failing.clear();

    // when
    undo(rig);

    // then
    assertEquals(List.of("leave", "free", "leave"), undos(rig));
    assertEquals(Status.CANCELLED, rig.world.end().status());
  }

  @Test
  void shouldUndoADeadLetterOfAnOlderLevel() {
    // given
    String workflow =
        "workflow main { task book: t.book undo { task free: t.free }  fail no: \"no\" after book"
            + " }";
    MoveRig rig = new MoveRig(workflow, "{}", EngineFeature.RESTARTS_AFTER_UNDO.level() - 1);

    // when
    rig.apply(new Command.RaiseLevel(EngineFeature.LEVEL_MAX));
    String after = undo(rig);

    // then

    assertEquals(DONE, after);
    assertEquals(List.of("book", "free"), rig.world.requests);
  }

  @Test
  void shouldOnlyCheckTheGuardsOfATrialStart() {
    // given
    GuardRig rig =
        new GuardRig(
                "workflow main { allow { start: [\"finance\"] }  task a: t.a  wait w:"
                    + " signal(\"go\") }")
            .started();
    TaggedFields ended = rig.cancelled().fields();

    // when
    Outcome refused = tryOut(rig, ended, GuardRig.OTTO);
    Outcome allowed = tryOut(rig, ended, GuardRig.MARIA);

    // then
    assertRefused(START_NOT_ALLOWED, "finance", GuardRig.text(refused));
    assertEquals(List.of(), ((Outcome.Accepted) allowed).instances());
    assertEquals(List.of("a"), rig.world.requests);
  }

  private static Outcome tryOut(GuardRig rig, TaggedFields ended, Requester sender) {
    TaggedFields fields =
        Starter.ofRetry(ended, sender.name())
            .withBytes(TaggedFields.Field.EARLIER_INPUT, TestWorld.json("{}"))
            .with(TaggedFields.Field.TRIAL_START, "");
    return rig.accept("retry", sender, "", fields);
  }

  private static String undo(MoveRig rig) {
    return rig.apply(
        new Command.RetryInstance(rig.world.instance(), rig.sender, new Retry.UndoOnly()));
  }

  private static List<String> undos(MoveRig rig) {
    List<String> all = rig.world.requests;
    assertEquals(FORWARD, all.subList(0, FORWARD.size()));
    return all.subList(FORWARD.size(), all.size());
  }
}

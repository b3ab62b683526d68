package io.distric.workflow.decide.legacy;

import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.StoppedRun;
import java.util.List;
import java.util.UUID;

/** The follow-ups that only instances without a record have. */
final class LegacyFollowUps {

  private LegacyFollowUps() {}

  /**
   * Tells an outer instance that a nested one has ended.
   *
   * @param held whether it stays in the state, because its tasks may have to be undone
   * @param leavesEffects whether some of its tasks should have been undone, but were not
   * @param dropsEffects whether it has ended at once, after steps that may have had an effect
   * @param undone idempotency keys of the instances and tasks that were undone, at any depth
   */
  record Report(
      FollowUp.Ended end,
      boolean held,
      boolean leavesEffects,
      boolean dropsEffects,
      List<String> undone)
      implements FollowUp.OfEffectRules {

    @Override
    public UUID instance() {
      return end.instance();
    }

    @Override
    public void decide(InstanceDraft outer, Turn turn) {
      outer.decision().processes(end.ordinal());
      outer.keep(end.faults());
      LegacyEnds.ended(outer, this, turn);
    }
  }

  /** Undoes the tasks of a held instance. */
  record UndoHeld(UUID instance, String reason) implements FollowUp.OfEffectRules {

    @Override
    public boolean isForHeld() {
      return true;
    }

    @Override
    public void decide(InstanceDraft held, Turn turn) {
      // In the main phase, a cancellation undoes the completed tasks.
      held.take(Transition.UNDO_HELD);
      Endings.cancel(held, reason, UntypedStops.UNKNOWN);
    }
  }

  /**
   * Repeats the failed undo tasks of a nested instance, see {@link StoppedRun}.
   *
   * @param first whether no undo of the instance has been tried, which occurs only in a block
   */
  record RepeatUndo(UUID instance, int ordinal, int number, boolean first)
      implements FollowUp.OfEffectRules {

    @Override
    public void decide(InstanceDraft outer, Turn turn) {
      LegacyEnds.repeatUndo(outer, this);
    }
  }
}

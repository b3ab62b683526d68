package io.distric.workflow.state.ending;

import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.effects.RunPlace;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that apply to all effects of one instance in a scope. Immutable.
 *
 * @param prefix the beginning of the places of its steps; empty for the scope itself
 * @param isReached whether the end has stopped it. Only then can its own options ask for undos
 * @param isHalfDone whether each effect that remains is a trouble, unless it may stay
 * @param kept why something outside of it keeps its effects; null if nothing does
 */
record Region(
    End end,
    String prefix,
    UndoPolicy policy,
    boolean isReached,
    boolean isHalfDone,
    @Nullable Kept kept) {

  /**
   * Why an undo does not run.
   *
   * @param why a part of a sentence
   */
  record Kept(String why, boolean isCommit) {

    static @Nullable Kept by(@Nullable Point point) {
      return point == null ? null : new Kept(point.why(), point.kind().isCommit());
    }
  }

  static Region of(EndScope scope, End end) {
    UndoPolicy policy =
        switch (end) {
          case End.Failed _, End.Cancelled _ -> scope.policy(0);
          case End.Undone _ -> UndoPolicy.UP_TO_COMMITS;
          case End.WaitEnded(boolean undoes) ->
              undoes ? UndoPolicy.UP_TO_COMMITS : UndoPolicy.UNSAID;
          case End.Escalated _, End.Finished _, End.Stopped _ -> UndoPolicy.NEVER;
        };
    String contested = end instanceof End.Undone ? null : scope.run().contested();
    Kept kept =
        contested == null
            ? Kept.by(end.isStop() ? null : scope.pointBehind(end))
            : new Kept("'" + contested + "' " + Fates.CONTESTED, false);
    boolean isReached = !(end instanceof End.Escalated) && !end.isFinish();
    return new Region(end, "", policy, isReached, scope.isOptional() && !end.isStop(), kept);
  }

  /** Returns the region of a nested instance. The points are those of this region. */
  Region inside(RecordedRun run, RunPlace place, Points points) {

    if (place.onFailure()) {
      return untouched(place);
    }
    boolean reaches = isReached && run.isCut();
    WorkflowPlan child = place.kind() == RunPlace.Kind.CHILD ? run.plan() : null;
    EndCause cause = run.record().cause();
    // An end that undoes nothing here cannot mend what the nested instance has left.
    boolean staysTroubled =
        (end instanceof End.Escalated
                || (end instanceof End.Cancelled && isReached && !policy.undoes()))
            && place.kind() != RunPlace.Kind.BLOCK
            && cause != null
            && cause.isTroubled();
    return new Region(
        end,
        prefix + place.name() + ".",
        child != null && (reaches || policy.undoes()) ? inChild(child) : policy,
        reaches,
        isHalfDone || staysTroubled,
        kept == null && run.record().counts().hasUndos()
            ? Kept.by(points.keeping(place, run.isCut()))
            : kept);
  }

  /** Returns the region of a nested instance in which nothing is undone. */
  Region untouched(RunPlace place) {
    return new Region(end, prefix + place.name() + ".", UndoPolicy.NEVER, false, false, null);
  }

  /** The option {@code auto_undo: false} speaks of failures, and not of the end of a wait. */
  private UndoPolicy inChild(WorkflowPlan child) {
    UndoPolicy inner = policy.inside(child);
    return end instanceof End.WaitEnded && !inner.undoes() ? policy : inner;
  }

  /** Returns whether the end asks for the undo of an effect. A point can still prevent it. */
  boolean undoes(Effect effect, EffectRecord record) {
    // A verdict marks a whole step, so the doubt of an earlier run must not undo a later effect.
    boolean isCutOff =
        end instanceof End.WaitEnded
            && isReached
            && effect.isInDoubt()
            && !hasLaterResult(effect, record);
    return effect.awaitsUndo() && (policy.undoes() || isCutOff);
  }

  private static boolean hasLaterResult(Effect effect, EffectRecord record) {
    Effect last = record.last(effect.step());
    return last != null && last.stands() && !last.isInDoubt();
  }

  /** Returns whether it is a trouble that an effect remains which may not stay. */
  boolean objectsTo(boolean isInDoubt) {
    if (isInDoubt && end instanceof End.Escalated) {
      return true;
    }
    if (isHalfDone) {
      return policy != UndoPolicy.UP_TO_COMMITS;
    }
    return !policy.acceptsRest()
        && (end.isAccident() || (isInDoubt && (isReached || !end.isStop())));
  }
}

package io.distric.workflow.decide.effects;

import io.distric.api.Event;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.values.UndoValues;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectCounts;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.instance.Phase;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Completes the record of effects of an instance that ends at once, as after {@code cancel --now}.
 * Its nested instances end without a report, so their effects are collected here.
 */
public final class Aborts {

  private Aborts() {}

  /** Completes the record. Returns the steps that should have been undone. */
  public static List<String> prepare(InstanceDraft instance, Event.Failure cause) {
    boolean undoes =
        Causes.compensates(instance)
            || instance.header().isInBlock()
            || instance.record().undoing().isUnfinished();
    collect(instance, cause);
    if (instance.phase() == Phase.COMPENSATION) {
      // An instance that has opened again for its undos runs although its step has ended.
      for (InstanceState nested :
          instance.toState().openNested(instance.decision().instances::get)) {
        instance.follow(new FollowUp.Abort(nested.header.id(), FollowUp.OUTER_END));
      }
    }
    return undoes ? notUndone(instance) : List.of();
  }

  /** The open nested instances end later, when nobody can receive their reports. */
  private static void collect(InstanceDraft instance, Event.Failure cause) {
    for (InstanceState open : instance.toState().openNested(instance.decision().instances::get)) {
      InstanceDraft nested = instance.decision().view(open);
      nested.abort();
      collect(nested, cause);
      PassedPoints.noteCommits(nested);
      Successors.supersede(nested);
      UndoValues.keepAll(nested);
      UncountedRounds.mark(nested);
      WithheldSignals.noteUnused(nested);
      HandOvers.add(instance, HandOvers.of(nested, null), nested.id());
    }
    if (instance.record().cause() == null) {
      Causes.record(
          instance,
          Objects.requireNonNullElse(instance.error(), cause),
          instance.decidesOnce() ? new End.Stopped(End.By.FAILURE) : null);
    }
    EffectCounts counts = instance.record().counts();
    if (instance.isAborted()
        && isExpectedToUndo(instance)
        && counts.pending() + counts.repeated() > 0) {
      String why = "its instance has ended at once: " + cause.message();
      instance.keep(FailedUndos.abandoned(instance.record(), why));
    }
  }

  /** An outer instance must not undo what an operator has left on purpose, nor overtake a task. */
  private static boolean isExpectedToUndo(InstanceDraft instance) {
    Nesting nesting = instance.header().nesting;
    return nesting != null
        && (nesting.compensates() || nesting.inBlock() || instance.isCompensating());
  }

  private static List<String> notUndone(InstanceDraft instance) {
    Set<String> steps = new TreeSet<>();
    for (Effect effect : instance.record().own()) {
      if (effect.awaitsUndo() || effect.hasFailedUndo()) {
        steps.add(effect.step());
      }
    }
    for (EndedRun run : instance.record().ended().list()) {
      if (run.counts().hasUndos()) {
        steps.add(run.place().step());
      }
    }
    return Stream.concat(Arrays.stream(instance.plan().nodes).map(PlanNode::id), steps.stream())
        .filter(steps::contains)
        .distinct()
        .toList();
  }
}

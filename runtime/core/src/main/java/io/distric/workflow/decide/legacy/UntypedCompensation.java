package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.PassedPoints;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.decide.effects.Successors;
import io.distric.workflow.decide.flow.Compensation;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.flow.NestedSteps;
import io.distric.workflow.decide.flow.Undos;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectCounts;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.Phase.Transition;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the effects in the record of an instance that has failed or was cancelled, one after the
 * other, the last one first. If an effect cannot be undone, compensation continues with the next
 * one. It first waits for running tasks that can be undone. It leaves out the steps that {@link
 * PointsOfNoReturn} keeps.
 */
final class UntypedCompensation {

  private UntypedCompensation() {}

  /** Starts compensation if the instance has it, and if there is something to undo. */
  static void compensate(InstanceDraft instance) {
    PlanNode failed = UntypedStops.failInsteadOfStop(instance);
    if (failed != null) {
      Event.Failure own = Objects.requireNonNull(instance.runs(failed.ordinal()).failure());
      Event.Failure cause = NestedSteps.withFailedUndo(instance, failed, own);
      instance.step(failed).failAfterAll(cause);
      Refusals.noteFailure(instance, failed);
      instance.fail(cause, failed.ordinal());
    }
    UntypedStops.cancelAfterAll(instance);
    PassedPoints.noteCommits(instance);
    EffectCounts counts = instance.record().counts();
    if (!Causes.compensates(instance)
        || Causes.isStopping(instance)
        || !(counts.hasUndos() || counts.compensated() > 0)) {
      end(instance);
      return;
    }
    if (instance.has(EngineFeature.LATER_ROUND_KEYS)) {
      // Afterwards, Successors finds only the rounds that this compensation has undone.
      Successors.supersede(instance);
    }
    EffectRecord record =
        failed == null ? PointsOfNoReturn.limited(instance) : PointsOfNoReturn.keptWhole(instance);
    instance.keep(record.with(Undoing.UNFINISHED));
    UndoLimit limit = instance.record().limit();
    if (counts.pending() > 0 && (limit == null || !limit.steps().isEmpty())) {
      Compensation.enter(instance, Transition.COMPENSATE);
    }
    undoNext(instance);
  }

  /**
   * Starts the next undo. If there is none, ends compensation. An instance that does not compensate
   * itself only continues the unfinished compensations inside it.
   */
  static void undoNext(InstanceDraft instance) {
    boolean all = instance.record().undoing().isUnfinished();
    boolean started = false;
    while (!started) {
      Effect effect = all ? lastPending(instance.record()) : null;
      EndedRun run = instance.record().ended().lastToUndo(all, instance.record()::undoes);
      if (effect != null && (run == null || effect.order() > run.order())) {
        started = Undos.start(instance, effect);
      } else if (run != null) {
        boolean whole = instance.record().undoes(run.place().step()) && !run.place().onFailure();
        UndoLimit reached = whole ? reachedLimit(run.record()) : null;
        if (reached == null) {
          started = reopen(instance, run, whole);
        } else {
          Undos.abandon(
              instance, run.place(), "it is before a point of no return: " + reached.point());
        }
      } else {
        end(instance);
        return;
      }
    }
  }

  /**
   * Returns the limit of a run that has nothing left to undo within it, or null. After {@code
   * cancel --now}, the instance around such a run has no limit, and would open it again without
   * end.
   */
  private static @Nullable UndoLimit reachedLimit(EffectRecord run) {
    EffectRecord undoing = run.with(Undoing.UNFINISHED);
    return lastPending(undoing) == null && undoing.ended().lastToUndo(true, undoing::undoes) == null
        ? run.limit()
        : null;
  }

  private static @Nullable Effect lastPending(EffectRecord record) {
    return record.own().lastPending(effect -> record.undoes(effect.step()));
  }

  private static void end(InstanceDraft instance) {
    if (UntypedStops.completeFinish(instance)) {
      return;
    }
    boolean stopping = Causes.isStopping(instance);
    Event.Failure cause = Compensation.cause(instance);
    Causes.record(instance, cause);
    boolean failed = instance.record().hasFailedUndo();
    UndoLimit limit = instance.record().limit();
    if (failed) {
      FailedUndos.report(instance, cause);
    } else if (limit != null && !stopping) {
      stopAt(instance, limit, cause);
    } else if (!stopping) {
      Compensation.setStatus(instance, cause);
    }
    if (stopping) {
      Endings.endAs(instance, failed ? Status.FAILED : Status.CANCELLED);
    } else if (Causes.isCancelled(instance)) {
      Endings.endAs(instance, Status.CANCELLED);
    } else {
      Flow.beginOnFailure(instance);
    }
  }

  /** Ends a limited compensation. Its steps stay as they are, so that a retry can continue them. */
  private static void stopAt(InstanceDraft instance, UndoLimit limit, Event.Failure cause) {
    Successors.supersede(instance);
    instance.keep(instance.record().with(Undoing.NONE));
    instance.stopCompensating();
    boolean cancelled = Causes.isCancelled(instance);
    if (instance.plan().body != null || (cancelled && !instance.record().counts().hasUndos())) {
      return;
    }
    Compensation.notePoint(instance, limit.point(), cause);
  }

  /**
   * Opens a nested instance again. Returns false if its undos have failed at once.
   *
   * @param whole false if it only continues the compensations that have begun
   */
  static boolean reopen(InstanceDraft outer, EndedRun run, boolean whole) {
    PlanNode node = run.place().in(outer.plan());
    WorkflowPlan plan = node == null ? null : node.innerPlan(outer.scope());
    boolean ownCompensation =
        plan != null && plan.body == null && plan.compensates && run.record().cause() != null;
    if (plan != null && ownCompensation && !whole) {
      outer.keep(
          outer
              .record()
              .with(run.with(PointsOfNoReturn.limited(run.record(), plan, outer.scope()))));
    }
    return Undos.reopen(
        outer, run, whole || ownCompensation || run.record().undoing().isUnfinished());
  }
}

package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.api.ends.ErrorParts;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.PointsOfNoReturn;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.decide.effects.Successors;
import io.distric.workflow.decide.flow.Undos.Extent;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectCounts;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import io.distric.workflow.state.steps.TaskStates;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the effects in the record of an instance that has failed or was cancelled, one after the
 * other, the last one first. If an effect cannot be undone, compensation continues with the next
 * one. It first waits for running tasks that can be undone. It leaves out the steps that {@link
 * PointsOfNoReturn} keeps.
 */
public final class Compensation {

  private static final String ADVICE = "; " + ErrorParts.Advice.RETRY_OR_UNDO.text();

  private Compensation() {}

  /**
   * Returns whether compensation waits for a running task or for nested instances instead of
   * cancelling the step.
   */
  public static boolean mayFinish(InstanceDraft instance, PlanNode node) {
    if (instance.isIn(node.ordinal(), Stage.NESTED)) {
      return !instance.runs(node.ordinal()).open().isEmpty();
    }
    if (Refusals.awaitsAnswer(instance, node)) {
      return true;
    }
    return instance.has(EngineFeature.UNDO_OF_UNKNOWN_EFFECTS)
        && (instance.header().compensates()
            || instance.header().isInBlock()
            || Causes.isFinishing(instance))
        && instance.isIn(node.ordinal(), Stage.RUNNING)
        && node.undo() >= 0;
  }

  /** Starts compensation, or waits until the last running task has ended. */
  static void begin(InstanceDraft instance) {
    TaskStates tasks = instance.tasks();
    for (int i = tasks.next(TaskStates.OPEN, 0); i >= 0; i = tasks.next(TaskStates.OPEN, i + 1)) {
      if (mayFinish(instance, instance.node(i))) {
        enter(instance, Transition.SETTLE);
        return;
      }
    }
    instance.rules().compensate(instance);
  }

  /** Starts compensation if the instance has it, and if there is something to undo. */
  static void compensate(InstanceDraft instance) {
    PlanNode failed = KeepGoing.failInsteadOfStop(instance);
    if (failed != null) {
      Event.Failure own = Objects.requireNonNull(instance.runs(failed.ordinal()).failure());
      Event.Failure cause = NestedSteps.withFailedUndo(instance, failed, own);
      instance.step(failed).failAfterAll(cause);
      Refusals.noteFailure(instance, failed);
      instance.fail(cause, failed.ordinal());
    }
    Blocks.cancelAfterAll(instance);
    PointsOfNoReturn.noteCommits(instance);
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
      enter(instance, Transition.COMPENSATE);
    }
    undoNext(instance);
  }

  /** Changes the phase of an ending instance, and its status if it is going to undo its tasks. */
  public static void enter(InstanceDraft instance, Transition transition) {
    instance.take(transition);
    if (Causes.compensates(instance) && !Causes.isStopping(instance)) {
      instance.beginCompensating(instance.error());
    }
  }

  /** Cancels a step for which an ending instance has waited, and goes on with its end. */
  static void settled(InstanceDraft instance, int ordinal) {
    Steps.cancel(instance, ordinal);
    begin(instance);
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
          started = Undos.reopen(instance, run, whole ? Extent.ALL : Extent.UNFINISHED);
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
    if (Finishes.complete(instance)) {
      return;
    }
    boolean stopping = Causes.isStopping(instance);
    Event.Failure cause = cause(instance);
    Causes.record(instance, cause);
    boolean failed = instance.record().hasFailedUndo();
    UndoLimit limit = instance.record().limit();
    if (failed) {
      FailedUndos.report(instance, cause);
    } else if (limit != null && !stopping) {
      stopAt(instance, limit, cause);
    } else if (!stopping) {
      setStatus(instance, cause);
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
    boolean outermost = instance.header().nesting == null;
    String note =
        "; the undos of '"
            + instance.plan().workflow
            + "' stop at the point of no return: "
            + limit.point()
            + (outermost ? ADVICE : "");
    String code = cancelled && outermost ? Causes.POINT_OF_NO_RETURN : cause.code();
    instance.restateFailure(new Event.Failure(code, cause.message() + note, cause.details()));
  }

  /** The error of a step also tells of the undos that have failed inside it. */
  private static Event.Failure cause(InstanceDraft instance) {
    Event.Failure error =
        Objects.requireNonNull(instance.error(), "an ending instance has an error");
    TaskState task = instance.failedTask() < 0 ? null : instance.find(instance.failedTask());
    NestedRuns runs = NestedRuns.of(task);
    return runs != null && error.code().equals(Causes.COMPENSATION_FAILED)
        ? Objects.requireNonNullElse(runs.failure(), error)
        : error;
  }

  /**
   * Decides whether an instance ends as {@code compensated}. Its retry then starts from the
   * beginning. So an instance without {@code compensate} gets this status only if a child has
   * compensated, and nothing else has had an effect.
   */
  private static void setStatus(InstanceDraft instance, Event.Failure cause) {

    EffectRecord record = instance.record();
    boolean own = record.undoing().isUnfinished();
    boolean nested = record.counts().compensated() > 0;
    instance.keep(own ? record.with(Undoing.FINISHED) : record);
    if (own || (nested && !leavesEffects(instance))) {
      instance.beginCompensating(cause);
      return;
    }
    instance.stopCompensating();
    if (nested && instance.header().nesting == null) {
      String step =
          record.ended().list().stream()
              .filter(run -> run.counts().compensated() > 0)
              .findFirst()
              .orElseThrow()
              .place()
              .step();
      String note = "; tasks of '" + step + "' were undone, and other tasks were not";
      instance.restateFailure(
          new Event.Failure(cause.code(), cause.message() + note, cause.details()));
    }
  }

  /** Returns whether a new start would repeat an effect or finished work, or miss a signal. */
  static boolean leavesEffects(InstanceDraft instance) {
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      if (task != null && node.part() == Part.MAIN && hasProgress(node, task)) {
        return true;
      }
    }
    return instance.record().counts().uncompensated() > 0;
  }

  private static boolean hasProgress(PlanNode node, TaskState task) {
    boolean completed = task.stage() == Stage.COMPLETED;
    NestedRuns runs = task.runs();
    return switch (node.work()) {
      case PlanNode.RunTask _, PlanNode.Detach _ -> completed;
      case PlanNode.Wait wait -> completed && !wait.signals().isEmpty();
      case PlanNode.RunNested _ ->
          runs != null
              && (runs.results().size() > 0
                  || runs.stopped().haveEffects()
                  || runs.failedElements().size() > 0);
      case PlanNode.Choose _, PlanNode.Fail _, PlanNode.Finish _ -> false;
    };
  }
}

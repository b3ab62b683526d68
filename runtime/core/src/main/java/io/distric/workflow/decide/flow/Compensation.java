package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.api.ends.ErrorParts;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.EffectRules;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import io.distric.workflow.state.steps.TaskStates;
import java.util.Objects;

/** The steps of an end that are the same for all {@link EffectRules}. */
public final class Compensation {

  private Compensation() {}

  /**
   * Returns whether compensation waits for a running task or for nested instances instead of
   * cancelling the step.
   */
  public static boolean mayFinish(InstanceDraft instance, PlanNode node) {
    if (instance.isIn(node.ordinal(), Stage.NESTED)) {
      return !instance.runs(node.ordinal()).open().isEmpty();
    }
    if (Refusals.awaitsAnswer(instance, node) || undoesDoubt(instance, node)) {
      return true;
    }
    return instance.has(EngineFeature.UNDO_OF_UNKNOWN_EFFECTS)
        && (instance.header().compensates()
            || instance.header().isInBlock()
            || Causes.isFinishing(instance))
        && instance.isIn(node.ordinal(), Stage.RUNNING)
        && node.undo() >= 0;
  }

  /**
   * Returns whether a step is the open undo of an optional task, see {@link EffectRules#undoDoubt}.
   */
  static boolean undoesDoubt(InstanceDraft instance, PlanNode node) {
    return node.part() == Part.UNDO
        && instance.decidesOnce()
        && instance.begun(node.ordinal())
        && !instance.ended(node.ordinal());
  }

  /** Starts compensation, or waits until the last running task has ended. */
  static void begin(InstanceDraft instance) {
    TaskStates tasks = instance.tasks();
    for (int i = tasks.next(TaskStates.OPEN, 0); i >= 0; i = tasks.next(TaskStates.OPEN, i + 1)) {
      if (mayFinish(instance, instance.node(i))) {
        instance.rules().settle(instance);
        return;
      }
    }
    instance.rules().compensate(instance);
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

  /** Returns the error of an instance, without the undos that have failed inside its step. */
  public static Event.Failure cause(InstanceDraft instance) {
    Event.Failure error =
        Objects.requireNonNull(instance.error(), "an ending instance has an error");
    TaskState task = instance.failedTask() < 0 ? null : instance.find(instance.failedTask());
    NestedRuns runs = NestedRuns.of(task);
    return runs != null && error.code().equals(Causes.COMPENSATION_FAILED)
        ? Objects.requireNonNullElse(runs.failure(), error)
        : error;
  }

  /** Says in the error of an instance where its undos have stopped. */
  public static void notePoint(InstanceDraft instance, String point, Event.Failure cause) {
    boolean outermost = instance.header().nesting == null;
    String note =
        "; the undos of '"
            + instance.plan().workflow
            + "' stop at the point of no return: "
            + point
            + (outermost ? "; " + ErrorParts.Advice.RETRY_OR_UNDO.text() : "");
    String code =
        Causes.isCancelled(instance) && outermost ? Causes.POINT_OF_NO_RETURN : cause.code();
    instance.restateFailure(new Event.Failure(code, cause.message() + note, cause.details()));
  }

  /**
   * Decides whether an instance ends as {@code compensated}. Its retry then starts from the
   * beginning. So an instance without {@code compensate} gets this status only if a child has
   * compensated, and nothing else has had an effect.
   */
  public static void setStatus(InstanceDraft instance, Event.Failure cause) {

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

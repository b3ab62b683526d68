package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.InstanceState.Phase;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.StoppedRun;
import io.distric.workflow.state.TaskState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the end of a nested instance in the step that ran it, see {@link NestedSteps}. */
final class NestedEnds {

  private NestedEnds() {}

  /**
   * Continues after a nested instance has ended.
   *
   * @param pauses whether the next elements of a {@code foreach} start with a later log entry
   */
  static void ended(InstanceDraft instance, FollowUp.Ended end, boolean pauses) {
    int ordinal = end.ordinal();
    TaskState task = instance.tasks[ordinal];
    NestedRuns before = task == null ? null : task.runs();
    if (task == null || before == null) {
      return;
    }
    PlanNode node = instance.plan.node(ordinal);
    if (instance.phase == Phase.COMPENSATION) {
      instance.tasks[ordinal] = task.with(afterUndo(instance, node, before, end));
      Compensation.undoNext(instance);
      return;
    }
    if (node.work() instanceof PlanNode.Block && task.stage() == TaskState.Stage.NESTED) {
      Blocks.ended(instance, node, end);
      return;
    }
    NestedRuns runs = afterRun(instance, node, before, end);
    instance.tasks[ordinal] = task.with(runs);
    if (task.stage() == TaskState.Stage.NESTED) {
      if (before.failure() == null && runs.failure() != null) {
        NestedSteps.cancelOpen(instance, ordinal, false);
      }
      NestedSteps.continueStep(instance, node, end.last(), pauses);
    }
  }

  /** Records an instance that has undone its tasks, or could not undo all of them. */
  static NestedRuns afterUndo(
      InstanceDraft instance, PlanNode node, NestedRuns before, FollowUp.Ended end) {
    // An instance whose undo was repeated is not held.
    NestedRuns runs = before.hasHeld() ? before.released() : before.ended(end.nested());
    StoppedRun stopped = stopped(node, end);
    runs = runs.with(runs.stopped().with(end.number(), stopped));
    boolean goesOn = instance.phase != Phase.COMPENSATION;
    // Another undo of this instance can still fail, so that it is not undone as a whole.
    boolean mayBePartial =
        instance.header.nesting != null
            && instance.context.has(EngineFeature.KEYS_AFTER_PARTIAL_UNDOS);
    if (!instance.header.compensates() || hasFailedUndo(end) || goesOn || mayBePartial) {
      runs = runs.withUndone(end.undone());
    }
    if (node.work() instanceof PlanNode.Block) {
      runs = withNewKeys(instance, node, runs, end);
    }
    Event.Failure error = end.error();
    boolean failed = end.status() == Status.FAILED || end.leavesEffects();
    return failed && stopped == null && error != null
        ? runs.leavingEffects(undoFailure(instance, node, end, error))
        : runs;
  }

  static NestedRuns afterRun(
      InstanceDraft instance, PlanNode node, NestedRuns before, FollowUp.Ended end) {
    NestedRuns runs = before.ended(end.nested()).withUndone(end.undone());
    if (end.status() == Status.COMPLETED) {
      runs = end.held() ? runs.holding(end.nested()) : runs;
      StoppedRun kept = stopped(node, end);
      runs = kept == null ? runs : runs.with(runs.stopped().with(end.number(), kept));
      return LoopResults.add(instance, node, runs, end);
    }
    StoppedRun stopped = stopped(node, end);
    Event.Failure error = end.error();
    runs = withNewKeys(instance, node, runs, end);
    runs = end.dropsEffects() ? runs.withDroppedEffects() : runs;
    if (stopped != null) {
      runs = runs.with(runs.stopped().with(end.number(), stopped));
      error = stopped.cause();
    } else if (error != null
        && (end.leavesEffects() || error.code().equals(Compensation.COMPENSATION_FAILED))) {
      runs = runs.leavingEffects(undoFailure(instance, node, end, error));
    }
    if (runs.failure() != null) {
      return runs;
    }
    String place = place(node, end);
    String status = end.status().word();
    return runs.failed(
        error == null ? new Event.Failure(status, place + " is " + status) : at(place, error));
  }

  /**
   * A retry starts the steps of {@code on_failure} again. If an instance there was undone in part,
   * its tasks must not keep their keys.
   */
  private static NestedRuns withNewKeys(
      InstanceDraft instance, PlanNode node, NestedRuns runs, FollowUp.Ended end) {
    return node.part() != PlanNode.Part.MAIN
            && hasFailedUndo(end)
            && instance.context.has(EngineFeature.NESTED_UNDOS)
        ? runs.withUndone(List.of(IdempotencyKeys.ofNested(instance, node.ordinal(), end.number())))
        : runs;
  }

  private static boolean hasFailedUndo(FollowUp.Ended end) {
    Event.Failure error = end.error();
    return error != null && error.code().equals(Compensation.COMPENSATION_FAILED);
  }

  /**
   * A retry runs the steps of {@code on_failure} from their beginning, so they keep nothing, except
   * for {@code undo_on}.
   */
  private static @Nullable StoppedRun stopped(PlanNode node, FollowUp.Ended end) {
    StoppedRun run = end.stopped();
    if (run == null
        || (node.part() != PlanNode.Part.MAIN && !(node.work() instanceof PlanNode.Block))) {
      return null;
    }
    Event.Failure undo = run.undoFailure();
    return undo == null ? run : run.withUndoFailure(at(place(node, end), undo));
  }

  private static Event.Failure undoFailure(
      InstanceDraft instance, PlanNode node, FollowUp.Ended end, Event.Failure error) {
    return instance.context.has(EngineFeature.NESTED_RETRIES) ? at(place(node, end), error) : error;
  }

  private static String place(PlanNode node, FollowUp.Ended end) {
    return switch (node.work()) {
      case PlanNode.Foreach _ -> "element " + end.number() + " of '" + node.id() + "'";
      case PlanNode.Repeat _ -> "round " + (end.number() + 1) + " of '" + node.id() + "'";
      case PlanNode.RunWorkflow child -> "workflow '" + child.workflow() + "'";
      case PlanNode.RunTask _,
          PlanNode.Block _,
          PlanNode.Wait _,
          PlanNode.Choose _,
          PlanNode.Fail _ ->
          "'" + node.id() + "'";
    };
  }

  /** Returns a failure with the place of the nested instance in which it occurred. */
  private static Event.Failure at(String place, Event.Failure failure) {
    return new Event.Failure(failure.code(), place + ": " + failure.message(), failure.details());
  }
}

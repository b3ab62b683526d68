package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.LastRound;
import io.distric.workflow.decide.flow.Blocks;
import io.distric.workflow.decide.legacy.LegacyFollowUps.Report;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the {@link Blocks} of an instance without a record. Instances inside a block are never
 * held. The outer instance keeps each as a {@link StoppedRun} while it may have to be undone.
 */
final class LegacyBlocks {

  private LegacyBlocks() {}

  /**
   * Returns whether a step of {@code on_failure} has begun inside a block. Such a step stays as it
   * is when its instance is undone later: a second run would have the keys of the first.
   */
  static boolean ranOnFailure(InstanceDraft instance, PlanNode node) {
    return node.part() == PlanNode.Part.ON_FAILURE
        && instance.header().isInBlock()
        && instance.begun(node.ordinal());
  }

  /**
   * Returns whether a block has failed only in its undo, which a retry repeats before it goes on.
   */
  static boolean failedInUndo(PlanNode node, NestedRuns runs) {
    Event.Failure failure = runs.failure();
    return node.work() instanceof PlanNode.Block
        && failure != null
        && failure.code().equals(Causes.NOT_UNDONE)
        && runs.undoFailure() == null;
  }

  /** Returns whether a step has tasks, at any depth, that the end of a wait may have to undo. */
  static boolean awaitsUndo(@Nullable TaskState task) {
    NestedRuns runs = NestedRuns.of(task);
    for (int i = 0; runs != null && i < runs.stopped().byNumber().size(); i++) {
      StoppedRun run = runs.stopped().get(i);
      if (run != null
          && (run.awaitsUndo() || run.steps().stream().anyMatch(it -> awaitsUndo(it.task())))) {
        return true;
      }
    }
    return false;
  }

  static boolean needsUndo(InstanceDraft instance, PlanNode node) {

    NestedRuns runs = instance.runs(node.ordinal());
    StoppedRun run = runs.stopped().get(Blocks.RUN);
    // A move can have given a task of a completed block an undo.
    return run != null
        && (run.awaitsUndo() || run.hasCompleted())
        && !hasFailedUndo(runs)
        && Blocks.hasUndoSignal(instance, node);
  }

  static void undo(InstanceDraft instance, int ordinal) {
    LegacyCompensation.undoStopped(instance, ordinal, Blocks.RUN);
  }

  static boolean hasFailedUndo(NestedRuns runs) {
    return runs.undoFailure() != null || runs.stopped().failedUndos() > 0;
  }

  /** Continues after the nested instance of an open block has ended, or has been undone. */
  static void ended(InstanceDraft instance, PlanNode node, Report report) {
    FollowUp.Ended end = report.end();
    NestedRuns before = instance.runs(node.ordinal());
    NestedRuns runs;
    if (before.stopped().failedUndos() > 0) {
      runs = LegacyEnds.afterUndo(instance, node, before, report);
    } else {
      runs = LastRound.keep(LegacyEnds.afterRun(instance, node, before, report), end);
      boolean stopped = end.status() == Status.CANCELLED || hasFailedUndo(runs);
      runs = stopped && Blocks.hasEnded(instance, node) ? runs.failed(before.failure()) : runs;
    }
    instance.step(node).progress(runs);
    Blocks.advance(instance, node.ordinal());
  }
}

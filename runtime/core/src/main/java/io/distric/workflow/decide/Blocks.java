package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Block;
import io.distric.workflow.state.ChunkedList;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.InstanceState.Phase;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.Nesting;
import io.distric.workflow.state.StoppedRun;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.TaskState.Stage;
import io.distric.workflow.state.WorkerRef;
import java.util.ArrayDeque;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of {@code wait … while}. The wait is an ordinary node. Its block is a second node,
 * which runs the steps as one nested instance. It stays open until the wait has ended, and until
 * the steps were stopped and, after a signal in {@code undo_on}, undone.
 *
 * <p>Instances inside a block are never held. The outer instance keeps each as a {@link StoppedRun}
 * while it may have to be undone, so that this also survives a failure and a retry.
 */
final class Blocks {

  /** Code of the error of instances that were stopped because a wait has ended. */
  private static final String INTERRUPTED = "interrupted";

  /** Code of the failure of a block whose steps could not be undone after the end of its wait. */
  private static final String NOT_UNDONE = "not_undone";

  /** Number of the only nested instance of a block. */
  private static final int RUN = 0;

  private Blocks() {}

  /** Starts a block, just after its wait. Adds it to {@code ended} if the wait was skipped. */
  static void start(InstanceDraft instance, PlanNode node, ArrayDeque<Integer> ended) {
    int ordinal = node.ordinal();
    TaskState before = instance.tasks[ordinal];
    NestedRuns kept = before == null ? null : before.runs();
    if (kept == null && !isOpen(instance, node)) {
      instance.skip(ordinal, null);
      ended.add(ordinal);
      return;
    }
    NestedRuns runs = kept == null ? NestedRuns.of(ChunkedList.empty(), ChunkedList.empty()) : kept;
    instance.tasks[ordinal] = TaskState.NEW.nested(runs, instance.context.now(), Long.MAX_VALUE);
    instance.emit(ordinal, Status.RUNNING, null, null);
    if (runs.stopped().failedUndos() > 0) {
      undo(instance, ordinal);
    } else {
      // The wait first takes a signal that has already arrived.
      instance.decision.followUps.add(new FollowUp.AdvanceBlock(instance.id(), ordinal));
    }
  }

  /** Stops the steps of a block. Ends no step of the instance itself. */
  static void waitEnded(InstanceDraft instance, int ordinal) {
    if (!isActive(instance, ordinal)) {
      return;
    }
    PlanNode node = instance.plan.node(ordinal);
    NestedRuns runs = NestedSteps.runs(instance, ordinal);
    String reason = "the wait '" + owner(instance, node) + "' has ended";
    if (!runs.open().isEmpty()) {
      runs.open().forEach(id -> instance.decision.followUps.add(new FollowUp.Stop(id, reason)));
    } else if (needsUndo(instance, node)) {
      undo(instance, ordinal);
    } else {
      instance.decision.followUps.add(new FollowUp.AdvanceBlock(instance.id(), ordinal));
    }
  }

  /** Does the next thing for a block whose nested instance does not run. */
  static void advance(InstanceDraft instance, int ordinal) {
    if (!isActive(instance, ordinal) || !NestedSteps.runs(instance, ordinal).open().isEmpty()) {
      return;
    }
    PlanNode node = instance.plan.node(ordinal);
    NestedRuns runs = NestedSteps.runs(instance, ordinal);
    Event.Failure failure = runs.failure();
    if (needsUndo(instance, node)) {
      undo(instance, ordinal);
    } else if (instance.phase == Phase.SETTLING) {
      instance.cancel(ordinal);
      Compensation.begin(instance);
    } else if (failure != null) {
      Flow.failed(instance, ordinal, NestedSteps.withFailedUndo(runs, failure));
    } else if (isOpen(instance, node)) {
      runSteps(instance, node, runs);
    } else {
      finish(instance, node, runs);
    }
  }

  private static void runSteps(InstanceDraft instance, PlanNode node, NestedRuns runs) {
    Block block = (Block) node.work();
    StoppedRun run = runs.stopped().get(RUN);
    if (run != null && run.hasCompleted()) {
      if (block.endsWait()) {
        Flow.completed(instance, block.owner(), InstanceDraft.NOTHING);
      }
    } else if (instance.task(block.owner()).due() <= instance.context.now()) {
      // Before the timer of the wait fires, a worker could start a task.
      Waits.timeOut(
          instance, block.owner(), (PlanNode.Wait) instance.plan.node(block.owner()).work());
    } else {
      UUID id = run == null ? NestedSteps.newId(instance, node.ordinal(), RUN) : run.id();
      store(instance, node.ordinal(), runs.started(RUN, id));
      instance.decision.followUps.add(new FollowUp.Start(instance.id(), node.ordinal(), RUN, id));
    }
  }

  private static void finish(InstanceDraft instance, PlanNode node, NestedRuns runs) {
    int ordinal = node.ordinal();
    if (hasFailedUndo(runs)) {
      String message = "the steps of '" + owner(instance, node) + "' had to be undone";
      Event.Failure cause = new Event.Failure(NOT_UNDONE, message);
      store(instance, ordinal, runs.failed(cause));
      Flow.failed(instance, ordinal, cause);
      return;
    }
    boolean mayBeUndone =
        node.part() == PlanNode.Part.MAIN
            && runs.stopped().lastAwaiting() >= 0
            && (instance.header.compensates() || instance.header.isInBlock());
    store(instance, ordinal, mayBeUndone ? runs : runs.with(runs.stopped().with(RUN, null)));
    Flow.completed(instance, ordinal, InstanceDraft.NOTHING);
  }

  /**
   * Returns whether the steps of a block that is about to start must not run, because its wait has
   * just ended or its instance is ending. The block then goes on without them.
   */
  static boolean startsTooLate(InstanceDraft instance, FollowUp.Start start) {
    PlanNode node = instance.plan.node(start.ordinal());
    if (!(node.work() instanceof Block) || isOpen(instance, node)) {
      return false;
    }
    store(
        instance, node.ordinal(), NestedSteps.runs(instance, node.ordinal()).ended(start.nested()));
    advance(instance, node.ordinal());
    return true;
  }

  /** Continues after the nested instance of an open block has ended, or has been undone. */
  static void ended(InstanceDraft instance, PlanNode node, FollowUp.Ended end) {
    NestedRuns before = NestedSteps.runs(instance, node.ordinal());
    NestedRuns runs;
    if (before.stopped().failedUndos() > 0) {
      runs = NestedEnds.afterUndo(instance, node, before, end);
    } else {
      runs = LastRound.keep(NestedEnds.afterRun(instance, node, before, end), end);
      boolean stopped = end.status() == Status.CANCELLED || hasFailedUndo(runs);
      runs = stopped && hasEnded(instance, node) ? runs.failed(before.failure()) : runs;
    }
    store(instance, node.ordinal(), runs);
    advance(instance, node.ordinal());
  }

  /** Ends a nested instance early, without undoing it. Running tasks with an undo may finish. */
  static void stop(InstanceDraft instance, String reason) {
    if (instance.error != null) {
      return;
    }
    if (instance.plan.body == null && instance.plan.compensates) {
      // Such a child workflow relies on running completely or not at all.
      Flow.cancel(instance, reason, false);
    } else {
      Flow.failInstance(instance, -1, new Event.Failure(INTERRUPTED, reason));
    }
  }

  /** Returns whether an instance ends because of {@link #stop}. */
  static boolean isStopping(InstanceDraft instance) {
    Event.Failure error = instance.error;
    return instance.failedTask < 0 && error != null && error.code().equals(INTERRUPTED);
  }

  /**
   * Returns whether a step of {@code on_failure} has begun inside a block. Such a step stays as it
   * is when its instance is undone later: a second run would have the keys of the first.
   */
  static boolean ranOnFailure(InstanceDraft instance, PlanNode node) {
    return node.part() == PlanNode.Part.ON_FAILURE
        && instance.header.isInBlock()
        && instance.begun(node.ordinal());
  }

  /** Returns whether a wait around an instance has got one of the signals in its undo_on. */
  static boolean isUndone(InstanceDraft instance) {
    Nesting nesting = instance.header.nesting;
    while (nesting != null && nesting.inBlock()) {
      InstanceState outer = instance.decision.instances.get(nesting.outer());
      if (outer == null) {
        return false;
      }
      if (outer.header.plan.node(nesting.ordinal()).work() instanceof Block block
          && undoes(block, outer.tasks[block.owner()])) {
        return true;
      }
      nesting = outer.header.nesting;
    }
    return false;
  }

  /**
   * Returns whether a block has failed only in its undo, which a retry repeats before it goes on.
   */
  static boolean failedInUndo(PlanNode node, NestedRuns runs) {
    Event.Failure failure = runs.failure();
    return node.work() instanceof Block
        && failure != null
        && failure.code().equals(NOT_UNDONE)
        && runs.undoFailure() == null;
  }

  /** Returns whether a step has tasks, at any depth, that the end of a wait may have to undo. */
  static boolean awaitsUndo(@Nullable TaskState task) {
    NestedRuns runs = task == null ? null : task.runs();
    for (int i = 0; runs != null && i < runs.stopped().byNumber().size(); i++) {
      StoppedRun run = runs.stopped().get(i);
      if (run != null
          && (run.awaitsUndo() || run.steps().stream().anyMatch(it -> awaitsUndo(it.task())))) {
        return true;
      }
    }
    return false;
  }

  private static boolean needsUndo(InstanceDraft instance, PlanNode node) {
    Block block = (Block) node.work();
    NestedRuns runs = NestedSteps.runs(instance, node.ordinal());
    StoppedRun run = runs.stopped().get(RUN);
    // A move can have given a task of a completed block an undo.
    return run != null
        && (run.awaitsUndo() || run.hasCompleted())
        && !hasFailedUndo(runs)
        && undoes(block, instance.tasks[block.owner()]);
  }

  private static boolean undoes(Block block, @Nullable TaskState wait) {
    WorkerRef signal = wait == null || wait.stage() != Stage.COMPLETED ? null : wait.worker();
    return signal != null && block.undoOn().contains(signal.session());
  }

  private static void undo(InstanceDraft instance, int ordinal) {
    Compensation.undoStopped(instance, ordinal, RUN);
  }

  private static boolean hasFailedUndo(NestedRuns runs) {
    return runs.undoFailure() != null || runs.stopped().failedUndos() > 0;
  }

  private static boolean isActive(InstanceDraft instance, int ordinal) {
    TaskState task = instance.tasks[ordinal];
    return task != null && task.stage() == Stage.NESTED;
  }

  private static boolean isOpen(InstanceDraft instance, PlanNode block) {
    TaskState wait = instance.tasks[((Block) block.work()).owner()];
    return wait != null && wait.stage() == Stage.PAUSED;
  }

  private static boolean hasEnded(InstanceDraft instance, PlanNode block) {
    return instance.ended(((Block) block.work()).owner());
  }

  private static String owner(InstanceDraft instance, PlanNode block) {
    return instance.plan.node(((Block) block.work()).owner()).id();
  }

  private static void store(InstanceDraft instance, int ordinal, NestedRuns runs) {
    instance.tasks[ordinal] = instance.task(ordinal).with(runs);
  }
}

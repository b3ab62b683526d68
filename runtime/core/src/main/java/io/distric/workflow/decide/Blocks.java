package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Block;
import io.distric.workflow.state.EffectRecord;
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
 */
final class Blocks {

  /** Code of the error of instances that were stopped by the end of a wait or by a finish. */
  static final String INTERRUPTED = "interrupted";

  /** Code of the failure of a block whose steps could not be undone after the end of its wait. */
  static final String NOT_UNDONE = "not_undone";

  /** Number of the only nested instance of a block. */
  static final int RUN = 0;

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
    NestedRuns runs = kept == null ? NestedRuns.none() : kept;
    instance.tasks[ordinal] = TaskState.NEW.nested(runs, instance.context.now(), Long.MAX_VALUE);
    instance.emit(ordinal, Status.RUNNING, null, null);
    if (!instance.rules().repeatBlockUndo(instance, node)) {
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
    } else if (!instance.rules().undoBlock(instance, node)) {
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
    if (instance.rules().undoBlock(instance, node)) {
      return;
    }
    if (instance.phase == Phase.SETTLING) {
      instance.cancel(ordinal);
      Compensation.begin(instance);
    } else if (failure != null) {
      Flow.failed(instance, ordinal, NestedSteps.withFailedUndo(instance, node, failure));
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
    if (!instance.rules().closeBlock(instance, node)) {
      String message = "the steps of '" + owner(instance, node) + "' had to be undone";
      Event.Failure cause = new Event.Failure(NOT_UNDONE, message);
      store(instance, ordinal, runs.failed(cause));
      Flow.failed(instance, ordinal, cause);
      return;
    }
    Flow.completed(instance, ordinal, InstanceDraft.NOTHING);
  }

  /** Drops the state of the steps of a block, which cannot continue any more. */
  static void forgetRun(InstanceDraft instance, int ordinal) {
    NestedRuns runs = NestedSteps.runs(instance, ordinal);
    store(instance, ordinal, runs.with(runs.stopped().with(RUN, null)));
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

  /** Ends a nested instance early, without undoing it. Running tasks with an undo may finish. */
  static void stop(InstanceDraft instance, String reason) {
    SignalWork.stops(instance, -1, undoesAtStop(instance));
    if (instance.error != null) {
      return;
    }
    if (undoesAtStop(instance)) {
      Flow.cancel(instance, reason, false);
    } else {
      Flow.failInstance(instance, -1, new Event.Failure(INTERRUPTED, reason));
    }
  }

  /** A child workflow with {@code compensate} relies on running completely or not at all. */
  private static boolean undoesAtStop(InstanceDraft instance) {
    return instance.plan.body == null && instance.plan.compensates;
  }

  /** Returns whether an instance ends because of {@link #stop}. */
  static boolean isStopping(InstanceDraft instance) {
    Event.Failure error = instance.error;
    return instance.failedTask < 0 && error != null && error.code().equals(INTERRUPTED);
  }

  /** Returns whether an instance has ended because of {@link #stop}. */
  static boolean isInterruption(EffectRecord.Cause cause) {
    return cause.step().isEmpty() && cause.failure().code().equals(INTERRUPTED);
  }

  /** Returns whether the wait of a block has got one of the signals in its undo_on. */
  static boolean hasUndoSignal(InstanceDraft instance, PlanNode node) {
    Block block = (Block) node.work();
    return undoes(block, instance.tasks[block.owner()]);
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

  static boolean undoes(Block block, @Nullable TaskState wait) {
    WorkerRef signal = wait == null || wait.stage() != Stage.COMPLETED ? null : wait.worker();
    return signal != null && block.undoOn().contains(signal.session());
  }

  private static boolean isActive(InstanceDraft instance, int ordinal) {
    TaskState task = instance.tasks[ordinal];
    return task != null && task.stage() == Stage.NESTED;
  }

  private static boolean isOpen(InstanceDraft instance, PlanNode block) {
    TaskState wait = instance.tasks[((Block) block.work()).owner()];
    return wait != null && wait.stage() == Stage.PAUSED;
  }

  static boolean hasEnded(InstanceDraft instance, PlanNode block) {
    return instance.ended(((Block) block.work()).owner());
  }

  private static String owner(InstanceDraft instance, PlanNode block) {
    return instance.plan.node(((Block) block.work()).owner()).id();
  }

  static void store(InstanceDraft instance, int ordinal, NestedRuns runs) {
    instance.tasks[ordinal] = instance.task(ordinal).with(runs);
  }
}

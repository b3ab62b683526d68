package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Block;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of {@code wait … while}. The wait is an ordinary node. Its block is a second node,
 * which runs the steps as one nested instance. It stays open until the wait has ended, and until
 * the steps were stopped and, after a signal in {@code undo_on}, undone.
 */
public final class Blocks {

  /** Number of the only nested instance of a block. */
  public static final int RUN = 0;

  private Blocks() {}

  /** Starts a block, just after its wait. Adds it to {@code ended} if the wait was skipped. */
  static void start(InstanceDraft instance, PlanNode node, ArrayDeque<Integer> ended) {
    int ordinal = node.ordinal();
    TaskState before = instance.find(ordinal);
    NestedRuns kept = NestedRuns.of(before);
    if (kept == null && !isOpen(instance, node)) {
      instance.step(ordinal).skip(null);
      ended.add(ordinal);
      return;
    }
    instance.step(ordinal).beginNested(kept == null ? NestedRuns.none() : kept);
    if (!instance.rules().repeatBlockUndo(instance, node)) {
      // The wait first takes a signal that has already arrived.
      instance.follow(new FollowUp.AdvanceBlock(instance.id(), ordinal));
    }
  }

  /** Stops the steps of a block. Ends no step of the instance itself. */
  static void waitEnded(InstanceDraft instance, int ordinal) {
    if (!instance.isIn(ordinal, Stage.NESTED)) {
      return;
    }
    PlanNode node = instance.node(ordinal);
    NestedRuns runs = instance.runs(ordinal);
    if (!runs.open().isEmpty()) {
      stopSteps(instance, node);
    } else if (!instance.rules().undoBlock(instance, node)) {
      instance.follow(new FollowUp.AdvanceBlock(instance.id(), ordinal));
    }
  }

  private static void stopSteps(InstanceDraft instance, PlanNode node) {
    String reason = "the wait '" + owner(instance, node) + "' has ended";
    instance
        .runs(node.ordinal())
        .open()
        .forEach(id -> instance.follow(new FollowUp.Stop(id, reason)));
  }

  /** Does the next thing for a block. While its steps run, that can only be to end a catch-up. */
  public static void advance(InstanceDraft instance, int ordinal) {
    if (!instance.isIn(ordinal, Stage.NESTED)) {
      return;
    }
    PlanNode node = instance.node(ordinal);
    if (!instance.runs(ordinal).open().isEmpty()) {
      if (instance.has(EngineFeature.KEEP_GOING)
          && instance.error() == null
          && hasEnded(instance, node)
          && !hasUndoSignal(instance, node)
          && !CatchUps.needsRun(instance, node)) {
        stopSteps(instance, node);
      }
      return;
    }
    NestedRuns runs = instance.runs(ordinal);
    if (instance.rules().undoBlock(instance, node)) {
      return;
    }
    Event.Failure failure = (instance.decidesOnce() ? instance.runs(ordinal) : runs).failure();
    if (instance.phase() == Phase.SETTLING) {
      Compensation.settled(instance, ordinal);
    } else if (failure != null) {
      Flow.failed(instance, ordinal, NestedSteps.withFailedUndo(instance, node, failure));
    } else if (isOpen(instance, node)) {
      runSteps(instance, node, runs);
    } else if (CatchUps.needsRun(instance, node)) {
      startSteps(instance, node, runs);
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
    } else if (instance.task(block.owner()).due() <= instance.now()) {
      // Before the timer of the wait fires, a worker could start a task.
      timeOut(instance, block.owner());
    } else {
      startSteps(instance, node, runs);
    }
  }

  /** Leaves a passed until to the timer, because kept signals can still follow in this entry. */
  private static void timeOut(InstanceDraft instance, int ordinal) {
    PlanNode.Wait wait = (PlanNode.Wait) instance.node(ordinal).work();
    if (Waits.lastArrival(instance, wait).isAfter(Instant.ofEpochMilli(instance.now()))) {
      Waits.timeOut(instance, ordinal, wait);
    }
  }

  private static void startSteps(InstanceDraft instance, PlanNode node, NestedRuns runs) {
    StoppedRun run = runs.stopped().get(RUN);
    UUID id = run == null ? NestedSteps.newId(instance, node.ordinal(), RUN) : run.id();
    instance.step(node).progress(runs.started(RUN, id));
    instance.follow(new FollowUp.Start(instance.id(), node.ordinal(), RUN, id));
  }

  private static void finish(InstanceDraft instance, PlanNode node, NestedRuns runs) {
    int ordinal = node.ordinal();
    if (!instance.rules().closeBlock(instance, node)) {
      String message = "the steps of '" + owner(instance, node) + "' had to be undone";
      Event.Failure cause = new Event.Failure(Causes.NOT_UNDONE, message);
      instance.step(ordinal).progress(runs.failed(cause));
      Flow.failed(instance, ordinal, cause);
      return;
    }
    Flow.completed(instance, ordinal, InstanceDraft.NOTHING);
  }

  /** Drops the state of the steps of a block, which cannot continue any more. */
  public static void forgetRun(InstanceDraft instance, int ordinal) {
    NestedRuns runs = instance.runs(ordinal);
    instance.step(ordinal).progress(runs.with(runs.stopped().with(RUN, null)));
  }

  /**
   * Returns whether the steps of a block that is about to start must not run, because its wait has
   * just ended or its instance is ending. The block then goes on without them.
   */
  static boolean startsTooLate(InstanceDraft instance, FollowUp.Start start) {
    PlanNode node = instance.node(start.ordinal());
    if (!(node.work() instanceof Block)
        || isOpen(instance, node)
        || CatchUps.needsRun(instance, node)) {
      return false;
    }
    instance.step(node).progress(instance.runs(node.ordinal()).ended(start.nested()));
    advance(instance, node.ordinal());
    return true;
  }

  /**
   * Returns the place of a failure, with a warning if a retry is going to run only failed elements.
   */
  static String placeOfFailure(
      InstanceDraft instance, PlanNode block, @Nullable StoppedRun run, String place) {
    if (instance.error() != null
        || !hasEnded(instance, block)
        || !KeepGoing.hasFailedWithElements(run)) {
      return place;
    }
    return "'"
        + owner(instance, block)
        + "' has ended, so a retry runs only the failed elements, and then goes on behind it: "
        + place;
  }

  /** Returns whether the wait of a block has got one of the signals in its undo_on. */
  public static boolean hasUndoSignal(InstanceDraft instance, PlanNode node) {
    Block block = (Block) node.work();
    return Causes.hasUndoSignal(block, instance.find(block.owner()));
  }

  /** Returns whether an instance runs the steps of a {@code while}. */
  public static boolean isBlock(InstanceDraft instance) {
    Nesting nesting = instance.header().nesting;
    InstanceState outer =
        nesting == null || !nesting.inBlock()
            ? null
            : instance.decision().instances.get(nesting.outer());
    return nesting != null
        && outer != null
        && outer.header.plan.node(nesting.ordinal()).work() instanceof Block;
  }

  private static boolean isOpen(InstanceDraft instance, PlanNode block) {
    return instance.isIn(((Block) block.work()).owner(), Stage.PAUSED);
  }

  /** Returns whether the steps of a block do not run again. */
  public static boolean isOver(InstanceDraft instance, PlanNode block) {
    return hasEnded(instance, block) && !CatchUps.needsRun(instance, block);
  }

  public static boolean hasEnded(InstanceDraft instance, PlanNode block) {
    return instance.ended(((Block) block.work()).owner());
  }

  private static String owner(InstanceDraft instance, PlanNode block) {
    return instance.node(((Block) block.work()).owner()).id();
  }
}

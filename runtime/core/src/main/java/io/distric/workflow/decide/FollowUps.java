package io.distric.workflow.decide;

import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.Pauses;
import io.distric.workflow.state.Signal;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Processes the {@link FollowUp}s of a decision, each as a decision of its own. */
final class FollowUps {

  /**
   * Number of follow-ups that an entry processes before loops and instances with a business key
   * pause. Without pauses, an entry would process a whole list if the elements need no tasks.
   */
  static final int ENTRY_MAX = 500;

  private final EngineState state;

  FollowUps(EngineState state) {
    this.state = state;
  }

  /** Returns the instance to change, or null if the follow-up has no effect. */
  @Nullable InstanceState target(FollowUp followUp) {
    InstanceState instance = state.instances.get(followUp.instance());
    boolean held = instance != null && instance.phase == InstanceState.Phase.HELD;
    return switch (followUp) {
      case FollowUp.Undo _ -> held ? instance : null;
      case FollowUp.ReviewPauses _ -> instance;
      // A held instance has completed. It is kept to undo its tasks, unless it must end now.
      case FollowUp.Cancel cancel -> held && !cancel.now() ? null : instance;
      case FollowUp.Queue _ -> instance != null && instance.phase.isPending() ? instance : null;
      case FollowUp.StartNext(var _, String workflow, String key) -> {
        InstanceHeader next = state.keys.next(workflow, key);
        yield next == null ? null : state.instances.get(next.high, next.low);
      }
      default -> held ? null : instance;
    };
  }

  /**
   * Processes a follow-up.
   *
   * @param pauses whether the next elements and waiting instances start with a later log entry
   */
  void decide(Decision decision, InstanceState target, FollowUp followUp, boolean pauses) {
    if (followUp instanceof FollowUp.TakeKept) {
      // This changes the target, or one of its nested instances.
      RuleSignals.handOver(decision, target, state);
    } else if (followUp instanceof FollowUp.ReviewPauses review) {
      new PauseMarks(state, decision).review(target, Pauses.own(target), review.changed());
    } else if (followUp instanceof FollowUp.WaitBegan began) {
      SignalWork.waitBegan(decision, target, began.ordinal());
    } else {
      changeTarget(decision, target, followUp, pauses);
    }
  }

  private void changeTarget(
      Decision decision, InstanceState target, FollowUp followUp, boolean pauses) {
    decision.followUp = followUp;
    InstanceDraft instance = decision.draft(target);
    switch (followUp) {
      case FollowUp.Start start -> new NestedStarts(state).start(instance, start);
      case FollowUp.Reopen reopen -> Undos.open(instance, reopen, new NestedStarts(state));
      case FollowUp.HandOver report -> {
        decision.currentTask = report.end().ordinal();
        instance.keep(report.end().faults());
        NestedEnds.ended(instance, report, pauses);
      }
      case FollowUp.RepeatUndo undo ->
          LegacyEnds.repeatUndo(instance, undo, new NestedStarts(state));
      case FollowUp.LegacyEnded report -> {
        decision.currentTask = report.end().ordinal();
        instance.keep(report.end().faults());
        LegacyEnds.ended(instance, report, pauses);
      }
      case FollowUp.Cancel cancel -> cancel(instance, cancel);
      case FollowUp.Stop stop -> Blocks.stop(instance, stop.reason());
      case FollowUp.Finish finish -> Finishes.stopWorkflow(instance, finish);
      case FollowUp.StopFinished stop -> Finishes.stop(instance, stop.reason());
      case FollowUp.Detach detach ->
          new DetachedStarts(state).start(instance, detach.ordinal(), pauses);
      case FollowUp.AdvanceBlock advance -> {
        decision.currentTask = advance.ordinal();
        Blocks.advance(instance, advance.ordinal());
      }
      case FollowUp.Undo undo -> {
        // In this phase, a cancellation undoes the completed tasks.
        instance.phase = InstanceState.Phase.MAIN;
        Flow.cancel(instance, undo.reason(), false);
      }
      case FollowUp.Fail fail -> {
        decision.currentTask = fail.ordinal();
        // The failure of another step may have cancelled this one.
        if (!instance.ended(fail.ordinal())) {
          Flow.failedBeforeAttempt(instance, fail.ordinal(), fail.cause());
        }
      }
      case FollowUp.Queue _ -> Starts.startOrWait(instance, state.keys);
      case FollowUp.StartNext _ -> Starts.startWaiting(instance, pauses);
      case FollowUp.TakeSignal take -> takeSignal(instance, target, take.ordinal());
      case FollowUp.ApplyPauses apply ->
          new PauseMarks(state, decision).apply(instance, target, apply.replaced());
      case FollowUp.TakeKept _, FollowUp.ReviewPauses _, FollowUp.WaitBegan _ -> {}
    }
  }

  private static void cancel(InstanceDraft instance, FollowUp.Cancel cancel) {
    if (instance.phase == InstanceState.Phase.HELD) {
      LegacyEnds.release(instance);
    } else {
      Flow.cancel(instance, cancel.reason(), cancel.now());
    }
  }

  /** Gives a step the first signal that has arrived at its instance or at an outer one. */
  private void takeSignal(InstanceDraft instance, InstanceState waiting, int ordinal) {
    Decision decision = instance.decision;
    decision.currentTask = ordinal;
    if (instance.ended(ordinal)) {
      return;
    }
    Predicate<Signal> takes = signal -> Waits.takes(decision, waiting, ordinal, signal);
    InstanceDraft receiver = instance;
    Signal signal = Waits.take(receiver, takes);
    while (signal == null && receiver.header.nesting != null) {
      InstanceState outer = state.instances.get(receiver.header.nesting.outer());
      if (outer == null) {
        return;
      }
      // The outer instance changes only if it has the signal.
      receiver = new InstanceDraft(decision, outer);
      signal = Waits.take(receiver, takes);
      if (signal != null) {
        decision.drafts.add(receiver);
      }
    }
    if (signal != null) {
      Waits.complete(state, instance, ordinal, signal);
    }
  }
}

package io.distric.workflow.decide;

import io.distric.api.ends.EndReason;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.effects.HandOvers;
import io.distric.workflow.decide.flow.Blocks;
import io.distric.workflow.decide.flow.DetachedStarts;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.flow.Finishes;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.flow.NestedEnds;
import io.distric.workflow.decide.flow.NestedStarts;
import io.distric.workflow.decide.flow.SignalWork;
import io.distric.workflow.decide.flow.Starts;
import io.distric.workflow.decide.flow.Undos;
import io.distric.workflow.decide.pauses.PauseMarks;
import io.distric.workflow.decide.signals.EarlySignals;
import io.distric.workflow.decide.signals.SignalDelivery;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.Pauses;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import org.jspecify.annotations.Nullable;

/** Passes each {@link FollowUp} to the class that decides it. */
final class FollowUps {

  /** Only instances without a reason get this follow-up from an outer one. */
  private static final EndReason REPLACED = new EndReason(EndReason.Kind.REPLACED, "");

  private final EngineState state;

  FollowUps(EngineState state) {
    this.state = state;
  }

  /** Returns the instance to change, or null if the follow-up has no effect. */
  @Nullable InstanceState target(FollowUp followUp) {
    InstanceState instance = state.instances.get(followUp.instance());
    // A held instance has completed. It is only kept to undo its tasks.
    boolean held = instance != null && instance.phase == Phase.HELD;
    return switch (followUp) {
      case FollowUp.ReviewPauses _, FollowUp.Abort _ -> instance;
      case FollowUp.OfEffectRules own -> own.isForHeld() == held ? instance : null;
      case FollowUp.Queue _ -> instance != null && instance.phase.isPending() ? instance : null;
      case FollowUp.StartNext(var _, String workflow, String key) -> {
        InstanceHeader next = state.keys.next(workflow, key);
        yield next == null ? null : state.instances.get(next.high, next.low);
      }
      case FollowUp _ -> held ? null : instance;
    };
  }

  /**
   * Processes a follow-up.
   *
   * @param turn when the next elements of loops, and instances that have waited, start
   */
  void decide(Decision decision, InstanceState target, FollowUp followUp, Turn turn) {
    switch (followUp) {
      case FollowUp.Start start -> NestedStarts.start(decision.draft(target), start);
      case FollowUp.HandOver report -> NestedEnds.ended(decision.draft(target), report, turn);
      case FollowUp.Reopen reopen -> Undos.open(decision.draft(target), reopen);
      case FollowUp.OfEffectRules own -> own.decide(decision.draft(target), turn);
      case FollowUp.Cancel cancel ->
          Endings.cancel(decision.draft(target), cancel.reason(), REPLACED);
      case FollowUp.Abort abort -> abort(decision.draft(target), abort.reason());
      case FollowUp.Stop stop ->
          decision.rules(target).stopBlock(decision.draft(target), stop.reason());
      case FollowUp.Finish finish -> Finishes.stopWorkflow(decision.draft(target), finish);

      case FollowUp.StartRunnable _ -> Flow.startRunnable(decision.draft(target));
      case FollowUp.Detach step ->
          new DetachedStarts(state).start(decision.draft(target), step.ordinal(), turn);
      case FollowUp.AdvanceBlock step -> {
        decision.processes(step.ordinal());
        Blocks.advance(decision.draft(target), step.ordinal());
      }
      case FollowUp.Fail fail -> fail(decision.draft(target), fail);
      case FollowUp.Queue _ -> Starts.startOrWait(decision.draft(target), state);
      case FollowUp.StartNext _ -> Starts.leaveQueue(decision.draft(target), state, turn);
      case FollowUp.TakeSignal step ->
          SignalDelivery.takeKept(state, decision.draft(target), step.ordinal());
      case FollowUp.TakeKept _ -> EarlySignals.handOver(decision, target, state);
      case FollowUp.Reply reply -> SignalWork.replied(decision, target, reply, state.dedup);
      case FollowUp.WaitBegan step -> SignalWork.waitBegan(decision, target, step.ordinal());
      case FollowUp.ReviewPauses review ->
          new PauseMarks(state, decision).review(target, Pauses.own(target), review.changed());
      case FollowUp.ApplyPauses apply ->
          new PauseMarks(state, decision).apply(decision.draft(target), target, apply.replaced());
    }
  }

  private static void abort(InstanceDraft instance, String reason) {
    if (instance.phase() == Phase.HELD) {
      instance.rules().release(instance);
    } else {
      Endings.cancelAtOnce(instance, reason, new End.Stopped(End.By.FAILURE));
    }
  }

  private static void fail(InstanceDraft instance, FollowUp.Fail fail) {
    instance.decision().processes(fail.ordinal());
    // The failure of another step may have cancelled this one.
    if (!instance.ended(fail.ordinal())) {
      Flow.failedBeforeAttempt(instance, fail.ordinal(), fail.cause());
    }
  }

  /** Records the effects that a follow-up would have recorded, had no exception interrupted it. */
  static void rescue(InstanceDraft instance, FollowUp followUp) {
    if (followUp instanceof FollowUp.HandOver report) {
      HandOvers.add(instance, report.run(), report.end().nested());
      NestedEnds.rescueCarried(instance, report.end());
    } else if (followUp instanceof FollowUp.Reopen reopen) {
      Undos.abandon(instance, reopen.place(), Failures.INTERNAL.message());
    }
  }
}

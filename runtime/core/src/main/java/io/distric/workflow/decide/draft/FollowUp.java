package io.distric.workflow.decide.draft;

import io.distric.api.ConditionFault;
import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.PauseMark;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.messages.SignalReply;
import io.distric.workflow.state.steps.StoppedRun;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A change of one instance that follows from a change of another one. {@code FollowUps} processes
 * it within the same log entry.
 */
public sealed interface FollowUp {

  /**
   * Number of follow-ups that an entry processes before loops and instances with a business key
   * pause. Without pauses, an entry would process a whole list if the elements need no tasks.
   */
  int ENTRY_MAX = 500;

  /** The reason for which the nested instances of an ended one are cancelled. */
  String OUTER_END = "the outer workflow instance has ended";

  /** The instance to change. If it has ended, the follow-up has no effect. */
  UUID instance();

  /**
   * Starts a nested instance.
   *
   * @param instance the outer instance
   * @param ordinal ordinal of the step that runs it
   * @param number number of the element, round or run
   * @param nested id of the new instance
   */
  record Start(UUID instance, int ordinal, int number, UUID nested) implements FollowUp {

    public boolean isOfSameStep(FollowUp other) {
      return other instanceof Start start
          && start.ordinal == ordinal
          && start.instance.equals(instance);
    }
  }

  /**
   * The end of a nested instance.
   *
   * @param instance the outer instance
   * @param ordinal ordinal of the step that ran it
   * @param number number of the element, round or run
   * @param nested the instance that has ended
   * @param status how it ended
   * @param result its result as JSON if it has completed
   * @param last for {@code repeat}: whether this was the last round, because the condition is true
   * @param steps the steps of a completed round or of a block, see {@link LastRound#steps}; else
   *     null
   * @param carried the next values of a {@code repeat} that carries some; null if they stay
   * @param error its failure, or null
   * @param stopped the state that its step keeps, or null
   * @param faults the faults of its conditions, unless it is a child workflow
   */
  record Ended(
      UUID instance,
      int ordinal,
      int number,
      UUID nested,
      Status status,
      byte[] result,
      boolean last,
      byte @Nullable [] steps,
      byte @Nullable [] carried,
      Event.@Nullable Failure error,
      @Nullable StoppedRun stopped,
      List<ConditionFault> faults) {}

  /** Tells the outer instance that a nested one has ended, and gives it its record. */
  record HandOver(Ended end, EndedRun run) implements FollowUp {
    @Override
    public UUID instance() {
      return end.instance();
    }
  }

  /**
   * Opens a nested instance that has ended, see {@code Undos.reopen}.
   *
   * @param compensates whether it undoes all its effects
   */
  record Reopen(UUID instance, int ordinal, RunPlace place, UUID nested, boolean compensates)
      implements FollowUp {}

  /** Cancels a nested instance, or one that another with the same business key replaces. */
  record Cancel(UUID instance, String reason) implements FollowUp {}

  /** Ends a nested instance without undoing its tasks, or removes it if it is held. */
  record Abort(UUID instance, String reason) implements FollowUp {}

  /** Ends an instance inside the block of a wait early, see {@link EffectRules#stopBlock}. */
  record Stop(UUID instance, String reason) implements FollowUp {}

  /** Ends a workflow with an output, see {@code Finishes.stopWorkflow}. */
  record Finish(UUID instance, int ordinal, byte[] output) implements FollowUp {}

  /** Starts the steps of an instance that were held back. */
  record StartRunnable(UUID instance) implements FollowUp {}

  /** Starts the workflow of a step with {@code detached}. */
  record Detach(UUID instance, int ordinal) implements FollowUp {}

  /** Continues the block of a wait, see {@code Blocks.advance}. */
  record AdvanceBlock(UUID instance, int ordinal) implements FollowUp {}

  /** A follow-up that only one kind of {@link EffectRules} has, and that processes itself. */
  non-sealed interface OfEffectRules extends FollowUp {

    /** Returns whether the follow-up changes only a held instance, instead of all others. */
    default boolean isForHeld() {
      return false;
    }

    void decide(InstanceDraft target, Turn turn);
  }

  /**
   * Brings the mark of an instance in line with the pauses, see {@code PauseMarks}.
   *
   * @param changed whether the review follows a change of the instance
   */
  record ReviewPauses(UUID instance, boolean changed) implements FollowUp {}

  /**
   * Brings the steps of an instance in line with the pauses.
   *
   * @param replaced the mark that the review has replaced or removed, or null
   */
  record ApplyPauses(UUID instance, @Nullable PauseMark replaced) implements FollowUp {}

  /** Fails a step that could not start. */
  record Fail(UUID instance, int ordinal, Event.Failure cause) implements FollowUp {}

  /** Starts a new instance, or lets it wait for others with its business key. */
  record Queue(UUID instance) implements FollowUp {}

  /**
   * Starts the instance that has waited longest for others with its business key.
   *
   * @param instance the instance that has ended or started; unlike in other follow-ups, not the one
   *     to change
   */
  record StartNext(UUID instance, String workflow, String key) implements FollowUp {}

  /** Completes a step that waits for a signal, if the signal has already arrived. */
  record TakeSignal(UUID instance, int ordinal) implements FollowUp {}

  /** Stores the reply of a round that has ended, for the signals that the round has taken. */
  record Reply(UUID instance, int ordinal, int number, SignalReply reply) implements FollowUp {}

  /** Tells the instances around a wait that it has begun, see {@code SignalWork}. */
  record WaitBegan(UUID instance, int ordinal) implements FollowUp {}

  /** Gives a new instance the first signal that was kept for its business key. */
  record TakeKept(UUID instance) implements FollowUp {}
}

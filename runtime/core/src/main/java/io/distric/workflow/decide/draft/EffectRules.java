package io.distric.workflow.decide.draft;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.dsl.value.Scope;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The decisions that depend on what an instance has done to other systems. An instance that has
 * started at engine level 8 or later has an {@link EffectRecord}, and its rules read that. Older
 * instances have rules of their own, which the engine reaches only through this interface. An
 * instance and its nested ones always have the same rules.
 */
public interface EffectRules {

  /** The three kinds of rules. The processor of log entries supplies them. */
  record Choice(EffectRules current, EffectRules withUntypedEnds, EffectRules withoutRecord) {

    public EffectRules of(@Nullable EffectRecord record) {
      if (record == null) {
        return withoutRecord;
      }
      return record.decidesOnce() ? current : withUntypedEnds;
    }
  }

  /**
   * How an instance has ended.
   *
   * @param notUndone the result of {@link #abort} if it has ended at once; else empty
   */
  record Ending(Status status, byte @Nullable [] output, List<String> notUndone) {}

  /** Returns the idempotency key of a task that has started. */
  String key(InstanceDraft instance, PlanNode node);

  /** Returns whether a task that has ended has another key than in the first run. */
  boolean hasOtherKey(InstanceDraft instance, PlanNode node, Scope first);

  /** Ends the steps of a block, because its wait has ended. */
  void stopBlock(InstanceDraft block, String reason);

  /** Returns the requests with which an instance stops the nested instances of a step. */
  Function<UUID, FollowUp> stopNested(InstanceDraft outer, PlanNode step);

  /** Lets an instance that ends wait for its running tasks and nested instances. */
  void settle(InstanceDraft instance);

  /** Starts the compensation of an instance whose running tasks have ended, or ends it. */
  void compensate(InstanceDraft instance);

  /** Starts the next undo. If there is none, ends the compensation. */
  void undoNext(InstanceDraft instance);

  /** Continues after an undo task that has failed. */
  void undoFailed(InstanceDraft instance, int ordinal, Event.Failure cause);

  /** Prepares an end without compensation. Returns the steps that should have been undone. */
  List<String> abort(InstanceDraft instance, Event.Failure cause);

  /** Prepares the steps of {@code on_failure}. Returns false if they have run for this failure. */
  boolean prepareOnFailure(InstanceDraft instance);

  /** Continues when the steps of {@code on_failure} have ended. */
  void afterOnFailure(InstanceDraft instance);

  /** Keeps the effects of an instance that has ended, and reports the end to the outer one. */
  void end(InstanceDraft instance, Ending ending);

  /** Starts a nested instance, or continues one that has stopped. */
  void startNested(InstanceDraft outer, InstanceHeader header, @Nullable StoppedRun stopped);

  /** Returns the failure of an undo in the nested instances of a step, or null. */
  Event.@Nullable Failure failedUndo(InstanceDraft instance, PlanNode node);

  /** Continues the unfinished undos of a block after a retry. Returns whether there are some. */
  boolean repeatBlockUndo(InstanceDraft instance, PlanNode node);

  /** Undoes a block after a signal in its {@code undo_on}. Returns whether an undo has begun. */
  boolean undoBlock(InstanceDraft instance, PlanNode node);

  /** Prepares the completion of a block. Returns false if an undo in it has failed. */
  boolean closeBlock(InstanceDraft instance, PlanNode node);

  /** Returns whether the retry of a dead letter only continues its compensation. */
  boolean retriesOnlyUndos(InstanceState failed);

  /**
   * Returns why the effects of a dead letter forbid a retry, or null.
   *
   * @param anew the steps that run again, also if they have finished
   */
  @Nullable String retryObstacle(InstanceDraft failed, BitSet anew);

  /** Returns the history with which a retry continues a dead letter. */
  KeyHistory historyForRetry(InstanceDraft failed, BitSet anew);

  /** Returns the state from which a retry repeats the failed undos of a dead letter. */
  InstanceState resetUndos(EntryContext context, InstanceState failed);

  /** Returns the state from which a retry continues the steps of a dead letter. */
  InstanceState resetSteps(EntryContext context, InstanceState failed, BitSet anew);

  /**
   * Replaces the moved states of an instance and its nested ones with states that keep their
   * effects. Returns why the effects forbid the move, or null.
   *
   * @param doubts gets the risks that only an instance without a record has
   */
  @Nullable String move(Decision decision, List<OpenInstances.Moved> family, Doubts doubts);

  /** Returns whether a point of no return would keep an undo in a record from running. */
  default boolean wouldKeep(InstanceDraft instance, EffectRecord record) {
    return false;
  }

  /** Starts the undo of a failed optional task in doubt. Its followers wait for this undo. */
  default void undoDoubt(InstanceDraft instance, PlanNode task) {}

  /** Returns the run of an optional step as the outer instance keeps it. */
  default EndedRun handedOver(InstanceDraft outer, PlanNode step, EndedRun run) {
    return run;
  }

  // Only instances without a record need the following methods.

  /** Adds the risks of a retry that has no {@link #retryObstacle}. */
  default void doubtRetry(InstanceDraft failed, BitSet anew, Doubts doubts) {}

  /** Prepares the start of an attempt. */
  default void beforeAttempt(InstanceDraft instance, PlanNode node) {}

  /** Removes a held instance, with its nested ones. */
  default void release(InstanceDraft held) {}

  /** Gives an outermost instance a record before a retry or a move, if its effects are certain. */
  default void deriveRecord(Decision decision, EngineState state, InstanceState instance) {}

  /** Stores the keys of its undo tasks, before a retry or a move can change them. */
  default void storeUndoKeys(Decision decision, EngineState state, InstanceState instance) {}

  /** Returns why an operator cannot replace the failure of a step, or null. */
  default @Nullable String repairObstacle(PlanNode node, TaskState failed) {
    return null;
  }

  /** Returns the state of a step whose failure an operator has replaced. */
  default TaskState repaired(
      EntryContext context, PlanNode node, TaskState failed, TaskState repaired) {
    return repaired;
  }
}

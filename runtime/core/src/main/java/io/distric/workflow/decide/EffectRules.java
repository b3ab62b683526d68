package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.dsl.value.Scope;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.EffectRecord;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.KeyHistory;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.StoppedRun;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decisions that depend on the effects of an instance. {@link RecordRules} reads them from its
 * {@link EffectRecord}. The classes whose names begin with {@code Legacy} serve instances without
 * one. An instance and its nested ones always have the same rules.
 */
interface EffectRules {

  static EffectRules of(@Nullable EffectRecord record) {
    return record == null ? LegacyRules.RULES : RecordRules.RULES;
  }

  /** Returns the idempotency key of a task that has started. */
  String key(InstanceDraft instance, PlanNode node);

  /** Returns whether a task that has ended has another key than in the first run. */
  boolean hasOtherKey(InstanceDraft instance, PlanNode node, Scope first);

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

  /**
   * Runs the undos that a move has added during {@code on_failure}. Returns whether there are some.
   */
  boolean undoAfterOnFailure(InstanceDraft instance);

  /** Keeps the effects of an instance that has ended, and reports the end to the outer one. */
  void end(InstanceDraft instance, Status status, byte @Nullable [] output);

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

  /** Returns the state from which a retry continues a dead letter. */
  InstanceState retried(EntryContext context, InstanceState failed, boolean onlyUndos, BitSet anew);

  /**
   * Replaces the moved states of an instance and its nested ones with states that keep their
   * effects. Returns why the effects forbid the move, or null.
   */
  @Nullable String move(Decision decision, NestedStarts starts, List<OpenInstances.Moved> family);
}

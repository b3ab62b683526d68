package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.protocol.Assignment;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.InstanceTable;
import io.distric.workflow.state.MoveEffect;
import io.distric.workflow.state.Outcome;
import io.distric.workflow.state.StatePart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The changes that one command causes. {@link DecisionApplier} applies them to the state after the
 * command was processed without an exception.
 */
final class Decision {

  /** Changes only by {@link #define}. */
  EntryContext context;

  final List<InstanceDraft> drafts = new ArrayList<>(1);
  final List<Event> events = new ArrayList<>(2);

  /** Ids of the tasks whose running attempts workers must stop. */
  final List<UUID> cancellations = new ArrayList<>(0);

  /** Changes of other instances that follow from this decision, in order. */
  final List<FollowUp> followUps = new ArrayList<>(0);

  final List<Applied.Fault> conditionFaults = new ArrayList<>(0);

  /** The current state of all instances. */
  final InstanceTable instances;

  /** The changes other than {@link #drafts}, in order. They are applied before the drafts. */
  final List<Change<?>> changes = new ArrayList<>(1);

  /** The tasks and undos that a move or repair changes. Only a dry run reads this. */
  final List<MoveEffect> consequences = new ArrayList<>(0);

  /** The task attempt that a worker has to start, or null. */
  @Nullable Assignment assignment;

  Outcome outcome = Outcome.Done.DONE;

  /** Ordinal of the task that is being processed, or -1. If an internal error occurs, it fails. */
  int currentTask = -1;

  /**
   * The follow-up that is being processed, or null. An internal error must not lose its effects.
   */
  @Nullable FollowUp followUp;

  /**
   * The failure that is being processed, or null. If an internal error occurs, the message about it
   * also contains this failure.
   */
  Event.@Nullable Failure currentFailure;

  /**
   * The exception that prevented the processing of the command, or null. A decision with an
   * exception is incomplete and is not applied.
   */
  @Nullable Throwable fault;

  /** The limits of the entry. Only decisions that are applied have any. */
  Growth growth = Growth.UNLIMITED;

  /** Size of the values that {@link Growth#keep} has counted for this decision. */
  long keptBytes;

  /** Size of the instances that {@link Growth#keepsStopped} has counted for this decision. */
  long stoppedBytes;

  private long nextPosition;

  /** A change and the part of the state that it belongs to. */
  record Change<C>(StatePart<C> part, C change) {
    void apply() {
      part.apply(change);
    }
  }

  /**
   * Creates a decision without changes.
   *
   * @param context of the log entry
   * @param instances the current state of all instances
   * @param nextPosition first free position in the ready queue
   */
  Decision(EntryContext context, InstanceTable instances, long nextPosition) {
    this.context = context;
    this.instances = instances;
    this.nextPosition = nextPosition;
  }

  /** Records a change of a part of the state. It takes effect when the decision is applied. */
  <C> void change(StatePart<C> part, C change) {
    changes.add(new Change<>(part, change));
  }

  /**
   * Adds definitions, which the rest of this decision can already use. Call it before the first
   * draft is created.
   */
  void define(DefinitionTable table, Map<DefinitionTable.Key, DefinitionTable.Use> added) {
    added.values().forEach(use -> change(table, use));
    context =
        context.with(
            (workflow, version) ->
                added.getOrDefault(
                    new DefinitionTable.Key(workflow, version), table.get(workflow, version)));
  }

  /** Reserves a position at the end of the ready queue. */
  long takePosition() {
    return nextPosition++;
  }

  long nextPosition() {
    return nextPosition;
  }

  void rejected(Outcome.Reason reason, String message) {
    outcome = new Outcome.Rejection(reason, message);
  }

  /**
   * Creates a mutable copy of an instance. It replaces the instance when the decision is applied.
   */
  InstanceDraft draft(InstanceState instance) {
    InstanceDraft draft = new InstanceDraft(this, instance);
    drafts.add(draft);
    return draft;
  }

  /** Opens a nested instance that has ended. It is added to the state with the decision. */
  InstanceDraft reopen(InstanceState instance) {
    InstanceDraft draft = new InstanceDraft(this, instance, null);
    drafts.add(draft);
    return draft;
  }

  /** Returns the copy of an instance that this decision already has, or else creates one. */
  InstanceDraft draftOnce(InstanceState instance) {
    return drafts.stream()
        .filter(draft -> draft.id().equals(instance.header.id()))
        .findFirst()
        .orElseGet(() -> draft(instance));
  }

  /** Creates an instance. It is added to the state when the decision is applied. */
  InstanceDraft draft(InstanceHeader header) {
    InstanceDraft draft = new InstanceDraft(this, header);
    drafts.add(draft);
    return draft;
  }
}

package io.distric.workflow;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.protocol.Assignment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Applies decisions to the state and collects the results of an entry. Never fails. Used for one
 * entry.
 */
final class DecisionApplier {

  private final EngineState state;
  private final List<Outcome> outcomes = new ArrayList<>();
  private final List<Event> events = new ArrayList<>();
  private final List<Assignment> assignments = new ArrayList<>();
  private final List<UUID> cancellations = new ArrayList<>();
  private final List<InstanceRecord> finished = new ArrayList<>();

  DecisionApplier(EngineState state) {
    this.state = state;
  }

  /** Returns the number of events so far, which is the ordinal of the next event. */
  int events() {
    return events.size();
  }

  void outcome(Outcome outcome) {
    outcomes.add(outcome);
  }

  void apply(Decision decision) {
    events.addAll(decision.events);
    cancellations.addAll(decision.cancellations);
    decision.accepted.forEach(state.dedup::add);
    if (decision.planned != null) {
      state.planned.add(decision.planned);
    }
    if (decision.value != null) {
      state.values.set(decision.value.key(), decision.value.value());
    }
    if (decision.source != null) {
      state.sources.add(decision.source, state.now);
    }
    if (decision.assignment != null) {
      assignments.add(decision.assignment);
    }
    decision.drafts.forEach(this::apply);
    state.nextPosition = Math.max(state.nextPosition, decision.nextPosition());
  }

  Applied result(long index, int[] slotsUsed) {
    return new Applied(index, outcomes, events, assignments, cancellations, finished, slotsUsed);
  }

  private void apply(InstanceDraft draft) {
    InstanceRecord record = draft.finished;
    // An instance of an unusable workflow has failed at its start, and was never in the state.
    if (record != null && draft.plan.isUnusable()) {
      state.nextSequence = Math.max(state.nextSequence, draft.header.sequence + 1);
      finished.add(record);
      return;
    }
    if (draft.before == null) {
      open(draft.header);
    } else {
      // A retry moves the instance back from the dead letters. Its definitions stay in use.
      var _ = state.deadLetters.remove(draft.id());
    }
    if (record != null) {
      finished.add(record);
    }
    if (draft.isGone()) {
      state.remove(draft.header);
      if (record != null && isDeadLetter(record, draft.header)) {
        state.keepFailed(draft.toState());
      }
    } else {
      state.put(draft.toState());
    }
    applyTasks(draft);
  }

  /**
   * Returns whether an operator can retry a failed instance. Nested ones run again with the outer
   * one.
   */
  private boolean isDeadLetter(InstanceRecord record, InstanceHeader header) {
    return state.has(EngineFeature.DEAD_LETTERS)
        && record.status() == Status.FAILED
        && header.nesting == null;
  }

  private void open(InstanceHeader instance) {
    state.definitions.opened(instance, state.index);
    state.nextSequence = Math.max(state.nextSequence, instance.sequence + 1);
  }

  @SuppressWarnings("ReferenceEquality") // task states are immutable: a change replaces the object
  private void applyTasks(InstanceDraft draft) {
    List<Integer> ready = new ArrayList<>(0);
    for (int ordinal = 0; ordinal < draft.tasks.length; ordinal++) {
      TaskState from = draft.before == null ? null : draft.before.tasks[ordinal];
      TaskState to = draft.tasks[ordinal];
      if (from == to) {
        continue;
      }
      state.removeTask(draft.header, ordinal, from);
      if (to != null && to.stage() == TaskState.Stage.READY) {
        ready.add(ordinal);
      } else {
        state.addTask(draft.header, ordinal, to);
      }
    }
    // The queue expects tasks in the order of their positions, which can differ from the ordinals.
    ready.sort(Comparator.comparingLong(ordinal -> draft.task(ordinal).mark()));
    for (int ordinal : ready) {
      state.addTask(draft.header, ordinal, draft.tasks[ordinal]);
    }
  }
}

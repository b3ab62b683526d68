package io.distric.workflow;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Changes, copies and restores the open instances, together with everything that is computed from
 * them: timers, indexes, the ready queue and the running tasks. Confined to the apply thread.
 */
final class OpenInstances implements StatePart<OpenInstances.Change> {

  private final EngineState state;

  /** The next state of an instance. */
  sealed interface Change permits InstanceDraft, Moved {}

  /** An instance has got another version of its workflow. */
  record Moved(InstanceState before, InstanceState after) implements Change {}

  OpenInstances(EngineState state) {
    this.state = state;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.INSTANCES;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case InstanceDraft draft -> store(draft);
      case Moved moved -> replace(moved.before, moved.after);
    }
  }

  private void store(InstanceDraft draft) {
    InstanceRecord record = draft.finished;
    // An instance of an unusable workflow has failed at its start, and was never in the state.
    if (record != null && draft.plan.isUnusable()) {
      state.nextSequence = Math.max(state.nextSequence, draft.header.sequence + 1);
      return;
    }
    if (draft.before == null) {
      open(draft.header);
    } else {
      // A retry moves the instance back from the dead letters. Its definitions stay in use.
      var _ = state.deadLetters.remove(draft.id());
    }
    if (draft.isGone()) {
      state.remove(draft.header);
      if (record != null && isDeadLetter(record, draft.header)) {
        state.deadLetters.add(draft.toState());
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

  private void replace(InstanceState old, InstanceState moved) {
    for (int i = 0; i < old.tasks.length; i++) {
      state.removeTask(old.header, i, old.tasks[i]);
    }
    state.definitions.opened(moved.header, state.index);
    state.remove(old.header);
    state.put(moved);
    state.addTasks(moved);
  }

  @Override
  public Copy copy() {
    return Copy.of(state.instances);
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    InstanceState instance = snapshot.instance();
    // 0: the snapshot already contains the last use of each definition.
    state.definitions.opened(instance.header, 0);
    state.put(instance);
    state.addTasks(instance);
  }
}

package io.distric.workflow.state;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.steps.TaskState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes, copies and restores the open instances, together with everything that is computed from
 * them: timers, indexes, the ready queue and the running tasks. Confined to the apply thread.
 */
public final class OpenInstances implements StatePart<OpenInstances.Change> {

  private final EngineState state;

  /** The next state of an instance. */
  sealed interface Change {}

  /**
   * An instance has started, continued or ended.
   *
   * @param before null if the instance is new
   * @param finished its record for the history, or null while it is open
   * @param isGone whether it leaves the open instances
   */
  public record Updated(
      @Nullable InstanceState before,
      InstanceState after,
      @Nullable InstanceRecord finished,
      boolean isGone)
      implements Change {}

  /** An instance has got another version of its workflow. */
  public record Moved(InstanceState before, InstanceState after) implements Change {}

  /** An instance has got another input, start time or mark of a pause. Its tasks are the same. */
  public record Rescheduled(InstanceState before, InstanceState after) implements Change {}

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
      case Updated updated -> store(updated);
      case Rescheduled rescheduled -> state.put(rescheduled.after);
      case Moved moved -> replace(moved.before, moved.after);
    }
  }

  private void store(Updated update) {
    InstanceHeader header = update.after.header;
    InstanceRecord record = update.finished;
    // An instance of an unusable workflow has failed at its start, and was never in the state.
    if (record != null && header.plan.isUnusable()) {
      state.nextSequence = Math.max(state.nextSequence, header.sequence + 1);
      return;
    }
    if (update.before == null) {
      open(header);
    } else {
      // A retry moves the instance back from the dead letters. Its definitions stay in use.
      var _ = state.deadLetters.remove(header.id());
    }
    if (update.isGone) {
      state.remove(header);
      // Its last decision can have used a signal, or have added a stopped run.
      state.unusedSignals.leave(update.after);
      state.usedKeys.ended(update.after, state.now);
      if (record != null && isDeadLetter(record, header)) {
        state.deadLetters.add(update.after);
      }
    } else {
      state.put(update.after);
    }
    applyTasks(update.before, update.after);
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

  private void applyTasks(@Nullable InstanceState before, InstanceState after) {
    List<Integer> ready = new ArrayList<>(0);
    after.tasks.forEachChanged(
        before == null ? null : before.tasks,
        ordinal -> {
          state.removeTask(
              after.header, ordinal, before == null ? null : before.tasks.get(ordinal));
          TaskState to = after.tasks.get(ordinal);
          if (to != null && to.stage() == TaskState.Stage.READY) {
            ready.add(ordinal);
          } else {
            state.addTask(after.header, ordinal, to);
          }
        });
    // The queue expects tasks in the order of their positions, which can differ from the ordinals.
    if (ready.size() > 1) {
      ready.sort(
          Comparator.comparingLong(
              ordinal -> Objects.requireNonNull(after.tasks.get(ordinal)).mark()));
    }
    for (int ordinal : ready) {
      state.addTask(after.header, ordinal, after.tasks.get(ordinal));
    }
  }

  private void replace(InstanceState old, InstanceState moved) {
    for (int i = 0; i < old.tasks.size(); i++) {
      state.removeTask(old.header, i, old.tasks.get(i));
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
    add(snapshot.instance());
    state.waiting.makeRoom();
  }

  /** Adds an instance of a snapshot. {@link RestoredInstances} fills the same indexes. */
  void add(InstanceState instance) {
    // 0: the snapshot already contains the last use of each definition.
    state.definitions.opened(instance.header, 0);
    state.put(instance);
    state.addTasks(instance);
  }
}

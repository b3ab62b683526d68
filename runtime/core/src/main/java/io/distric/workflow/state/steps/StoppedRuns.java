package io.distric.workflow.state.steps;

import io.distric.api.Event;
import io.distric.workflow.state.collections.ChunkedList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nested instances of one step that a retry can continue. Immutable.
 *
 * @param byNumber the instances by the number of their element, round or run
 * @param failedUndos number of instances with a failed undo
 * @param nextUndo number of the instance whose undo a retry repeats next, or -1. Lower numbers
 *     follow
 * @param lastAwaiting highest number of an instance that {@link StoppedRun#awaitsUndo}, or -1
 * @param bytes estimated memory
 * @param holders the instances that hold signals, at any depth, in the order of their numbers
 */
public record StoppedRuns(
    ChunkedList<StoppedRun> byNumber,
    int failedUndos,
    int nextUndo,
    int lastAwaiting,
    long bytes,
    List<StoppedRun> holders) {

  static final StoppedRuns NONE = new StoppedRuns(ChunkedList.empty(), 0, -1, -1, 0, List.of());

  /** Creates the instances from a list by number, with null for numbers without one. */
  public static StoppedRuns of(List<@Nullable StoppedRun> runs) {
    int failedUndos = 0;
    long bytes = 0;
    for (StoppedRun run : runs) {
      failedUndos += hasFailedUndo(run) ? 1 : 0;
      bytes += run == null ? 0 : run.bytes();
    }
    ChunkedList<StoppedRun> all = ChunkedList.of(runs);
    return new StoppedRuns(
        all, failedUndos, -1, lastAwaiting(all, all.size() - 1), bytes, holders(all));
  }

  private static List<StoppedRun> holders(ChunkedList<StoppedRun> all) {
    List<StoppedRun> holders = new ArrayList<>(0);
    all.forEach(run -> holders.addAll(run.holders()));
    return List.copyOf(holders);
  }

  /** Returns the stopped instances in a step that hold signals. */
  public static List<StoppedRun> holdersIn(@Nullable TaskState task) {
    NestedRuns runs = NestedRuns.of(task);
    return runs == null ? List.of() : runs.stopped().holders;
  }

  public @Nullable StoppedRun get(int number) {
    return byNumber.get(number);
  }

  /** Returns a copy with an instance; null removes the one with this number. */
  public StoppedRuns with(int number, @Nullable StoppedRun run) {
    StoppedRun old = get(number);
    if (old == null && run == null) {
      return this;
    }
    ChunkedList<StoppedRun> all = byNumber.with(number, run);
    boolean awaits = run != null && run.awaitsUndo();
    return new StoppedRuns(
        all,
        failedUndos + (hasFailedUndo(run) ? 1 : 0) - (hasFailedUndo(old) ? 1 : 0),
        nextUndo,
        lastAwaiting(all, awaits ? Math.max(number, lastAwaiting) : lastAwaiting),
        bytes + (run == null ? 0 : run.bytes()) - (old == null ? 0 : old.bytes()),
        holdsSignals(old) || holdsSignals(run) ? holders(all) : holders);
  }

  /** Returns a copy in which the failed undos below a number are still to be repeated. */
  public StoppedRuns repeatingBelow(int number) {
    int next = Math.min(number, byNumber.size()) - 1;
    while (next >= 0 && !hasFailedUndo(get(next))) {
      next--;
    }
    return new StoppedRuns(byNumber, failedUndos, next, lastAwaiting, bytes, holders);
  }

  /** Returns the failed undo with the lowest number, or null. */
  public Event.@Nullable Failure undoFailure() {
    for (int i = 0; failedUndos > 0 && i < byNumber.size(); i++) {
      StoppedRun run = get(i);
      if (run != null && run.undoFailure() != null) {
        return run.undoFailure();
      }
    }
    return null;
  }

  /** Returns whether one of the instances had an effect that was not undone. */
  public boolean haveEffects() {
    for (int i = 0; i < byNumber.size(); i++) {
      StoppedRun run = get(i);
      if (run != null && run.hasEffects()) {
        return true;
      }
    }
    return false;
  }

  private static int lastAwaiting(ChunkedList<StoppedRun> all, int highest) {
    for (int number = highest; number >= 0; number--) {
      StoppedRun run = all.get(number);
      if (run != null && run.awaitsUndo()) {
        return number;
      }
    }
    return -1;
  }

  private static boolean holdsSignals(@Nullable StoppedRun run) {
    return run != null && run.holdsSignals();
  }

  private static boolean hasFailedUndo(@Nullable StoppedRun run) {
    return run != null && run.undoFailure() != null;
  }
}

package io.distric.workflow.state.effects;

import io.distric.workflow.state.collections.SortedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The {@link EndedRun}s of an instance, one for each place. A change takes logarithmic time.
 * Immutable.
 */
public final class EndedRuns {

  static final EndedRuns NONE = new EndedRuns();

  private final SortedTree<String, EndedRun> byPlace;

  // The keys of these are the orders.
  private final SortedTree<Integer, EndedRun> all;
  private final SortedTree<Integer, EndedRun> pending;
  private final SortedTree<Integer, EndedRun> repeated;

  private final EffectCounts counts;
  private final StartIndex starts;
  private final long bytes;
  private final long keyBytes;

  private EndedRuns() {
    byPlace = new SortedTree<>();
    all = new SortedTree<>();
    pending = all;
    repeated = all;
    counts = EffectCounts.NONE;
    starts = StartIndex.NONE;
    bytes = 0;
    keyBytes = 0;
  }

  /** Copies runs, and adds one to them, or with the sign -1 removes it. */
  private EndedRuns(EndedRuns runs, int sign, EndedRun run) {
    EffectCounts own = run.counts();
    EndedRun value = sign > 0 ? run : null;
    byPlace = runs.byPlace.with(run.place().key(), value);
    all = runs.all.with(run.order(), value);
    pending = runs.pending.with(run.order(), own.pending() + own.repeated() > 0 ? value : null);
    repeated = runs.repeated.with(run.order(), own.repeated() > 0 ? value : null);
    counts = runs.counts.plus(sign, own);
    starts = own.needed() == 0 ? runs.starts : runs.starts.plus(sign, StartIndex.of(run.record()));
    bytes = runs.bytes + sign * run.bytes();
    keyBytes = runs.keyBytes + sign * run.record().keyBytes();
  }

  public @Nullable EndedRun get(RunPlace place) {
    return byPlace.get(place.key());
  }

  /** Returns a copy in which a run replaces the one at its place. */
  public EndedRuns with(EndedRun run) {
    EndedRun old = get(run.place());
    return new EndedRuns(old == null ? this : new EndedRuns(this, -1, old), 1, run);
  }

  EndedRuns without(EndedRun run) {
    return new EndedRuns(this, -1, run);
  }

  /** Returns a copy with changed runs, which keep their places. */
  public EndedRuns map(UnaryOperator<EndedRun> change) {
    EndedRuns changed = this;
    for (EndedRun run : list()) {
      EndedRun next = change.apply(run);
      changed = next.equals(run) ? changed : changed.with(next);
    }
    return changed;
  }

  /** Returns the runs in the order of their ends. */
  public List<EndedRun> list() {
    List<EndedRun> list = new ArrayList<>();
    var _ = all.allMatch(list::add);
    return list;
  }

  /** Tests the runs in the order of their ends, up to the first one that fails. */
  public boolean allMatch(Predicate<EndedRun> test) {
    return all.allMatch(test);
  }

  /**
   * Returns the last run that has to be undone, or null.
   *
   * @param compensates whether the outer instance compensates. If not, only the unfinished
   *     compensations that a retry continues count
   * @param steps the steps that its compensation includes
   */
  public @Nullable EndedRun lastToUndo(boolean compensates, Predicate<String> steps) {
    return compensates
        ? pending.findLast(run -> steps.test(run.place().step()) || run.counts().repeated() > 0)
        : repeated.last();
  }

  /** Returns their number, with those inside them. */
  public int runs() {
    return counts.runs();
  }

  EffectCounts counts() {
    return counts;
  }

  StartIndex starts() {
    return starts;
  }

  long bytes() {
    return bytes;
  }

  long keyBytes() {
    return keyBytes;
  }
}

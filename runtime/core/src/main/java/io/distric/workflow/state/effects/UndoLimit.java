package io.distric.workflow.state.effects;

import java.util.List;

/**
 * Limits the compensation of one instance to some steps. The instance then stays failed, and a
 * retry runs these steps again. Immutable.
 *
 * @param point why the other effects stay, as a part of a sentence
 * @param steps ids of the tasks, loops, blocks and children that are undone
 * @param continued ids of the loops and children that are undone in part. A retry continues them
 * @param isForDoubt whether the limit ends when the doubt about a contested effect is settled
 */
public record UndoLimit(
    String point, List<String> steps, List<String> continued, boolean isForDoubt) {
  public UndoLimit {
    steps = List.copyOf(steps);
    continued = List.copyOf(continued);
  }

  /** Creates a limit that no answer of a receiver ends. */
  public UndoLimit(String point, List<String> steps) {
    this(point, steps, List.of(), false);
  }

  /** Returns whether nothing is undone. */
  public boolean isEmpty() {
    return steps.isEmpty() && continued.isEmpty();
  }
}

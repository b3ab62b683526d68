package io.distric.workflow.state.effects;

import java.util.List;

/**
 * Limits the compensation of one instance to some steps. The instance then stays failed, and a
 * retry runs these steps again. Immutable.
 *
 * @param point why the other effects stay, as a part of a sentence
 * @param steps ids of the tasks, loops, blocks and children that are undone
 */
public record UndoLimit(String point, List<String> steps) {
  public UndoLimit {
    steps = List.copyOf(steps);
  }
}

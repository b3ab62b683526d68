package io.distric.dsl.editor;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Proposes edits that add something near a position, the most probable one first. A proposal can be
 * wrong, so the caller checks its result.
 */
interface Insertions {

  /** Adds {@code name: value} to the options of the step, action or schedule. */
  Stream<Edit> option(String option);

  /** Adds a clause, such as {@code priority 10}, to the declaration. */
  Stream<Edit> clause(String word, String value);

  /** Adds {@code undo {}} to the task. */
  Stream<Edit> emptyUndo();

  Stream<Edit> comment(String comment);

  /** Returns the text between the braces of a map; empty for another value. */
  static Optional<String> members(String value) {
    return value.startsWith("{")
        ? Optional.of(value.substring(1, value.length() - 1).strip())
        : Optional.empty();
  }
}

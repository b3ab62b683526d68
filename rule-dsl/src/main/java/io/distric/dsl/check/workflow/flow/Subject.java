package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that has exactly one of a few outcomes in each instance: a step, a field of its result,
 * or an optional input.
 */
final class Subject {

  /** Null for an input. */
  final @Nullable FlowStep step;

  /** The names by which expressions read it, such as {@code ok}, {@code result}, {@code value}. */
  final List<String> path;

  /** Their numbers follow each other. */
  final List<Outcome> outcomes = new ArrayList<>();

  Subject(@Nullable FlowStep step, List<String> path) {
    this.step = step;
    this.path = List.copyOf(path);
  }

  boolean isStep() {
    return path.size() == 1;
  }

  int firstNumber() {
    return outcomes.getFirst().number();
  }

  int endNumber() {
    return firstNumber() + outcomes.size();
  }

  /** Returns whether a path reads this subject, or a part of it. */
  boolean contains(Expr.Path read) {
    return read.segments().size() >= path.size() && overlaps(read, path);
  }

  /** Returns whether a path reads some names, a part of their value, or an object around them. */
  static boolean overlaps(Expr.Path read, List<String> names) {
    for (int i = 0; i < Math.min(read.segments().size(), names.size()); i++) {
      if (!(read.segments().get(i) instanceof Expr.Segment.Name(var name)
          && name.equals(names.get(i)))) {
        return false;
      }
    }
    return true;
  }

  String name() {
    return String.join(".", path);
  }
}

package io.distric.workflow.ledger;

import io.distric.workflow.ledger.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A step with the steps around it, such as {@code main/foreach1:a/repeat2:1/effect3}.
 *
 * @param parts the outermost workflow first
 */
record Place(String text, List<Part> parts) {

  /**
   * A step on the way to a place.
   *
   * @param label the element or the number of the round; empty for other steps
   */
  record Part(Step step, String label) {}

  static Place of(String text, Catalog catalog) {
    List<Part> parts = new ArrayList<>();
    for (String part : text.split("/", -1)) {
      String[] words = part.split(":", -1);
      parts.add(new Part(catalog.step(words[0]), words.length > 1 ? words[1] : ""));
    }
    return new Place(text, parts);
  }

  Step step() {
    return parts.getLast().step;
  }

  /** Returns the place of another step in the same list of steps. */
  String beside(Step other) {
    return text.substring(0, text.lastIndexOf('/') + 1) + other.id;
  }

  boolean isIn(String outer) {
    return text.startsWith(outer + "/");
  }

  boolean isInListOfLookup() {
    return parts.stream().anyMatch(it -> it.step.kind == Kind.FOREACH && it.step.source != null);
  }

  /** Returns whether this task waits for another one, also across loops and child workflows. */
  boolean isBehind(Place other) {
    int fork = fork(other);
    if (fork < 0 || step().inOnFailure || other.step().inOnFailure) {
      return false;
    }
    Part own = parts.get(fork);
    Part others = other.parts.get(fork);
    return own.step.equals(others.step)
        ? own.step.kind == Kind.REPEAT
            && Integer.parseInt(own.label) > Integer.parseInt(others.label)
        : own.step.follows(others.step);
  }

  /** Also counts the same place, and other elements of a list that is processed in sequence. */
  boolean mayBeBehind(Place other) {
    int fork = fork(other);
    if (fork < 0 || isBehind(other)) {
      return true;
    }
    Step step = parts.get(fork).step;
    return step.equals(other.parts.get(fork).step) && step.kind == Kind.FOREACH && step.count == 1;
  }

  /** Returns the index of the first part that differs, or -1 for the same place. */
  int fork(Place other) {
    for (int i = 0; i < Math.min(parts.size(), other.parts.size()); i++) {
      if (!parts.get(i).equals(other.parts.get(i))) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Returns whether the step at an index cannot end well without this task.
   *
   * @param replaced the steps that an operator has skipped or has given a result
   */
  boolean isNeededBy(int index, Set<String> replaced) {
    for (Part part : parts.subList(index, parts.size() - 1)) {
      Step step = part.step;
      boolean varies = step.source != null && !part.label.equals("1");
      if (step.optional
          || step.mayFinish
          || step.kind == Kind.BLOCK
          || varies
          || replaced.contains(step.id)) {
        return false;
      }
    }
    // Behind a point of no return, an operator can skip a task whose possible effect was undone.
    return !(parts.getFirst().step.ordered && replaced.contains(step().id));
  }
}

package io.distric.dsl.check.workflow.paths;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A set of runs of a workflow, such as those that reach a step. It is a reduced binary decision
 * diagram over the choices that a run makes, so an empty set is recognized at once.
 *
 * @param node the root of the diagram
 */
record Runs(Choices choices, int node) {

  private static final int NONE = 0;
  private static final int ALL = 1;

  Runs and(Runs other) {
    return new Runs(choices, choices.select(node, other.node, NONE));
  }

  Runs or(Runs other) {
    return new Runs(choices, choices.select(node, ALL, other.node));
  }

  Runs without(Runs other) {
    return new Runs(choices, choices.select(other.node, NONE, node));
  }

  Runs others() {
    return choices.all().without(this);
  }

  /** Returns the runs of this set that make a new, independent choice. */
  Runs some() {
    return and(choices.next());
  }

  boolean isEmpty() {
    return node == NONE;
  }

  boolean overlaps(Runs other) {
    return !and(other).isEmpty();
  }

  /** Confined to one thread. Stores the nodes of all sets of one workflow. */
  static final class Choices {

    /** Limits the time and the memory. */
    private static final int OPERATIONS_MAX = 300_000;

    /** Limits the stack. */
    private static final int DEPTH_MAX = 1500;

    /** Number of the choices that spell the number of a {@link #stop}. */
    private static final int STOP_BITS = 10;

    private final List<Node> nodes =
        new ArrayList<>(List.of(new Node(0, NONE, NONE), new Node(0, ALL, ALL)));
    private final Map<Node, Integer> numbers = new HashMap<>();
    private final Map<Selection, Integer> results = new HashMap<>();
    private int count;
    private int stops;
    private int depth;

    /** Later choices are nearer to the root, so a further step adds few nodes. */
    private record Node(int choice, int yes, int no) {}

    private record Selection(int test, int yes, int no) {}

    Runs all() {
      return new Runs(this, ALL);
    }

    Runs none() {
      return new Runs(this, NONE);
    }

    /**
     * Returns new runs that overlap with no earlier result of this method; empty after about 1000
     * calls. Their choices are at the root, so a diagram has one small part for each stop.
     */
    Optional<Runs> stop() {
      if (++stops >= 1 << STOP_BITS) {
        return Optional.empty();
      }
      int node = ALL;
      for (int bit = 0; bit < STOP_BITS; bit++) {
        int choice = Integer.MAX_VALUE - STOP_BITS + bit;
        node =
            numberOf(
                ((stops >> bit) & 1) == 1
                    ? new Node(choice, node, NONE)
                    : new Node(choice, NONE, node));
      }
      return Optional.of(new Runs(this, node));
    }

    private Runs next() {
      return new Runs(this, numberOf(new Node(++count, ALL, NONE)));
    }

    /** Returns the runs of {@code yes} that are in {@code test}, and the others of {@code no}. */
    private int select(int test, int yes, int no) {
      if (test == NONE || yes == no) {
        return no;
      }
      if (test == ALL) {
        return yes;
      }
      if (test == yes || test == no) {
        return test == yes ? select(test, ALL, no) : select(test, yes, NONE);
      }
      if (yes == ALL && no == NONE) {
        return test;
      }
      Selection selection = new Selection(test, yes, no);
      Integer result = results.get(selection);
      if (result == null) {
        result = split(test, yes, no);
        results.put(selection, result);
      }
      return result;
    }

    private int split(int test, int yes, int no) {
      if (++depth > DEPTH_MAX || results.size() > OPERATIONS_MAX) {
        throw new TooManyException();
      }
      int top =
          Math.max(nodes.get(test).choice, Math.max(nodes.get(yes).choice, nodes.get(no).choice));
      int with = select(given(test, top, true), given(yes, top, true), given(no, top, true));
      int without = select(given(test, top, false), given(yes, top, false), given(no, top, false));
      depth--;
      return with == without ? with : numberOf(new Node(top, with, without));
    }

    private int given(int number, int choice, boolean isMade) {
      Node node = nodes.get(number);
      if (node.choice != choice) {
        return number;
      }
      return isMade ? node.yes : node.no;
    }

    private int numberOf(Node node) {
      Integer known = numbers.putIfAbsent(node, nodes.size());
      if (known != null) {
        return known;
      }
      nodes.add(node);
      return nodes.size() - 1;
    }
  }

  /** A workflow has too many different paths to follow them all. */
  static final class TooManyException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private TooManyException() {
      super(null, null, false, false);
    }
  }
}

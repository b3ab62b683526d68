package io.distric.dsl.check.workflow.flow;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Confined to one thread. Searches once for choices that pass a list of checks. After a failed
 * check, it changes the latest choice that caused the failure (conflict-directed backjumping).
 */
final class Backtracking {

  /** The result of a search. */
  enum Result {
    FOUND,
    IMPOSSIBLE,
    /** Nothing was found, but a failed check was an approximation. */
    UNKNOWN,
    LIMIT_REACHED
  }

  /** A bit in a set of causes. The other bits are the numbers of choices, from 1. */
  private static final int APPROXIMATED = 0;

  private final List<Choice> choices = new ArrayList<>();
  private final Map<Object, Choice> byKey = new HashMap<>();
  private final BitSet causes = new BitSet();
  private int position;
  private int work;
  private boolean rejected;

  private static final class Choice {
    private final Object key;
    private final List<?> options;
    private final int number;
    private final int firstCheck;
    private final BitSet causes = new BitSet();
    private int taken;

    Choice(Object key, List<?> options, int number, int firstCheck) {
      this.key = key;
      this.options = options;
      this.number = number;
      this.firstCheck = firstCheck;
    }
  }

  Result solve(List<BooleanSupplier> checks, int workMax) {
    while (position < checks.size()) {
      if (++work > workMax) {
        return Result.LIMIT_REACHED;
      }
      causes.clear();
      rejected = false;
      if (checks.get(position).getAsBoolean() && !rejected) {
        position++;
      } else if (!changeLatestCause()) {
        return causes.get(APPROXIMATED) ? Result.UNKNOWN : Result.IMPOSSIBLE;
      }
    }
    return Result.FOUND;
  }

  private boolean changeLatestCause() {
    while (causes.length() > 1) {
      while (choices.size() >= causes.length()) {
        byKey.remove(choices.removeLast().key);
      }
      Choice latest = choices.getLast();
      causes.clear(latest.number);
      latest.causes.or(causes);
      if (++latest.taken < latest.options.size()) {
        position = latest.firstCheck;
        return true;
      }
      causes.or(latest.causes);
    }
    return false;
  }

  /** Returns the current choice for a key. A key must always have the same options. */
  <T> T choose(Object key, List<T> options) {
    work++;
    Choice choice = byKey.get(key);
    if (choice == null) {
      choice = new Choice(key, options, choices.size() + 1, position);
      choices.add(choice);
      byKey.put(key, choice);
    }
    causes.set(choice.number);
    return options.get(choice.taken);
  }

  /** Notes that a failure of the current check proves nothing. */
  void approximate() {
    causes.set(APPROXIMATED);
  }

  /** Fails the current check, whatever it returns. */
  void reject() {
    rejected = true;
  }

  /** Returns the number of checks and of choices that they have read. */
  int work() {
    return work;
  }

  List<?> taken() {
    return choices.stream().map(it -> it.options.get(it.taken)).toList();
  }
}

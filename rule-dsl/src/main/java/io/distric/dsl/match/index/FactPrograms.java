package io.distric.dsl.match.index;

import io.distric.dsl.match.message.MessageSlots;

/**
 * Checks rows with choices by their facts (see {@link FactIndex}). A row is a program of steps.
 * Each step tests {@code (a and b) or c or d} for four facts, and has a successor for both results.
 *
 * <p>All rows take one step in each round. The loop has no branch that depends on a fact, because
 * the processor could not predict it. Immutable.
 *
 * @param steps for each step its four facts, then its successors if it fails and if it holds. A
 *     successor is the position of a step, {@link #FAILED}, or the complement of a position in
 *     {@code results}
 * @param results the number of a rule that matches, or the complement of the position of further
 *     conditions
 * @param starts for each hook the first step of its row
 * @param unhooked the first steps of the rows that are checked for every message
 */
record FactPrograms(int[] steps, int[] results, int[] starts, int[] unhooked) {

  static final int FAILED = 0;
  static final int STRIDE = 6;

  /**
   * Runs the programs.
   *
   * @param hooks number of true hooks in {@link IndexScratch#found}
   */
  void run(int hooks, MessageSlots slots, IndexScratch scratch, RuleIndex index) {
    int[] open = scratch.found;
    for (int i = 0; i < hooks; i++) {
      open[i] = starts[open[i]];
    }
    System.arraycopy(unhooked, 0, open, hooks, unhooked.length);
    int[] passed = scratch.passed;
    int count = passed(open, hooks + unhooked.length, scratch.facts, passed);
    for (int i = 0; i < count; i++) {
      int result = results[~passed[i]];
      if (result >= 0) {
        scratch.candidates.add(result);
      } else {
        index.verify(~result, slots, scratch);
      }
    }
  }

  /** Runs rounds until all programs have ended. Returns the number of those that have passed. */
  private int passed(int[] open, int first, long[] facts, int[] passed) {
    int count = 0;
    int left = first;
    while (left > 0) {
      int end = left;
      left = 0;
      for (int i = 0; i < end; i++) {
        open[i] = successor(open[i], facts);
      }
      for (int i = 0; i < end; i++) {
        int next = open[i];
        open[left] = next;
        left += -next >>> 31;
        passed[count] = next;
        count += next >>> 31;
      }
    }
    return count;
  }

  private int successor(int at, long[] facts) {
    int a = steps[at];
    int b = steps[at + 1];
    int c = steps[at + 2];
    int d = steps[at + 3];
    long holds =
        (facts[a >>> 6] >>> a & facts[b >>> 6] >>> b) | facts[c >>> 6] >>> c | facts[d >>> 6] >>> d;
    return steps[at + 4 + (int) (holds & 1)];
  }
}

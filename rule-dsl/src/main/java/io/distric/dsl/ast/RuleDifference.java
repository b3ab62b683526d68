package io.distric.dsl.ast;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * The rules in which two lists can differ. Rules that are in neither result are the same in both
 * lists, so callers can skip them.
 *
 * <p>Rules are compared by identity. For two {@link RulesById}, the results have no rule in common.
 * For other lists, they are the parts between the common beginning and the common end, and can have
 * rules in common.
 *
 * @param before rules of the first list: the changed and removed ones, and possibly others
 * @param after rules of the second list: the changed and new ones, and possibly others
 */
public record RuleDifference(List<Rule> before, List<Rule> after) {

  public RuleDifference {
    before = List.copyOf(before);
    after = List.copyOf(after);
  }

  /**
   * Compares two lists. For two {@link RulesById}, only the chunks that they do not share are
   * compared. For other lists, identical rules at the beginning and at the end are skipped.
   */
  public static RuleDifference between(List<Rule> before, List<Rule> after) {
    if (before instanceof RulesById one && after instanceof RulesById other) {
      return ofChunks(one.chunks(), other.chunks());
    }
    int first = first(before, after);
    int last = last(before, after, first);
    return new RuleDifference(
        before.subList(first, before.size() - last), after.subList(first, after.size() - last));
  }

  private static RuleDifference ofChunks(List<Rule[]> before, List<Rule[]> after) {
    List<Rule> left = rest(before, after);
    List<Rule> right = rest(after, before);
    Set<Rule> inLeft = Collections.newSetFromMap(new IdentityHashMap<>());
    inLeft.addAll(left);
    Set<Rule> inRight = Collections.newSetFromMap(new IdentityHashMap<>());
    inRight.addAll(right);
    // Chunks that are not shared can still have unchanged rules in common.
    left.removeIf(inRight::contains);
    right.removeIf(inLeft::contains);
    return new RuleDifference(left, right);
  }

  /** The rules in chunks that another list does not contain. */
  private static List<Rule> rest(List<Rule[]> chunks, List<Rule[]> others) {
    Set<Rule[]> shared = Collections.newSetFromMap(new IdentityHashMap<>());
    shared.addAll(others);
    List<Rule> rest = new ArrayList<>();
    for (Rule[] chunk : chunks) {
      if (!shared.contains(chunk)) {
        Collections.addAll(rest, chunk);
      }
    }
    return rest;
  }

  /** Number of identical rules at the beginning of two lists. */
  private static int first(List<Rule> left, List<Rule> right) {
    int shorter = Math.min(left.size(), right.size());
    int first = 0;
    while (first < shorter && isSame(left.get(first), right.get(first))) {
      first++;
    }
    return first;
  }

  /** Number of identical rules at the end, after the first ones. */
  private static int last(List<Rule> left, List<Rule> right, int first) {
    int shorter = Math.min(left.size(), right.size()) - first;
    int last = 0;
    while (last < shorter
        && isSame(left.get(left.size() - 1 - last), right.get(right.size() - 1 - last))) {
      last++;
    }
    return last;
  }

  @SuppressWarnings("ReferenceEquality") // compares identity on purpose
  private static boolean isSame(Rule one, Rule other) {
    return one == other;
  }
}

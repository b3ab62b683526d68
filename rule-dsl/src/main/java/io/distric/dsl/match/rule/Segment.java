package io.distric.dsl.match.rule;

import io.distric.dsl.match.index.IndexScratch;
import io.distric.dsl.match.index.RuleIndex;
import io.distric.dsl.match.message.MessageSlots;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Compiled rules in evaluation order, with an index of their conditions. Immutable. */
final class Segment {

  private final CompiledRule[] rules;
  private final RuleIndex index;
  private final SharedValue[] shared;

  /** Slots that conditions read. */
  private final SlotReaders reads = new SlotReaders();

  /** A hash table from ids to rule numbers plus one; 0 is a free entry. */
  private final int[] byId;

  /** {@link CompiledRule#isPlain} of each rule, copied here for locality. */
  private final boolean[] plain;

  private final boolean allPlain;

  Segment(List<PlannedRule> planned) {
    List<PlannedRule> sorted =
        planned.stream().sorted(Comparator.comparing(PlannedRule::compiled)).toList();
    rules = sorted.stream().map(PlannedRule::compiled).toArray(CompiledRule[]::new);
    index =
        RuleIndex.of(
            sorted.stream().map(PlannedRule::condition).toList(),
            (rule, slots) -> rules[rule].matches(slots));
    shared =
        sorted.stream()
            .flatMap(rule -> rule.shared().stream())
            .distinct()
            .toArray(SharedValue[]::new);
    byId = new int[Integer.highestOneBit(rules.length * 2 + 1) * 2];
    plain = new boolean[rules.length];
    boolean all = true;
    for (int i = 0; i < rules.length; i++) {
      rules[i].collectSlots(reads);
      plain[i] = rules[i].isPlain();
      all &= plain[i];
      int at = start(rules[i].id());
      while (byId[at] != 0) {
        at = at + 1 & byId.length - 1;
      }
      byId[at] = i + 1;
    }
    allPlain = all;
  }

  private int start(String id) {
    int hash = id.hashCode() * 0x9e3779b9;
    return (hash ^ hash >>> 15) & byId.length - 1;
  }

  /** Returns the number of a rule, or a negative number if the segment does not have it. */
  int number(String id) {
    for (int at = start(id); byId[at] != 0; at = at + 1 & byId.length - 1) {
      if (rules[byId[at] - 1].id().equals(id)) {
        return byId[at] - 1;
      }
    }
    return -1;
  }

  int size() {
    return rules.length;
  }

  CompiledRule rule(int number) {
    return rules[number];
  }

  /** Finds the rules that match, and leaves them in the scratch memory. */
  void find(MessageSlots slots, IndexScratch scratch) {
    for (SharedValue value : shared) {
      value.compute(slots);
    }
    index.find(slots, scratch);
  }

  RuleIndex index() {
    return index;
  }

  SlotReaders reads() {
    return reads;
  }

  /** Whether all rules are {@link CompiledRule#isPlain plain}. */
  boolean isPlain() {
    return allPlain;
  }

  /** Whether a rule is {@link CompiledRule#isPlain plain}. */
  boolean isPlain(int number) {
    return plain[number];
  }

  /** Adds all rules that match, in their order. */
  void addTo(MatchBuffer found, IndexScratch scratch) {
    scratch.candidates.forEach(number -> found.add(rules[number]));
  }

  /** Returns the number of rules that precede another one in the total order. */
  int before(CompiledRule other) {
    int position = Arrays.binarySearch(rules, other);
    return position < 0 ? ~position : position;
  }
}

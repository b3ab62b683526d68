package io.distric.dsl.check.workflow.flow;

import java.util.BitSet;
import java.util.List;

/**
 * The outcomes that cannot have occurred when an instance is at some point. The set does not say
 * which of the other outcomes occur together. Immutable.
 */
final class Excluded {

  /** No instance gets to the point. */
  static final Excluded NEVER = new Excluded(List.of(), new BitSet(), true);

  /** All outcomes of the workflow, by their numbers. */
  private final List<Outcome> all;

  private final BitSet numbers;
  private final boolean never;

  private Excluded(List<Outcome> all, BitSet numbers, boolean never) {
    this.all = all;
    this.numbers = numbers;
    this.never = never;
  }

  static Excluded nothing(List<Outcome> all) {
    return new Excluded(all, new BitSet(), false);
  }

  boolean isNever() {
    return never;
  }

  boolean allows(Outcome outcome) {
    return !never && !numbers.get(outcome.number());
  }

  /** Adds the fact that an outcome has occurred. */
  Excluded given(Outcome outcome) {
    if (!allows(outcome)) {
      return NEVER;
    }
    BitSet more = (BitSet) numbers.clone();
    more.set(outcome.subject().firstNumber(), outcome.subject().endNumber());
    more.clear(outcome.number());
    return new Excluded(all, more, false);
  }

  /** Adds the fact that an outcome has not occurred. */
  Excluded without(Outcome outcome) {
    BitSet one = new BitSet();
    one.set(outcome.number());
    return and(new Excluded(all, one, outcome.subject().outcomes.size() == 1));
  }

  /** Returns the knowledge at a point where both sets apply. */
  Excluded and(Excluded other) {
    if (never || other.never) {
      return NEVER;
    }
    BitSet own = difference(numbers, other.numbers);
    BitSet added = difference(other.numbers, numbers);
    if (own.isEmpty() || added.isEmpty()) {
      return own.isEmpty() ? other : this;
    }
    // A subject can lose its last outcome only if both sets contribute, so the smaller one is
    // enough.
    BitSet changed = own.cardinality() < added.cardinality() ? own : added;
    BitSet both = (BitSet) numbers.clone();
    both.or(added);
    for (int i = changed.nextSetBit(0); i >= 0; i = changed.nextSetBit(i + 1)) {
      Subject subject = all.get(i).subject();
      if (both.nextClearBit(subject.firstNumber()) >= subject.endNumber()) {
        return NEVER;
      }
    }
    return new Excluded(all, both, false);
  }

  /** Returns the knowledge at a point where at least one of the sets applies. */
  Excluded or(Excluded other) {
    if (never || other.never) {
      return never ? other : this;
    }
    BitSet common = (BitSet) numbers.clone();
    common.and(other.numbers);
    return new Excluded(all, common, false);
  }

  private static BitSet difference(BitSet from, BitSet removed) {
    BitSet rest = (BitSet) from.clone();
    rest.andNot(removed);
    return rest;
  }
}

package io.distric.dsl.match.rule;

import io.distric.dsl.match.index.IndexScratch;
import io.distric.dsl.match.message.MessageSlots;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A layer of a {@link CompiledMatcher}: a segment and the rules in it that were removed or
 * replaced. Immutable.
 *
 * @param dead a bit for each removed or replaced rule, or null if there are none
 * @param deadCount number of removed and replaced rules
 * @param positions for each rule the number of rules in the base that precede it; empty for the
 *     base itself
 * @param planned the rules of the segment, for merging layers; empty for the base
 */
record Layer(
    Segment segment,
    long @Nullable [] dead,
    int deadCount,
    int[] positions,
    List<PlannedRule> planned) {

  static Layer base(List<PlannedRule> planned) {
    return new Layer(new Segment(planned), null, 0, new int[0], List.of());
  }

  /**
   * Creates a layer of changed rules.
   *
   * @param before a layer with some of the same rules, whose positions are reused
   */
  static Layer above(Segment base, List<PlannedRule> planned, @Nullable Layer before) {
    Segment segment = new Segment(planned);
    int[] positions = new int[segment.size()];
    for (int i = 0; i < positions.length; i++) {
      CompiledRule rule = segment.rule(i);
      int known = before == null ? -1 : before.positionOf(rule);
      positions[i] = known >= 0 ? known : base.before(rule);
    }
    return new Layer(segment, null, 0, positions, List.copyOf(planned));
  }

  /**
   * Returns the number of rules in the base that precede a rule of this layer; negative for other
   * rules.
   */
  private int positionOf(CompiledRule rule) {
    int number = segment.number(rule.id());
    return number >= 0 && segment.rule(number).equals(rule) ? positions[number] : -1;
  }

  void find(MessageSlots slots, IndexScratch scratch, int firstRule) {
    scratch.firstRule = firstRule;
    segment.find(slots, scratch);
    if (dead != null) {
      scratch.candidates.remove(dead);
    }
  }

  int size() {
    return segment.size() - deadCount;
  }

  boolean isDead(int rule) {
    return dead != null && (dead[rule >>> 6] >>> rule & 1) != 0;
  }

  /** Returns the rules that were not removed or replaced. */
  Stream<CompiledRule> rules() {
    return IntStream.range(0, segment.size()).filter(it -> !isDead(it)).mapToObj(segment::rule);
  }

  /** Returns the layer without some rules. */
  Layer without(Set<String> ids) {
    BitSet all = dead == null ? new BitSet() : BitSet.valueOf(dead);
    ids.stream().mapToInt(segment::number).filter(rule -> rule >= 0).forEach(all::set);
    if (all.cardinality() == deadCount) {
      return this;
    }
    long[] bits = Arrays.copyOf(all.toLongArray(), segment.size() + 63 >>> 6);
    return new Layer(segment, bits, all.cardinality(), positions, planned);
  }

  /** Returns the rules that were not removed or replaced. Must not be called for the base. */
  List<PlannedRule> living() {
    return dead == null
        ? planned
        : planned.stream().filter(one -> !isDead(segment.number(one.compiled().id()))).toList();
  }
}

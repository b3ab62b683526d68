package io.distric.dsl.match.index;

import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.plan.Choice;
import io.distric.dsl.plan.IndexCondition;
import io.distric.dsl.plan.Literal;
import io.distric.dsl.plan.Literal.Test;
import io.distric.dsl.value.TextFactors;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates how often conditions hold. Values that many rules test are assumed to be frequent in
 * messages too. The estimates and their constants only influence the speed of an index, not its
 * results.
 */
final class Selectivity {

  private record Key(int slot, Value constant) {}

  private final Map<Key, Integer> uses = new HashMap<>();
  private final Map<Integer, Integer> usesOfSlot = new HashMap<>();
  private final Map<Integer, double[]> bounds = new HashMap<>();

  Selectivity(Collection<IndexCondition> conditions) {
    Map<Integer, List<Double>> boundsBySlot = new HashMap<>();
    conditions.forEach(
        condition -> condition.all().forEach(literal -> count(literal, boundsBySlot)));
    boundsBySlot.forEach(
        (slot, all) -> bounds.put(slot, all.stream().mapToDouble(d -> d).sorted().toArray()));
  }

  private void count(Literal literal, Map<Integer, List<Double>> boundsBySlot) {
    for (Value constant : literal.test().constants()) {
      uses.merge(new Key(literal.slot(), constant), 1, Integer::sum);
      usesOfSlot.merge(literal.slot(), 1, Integer::sum);
    }
    if (literal.test() instanceof Test.Range range) {
      List<Double> all = boundsBySlot.computeIfAbsent(literal.slot(), _ -> new ArrayList<>());
      if (range.low() != null) {
        all.add(range.low().doubleValue());
      }
      if (range.high() != null) {
        all.add(range.high().doubleValue());
      }
    }
  }

  /** Estimates the share of the messages with its schema for which a condition holds. */
  double share(IndexCondition condition) {
    double share = share(condition.literals());
    for (Choice choice : condition.choices()) {
      share *= share(choice);
    }
    return share;
  }

  double share(Choice choice) {
    return Math.min(1, choice.alternatives().stream().mapToDouble(this::share).sum());
  }

  private double share(List<Literal> literals) {
    double share = 1;
    for (Literal literal : literals) {
      share *= literal.slot() == SlotTable.SCHEMA ? 1 : share(literal);
    }
    return share;
  }

  /** Estimates the share of messages for which a literal holds. */
  double share(Literal literal) {
    double share =
        switch (literal.test()) {
          case Test.Equal _, Test.In _ -> equal(literal);
          case Test.Range range -> within(literal.slot(), range);
          case Test.Begins(var head) -> shareWith(0.6, head);
          case Test.Ends(var tail) -> shareWith(0.6, tail);
          case Test.Contains(var part) -> Math.min(0.3, shareWith(20, part));
          case Test.Found(_, var factors, var isLinear) when isLinear ->
              Math.min(0.1, factors.map(TextFactors::share).orElse(1.0));
          case Test.Found pattern -> shareOfPattern(ImpliedTest.by(pattern));
          case Test.OneOf oneOf -> shareOfPattern(oneOf);
          case Test.Is _ -> 0.5;
        };
    if (literal.wanted() == Literal.TRUE) {
      return share;
    }
    return Math.max(0.3, 1 - share);
  }

  /** Estimates the share of messages for which a hook leads to a match of its literal. */
  double shareBehind(Literal hook, Literal literal) {
    // The hook of a pattern is only a part of it, so the pattern itself is the better estimate.
    return share(literal.test() instanceof Test.Found ? literal : hook);
  }

  /**
   * Estimates a pattern by its prefix. Its longest substring says little, because many texts can
   * contain it.
   */
  private static double shareOfPattern(Test implied) {
    return switch (implied) {
      case Test.Begins(var head) -> shareWith(0.6, head);
      case Test.OneOf(var factors) when factors.where() != TextFactors.Where.ANYWHERE ->
          Math.min(0.5, factors.texts().stream().mapToDouble(text -> shareWith(0.6, text)).sum());
      default -> 0.5;
    };
  }

  /**
   * Estimates the share of texts that contain a text at one of several positions. Longer texts are
   * less frequent.
   */
  private static double shareWith(double places, String text) {
    return Math.max(0.001, places * Math.pow(0.15, text.length()));
  }

  private double equal(Literal literal) {
    double same = 0;
    for (Value constant : literal.test().constants()) {
      same += uses.getOrDefault(new Key(literal.slot(), constant), 0);
    }
    return Math.min(1, (same + 0.5) / (usesOfSlot.getOrDefault(literal.slot(), 0) + 4));
  }

  private double within(int slot, Test.Range range) {
    double[] all = bounds.getOrDefault(slot, new double[0]);
    int from = range.low() == null ? 0 : position(all, range.low().doubleValue());
    int to = range.high() == null ? all.length : position(all, range.high().doubleValue());
    return Math.min(1, (Math.max(0, to - from) + 1.0) / (all.length + 2));
  }

  private static int position(double[] sorted, double bound) {
    int at = Arrays.binarySearch(sorted, bound);
    return at < 0 ? ~at : at;
  }
}

package io.distric.verticle.evaluate;

import io.distric.dsl.match.Matches;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Counts the matches of each rule, including shadow rules. Confined to the evaluator's context. */
final class RuleCounts {

  private static final int RULES_MAX = 500;

  /** The tag of all rules beyond the limit. */
  private static final String OTHER = "(other)";

  private final MeterRegistry registry;
  private final Map<String, Counter> counters = new HashMap<>();

  RuleCounts(MeterRegistry registry) {
    this.registry = registry;
  }

  void add(Matches matches) {
    for (int i = 0; i < matches.size(); i++) {
      counter(matches.ruleId(i)).increment();
    }
    for (int i = 0; i < matches.shadows(); i++) {
      counter(matches.shadowId(i)).increment();
    }
  }

  private Counter counter(String rule) {
    Counter known = counters.get(rule);
    if (known == null) {
      known = counters.get(OTHER);
    }
    return known == null ? register(rule) : known;
  }

  /** The evaluators share the limit. If they reach it together, each can exceed it by one. */
  private Counter register(String rule) {
    for (Counter counter : registry.find(Metrics.RULE_HITS).counters()) {
      counters.put(Objects.requireNonNull(counter.getId().getTag(Metrics.RULE)), counter);
    }
    return counters.computeIfAbsent(
        counters.containsKey(rule) || counters.size() < RULES_MAX ? rule : OTHER,
        tag -> registry.counter(Metrics.RULE_HITS, Metrics.RULE, tag));
  }
}

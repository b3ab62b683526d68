package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Rule;
import io.distric.dsl.plan.IndexCondition;
import java.util.List;

/**
 * A compiled rule, with the condition by which the rule index finds it.
 *
 * @param compiled the rule's code
 * @param condition holds for every message that the rule matches
 * @param source the rule, to compile it again when layers of a {@link CompiledMatcher} are merged
 * @param shared the computed values that the condition tests
 */
public record PlannedRule(
    CompiledRule compiled, IndexCondition condition, Rule source, List<SharedValue> shared) {
  public PlannedRule {
    shared = List.copyOf(shared);
  }
}

package io.distric.dsl.compile;

import io.distric.dsl.ast.Model;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.CompiledMatcher;

/**
 * The constants and message fields that the generated code of a matcher uses. Immutable.
 *
 * @param environment constants, lists and schemas that the code uses
 * @param slots the numbered message fields that the code reads
 * @param slotsWhenCompiled number of slots when all rules were last compiled; edits only add slots
 * @param facts the windows and live tables, and how rules use them
 * @param demands what the rules demand of messages
 */
record CodeBasis(
    Environment environment,
    SlotTable slots,
    int slotsWhenCompiled,
    FactUses facts,
    RuleDemands demands) {

  static CodeBasis of(CompiledMatcher matcher) {
    return (CodeBasis) matcher.basis();
  }

  /** Returns the same basis with the constants, lists and schemas of another model. */
  CodeBasis withModel(Model model) {
    return environment.hasDeclarationsOf(model)
        ? this
        : new CodeBasis(
            new Environment(
                model, environment.dialects(), environment.validation(), environment.isUpgraded()),
            slots,
            slotsWhenCompiled,
            facts,
            demands);
  }

  CodeBasis withSlots(SlotTable more) {
    return new CodeBasis(environment, more, slotsWhenCompiled, facts, demands);
  }

  CodeBasis withUses(FactUses others, RuleDemands more) {
    return new CodeBasis(environment, slots, slotsWhenCompiled, others, more);
  }
}

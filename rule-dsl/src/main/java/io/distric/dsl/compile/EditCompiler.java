package io.distric.dsl.compile;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.match.WindowPlan;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.Admission;
import io.distric.dsl.match.rule.ChainMembers;
import io.distric.dsl.match.rule.CompiledMatcher;
import io.distric.dsl.match.rule.PlannedRule;
import io.distric.dsl.match.rule.SchemaSelector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compiles only the changed rules of a catalog, and adds them to an existing matcher as a new
 * layer, which replaces the old versions of these rules.
 */
final class EditCompiler {

  private EditCompiler() {}

  /** Returns null if so much has changed that all rules should be compiled again. */
  static @Nullable CompiledMatcher compile(
      Model model, long version, RuleChange change, CompiledMatcher previous) {
    CodeBasis before = CodeBasis.of(previous);
    CodeBasis basis = before.withModel(model);
    List<Rule> changed = changed(model, change, before, basis);
    if (LayerPolicy.isLarge(previous, changed.size())
        || LayerPolicy.isOverdue(previous, changed.size())
        || !before.facts().windows().equals(model.windows())
        || !before.environment().messages().equals(basis.environment().messages())
        || changesScores(model, changed, before)) {
      return null;
    }
    Set<String> replaced = new HashSet<>(change.removed());
    changed.forEach(rule -> replaced.add(rule.id()));
    List<Rule> enabled =
        basis.environment().expanded(model.withRules(changed)).rules().stream()
            .filter(Rule::enabled)
            .map(basis.environment()::prepared)
            .toList();
    SlotTable slots = new SlotTable(basis.slots());
    slots.setMarked(basis.environment().marked());
    FactUses facts = basis.facts().after(model, replaced, enabled);
    List<Rule> resolved = facts.resolved(enabled);
    List<PlannedRule> compiled = RuleCompiler.compile(resolved, basis.environment(), slots);
    WindowPlan windows = WindowCompiler.compile(basis.environment(), facts, slots);
    RuleDemands demands =
        basis.demands().after(replaced, resolved, basis.environment(), facts, slots);
    Admission admission = demands.admission(basis.environment(), facts, slots);
    CodeBasis next = basis.withSlots(slots).withUses(facts, demands);
    // Windows, and rules with a schema, need the schema of each message.
    boolean needed = !windows.isEmpty() || enabled.stream().anyMatch(rule -> rule.on().isPresent());
    CompiledMatcher matcher =
        previous
            .with(
                version,
                slots,
                replaced,
                compiled,
                schemas(previous.schemas(), before, basis, slots, needed),
                ChainMembers.of(model),
                next)
            .with(windows, admission);
    // If there are too many layers, all changed rules are put into a single one.
    return LayerPolicy.hasTooManyLayers(matcher)
        ? matcher.with(slots, matcher.changed(), next)
        : matcher;
  }

  /** Whether a score is new or gone. Its name then means something else in all rules. */
  private static boolean changesScores(Model model, List<Rule> changed, CodeBasis before) {
    Set<String> known = before.slots().scores().keySet();
    return !known.equals(Scores.of(known.isEmpty() ? changed : model.rules()));
  }

  /** Returns the changed rules, and those that use other changed declarations. */
  private static List<Rule> changed(
      Model model, RuleChange change, CodeBasis before, CodeBasis now) {
    if (before.equals(now)) {
      return change.changed();
    }
    Dependents dependents =
        new Dependents(before.environment().shared(), now.environment().shared());
    Set<String> known = new HashSet<>();
    change.changed().forEach(rule -> known.add(rule.id()));
    List<Rule> all = new ArrayList<>(change.changed());
    for (Rule rule : model.rules()) {
      if (!known.contains(rule.id()) && dependents.usesChanged(rule)) {
        all.add(rule);
      }
    }
    return all;
  }

  private static SchemaSelector schemas(
      SchemaSelector previous, CodeBasis before, CodeBasis now, SlotTable slots, boolean needed) {
    boolean same = before.equals(now) && (previous.needed() || !needed);
    return same
        ? previous
        : RuleCompiler.schemas(now.environment(), slots, needed || previous.needed());
  }

  /**
   * Returns the same rules with all changed ones in a single layer. They are compiled together,
   * because many small classes take more memory.
   */
  static CompiledMatcher merged(CompiledMatcher matcher) {
    CodeBasis basis = CodeBasis.of(matcher);
    List<Rule> sources = matcher.changed().stream().map(PlannedRule::source).toList();
    SlotTable slots = new SlotTable(basis.slots());
    List<PlannedRule> upper = RuleCompiler.compile(sources, basis.environment(), slots);
    return matcher.with(slots, upper, basis.withSlots(slots));
  }
}

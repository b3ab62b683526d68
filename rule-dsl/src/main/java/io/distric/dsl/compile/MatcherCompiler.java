package io.distric.dsl.compile;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.WindowPlan;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.Admission;
import io.distric.dsl.match.rule.ChainMembers;
import io.distric.dsl.match.rule.CompiledMatcher;
import io.distric.dsl.match.rule.PlannedRule;
import io.distric.dsl.match.rule.SchemaSelector;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compiles models to matchers. A small change of a large catalog is fast, because only the changed
 * rules are compiled, as a layer above the other rules. Any thread.
 */
public final class MatcherCompiler {

  private final DecoderLimits limits;
  private final Dialects dialects;
  private final Validation validation;
  private final boolean upgraded;

  /** Creates a compiler for rules without dialects. */
  public MatcherCompiler(DecoderLimits limits) {
    this(limits, Dialects.NONE);
  }

  /**
   * Creates a compiler.
   *
   * @param dialects dialects that rules may use; others are rejected
   */
  public MatcherCompiler(DecoderLimits limits, Dialects dialects) {
    this(limits, dialects, true);
  }

  /**
   * Creates a compiler.
   *
   * @param dialects dialects that rules may use; others are rejected
   * @param validates whether messages are checked against their schemas; if not, {@code is_valid()}
   *     is always true. A declaration {@code message} is enforced in any case
   */
  public MatcherCompiler(DecoderLimits limits, Dialects dialects, boolean validates) {
    this(limits, dialects, validates ? Validation.UNLESS_TESTED : Validation.OFF, true);
  }

  private MatcherCompiler(
      DecoderLimits limits, Dialects dialects, Validation validation, boolean upgraded) {
    this.upgraded = upgraded;
    this.limits = limits;
    this.dialects = dialects;
    this.validation = validation;
  }

  /** Returns the compiler for a catalog whose upgrade to engine level 13 is not finished. */
  public MatcherCompiler beforeUpgrade() {
    return new MatcherCompiler(limits, dialects, validation, false);
  }

  /**
   * Returns a compiler whose matchers list the violations of a {@code schema}, and never refuse a
   * message for them.
   */
  public MatcherCompiler flagging() {
    return new MatcherCompiler(limits, dialects, Validation.FLAG, upgraded);
  }

  /**
   * Compiles all rules of a checked model.
   *
   * @param model the model; its workflows are ignored
   * @param catalogVersion the catalog version that the matcher reports
   */
  public Matcher compile(Model model, long catalogVersion) {
    Environment environment = new Environment(model, dialects, validation, upgraded);
    Model expanded = environment.expanded(model);
    SlotTable slots = new SlotTable();
    Scores.of(model.rules()).forEach(slots::addScore);
    slots.setMarked(environment.marked());
    List<Rule> enabled =
        expanded.rules().stream().filter(Rule::enabled).map(environment::prepared).toList();
    FactUses facts = FactUses.of(model, enabled);
    List<Rule> resolved = facts.resolved(enabled);
    List<PlannedRule> rules = RuleCompiler.compile(resolved, environment, slots);
    WindowPlan windows = WindowCompiler.compile(environment, facts, slots);
    boolean needed =
        !windows.isEmpty()
            || enabled.stream().anyMatch(rule -> rule.on().isPresent())
            || model.schemas().stream().anyMatch(schema -> schema.subject().isPresent());
    SchemaSelector schemas = RuleCompiler.schemas(environment, slots, needed);
    RuleDemands demands = RuleDemands.NONE.after(Set.of(), resolved, environment, facts, slots);
    Admission admission = demands.admission(environment, facts, slots);
    CodeBasis basis = new CodeBasis(environment, slots, slots.size(), facts, demands);
    return CompiledMatcher.of(
            catalogVersion, limits, slots, rules, schemas, ChainMembers.of(expanded), basis)
        .with(windows, admission);
  }

  /**
   * Does the same as {@link #compile(Model, long)}. Without a {@link RuleChange} nothing can be
   * reused from the previous matcher. Kept for applications that embed the rule engine.
   */
  public Matcher compile(Model model, long catalogVersion, @Nullable Matcher previous) {
    return compile(model, catalogVersion);
  }

  /**
   * Compiles a checked model, and reuses the unchanged rules of another matcher.
   *
   * @param model the complete model
   * @param catalogVersion the catalog version that the matcher reports
   * @param change the rules that differ from those of the other matcher
   * @param previous the other matcher, or null to compile all rules
   */
  public Matcher compile(
      Model model, long catalogVersion, RuleChange change, @Nullable Matcher previous) {
    Matcher changed =
        previous instanceof CompiledMatcher compiled
                && CodeBasis.of(compiled).environment().isUpgraded() == upgraded
            ? EditCompiler.compile(model, catalogVersion, change, compiled)
            : null;
    return changed == null ? compile(model, catalogVersion) : changed;
  }

  /**
   * Whether {@link #merge} should be called in the background, because the matcher has many or
   * large layers. Without merges, edits eventually do this work themselves and take longer.
   */
  public boolean isMergeDue(Matcher matcher) {
    return matcher instanceof CompiledMatcher compiled
        && LayerPolicy.due(compiled) != LayerPolicy.Merge.NONE;
  }

  /**
   * Returns an equivalent matcher with fewer layers. This can take seconds. If the old matcher is
   * edited meanwhile, repeat these edits with the result.
   *
   * @param model the model of the matcher
   * @param matcher the matcher to merge
   */
  public Matcher merge(Model model, Matcher matcher) {
    if (!(matcher instanceof CompiledMatcher compiled)) {
      return matcher;
    }
    return switch (LayerPolicy.due(compiled)) {
      case NONE -> matcher;
      case LAYERS -> EditCompiler.merged(compiled);
      case ALL -> compile(model, matcher.catalogVersion());
    };
  }
}

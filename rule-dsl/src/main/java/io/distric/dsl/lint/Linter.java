package io.distric.dsl.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.Sources;
import io.distric.dsl.check.condition.AtomReader;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.check.workflow.flow.FlowWarnings;
import io.distric.dsl.check.workflow.lint.CarryLint;
import io.distric.dsl.check.workflow.lint.GuardLint;
import io.distric.dsl.check.workflow.lint.LiveRowLint;
import io.distric.dsl.check.workflow.lint.RefusalLint;
import io.distric.dsl.check.workflow.lint.ReplaceLint;
import io.distric.dsl.check.workflow.lint.SignalLint;
import io.distric.dsl.check.workflow.lint.StepLint;
import io.distric.dsl.check.workflow.task.InheritedOptions;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import java.time.Duration;
import java.util.List;

/**
 * Warns of rules that are valid, but probably do not do what their author expects: conditions that
 * are never or always true, rules that are never evaluated, and unused names.
 */
public final class Linter {

  /** Maximum number of rules that {@link #changes} reads. */
  private static final int RULES_MAX = 2_000;

  /** Short, because an editor asks after each pause, and other changes of a catalog wait. */
  private static final LintBudget OF_CHANGES =
      new LintBudget(2_000_000, Duration.ofSeconds(1), System::nanoTime);

  private Linter() {}

  /**
   * Checks a model that has no errors.
   *
   * @return warnings and hints, in the order of files and lines
   */
  public static List<Diagnostic> lint(Model model, Sources sources, LintBudget budget) {
    Findings findings = new Findings(sources::file, false);
    Model expanded = Expansion.of(model);
    checkItems(expanded, budget, findings);
    checkUses(model, findings);
    model.workflows().forEach(workflow -> new CarryLint(workflow, findings).check());
    model.workflows().forEach(workflow -> new RefusalLint(workflow, findings).check());
    new ReplaceLint(expanded, findings).check();
    for (InheritedOptions.Finding it : InheritedOptions.of(model)) {
      if (it.code() != DiagnosticCode.OPTION_LOST) {
        InheritedOptions.Place at = it.cause();
        findings.add(
            DeclarationKind.valueOf(at.kind().name()),
            at.id(),
            it.code(),
            Severity.WARNING,
            at.span(),
            it.message(),
            it.hint());
      }
    }
    return findings.list();
  }

  /**
   * Finds the probable mistakes in those items of a model without errors that are in files. In a
   * model with more than 2000 rules, it reads only the first 2000 changed ones, and makes no checks
   * that need all rules.
   *
   * @param changed the rules for which {@code sources} returns a file
   */
  public static List<Diagnostic> changes(Model model, List<Rule> changed, Sources sources) {
    Findings findings = new Findings(sources::file, true);
    if (model.rules().size() <= RULES_MAX) {
      checkItems(Expansion.of(model), OF_CHANGES, findings);
      checkUses(model, findings);
    } else {
      // Without the rules between them, two rules can seem to hide each other.
      Model part = Expansion.of(model.withRules(changed.stream().limit(RULES_MAX).toList()));
      checkAlone(part, new AtomReader(part), OF_CHANGES, findings);
    }
    return findings.list();
  }

  private static void checkItems(Model expanded, LintBudget budget, Findings findings) {
    AtomReader atoms = new AtomReader(expanded);
    checkAlone(expanded, atoms, budget, findings);
    new OrderLint(expanded, atoms, budget, findings).check();
    new LiveRowLint(expanded, findings).check();
  }

  /** Makes the checks whose findings stay true if more rules are added. */
  private static void checkAlone(
      Model expanded, AtomReader atoms, LintBudget budget, Findings findings) {
    ConditionLint conditions = new ConditionLint(atoms, findings);
    List<Rule> rules = expanded.rules().stream().filter(findings::shows).toList();
    long begin = budget.nanoClock().getAsLong();
    for (int i = 0;
        i < rules.size() && !(findings.isOfChange() && budget.endsAfter(i, begin));
        i++) {
      conditions.check(rules.get(i));
    }
    expanded.workflows().forEach(new StepLint(atoms, findings)::check);
    DecisionLint.check(expanded.decisions(), budget, findings);
    new GuardLint(expanded, findings).check();
    checkFlows(expanded, findings);
  }

  private static void checkFlows(Model model, Findings findings) {
    FlowWarnings flows = new FlowWarnings(model);
    DeclarationKind part = DeclarationKind.WORKFLOW;
    for (Workflow workflow : model.workflows()) {
      String id = workflow.id();
      if (findings.shows(part, id)) {
        flows.of(workflow).stream()
            .filter(it -> it.isOfLinter(workflow))
            .forEach(
                it ->
                    findings.add(
                        part, id, it.code(), Severity.WARNING, it.span(), it.message(), it.hint()));
      }
    }
  }

  private static void checkUses(Model model, Findings findings) {
    new UseLint(model, findings).check();
    EndpointLint.check(model, findings);
    new SignalLint(model, findings).check();
  }
}

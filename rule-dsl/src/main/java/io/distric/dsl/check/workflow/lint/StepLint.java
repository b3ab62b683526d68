package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.condition.AtomReader;
import io.distric.dsl.check.condition.Conjunction;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds conditions of steps that contradict themselves. */
public record StepLint(AtomReader atoms, Findings findings) {

  public void check(Workflow workflow) {
    if (!findings.shows(DeclarationKind.WORKFLOW, workflow.id())) {
      return;
    }
    Set<String> own = ownNames(workflow);
    for (Step step : workflow.allSteps()) {
      String name = "step '" + step.id() + "' ";
      check(workflow, own, step.condition(), name + "is always skipped");
      if (step instanceof Step.Wait pause) {
        check(workflow, own, pause.answer().where(), name + "takes no signal");
      } else if (step instanceof Step.Repeat loop) {
        check(workflow, own, Optional.of(loop.until()), name + "never reaches its goal");
      } else if (step instanceof Control.If choice) {
        for (Control.Branch branch : choice.branches()) {
          check(workflow, own, Optional.of(branch.condition()), "this branch never runs");
        }
      }
    }
  }

  private static Set<String> ownNames(Workflow workflow) {
    Set<String> names =
        new HashSet<>(Set.of("input", "message", "instance", "error", "configuration"));
    for (Step step : workflow.allSteps()) {
      names.add(step.id());
      if (step instanceof Step.Foreach loop) {
        names.add(loop.as());
      }
    }
    return names;
  }

  private void check(Workflow workflow, Set<String> own, Optional<Expr> condition, String effect) {
    if (condition.isEmpty() || workflow.comments().intends(DiagnosticCode.NEVER_HOLDS.code())) {
      return;
    }
    Conjunction all = atoms.of(condition.get(), own);
    all.contradiction()
        .ifPresent(
            atom ->
                findings.add(
                    DeclarationKind.WORKFLOW,
                    workflow.id(),
                    DiagnosticCode.NEVER_HOLDS,
                    Severity.WARNING,
                    atom.expr().span(),
                    effect + ": " + all.whyNever(atom),
                    all.hintIfNever(atom)));
  }
}

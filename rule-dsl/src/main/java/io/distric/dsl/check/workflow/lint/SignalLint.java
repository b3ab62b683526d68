package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.value.Value;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds signals and cancellations by key for workflows that rules or other workflows start only
 * without a business key. Suggests {@code start} for a rule that runs and signals a workflow.
 */
public record SignalLint(Model model, Findings findings) {

  public void check() {
    Set<String> withoutKey = withoutKey();
    for (Rule rule : model.rules()) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Run run && skips(run)) {
          suggestStart(rule, run);
        } else if (effect instanceof Effect.Signal signal
            && signal.key().isPresent()
            && withoutKey.contains(signal.workflow())) {
          report(rule, signal, "the signal '" + signal.name() + "'", signal.workflow());
        } else if (effect instanceof Effect.Cancel cancel
            && cancel.key().isPresent()
            && withoutKey.contains(cancel.workflow())) {
          report(rule, cancel, "the cancellation", cancel.workflow());
        }
      }
    }
  }

  private static boolean skips(Effect.Run run) {
    return run.options().find(StartOptions.ON_RUNNING).orElse(null)
            instanceof Expr.Literal(Value.Text(var word), _)
        && word.equals("skip");
  }

  private void suggestStart(Rule rule, Effect.Run run) {
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Signal signal
          && signal.key().isPresent()
          && signal.workflow().equals(run.workflow())) {
        findings.add(
            DeclarationKind.RULE,
            rule.id(),
            DiagnosticCode.START_SUGGESTED,
            Severity.WARNING,
            signal.span(),
            "the signal '%s' is lost if it arrives while the instance of '%s' ends"
                .formatted(signal.name(), run.workflow()),
            "remove the run, and give the signal with { key: %s, start: %s }"
                .formatted(
                    ExpressionPrinter.print(signal.key().get()),
                    ExpressionPrinter.print(new Expr.MapOf(run.params(), run.span()))));
      }
    }
  }

  private void report(Rule rule, Effect effect, String action, String workflow) {
    DiagnosticCode code = DiagnosticCode.RECEIVER_WITHOUT_KEY;
    if (rule.comments().intends(code.code())) {
      return;
    }
    findings.add(
        rule,
        code,
        effect.span(),
        "%s finds no instance, because workflow '%s' is started without a business key"
            .formatted(action, workflow),
        code.unlessIntended("add a key to the workflow, as in key input.id"));
  }

  /** A workflow that nothing in the model starts can get its key from a request. */
  private Set<String> withoutKey() {
    Set<String> started = new HashSet<>();
    Set<String> keyed = new HashSet<>();
    for (Rule rule : model.rules()) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Run run) {
          (run.options().find(StartOptions.KEY).isPresent() ? keyed : started).add(run.workflow());
        } else if (effect instanceof Effect.StartingSignal(var signal, _)) {
          keyed.add(signal.workflow());
        }
      }
    }
    model.schedules().stream()
        .filter(
            it ->
                it.options()
                    .find(Schedule.OVERLAP)
                    .or(() -> it.options().find(StartOptions.KEY))
                    .isPresent())
        .forEach(it -> keyed.add(it.workflow()));
    for (Workflow workflow : model.workflows()) {
      workflow.key().ifPresent(_ -> keyed.add(workflow.id()));
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Child child) {
          started.add(child.workflow());
        }
      }
    }
    started.removeAll(keyed);
    return started;
  }
}

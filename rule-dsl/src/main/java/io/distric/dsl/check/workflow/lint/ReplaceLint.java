package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.LastingEffects;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Names the tasks without an undo that a start with {@code on_running: "replace"} runs again. */
public record ReplaceLint(Model model, Findings findings) {

  private static final DiagnosticCode CODE = DiagnosticCode.REPEATED_BY_REPLACE;
  private static final String REPLACE = "replace";

  public void check() {
    Set<String> replacedByRules = new HashSet<>();
    model.rules().stream()
        .flatMap(rule -> rule.effects().stream())
        .forEach(
            effect -> {
              if (effect instanceof Effect.Run run && replaces(run.options())) {
                replacedByRules.add(run.workflow());
              }
            });
    for (Workflow workflow : model.workflows()) {
      boolean isReplaced =
          replacedByRules.contains(workflow.id())
              || workflow.keyOptions().onRunning().filter(REPLACE::equals).isPresent();
      if (isReplaced && !workflow.comments().intends(CODE.code())) {
        report(workflow, new LastingEffects(new Flow(workflow), model).repeatedBySuccessor());
      }
    }
  }

  private static boolean replaces(Options options) {
    return options.find(StartOptions.ON_RUNNING).orElse(null)
            instanceof Expr.Literal(Value.Text(String word), _)
        && word.equals(REPLACE);
  }

  private void report(Workflow workflow, List<Step> tasks) {
    if (tasks.isEmpty()) {
      return;
    }
    findings.add(
        DeclarationKind.WORKFLOW,
        workflow.id(),
        CODE,
        Severity.WARNING,
        workflow.span(),
        "a start that replaces an instance of '%s' repeats the tasks without an undo: %s"
            .formatted(
                workflow.id(),
                tasks.stream().map(it -> "'" + it.id() + "'").collect(Collectors.joining(", "))),
        CODE.unlessIntended(
            "give each an undo or an idempotency_key, or read_only: true if it only reads"));
  }
}

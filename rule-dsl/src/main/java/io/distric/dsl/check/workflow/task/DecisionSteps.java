package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.DecisionStep;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * Checks the tasks of a workflow that evaluate decisions, in a model without errors. An author can
 * mean each finding, because the task type can be a user's own.
 */
public record DecisionSteps(Model model, ItemDiagnostics diagnostics) {

  public void check(Workflow workflow) {
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task) {
        check(task.type(), task.params(), task.span());
        task.undo().ifPresent(undo -> check(undo.type(), undo.params(), task.span()));
      }
    }
  }

  /** Returns the decision of a task, if it has this type and its name is not computed. */
  public static Optional<String> name(String type, List<Expr.Entry> params) {
    return type.equals(TaskDescriptions.DECISION_EVALUATE)
            && TaskConnection.find(params, "decision").orElse(null)
                instanceof Expr.Literal(Value.Text(var name), _)
        ? Optional.of(name)
        : Optional.empty();
  }

  private void check(String type, List<Expr.Entry> params, Span at) {
    String name = name(type, params).orElse(null);
    if (name == null) {
      return;
    }
    List<String> names = model.decisions().stream().map(Decision::name).toList();
    if (!names.contains(name)) {
      warn(at, "there is no decision '" + name + "'", Suggestion.hint(name, names));
      return;
    }
    DecisionStep step = new DecisionStep(model, name);
    if (step.obstacle().isPresent()) {
      warn(
          at,
          "decision '%s' %s, so the task fails".formatted(name, step.obstacle().get()),
          "let the decision read a field, and pass the value from the rule");
    } else if (TaskConnection.find(params, "inputs").orElse(null) instanceof Expr.MapOf given) {
      step.inputs().ifPresent(read -> checkInputs(name, read, given));
    }
  }

  private void checkInputs(String name, List<String> read, Expr.MapOf given) {
    for (Expr.Entry input : given.entries()) {
      if (!read.contains(input.key())) {
        warn(
            input.value().span(),
            "decision '%s' does not read the input '%s'".formatted(name, input.key()),
            Suggestion.hint(input.key(), read));
      }
    }
    List<String> keys = given.entries().stream().map(Expr.Entry::key).toList();
    List<String> lacking = read.stream().filter(it -> !keys.contains(it)).toList();
    if (!lacking.isEmpty()) {
      warn(
          given.span(),
          "decision '%s' reads %s, which the inputs lack"
              .formatted(name, String.join(", ", lacking)),
          "add each field to the inputs, with null if it has no value");
    }
  }

  private void warn(Span at, String message, String hint) {
    diagnostics.doubt(DiagnosticCode.DECISION_READ, at, message, hint);
  }
}

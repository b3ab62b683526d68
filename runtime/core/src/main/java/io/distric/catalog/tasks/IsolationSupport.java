package io.distric.catalog.tasks;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.TaskDescriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Warns of tasks that ask for isolation which the connected workers cannot provide.
 *
 * @param file the file of the checked item
 */
public record IsolationSupport(TaskTypes types, String file) {

  /** Checks the tasks of a workflow, with its defaults. */
  public List<Diagnostic> check(Workflow workflow) {
    List<Diagnostic> warnings = new ArrayList<>();
    for (Step step : workflow.allSteps()) {
      eachTask(
          step,
          (type, own) -> {
            if (isMissing(type, List.of(own, workflow.taskDefaults()))) {
              warnings.add(warning(type, step.span()));
            }
          });
    }
    return warnings;
  }

  /** Checks the tasks of the workflows that a rule starts with isolation. */
  public List<Diagnostic> check(Rule rule, Model model) {
    List<Diagnostic> warnings = new ArrayList<>();
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Run run && Isolation.isWanted(run.options()).orElse(false)) {
        model.workflows().stream()
            .filter(workflow -> workflow.id().equals(run.workflow()))
            .flatMap(workflow -> workflow.allSteps().stream())
            .forEach(step -> check(step, run, warnings));
      }
    }
    return warnings.stream().distinct().toList();
  }

  private void check(Step step, Effect.Run run, List<Diagnostic> warnings) {
    eachTask(
        step,
        (type, own) -> {
          if (isMissing(type, List.of(own, run.options()))) {
            warnings.add(warning(type, run.span()));
          }
        });
  }

  /** Passes on the type and the options of a task, and those of its undo. */
  public static void eachTask(Step step, BiConsumer<String, Options> action) {
    if (step instanceof Step.Task task) {
      action.accept(task.type(), task.options());
      task.undo().ifPresent(undo -> action.accept(undo.type(), undo.options()));
    }
  }

  private boolean isMissing(String type, List<Options> places) {
    return Isolation.of(places).isPresent()
        && !TaskDescriptions.isReserved(type)
        && types.lacksIsolation(type);
  }

  private Diagnostic warning(String type, Span span) {
    return new Diagnostic(
        DiagnosticCode.ISOLATION_UNAVAILABLE.code(),
        Severity.WARNING,
        "no worker for '%s' can isolate its tasks, so they wait for one that can".formatted(type),
        file,
        span,
        "",
        "run this type as a script or plugin on Linux, or write isolation: \"jvm\" at the task");
  }
}

package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The names by which a test can refer to the steps of a workflow. */
public final class StepNames {

  private StepNames() {}

  /**
   * The names of the steps that {@code ran} and {@code not_run} can contain: the ids of undo tasks
   * and of all steps except switches, and {@code WORKFLOW.TASK} for those of child workflows.
   */
  public static Set<String> expected(Workflow workflow, DeclaredNames declared) {
    Set<String> names = new LinkedHashSet<>(ids(workflow));
    for (String child : WorkflowCalls.started(workflow, declared::workflow)) {
      declared
          .workflow(child)
          .ifPresent(called -> ids(called).forEach(id -> names.add(child + "." + id)));
    }
    return names;
  }

  /** The ids of the undo tasks, and of all steps except switches. */
  public static Set<String> ids(Workflow workflow) {
    Set<String> ids = new LinkedHashSet<>();
    for (Step step : workflow.allSteps()) {
      if (!(step instanceof Step.Switch || step instanceof Control)) {
        ids.add(step.id());
      }
      undo(step).ifPresent(undo -> ids.add(undo.id()));
    }
    return ids;
  }

  /**
   * The names that a mock can have for a workflow: its task types, the signals that it waits for,
   * and {@code WORKFLOW.TASK}.
   */
  public static Set<String> mockable(Workflow workflow) {
    Set<String> names = new LinkedHashSet<>();
    for (Step step : workflow.allSteps()) {
      Optional<String> general =
          switch (step) {
            case Step.Task task -> Optional.of(task.type());
            case Step.Wait pause -> pause.signal();
            case Step.Switch _,
                Step.Foreach _,
                Step.Repeat _,
                Step.Child _,
                Step.Detached _,
                Step.Fail _,
                Step.Finish _,
                Control _ ->
                Optional.empty();
          };
      if (step instanceof Step.Wait pause) {
        names.addAll(pause.signals());
      }
      general.ifPresent(name -> names.addAll(List.of(workflow.id() + "." + step.id(), name)));
      undo(step)
          .ifPresent(undo -> names.addAll(List.of(workflow.id() + "." + undo.id(), undo.type())));
    }
    return names;
  }

  /** The options of the tasks and undo tasks, by their ids. */
  public static Map<String, Options> tasks(Workflow workflow) {
    Map<String, Options> tasks = new LinkedHashMap<>();
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task) {
        tasks.put(task.id(), task.options());
        task.undo().ifPresent(undo -> tasks.put(undo.id(), undo.options()));
      }
    }
    return tasks;
  }

  public static Optional<Step.Undo> undo(Step step) {
    return step instanceof Step.Task task ? task.undo() : Optional.empty();
  }
}

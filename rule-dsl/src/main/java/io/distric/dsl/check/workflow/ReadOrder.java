package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Cycle;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.task.SchedulingOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds steps that can never start because they wait for each other's results. A step waits for the
 * steps in its {@code after}, for the step around it and for every step whose result it reads; a
 * switch or loop ends after all steps inside it. The engine orders steps in the same way.
 */
final class ReadOrder {

  private ReadOrder() {}

  /** Warns of a cycle, and returns the ids of the steps in it. */
  static List<String> check(Workflow workflow, StepGraph graph, ItemDiagnostics diagnostics) {
    Map<String, Set<String>> waitsFor = new LinkedHashMap<>();
    graph.steps().forEach(step -> waitsFor.put(step.id(), waitsFor(step, graph)));
    List<String> cycle = Cycle.find(waitsFor);
    if (!cycle.isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.WORKFLOW_CYCLE,
          graph.step(cycle.getFirst()).map(Step::span).orElse(workflow.span()),
          "these tasks wait for each other in a cycle, so every run of the workflow fails: "
              + Cycle.shown(cycle),
          "a task waits for the tasks whose results it reads, and a switch or loop ends after the"
              + " tasks inside it; remove one of these dependencies");
    }
    return cycle;
  }

  private static Set<String> waitsFor(Step step, StepGraph graph) {
    Set<String> ids = new LinkedHashSet<>(graph.directlyBefore(step.id()));
    Set<String> named = new LinkedHashSet<>(step.after());
    for (Expr expression : expressions(step)) {
      ReadPaths.of(expression).forEach(path -> named.add(path.head()));
    }
    named.remove(step.id());
    if (step instanceof Step.Repeat || step instanceof Step.Wait) {
      // The condition of a repeat is evaluated after the steps inside. WaitChecker reports waits.
      named.removeAll(graph.inside(step.id()));
    }
    for (String name : named) {
      // Steps that run on failure start after all others, so they do not wait in a cycle with them.
      if (graph.contains(name) && graph.runsOnFailure(name) == graph.runsOnFailure(step.id())) {
        // The results of steps in a loop can only be read from outside after the loop has ended.
        String ended = graph.endsBefore(name, step.id());
        Set<String> inside = graph.inside(ended);
        ids.add(ended);
        // It ends after all steps inside it. A step inside it does not wait for its end.
        ids.addAll(inside.contains(step.id()) ? Set.of() : inside);
      }
    }
    return ids;
  }

  private static List<Expr> expressions(Step step) {
    List<Expr> expressions = new ArrayList<>();
    step.condition().ifPresent(expressions::add);
    switch (step) {
      case Step.Task task -> {
        task.params().forEach(entry -> expressions.add(entry.value()));
        task.options().idempotencyKey().ifPresent(expressions::add);
        ComputedTimes.of(task.options()).forEach(entry -> expressions.add(entry.value()));
        SchedulingOptions.computed(task.options()).forEach(entry -> expressions.add(entry.value()));
      }
      case Step.Switch choice -> {
        expressions.add(choice.on());
        choice.cases().forEach(each -> expressions.addAll(each.is()));
      }
      case Step.Foreach loop -> expressions.add(loop.in());
      case Step.Repeat loop -> WorkflowConstants.expressions(loop).forEach(expressions::add);
      case Step.Wait pause -> WorkflowConstants.expressions(pause).forEach(expressions::add);
      case Step.Fail failure -> {
        expressions.add(failure.code());
        failure.message().ifPresent(expressions::add);
      }
      case Control.If choice -> choice.branches().forEach(it -> expressions.add(it.condition()));
      case Control _ -> {}
      case Step.Finish end -> end.output().forEach(entry -> expressions.add(entry.value()));
      case Step.Detached start -> start.params().forEach(entry -> expressions.add(entry.value()));
      case Step.Child child -> child.params().forEach(entry -> expressions.add(entry.value()));
    }
    return expressions;
  }
}

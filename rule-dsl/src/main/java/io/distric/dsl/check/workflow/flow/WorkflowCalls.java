package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Cycle;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the child workflows that workflows start. */
public final class WorkflowCalls {

  private WorkflowCalls() {}

  /**
   * Returns the ids of all workflows that an instance of a workflow can start, also those that its
   * child workflows start.
   *
   * @param find finds a workflow by its id
   */
  public static Set<String> reachable(
      Workflow workflow, Function<String, Optional<Workflow>> find) {
    return closure(workflow, find, WorkflowCalls::direct);
  }

  /** Does the same as {@link #reachable}, and also follows the steps with {@code detached}. */
  public static Set<String> started(Workflow workflow, Function<String, Optional<Workflow>> find) {
    return closure(workflow, find, WorkflowCalls::withDetached);
  }

  /** Returns the waits of a workflow and of its child workflows. */
  public static Stream<Step.Wait> waits(String id, Function<String, Optional<Workflow>> find) {
    return find.apply(id).stream().flatMap(it -> waits(it, find));
  }

  public static Stream<Step.Wait> waits(
      Workflow workflow, Function<String, Optional<Workflow>> find) {
    Stream<Workflow> children =
        reachable(workflow, find).stream().flatMap(id -> find.apply(id).stream());
    return Stream.concat(Stream.of(workflow), children)
        .flatMap(each -> each.allSteps().stream())
        .filter(Step.Wait.class::isInstance)
        .map(Step.Wait.class::cast);
  }

  /** Returns the workflow that a step starts, as a child or detached. */
  public static Optional<String> startedBy(Step step) {
    if (step instanceof Step.Detached start) {
      return Optional.of(start.workflow());
    }
    return step instanceof Step.Child child ? Optional.of(child.workflow()) : Optional.empty();
  }

  private static Set<String> withDetached(Workflow workflow) {
    Set<String> ids = new LinkedHashSet<>();
    workflow.allSteps().forEach(step -> startedBy(step).ifPresent(ids::add));
    return ids;
  }

  private static Set<String> closure(
      Workflow workflow,
      Function<String, Optional<Workflow>> find,
      Function<Workflow, Set<String>> next) {
    Set<String> found = new LinkedHashSet<>();
    Deque<Workflow> open = new ArrayDeque<>(List.of(workflow));
    while (!open.isEmpty()) {
      for (String child : next.apply(open.remove())) {
        if (found.add(child)) {
          find.apply(child).ifPresent(open::add);
        }
      }
    }
    return found;
  }

  static Set<String> direct(Workflow workflow) {
    Set<String> ids = new LinkedHashSet<>();
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Child child) {
        ids.add(child.workflow());
      }
    }
    return ids;
  }

  /** Reports workflows that start each other in a cycle, which would never end. */
  public static void checkCycles(
      List<Workflow> workflows, Function<Workflow, ItemDiagnostics> diagnostics) {
    Map<String, Set<String>> calls = new LinkedHashMap<>();
    workflows.forEach(workflow -> calls.put(workflow.id(), withDetached(workflow)));
    List<String> cycle = Cycle.find(calls);
    if (cycle.isEmpty()) {
      return;
    }
    for (Workflow workflow : workflows) {
      if (cycle.contains(workflow.id())) {
        diagnostics
            .apply(workflow)
            .error(
                DiagnosticCode.ENDLESS_WORKFLOWS,
                workflow.span(),
                "workflow '%s' starts itself, which is not allowed: %s"
                    .formatted(workflow.id(), Cycle.shown(cycle)),
                "remove one of these child workflows; to repeat tasks, use 'repeat'");
      }
    }
  }
}

package io.distric.workflow.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.task.SchedulingOptions;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values on which a step depends, also through the results of other steps. A value is
 * named by the id of a step, by {@code input.NAME}, or by {@link #INPUT} for the whole input.
 * Fields of the message count as inputs, because a direct start has its input as its message.
 */
public final class StepReads {

  public static final String INPUT = "input";

  private final Map<String, Step> steps = new TreeMap<>();

  /** For each step: its condition, and the expressions of the steps around it. */
  private final Map<String, List<Expr>> conditions = new TreeMap<>();

  public StepReads(Workflow workflow) {
    add(workflow.steps(), List.of());
    workflow.onFailure().ifPresent(failure -> add(failure.steps(), List.of()));
  }

  private void add(List<Step> list, List<Expr> around) {
    for (Step step : list) {
      List<Expr> own = Stream.concat(around.stream(), step.condition().stream()).toList();
      steps.put(step.id(), step);
      conditions.put(step.id(), own);
      List<Expr> all = Stream.concat(own.stream(), WorkflowConstants.expressions(step)).toList();
      step.inside().forEach(inner -> add(inner, all));
    }
  }

  /** Returns the values that decide whether a step runs, and with which settings. */
  public SortedSet<String> ofStep(String id) {
    Step step = steps.get(id);
    return closure(step == null ? Stream.empty() : expressions(step));
  }

  /** Returns the values that decide whether a step runs, or one of the steps in it. */
  public SortedSet<String> ofConditions(String id) {
    return closure(withInner(id).flatMap(this::conditions));
  }

  /** Returns whether an expression of a workflow reads the message. */
  public static boolean readsMessage(Workflow workflow) {
    return anyReadsMessage(WorkflowConstants.expressions(workflow).stream());
  }

  /** Returns whether a scheduling option of a workflow reads the message. */
  public static boolean schedulesByMessage(Workflow workflow) {
    return anyReadsMessage(SchedulingOptions.computed(workflow).stream().map(Expr.Entry::value));
  }

  private static boolean anyReadsMessage(Stream<Expr> expressions) {
    return expressions
        .flatMap(expression -> ReadPaths.of(expression).stream())
        .anyMatch(path -> path.head().equals(WorkflowPlan.MESSAGE));
  }

  /** Of a step and the steps in it, returns those that are or contain an end of the workflow. */
  public Stream<String> withFail(String id) {
    return withInner(id)
        .map(Step::id)
        .filter(each -> withInner(each).anyMatch(StepReads::endsWorkflow));
  }

  static boolean endsWorkflow(@Nullable Step step) {
    return step instanceof Step.Fail || step instanceof Step.Finish;
  }

  private Stream<Step> withInner(String id) {
    return Step.all(Optional.ofNullable(steps.get(id)).stream().toList()).stream();
  }

  private Stream<Expr> conditions(Step step) {
    return conditions.getOrDefault(step.id(), List.of()).stream();
  }

  private Stream<Expr> expressions(Step step) {
    return Stream.concat(conditions(step), WorkflowConstants.expressions(step));
  }

  private SortedSet<String> closure(Stream<Expr> first) {
    SortedSet<String> names = new TreeSet<>();
    ArrayDeque<Expr> next = new ArrayDeque<>(first.toList());
    while (!next.isEmpty()) {
      for (Expr.Path path : ReadPaths.of(next.remove())) {
        if (path.head().equals(INPUT) || path.head().equals(WorkflowPlan.MESSAGE)) {
          names.add(input(path));
        } else if (!names.contains(path.head())) {
          withInner(path.head())
              .filter(step -> names.add(step.id()))
              .forEach(step -> expressions(step).forEach(next::add));
        }
      }
    }
    return names;
  }

  private static String input(Expr.Path path) {
    return path.segments().size() > 1
            && path.segments().get(1) instanceof Expr.Segment.Name(String name)
        ? INPUT + "." + name
        : INPUT;
  }
}

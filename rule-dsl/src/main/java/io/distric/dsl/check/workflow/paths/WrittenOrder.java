package io.distric.dsl.check.workflow.paths;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.tree.DeclarationTree;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Confined to one thread, and used once. Finds reads of steps that have not ended before. */
final class WrittenOrder {

  private final List<Fault> faults;

  /** The steps that have not begun, and those in other branches of a {@code parallel}. */
  private final Set<String> later = new HashSet<>();

  private final Set<String> beside = new HashSet<>();

  private WrittenOrder(List<Fault> faults) {
    this.faults = faults;
  }

  static void check(Workflow workflow, List<Fault> faults) {
    WrittenOrder order = new WrittenOrder(faults);
    workflow.allSteps().forEach(it -> order.later.add(it.id()));
    List.of("input", "message", "instance", "error", "configuration").forEach(order.later::remove);
    workflow.body().forEach(order::step);
    workflow.onFailure().ifPresent(it -> it.steps().forEach(order::step));
  }

  /** Returns the expressions that a named step evaluates when it begins. */
  static List<Expr> readAtStart(Step step) {
    return switch (step) {
      case Step.Task task -> DeclarationTree.expressions(List.of(task.params(), task.options()));
      case Step.Wait wait ->
          DeclarationTree.expressions(List.of(wait.times(), wait.answer().show()));
      case Step.Repeat loop -> loop.values().stream().map(Step.Carry::first).toList();
      default -> WorkflowConstants.expressions(step).toList();
    };
  }

  private void step(Step step) {
    switch (step) {
      case Control.If choice -> {
        choice.branches().forEach(it -> read(it.condition()));
        inside(step);
      }
      case Control.Parallel block -> block.branches().forEach(it -> branch(it, block));
      case Control _ -> inside(step);
      default -> named(step);
    }
  }

  private void named(Step step) {
    readAtStart(step).forEach(this::read);
    later.remove(step.id());
    inside(step);
    if (step instanceof Step.Repeat || step instanceof Step.Wait) {
      WorkflowConstants.expressions(step).forEach(this::read);
    }
  }

  private void inside(Step step) {
    step.inside().forEach(steps -> steps.forEach(this::step));
  }

  private void branch(Step branch, Control.Parallel block) {
    Set<String> others = ids(block.branches());
    others.removeAll(ids(List.of(branch)));
    beside.addAll(others);
    step(branch);
    beside.removeAll(others);
  }

  private static Set<String> ids(List<Step> steps) {
    return Step.all(steps).stream().map(Step::id).collect(Collectors.toCollection(HashSet::new));
  }

  private void read(Expr expr) {
    for (Expr.Path path : ReadPaths.of(expr)) {
      if (beside.contains(path.head())) {
        report(
            path,
            "runs in another branch of 'parallel'",
            "read it behind the 'parallel', or put both steps into one steps { … }");
      } else if (later.contains(path.head())) {
        report(
            path,
            "has not run yet",
            "steps run from top to bottom, so read only the steps above; a loop passes values on"
                + " with 'carry'");
      }
    }
  }

  private void report(Expr.Path path, String cause, String hint) {
    String message =
        "%s cannot be read here, because '%s' %s"
            .formatted(ExpressionPrinter.shown(path), path.head(), cause);
    faults.add(new Fault(DiagnosticCode.NOT_AFTER, path.span(), message, hint));
  }
}

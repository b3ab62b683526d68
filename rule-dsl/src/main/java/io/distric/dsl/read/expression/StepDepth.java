package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import java.util.List;
import java.util.Optional;

/**
 * Limits the depth of a workflow with {@code steps}, so that its plan cannot overflow the stack.
 * The plan is deeper than the text: it nests each {@code else if}, and the steps behind a branch
 * with {@code continue}.
 */
public final class StepDepth {

  private static final int MAX = 64;

  private StepDepth() {}

  /** Returns the workflow. If it is too deep, reports an error and returns it without steps. */
  public static Workflow limited(Workflow workflow, Diagnostics diagnostics) {
    if (!workflow.isOrdered()) {
      return workflow;
    }
    Optional<Step> deep =
        excess(workflow.body(), 0)
            .or(() -> workflow.onFailure().flatMap(it -> excess(it.steps(), 0)));
    if (deep.isEmpty()) {
      return workflow;
    }
    diagnostics.error(
        DiagnosticCode.TOO_DEEP,
        deep.get().span(),
        "",
        "steps are nested deeper than "
            + MAX
            + "; each 'else if' and each branch with 'continue' adds a level",
        "use a switch, a decision table or a child workflow");
    return workflow.withSteps(
        List.of(new Control.Sequence(List.of(), workflow.span())), Optional.empty());
  }

  private static Optional<Step> excess(List<Step> steps, int around) {
    int depth = around;
    for (Step step : steps) {
      int inner = depth + levels(step);
      for (List<Step> block : step.inside()) {
        Optional<Step> found = inner > MAX ? Optional.of(step) : excess(block, inner);
        if (found.isPresent()) {
          return found;
        }
      }
      depth += levelsAroundContinue(step);
    }
    return Optional.empty();
  }

  /** Counts the levels on the ways to each {@code continue} that leaves a step. */
  private static int levelsAroundContinue(Step step) {
    if (step instanceof Control.OnTimeout || step instanceof Control.OnRefusal) {
      return 0;
    }
    List<Step> inner = step.inside().stream().flatMap(List::stream).toList();
    int below = inner.stream().mapToInt(StepDepth::levelsAroundContinue).sum();
    boolean continues = below > 0 || inner.stream().anyMatch(Control.Continue.class::isInstance);
    return continues ? below + levels(step) : 0;
  }

  private static int levels(Step step) {
    return step instanceof Control.If choice ? choice.branches().size() : 1;
  }
}

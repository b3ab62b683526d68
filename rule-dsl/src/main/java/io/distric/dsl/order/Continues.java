package io.distric.dsl.order;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Removes {@code continue} from a block {@code on timeout} or {@code on refusal}. If steps follow a
 * choice that contains one, they move into the only branch that reaches them. Any other {@code
 * continue} stays.
 */
final class Continues {

  private Continues() {}

  /** Returns steps that do the same, if nothing follows them in their block. */
  static List<Step> removed(List<Step> steps) {
    List<Step> kept = new ArrayList<>();
    for (Step step : steps) {
      List<Step> rest = steps.subList(kept.size() + 1, steps.size());
      if (step instanceof Control.Continue && rest.isEmpty()) {
        break;
      }
      if (branches(step).flatMap(List::stream).anyMatch(Continues::mayContinue)
          && (rest.isEmpty() || branches(step).filter(Continues::goesOn).count() == 1)) {
        kept.add(withBranches(step, it -> removed(goesOn(it) ? joined(it, rest) : it)));
        break;
      }
      kept.add(step);
    }
    return kept;
  }

  private static List<Step> joined(List<Step> first, List<Step> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static boolean mayContinue(Step step) {
    return step instanceof Control.Continue
        || branches(step).flatMap(List::stream).anyMatch(Continues::mayContinue);
  }

  private static boolean goesOn(List<Step> steps) {
    return steps.stream().noneMatch(Continues::alwaysLeaves);
  }

  private static boolean alwaysLeaves(Step step) {
    return step instanceof Control.Continue
        || step instanceof Step.Finish
        || step instanceof Step.Fail
        || (runsOneBranch(step) && branches(step).noneMatch(Continues::goesOn));
  }

  private static Stream<List<Step>> branches(Step step) {
    return runsOneBranch(step) ? step.inside().stream() : Stream.empty();
  }

  private static boolean runsOneBranch(Step step) {
    return step instanceof Control.If
        || step instanceof Step.Switch
        || step instanceof Control.Sequence;
  }

  private static Step withBranches(Step step, UnaryOperator<List<Step>> change) {
    return switch (step) {
      case Control.If(var branches, var otherwise, var span) ->
          new Control.If(
              branches.stream()
                  .map(
                      it -> new Control.Branch(it.condition(), change.apply(it.steps()), it.span()))
                  .toList(),
              change.apply(otherwise),
              span);
      case Control.Sequence(var steps, var span) -> new Control.Sequence(change.apply(steps), span);
      default -> StepCopies.of(step, step.after(), change);
    };
  }
}

package io.distric.workflow.ledger;

import java.util.List;
import java.util.SplittableRandom;

/** Gives random workflows the form with {@code steps}, and knows their points of no return. */
final class WrittenOrder {
  private WrittenOrder() {}

  /** Orders the steps inside another one. Some child workflows keep the graph form. */
  static void arrange(Step outer, boolean ordered, SplittableRandom random) {
    outer.ordered = ordered;
    if (ordered) {
      outer.compensatesSince = random.nextInt(3) == 0 ? outer.compensatesSince : Step.NEVER;
      outer.steps.forEach(step -> step.stage = depth(step));
      outer.onFailure.forEach(step -> step.stage = depth(step));
      int commit = random.nextInt(1, 10);
      for (Step step : outer.steps) {
        step.afterCommit = step.stage == commit;
        step.after.clear();
        outer.steps.stream().filter(it -> it.stage == step.stage - 1).forEach(step.after::add);
      }
    }
    outer.onFailure.forEach(step -> step.ordered = ordered);
    for (Step step : outer.steps) {
      arrange(step, step.kind == Step.Kind.WORKFLOW ? random.nextInt(3) > 0 : ordered, random);
    }
  }

  private static int depth(Step step) {
    return step.after.stream().mapToInt(it -> depth(it) + 1).max().orElse(0);
  }

  /** Returns whether a step contains a commit, or a loop whose failure acts as one. */
  static boolean hasCommit(Step outer) {
    return outer.steps.stream()
        .anyMatch(it -> it.afterCommit || !it.keepGoing.isEmpty() || hasCommit(it));
  }

  /**
   * Returns whether a later request forbids the undo of an effect, unless an operator orders it.
   */
  static boolean keeps(Effect later, Effect effect, int version) {
    List<Step> around = effect.place.parts().stream().map(Place.Part::step).toList();
    if (!later.basis.contains(effect)
        || effect.abandoned
        || around.stream().anyMatch(it -> it.kind == Step.Kind.BLOCK)) {
      return false;
    }
    Step task = later.place.step();
    return later.place.parts().stream()
            .map(Place.Part::step)
            .anyMatch(it -> it.afterCommit && !around.contains(it))
        || (later.stands()
            && !task.optional
            && version < task.undoSince
            && around.stream().allMatch(it -> version < it.compensatesSince));
  }
}

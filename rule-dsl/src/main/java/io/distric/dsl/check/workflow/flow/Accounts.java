package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Step;
import java.util.List;

/**
 * Recognizes the steps of an account that a wait can end. An undo has a use there even if it never
 * runs: the wait lets its task finish, so that the round counts.
 */
public final class Accounts {

  private Accounts() {}

  /**
   * Returns whether a step is in a loop with {@code carry} inside a {@code while}.
   *
   * @param around the steps that contain it, the outermost first
   */
  public static boolean isInside(List<Step> around) {
    return around.stream().dropWhile(it -> !(it instanceof Step.Wait)).anyMatch(Accounts::carries);
  }

  /** Returns whether a step is a loop with {@code carry} that takes signals. */
  static boolean isAccount(Step step) {
    return carries(step)
        && Step.all(List.of(step)).stream()
            .anyMatch(it -> it instanceof Step.Wait wait && !wait.signals().isEmpty());
  }

  static boolean carries(Step step) {
    return step instanceof Step.Repeat loop && !loop.values().isEmpty();
  }
}

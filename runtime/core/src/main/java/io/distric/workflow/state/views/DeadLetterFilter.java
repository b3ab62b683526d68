package io.distric.workflow.state.views;

import org.jspecify.annotations.Nullable;

/**
 * Selects dead letters by their cause. A component that is null is no condition.
 *
 * @param step id of the step that failed
 * @param errorCode code of the error with which the instance failed
 */
public record DeadLetterFilter(
    @Nullable String workflow, @Nullable String step, @Nullable String errorCode) {

  /** Selects all dead letters. */
  public static final DeadLetterFilter ALL = new DeadLetterFilter(null, null, null);

  /** Returns whether a cause meets all conditions. */
  public boolean matches(DeadLetter.Cause cause) {
    return (workflow == null || workflow.equals(cause.workflow()))
        && (step == null || cause.steps().contains(step))
        && (errorCode == null || errorCode.equals(cause.errorCode()));
  }
}

package io.distric.workflow.state.views;

import org.jspecify.annotations.Nullable;

/**
 * Selects dead letters by their cause. A component that is null is no condition.
 *
 * @param step id of the step that failed
 * @param errorCode code of the error with which the instance failed
 * @param errorKind kind of its message
 * @param byKind whether each kind of message has its own group
 */
public record DeadLetterFilter(
    @Nullable String workflow,
    @Nullable String step,
    @Nullable String errorCode,
    @Nullable String errorKind,
    boolean byKind) {

  /** Selects all dead letters. */
  public static final DeadLetterFilter ALL = new DeadLetterFilter(null, null, null);

  /** Creates a filter that ignores the kinds of messages. */
  public DeadLetterFilter(
      @Nullable String workflow, @Nullable String step, @Nullable String errorCode) {
    this(workflow, step, errorCode, null, false);
  }

  /** Returns the cause that all dead letters in the group of one share. */
  public DeadLetter.Cause groupOf(DeadLetter letter) {
    return letter.cause().innermost(byKind);
  }

  /** Returns whether a cause meets all conditions. */
  public boolean matches(DeadLetter.Cause cause) {
    return (workflow == null || workflow.equals(cause.workflow()))
        && (step == null || cause.steps().contains(step))
        && (errorCode == null || errorCode.equals(cause.errorCode()))
        && (errorKind == null || errorKind.equals(cause.errorKind()));
  }
}

package io.distric.workflow.state.effects;

import io.distric.api.ends.EndReason;
import org.jspecify.annotations.Nullable;

/** Why an instance ends before all its steps have run. Immutable. */
public sealed interface End {

  /** Returns the reason that users see; null if an outer instance or a wait has stopped it. */
  default @Nullable EndReason reason() {
    return null;
  }

  /** Returns whether nobody has asked for this end. */
  default boolean isAccident() {
    EndReason reason = reason();
    return reason != null && reason.kind().isAccident();
  }

  /** Returns whether a {@code finish} or the end of a wait stops the instance. */
  default boolean isStop() {
    return switch (this) {
      case Finished _, WaitEnded _ -> true;
      case Stopped(By by) -> by != By.FAILURE;
      case Failed _, Escalated _, Cancelled _, Undone _ -> false;
    };
  }

  /** Returns whether a {@code finish} stops the instance. */
  default boolean isFinish() {
    return this instanceof Finished
        || (this instanceof Stopped(By by) && (by == By.FINISH || by == By.OWN_FINISH));
  }

  /** Returns whether the instance itself has failed, or a step inside it. */
  default boolean isFailure() {
    return this instanceof Failed || this instanceof Escalated;
  }

  /** Returns whether a request, or the failure of another step, cancels the instance. */
  default boolean isCancellation() {
    return !isStop() && !isFailure();
  }

  /** The instance has failed, by accident or in a step {@code fail}. */
  record Failed(EndReason reason) implements End {}

  /** The instance has failed, and an operator decides about its effects. */
  record Escalated(EndReason reason) implements End {}

  /** A request has cancelled the instance, or the failure of another element of its loop. */
  record Cancelled(EndReason reason) implements End {}

  /** An operator undoes a dead letter, also before its points of no return. */
  record Undone(EndReason reason) implements End {}

  /** A step {@code finish} completes the workflow. The output is JSON. */
  record Finished(EndReason reason, byte[] output) implements End {}

  /**
   * The wait of this block has ended.
   *
   * @param undoes whether it has got a signal in its {@code undo_on}
   */
  record WaitEnded(boolean undoes) implements End {}

  /** An outer instance ends, and decides about the effects of this one. */
  record Stopped(By by) implements End {}

  /** How that outer instance ends. The ordinals are stored: only append constants. */
  enum By {
    /** It fails or is cancelled. */
    FAILURE,
    WAIT,
    FINISH,
    /** The {@code finish} is inside the stopped element, round or block. */
    OWN_FINISH
  }
}

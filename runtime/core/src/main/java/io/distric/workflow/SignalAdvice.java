package io.distric.workflow;

import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.SignalProgress;
import java.io.IOException;
import java.util.Locale;

/** Advice for the sender of a signal. Following it gives the signal one effect. */
public enum SignalAdvice {
  /** The instance has used the signal. */
  DONE,
  /** The instance can still use it. A repetition tells the sender more. */
  WAIT,
  /** The instance was restarted, and the new one will get a repetition when it takes signals. */
  RESEND_SAME_ID,
  /** No instance has used it or will use it, and a repetition does not change that. */
  RESEND_NEW_ID,
  /** No instance will go on with it, but steps after its wait can have had effects. */
  CHECK_EFFECTS;

  /** Returns the advice for a signal that an instance has got. */
  public static SignalAdvice of(SignalFate fate) {
    return switch (fate.progress()) {
      case USED -> DONE;
      case PENDING -> WAIT;
      case UNUSED -> fate.awaitsRetry() ? WAIT : RESEND_NEW_ID;
      case INTERRUPTED -> fate.awaitsRetry() ? WAIT : CHECK_EFFECTS;
    };
  }

  /**
   * Does the same for an instance that can have been restarted. Blocks.
   *
   * @param chain read after the fate, because a restart begins before it discards the dead letter
   * @param byKey whether the signal names a business key, and not an id
   */
  public static SignalAdvice of(SignalFate fate, RestartChain chain, boolean byKey)
      throws IOException {
    if (chain.restarts().isEmpty()) {
      return of(fate);
    }
    if (chain.canBeReached(byKey)) {
      return RESEND_SAME_ID;
    }
    return fate.progress() == SignalProgress.UNUSED ? RESEND_NEW_ID : CHECK_EFFECTS;
  }

  /** Returns the value of the field {@code signal_advice}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

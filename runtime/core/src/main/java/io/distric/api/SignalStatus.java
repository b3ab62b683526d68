package io.distric.api;

import java.util.Locale;

/**
 * The result of a rule's signal or cancellation. Ordinals are part of stored formats: only append.
 */
public enum SignalStatus {
  /** An instance has got the signal. */
  DELIVERED,
  /** The signal waits for the start, the repair or the move of its instance. */
  KEPT,
  /** No open instance has the business key, and the signal is not kept. */
  UNMATCHED,
  /** No instance with the business key has started while the signal was kept. */
  EXPIRED,
  /** The instance does not accept the signal. */
  REFUSED,
  /** The action selects too many instances for one log entry, or follows another such action. */
  DELIVERING,
  /** An instance has held the signal, and will never use it. Only events have this status. */
  UNUSED;

  /** Returns the lower-case name, which the API uses. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

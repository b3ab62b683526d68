package io.distric.api;

import java.util.Locale;

/** Status of an instance or task. Ordinals are part of stored data: only append constants. */
public enum Status {
  /** Not started. */
  PENDING,
  /** Started and not ended. */
  RUNNING,
  /** Ended without an error. */
  COMPLETED,
  /** Ended with an error. */
  FAILED,
  /** The tasks of the instance are being undone. */
  COMPENSATING,
  /** The instance has failed, and its tasks were undone. */
  COMPENSATED,
  /** Ended by a request. */
  CANCELLED,
  /** The task was not run, for example because of its condition. */
  SKIPPED;

  /** Returns whether this is a final status. */
  public boolean terminal() {
    return switch (this) {
      case COMPLETED, FAILED, COMPENSATED, CANCELLED, SKIPPED -> true;
      case PENDING, RUNNING, COMPENSATING -> false;
    };
  }

  /** Returns the lower-case name, which is used in JSON. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

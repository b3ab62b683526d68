package io.distric.backup.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The store answers, but an object cannot be used. The message is for the operator. */
public final class UnusableObjectException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Why an object cannot be used. */
  public enum Reason {
    MISSING,
    DAMAGED,
    OTHER_KEY
  }

  private final Reason reason;

  UnusableObjectException(Reason reason, String message, @Nullable Exception cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}

package io.distric.client;

import java.util.Optional;

/** The thread of a call was interrupted. Its interrupt status is still set. */
public final class CallInterruptedException extends DistricException {

  private static final long serialVersionUID = 1L;

  private CallInterruptedException(InterruptedException cause) {
    super("the call was interrupted", cause);
  }

  /** Sets the interrupt status again, and returns the exception to throw. */
  static CallInterruptedException of(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new CallInterruptedException(cause);
  }

  @Override
  public Optional<String> code() {
    return Optional.empty();
  }
}

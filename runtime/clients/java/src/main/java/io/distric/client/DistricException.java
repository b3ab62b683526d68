package io.distric.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call of the client has failed. The subclass says why. */
public abstract sealed class DistricException extends RuntimeException
    permits CallInterruptedException,
        IncompleteException,
        InstanceFailedException,
        InvalidRequestException,
        ProblemException,
        UnreachableException,
        WaitTimeoutException {

  private static final long serialVersionUID = 1L;

  private volatile boolean outcomeUnknown;

  DistricException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** Returns the error code, such as {@code DC-3001}; empty if the error has none. */
  public abstract Optional<String> code();

  /**
   * Returns whether an attempt of the call may have had its effect. If not, the call can be
   * repeated. If so, repeat it only with the same id, or read the state first.
   */
  public final boolean isOutcomeUnknown() {
    return outcomeUnknown;
  }

  final DistricException withOutcomeUnknown(boolean unknown) {
    outcomeUnknown = outcomeUnknown || unknown;
    return this;
  }
}

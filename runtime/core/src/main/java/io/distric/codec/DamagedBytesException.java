package io.distric.codec;

/**
 * Thrown if a log entry, snapshot or file of this software cannot be read. It is damaged, or a
 * newer release has written it.
 */
public final class DamagedBytesException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception. The message must contain the position of the error. */
  public DamagedBytesException(String message) {
    super(message);
  }
}

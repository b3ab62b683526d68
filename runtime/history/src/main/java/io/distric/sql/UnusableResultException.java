package io.distric.sql;

/** A statement has run, but its rows cannot be the result of a task. */
final class UnusableResultException extends Exception {

  private static final long serialVersionUID = 1;

  private final boolean tooLarge;

  private UnusableResultException(String message, boolean tooLarge) {
    super(message);
    this.tooLarge = tooLarge;
  }

  static UnusableResultException of(String message) {
    return new UnusableResultException(message, false);
  }

  static UnusableResultException tooLarge(int bytesMax) {
    return new UnusableResultException(
        "the rows have more than %d bytes (execute.resultBytesMax); select fewer rows or columns"
            .formatted(bytesMax),
        true);
  }

  boolean isTooLarge() {
    return tooLarge;
  }
}

package io.distric.dsl.value;

/**
 * Reports that expressions need more than their {@link ValueBudget}. It has no stack trace, because
 * it is an ordinary failure of a message or step.
 */
public final class ValueTooLargeException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean hasPlace;

  /** Creates the exception for a budget in bytes. */
  public ValueTooLargeException(long bytesMax) {
    this(
        "the computed values have more than "
            + bytesMax
            + " bytes; build smaller texts, lists and maps, or pass a reference to the data",
        false);
  }

  private ValueTooLargeException(String message, boolean hasPlace) {
    super(message, null, false, false);
    this.hasPlace = hasPlace;
  }

  /** Returns the same failure with a place, such as {@code rule 'large'}, unless it has one. */
  public ValueTooLargeException in(String place) {
    return hasPlace ? this : new ValueTooLargeException("in " + place + ", " + getMessage(), true);
  }
}

package io.distric.dsl.window;

/** A key does not fit its table. The message gives the reason. */
public final class BadKeyException extends Exception {

  private static final long serialVersionUID = 1L;

  private final String hint;

  BadKeyException(String message, String hint) {
    super(message, null, false, false);
    this.hint = hint;
  }

  /** Advice on how to correct the key. */
  public String hint() {
    return hint;
  }

  /** The message with the hint. */
  public String sentence() {
    return getMessage() + "; " + hint;
  }
}

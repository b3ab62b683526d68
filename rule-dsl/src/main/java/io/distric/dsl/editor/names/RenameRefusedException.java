package io.distric.dsl.editor.names;

/** A rename could miss a use, or change a meaning. The message tells the user why. */
public final class RenameRefusedException extends Exception {

  private static final long serialVersionUID = 1;

  /** Creates a refusal with a sentence for the user. */
  public RenameRefusedException(String reason) {
    super(reason);
  }
}

package io.distric.dsl.read.mapping;

/** A cell of a decision table that is invalid, or whose meaning is in doubt. */
public final class BadCell extends Exception {
  private static final long serialVersionUID = 1;

  private final String hint;

  /** Takes what is wrong, and what the author can do. */
  public BadCell(String problem, String hint) {
    super(problem, null, false, false);
    this.hint = hint;
  }

  public String hint() {
    return hint;
  }
}

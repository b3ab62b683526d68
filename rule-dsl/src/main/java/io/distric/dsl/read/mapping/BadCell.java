package io.distric.dsl.read.mapping;

/** A cell of a table that is invalid, or whose meaning is in doubt. */
public final class BadCell extends Exception {
  private static final long serialVersionUID = 1;

  private final String hint;

  /** The problem says what is wrong. The hint says how to mend it. */
  public BadCell(String problem, String hint) {
    super(problem, null, false, false);
    this.hint = hint;
  }

  public String hint() {
    return hint;
  }
}

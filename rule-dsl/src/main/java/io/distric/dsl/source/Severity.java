package io.distric.dsl.source;

/** The severity of a {@link Diagnostic}. A catalog with an {@link #ERROR} cannot be applied. */
public enum Severity {
  /** The text cannot be used. */
  ERROR,
  /** The source is valid, but probably does not do what its author intended. */
  WARNING,
  /** Advice. No check reports it. */
  HINT
}

package io.distric.catalog.runs;

/** Thrown if a message has an invalid value for an option that delays the start of a workflow. */
public final class InvalidStartException extends Exception {

  private static final long serialVersionUID = 1;

  InvalidStartException(String message) {
    super(message);
  }
}

package io.distric.verticle.repair;

/** The confirmation of a retry or a move that is in doubt because effects have no record. */
public final class UnrecordedEffects {

  /** The name of the parameter. */
  public static final String ACCEPT = "accept_unrecorded_effects";

  private UnrecordedEffects() {}

  /** Returns the words for an audit record. */
  public static String forAudit(boolean accepted) {
    return accepted ? ", accepting unrecorded effects" : "";
  }
}

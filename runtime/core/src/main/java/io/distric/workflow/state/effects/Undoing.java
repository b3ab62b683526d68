package io.distric.workflow.state.effects;

/**
 * How far the compensation of one instance has come. The ordinals are stored: only append
 * constants.
 */
public enum Undoing {
  /** It has not begun. */
  NONE,
  /** It runs, or has left effects. */
  UNFINISHED,
  /** It has left effects, and a retry by an operator is going to continue it. */
  REPEATED,
  /** No effect with an undo stands. */
  FINISHED;

  public boolean isUnfinished() {
    return this == UNFINISHED || this == REPEATED;
  }
}

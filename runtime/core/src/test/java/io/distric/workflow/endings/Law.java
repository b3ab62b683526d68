package io.distric.workflow.endings;

/** The ways in which a story can go wrong, each with the number of its rule of endings, or 0. */
enum Law {
  /** An effect in doubt was treated as if a later refusal had settled it. */
  DOUBT_FORGOTTEN(1),
  /** An undo has run without an end that asks for it, or before a point of no return. */
  UNDONE_WRONGLY(2),
  /** An undo has run while a task of its scope was running. */
  UNDONE_BEFORE_STOP(2),
  /** An undo has run before that of a later step, or while its request could still arrive. */
  UNDONE_TOO_EARLY(2),
  /** An end has not run an undo that it had to run. */
  NOT_UNDONE(2),
  /** A task has started in a scope that has an end. */
  WENT_ON_AFTER_END(2),
  /** An accident has undone a step before a signal. */
  UNDONE_BEFORE_SIGNAL(3),
  /** An end has left something wrong, and there is no dead letter. */
  TROUBLE_HIDDEN(4),
  /** An element of {@code keep_going} has failed, and the instance has completed. */
  FAILED_ELEMENT_HIDDEN(4),
  /** An optional or cut-off task in doubt was not undone. */
  DOUBT_NOT_UNDONE(4),
  /** An instance is a dead letter although its end has left nothing wrong. */
  NEEDLESS_DEAD_LETTER(4),
  /** The status or the reason does not describe the end. */
  UNTRUE_ENDING(4),
  /** A task or an undo has a key that was used before the undo. */
  OLD_KEY_AFTER_UNDO(5),
  /** A task has a new key although its effect stands. */
  NEW_KEY_FOR_SAME_EFFECT(5),
  /** The workflow has gone on behind a step whose effect the partner has not exactly once. */
  NOT_EXACTLY_ONCE(0),
  /** A child or a loop of one element around some steps changes the undos. */
  WRAPPING_MATTERS(0),
  /** The delay of a task that only reads changes the undos. */
  DELAY_MATTERS(0),
  /** A restart of the node from a snapshot changes the story. */
  RESTART_MATTERS(0),
  /** The instance does not end, or no operator can bring its dead letter to an end. */
  NO_END(0),
  INTERNAL_ERROR(0);

  final int rule;

  Law(int rule) {
    this.rule = rule;
  }
}

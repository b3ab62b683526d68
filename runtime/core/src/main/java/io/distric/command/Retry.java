package io.distric.command;

import org.jspecify.annotations.Nullable;

/** How an operator retries a failed instance, see {@link Command.RetryInstance}. */
public sealed interface Retry {

  /** The steps run again that have not finished. If an undo has failed, only the undos do. */
  record Continue() implements Retry {}

  /** A step and all steps after it run again, also if they have finished. */
  record From(String step) implements Retry {}

  /**
   * Replaces the failure of a step, and continues.
   *
   * @param step id of the step, or its place such as {@code each[3].charge}
   * @param result the result of the step as JSON; null: the step is skipped
   */
  record Repair(String step, @Nullable String result) implements Retry {}

  /**
   * No step runs again: the instance undoes its effects and ends as cancelled. See {@link
   * EngineFeature#RESTARTS_AFTER_UNDO}.
   *
   * @param restarts whether a restart follows, for which signals then wait. False needs {@link
   *     EngineFeature#SAFE_DEFAULTS}
   */
  record UndoOnly(boolean restarts) implements Retry {
    /** The stored value of an undo without a restart. */
    static final String FINAL = "final";

    /** Creates the undo before a restart. */
    public UndoOnly() {
      this(true);
    }
  }

  /** Returns the retry for a request in which the step is optional. */
  static Retry from(@Nullable String step) {
    return step == null ? new Continue() : new From(step);
  }
}

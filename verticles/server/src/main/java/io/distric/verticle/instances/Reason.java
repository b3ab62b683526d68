package io.distric.verticle.instances;

import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Why an instance waits or has failed.
 *
 * @param message a sentence for people
 * @param attention whether an operator should look at the instance
 * @param instance the instance in which the cause lies; it can be a nested one
 * @param step the step in which the cause lies, or null
 */
public record Reason(
    Kind kind, String message, boolean attention, UUID instance, @Nullable String step) {

  /** The kinds of reasons. If an instance has several, the first kind counts. */
  public enum Kind {
    /** A task could not be undone. */
    UNDO_FAILED,
    /** The instance has ended with an error. */
    FAILED,
    /** No connected worker can run a task. */
    NO_WORKER,
    /** Attempts of a task have failed, and it has attempts left. */
    FAILING,
    /** The instance, or a part of it, waits for the end of a pause. */
    PAUSED,
    /** A task waits for a slot or a limit. */
    QUEUED,
    /** A worker runs a task. */
    RUNNING,
    /** The instance waits for a signal, a time or its start. */
    WAITING;

    /** Returns the name in the API. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}

package io.distric.workflow.decide.draft;

import io.distric.api.Event;
import io.distric.cause.ReleasedTexts;
import io.distric.dsl.value.ValueTooLargeException;
import org.jspecify.annotations.Nullable;

/** Builds the failures and messages that several parts of the engine need. */
public final class Failures {

  public static final Event.Failure INTERNAL =
      new Event.Failure("internal", "the engine could not go on with this instance");

  private static final String VALUE_TOO_LARGE = "value_too_large";
  private static final String NO_ROOM = "no_room";

  private Failures() {}

  /** Returns the failure for an exceeded limit, or null if the exception is a bug. */
  public static Event.@Nullable Failure ofLimit(Throwable fault) {
    String message = String.valueOf(fault.getMessage());
    if (fault instanceof ValueTooLargeException) {
      return new Event.Failure(VALUE_TOO_LARGE, message);
    }
    return fault instanceof NoRoomException ? new Event.Failure(NO_ROOM, message) : null;
  }

  /**
   * Returns the failure of a step. For a bug, it names only the class of the exception: its message
   * can differ between releases, but the state must be equal on all replicas.
   */
  public static Event.Failure ofFault(
      String place, boolean completed, Throwable fault, Event.@Nullable Failure currentFailure) {
    String before = currentFailure == null ? "" : "; before it: " + currentFailure.message();
    Event.Failure limit = ofLimit(fault);
    if (limit != null) {
      String at = (completed ? "after " : "in ") + place + ", ";
      return new Event.Failure(limit.code(), at + limit.message() + before);
    }
    return new Event.Failure(
        INTERNAL.code(),
        (completed ? "what follows from the result of " : "what follows at ")
            + place
            + " could not be decided ("
            + fault.getClass().getSimpleName()
            + "); the log of the node has the cause"
            + before);
  }

  /** Appends the original failure of the instance to the message of a later one. */
  public static String withEarlier(String message, Event.Failure earlier) {
    return message + ReleasedTexts.EARLIER_FAILURE + earlier.message();
  }

  /** Cuts a text after a number of characters, and marks the cut. */
  public static String shortened(String text, int max) {
    return text.codePointCount(0, text.length()) <= max
        ? text
        : text.substring(0, text.offsetByCodePoints(0, max)) + "…";
  }
}

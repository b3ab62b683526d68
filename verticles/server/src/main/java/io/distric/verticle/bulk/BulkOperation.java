package io.distric.verticle.bulk;

import io.distric.command.MoveOptions;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What a bulk action does to each instance. */
sealed interface BulkOperation {
  /** Returns the name in the API. */
  default String word() {
    return switch (this) {
      case Cancel _ -> "cancel";
      case Signal _ -> "signal";
      case Retry _ -> "retry";
      case Discard _ -> "discard";
      case Move move -> move.options().retry() ? "move_and_retry" : "move";
      case Pause _ -> "pause";
      case Resume _ -> "resume";
    };
  }

  /** Returns whether it applies to open instances. */
  default boolean reachesOpen() {
    return switch (this) {
      case Cancel _, Signal _, Pause _, Resume _ -> true;
      case Retry _, Discard _ -> false;
      case Move move -> !move.options().retry();
    };
  }

  /** Returns whether it continues dead letters. */
  default boolean retries() {
    return this instanceof Retry || (this instanceof Move move && move.options().retry());
  }

  /** Returns whether its sender accepts the doubts about effects without a record. */
  default boolean isConfirmed() {
    return (this instanceof Retry retry && retry.confirmed())
        || (this instanceof Move move && move.options().acceptsUnrecorded());
  }

  /** Returns whether it can answer an approval or weaken a guard, which the audit log records. */
  default boolean meetsGuards() {
    return !(this instanceof Pause || this instanceof Resume || this instanceof Discard);
  }

  /** Returns whether it applies to dead letters. */
  default boolean reachesDeadLetters() {
    return !reachesOpen() || this instanceof Move;
  }

  /**
   * Cancels open instances.
   *
   * @param now whether they end without undoing their tasks
   */
  record Cancel(String reason, boolean now) implements BulkOperation {}

  /**
   * Sends a signal to open instances.
   *
   * @param payload JSON
   * @param step the only wait that may take it, or null
   */
  record Signal(String name, String payload, @Nullable String step) implements BulkOperation {}

  /**
   * Continues dead letters.
   *
   * @param from the step at which they continue; null: the failed step
   * @param confirmed whether the sender accepts the doubts about effects without a record
   */
  record Retry(@Nullable String from, boolean confirmed) implements BulkOperation {}

  /** Removes dead letters. */
  record Discard() implements BulkOperation {}

  /**
   * Moves the instances of a workflow to another version.
   *
   * @param to the version; empty: the latest one at the start of the action
   */
  record Move(String workflow, OptionalLong to, MoveOptions options) implements BulkOperation {}

  /** Pauses open instances. */
  record Pause(String reason) implements BulkOperation {}

  /** Ends the pauses that were set for single instances. */
  record Resume() implements BulkOperation {}
}

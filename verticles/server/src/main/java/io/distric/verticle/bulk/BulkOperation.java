package io.distric.verticle.bulk;

import io.distric.api.Status;
import io.distric.command.MoveOptions;
import io.distric.verticle.repair.RepairAction;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a bulk action does to each instance. */
sealed interface BulkOperation {
  /** Returns the name in the API. */
  default String word() {
    return switch (this) {
      case Cancel _ -> "cancel";
      case Signal _ -> "signal";
      case Retry _ -> "retry";
      case Restart _ -> "restart";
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
      case Retry _, Restart _, Discard _ -> false;
      case Move move -> !move.options().retry();
    };
  }

  /** Returns whether it continues dead letters, or starts them again. */
  default boolean retries() {
    return this instanceof Retry
        || this instanceof Restart
        || (this instanceof Move move && move.options().retry());
  }

  /** Returns the statuses of the instances that it starts again, apart from dead letters. */
  default Set<Status> reachesClosed() {
    if (this instanceof Restart) {
      return Set.of(Status.COMPLETED, Status.COMPENSATED, Status.CANCELLED);
    }
    return this instanceof Retry retry && retry.from() == null
        ? Set.of(Status.COMPENSATED, Status.CANCELLED)
        : Set.of();
  }

  /** Returns the action for one instance; null if it has no dry run. */
  default @Nullable RepairAction action() {
    return switch (this) {
      case Cancel it -> new RepairAction.Cancel(it.reason(), it.now());
      case Retry it -> new RepairAction.Continue(io.distric.command.Retry.from(it.from()));
      case Restart _ -> new RepairAction.Restart(null, false, false);
      case Discard _ -> new RepairAction.Discard();
      case Move it -> new RepairAction.Move(it.to(), it.options());
      case Signal _, Pause _, Resume _ -> null;
    };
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
   * Continues dead letters, and starts undone instances again.
   *
   * @param from the step at which they continue; null: the failed step
   */
  record Retry(@Nullable String from) implements BulkOperation {}

  /** Starts ended instances again, each with its own input. */
  record Restart() implements BulkOperation {}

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

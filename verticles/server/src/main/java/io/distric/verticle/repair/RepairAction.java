package io.distric.verticle.repair;

import io.distric.command.MoveOptions;
import io.distric.command.Retry;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** An operator's action on an instance. Each action has a dry run. */
public sealed interface RepairAction {

  /**
   * Cancels an open instance.
   *
   * @param now whether it ends without undoing its tasks
   */
  record Cancel(String reason, boolean now) implements RepairAction {}

  /** Retries, repairs or undoes a dead letter. A plain retry starts an undone instance again. */
  record Continue(Retry way) implements RepairAction {}

  /** Removes a dead letter. */
  record Discard() implements RepairAction {}

  /**
   * Moves an open instance or a dead letter to another version of its workflow.
   *
   * @param to the version; empty: the latest one
   */
  record Move(OptionalLong to, MoveOptions options) implements RepairAction {}

  /**
   * Starts a new instance for an ended one.
   *
   * @param input the whole input, a JSON object; null: that of the ended instance
   * @param undo whether the effects of a dead letter are undone first
   * @param resendsSignals whether the new instance takes repeated signals whose effects stand
   */
  record Restart(@Nullable String input, boolean undo, boolean resendsSignals)
      implements RepairAction {}
}

package io.distric.protocol;

import io.distric.api.Problem;

/** The reply to {@link OperatorCommands}. */
public sealed interface CommandResult {

  /**
   * The leader has applied the commands.
   *
   * @param index log index of the last command
   */
  record Stored(long index) implements CommandResult {}

  /** The commands were refused, or their outcome is unknown. The problem says which. */
  record Refused(Problem problem) implements CommandResult {}
}

package io.distric.protocol;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import java.util.List;

/**
 * Commands of an operator for workflow instances of one partition. The reply is a {@link
 * CommandResult}.
 *
 * @param commands written to the same log entry if possible, in this order
 */
public record OperatorCommands(int partition, List<Command> commands) {

  public OperatorCommands {
    commands = List.copyOf(commands);
  }

  /**
   * Returns the lowest engine level at which all members can read the commands, see {@link
   * Command.RaiseLevel}.
   */
  public int engineLevel() {
    return commands.stream().allMatch(Command.CancelInstance.class::isInstance)
        ? EngineFeature.LEVEL_MIN
        : EngineFeature.OPERATOR_COMMANDS.level();
  }
}

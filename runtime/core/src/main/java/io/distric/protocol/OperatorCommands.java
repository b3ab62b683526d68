package io.distric.protocol;

import io.distric.command.Command;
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
}

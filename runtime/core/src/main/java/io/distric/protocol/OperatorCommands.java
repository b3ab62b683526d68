package io.distric.protocol;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.MoveOptions;
import io.distric.command.Retry;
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
    if (commands.stream()
        .anyMatch(
            it ->
                it instanceof Command.RetryInstance retry
                    && retry.way().equals(new Retry.UndoOnly(false)))) {
      return EngineFeature.SAFE_DEFAULTS.level();
    }
    if (commands.stream().anyMatch(OperatorCommands::acceptsUnrecorded)) {
      return EngineFeature.CONFIRMED_RETRIES.level();
    }
    if (commands.stream()
        .anyMatch(
            it ->
                it instanceof Command.RetryInstance retry
                    && retry.way() instanceof Retry.UndoOnly)) {
      return EngineFeature.RESTARTS_AFTER_UNDO.level();
    }
    if (commands.stream().anyMatch(OperatorCommands::hasRepairOptions)) {
      return EngineFeature.REPAIRS.level();
    }
    if (commands.stream()
        .anyMatch(it -> it instanceof Command.PauseWork || it instanceof Command.ResumeWork)) {
      return EngineFeature.PAUSES.level();
    }
    return commands.stream().allMatch(Command.CancelInstance.class::isInstance)
        ? EngineFeature.LEVEL_MIN
        : EngineFeature.OPERATOR_COMMANDS.level();
  }

  private static boolean acceptsUnrecorded(Command command) {
    return (command instanceof Command.RetryInstance retry && retry.acceptsUnrecorded())
        || (command instanceof Command.MoveInstance move && move.options().acceptsUnrecorded());
  }

  private static boolean hasRepairOptions(Command command) {
    return (command instanceof Command.RetryInstance retry && retry.way() instanceof Retry.Repair)
        || (command instanceof Command.MoveInstance move
            && !move.options().equals(MoveOptions.NONE));
  }
}

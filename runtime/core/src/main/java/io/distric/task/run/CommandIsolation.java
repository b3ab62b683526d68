package io.distric.task.run;

import io.distric.config.ExecuteConfig;
import io.distric.dsl.ast.Isolation;
import io.distric.task.api.TaskPlugin;
import io.distric.task.command.CommandTask;
import io.distric.task.isolation.TaskIsolation;
import org.jspecify.annotations.Nullable;

/** Decides by {@code execute.isolatedCommands} which attempts of commands are isolated. */
record CommandIsolation(ExecuteConfig config, TaskIsolation system) {

  private static final String OR_REMOVE = "remove the options isolation and limits";

  /**
   * Returns the plugin that runs an attempt.
   *
   * @param asked null if the task has no such options
   */
  TaskPlugin apply(CommandTask command, @Nullable Isolation asked) {
    if (asked == null && !isAlwaysIsolated(command)) {
      return command;
    }
    if (command.isDetached()) {
      return system.fallBack(command, "isolate a command that runs as root", OR_REMOVE);
    }
    if (!system.isSupported()) {
      return system.fallBack(command, "isolate a command", "use a worker on Linux");
    }
    if (!config.canIsolateCommands()) {
      return system.fallBack(
          command,
          "isolate a command",
          "set execute.isolatedCommands to requested, or " + OR_REMOVE);
    }
    return system.restrict(
        limits -> command.isolated(limits, config), asked == null ? Isolation.PROCESS : asked);
  }

  /** Returns how many isolated attempts can run at once; 0 if the command cannot be isolated. */
  int isolatedMax(CommandTask command) {
    boolean able = config.canIsolateCommands() && system.isSupported() && !command.isDetached();
    return able ? config.isolatedTasks() : 0;
  }

  /** Returns how many attempts of any kind can run at once. */
  int runningMax(CommandTask command) {
    return isAlwaysIsolated(command) ? config.isolatedTasks() : Integer.MAX_VALUE;
  }

  private boolean isAlwaysIsolated(CommandTask command) {
    return config.isolatesAllCommands() && !command.isDetached();
  }
}

package io.distric.task.run;

import io.distric.config.ExecuteConfig;
import io.distric.config.ExecuteConfig.Safeguard;
import io.distric.dsl.ast.Isolation;
import io.distric.protocol.Assignment;
import io.distric.task.HiddenFiles;
import io.distric.task.api.TaskPlugin;
import io.distric.task.command.CommandTask;
import io.distric.task.isolation.TaskIsolation;

/** Decides by {@code execute.isolatedCommands} which attempts of commands are isolated. */
record CommandIsolation(ExecuteConfig config, TaskIsolation system, HiddenFiles hidden) {

  private static final String OR_REMOVE = "remove the options isolation and limits";

  /** Returns the plugin that runs an attempt. */
  TaskPlugin apply(CommandTask command, Assignment attempt) {
    Isolation asked = attempt.isolation();
    boolean safe = attempt.safeDefaults();
    if (asked == null && !isAlwaysIsolated(command, safe)) {
      return command;
    }
    if (command.isDetached()) {
      return system.fallBack(command, "isolate a command that runs as root", OR_REMOVE, safe);
    }
    if (!system.isSupported()) {
      return system.fallBack(command, "isolate a command", "use a worker on Linux", safe);
    }
    if (isOff(safe)) {
      return system.fallBack(
          command,
          "isolate a command",
          "set execute.isolatedCommands to requested, or " + OR_REMOVE,
          safe);
    }
    return system.restrict(
        limits ->
            command.isolated(limits, config, config.isolationRequired().protects(safe), hidden),
        asked == null ? Isolation.PROCESS : asked,
        safe);
  }

  /** Returns how many isolated attempts can run at once; 0 if the command cannot be isolated. */
  int isolatedMax(CommandTask command, boolean safeDefaults) {
    boolean able = !isOff(safeDefaults) && system.isSupported() && !command.isDetached();
    return able ? config.isolatedTasks() : 0;
  }

  /** Returns how many attempts of any kind can run at once. */
  int runningMax(CommandTask command, boolean safeDefaults) {
    return isAlwaysIsolated(command, safeDefaults) && system.isSupported()
        ? config.isolatedTasks()
        : Integer.MAX_VALUE;
  }

  boolean isAlwaysIsolated(CommandTask command, boolean safeDefaults) {
    return config.isolatedCommands().protects(safeDefaults) && !command.isDetached();
  }

  private boolean isOff(boolean safeDefaults) {
    Safeguard setting = config.isolatedCommands();
    return setting.value().equals("none") || (setting.isDefault() && !safeDefaults);
  }
}

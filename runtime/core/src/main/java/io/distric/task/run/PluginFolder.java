package io.distric.task.run;

import io.distric.config.ExecuteConfig;
import io.distric.config.UnreadableFile;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.packages.OptionalPackage;
import io.distric.packages.PackageFaults;
import io.distric.task.HiddenFiles;
import io.distric.task.PluginFiles;
import io.distric.task.api.PlacementStrategy;
import io.distric.task.api.SecretStore;
import io.distric.task.api.TaskPlugin;
import io.distric.task.isolation.IsolatedTask;
import io.distric.task.isolation.TaskProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Loads task plugins from the JAR files and shared libraries in a folder. Each shared library runs
 * in its own processes. So does a JAR file, unless the folder is trusted: it then gets a class
 * loader, and processes only for tasks that ask for them.
 */
final class PluginFolder {

  /** Only the SQL package of DistriC has this file. */
  private static final String SQL_PACKAGE = "io/distric/sql/SqlTransactionTask.class";

  /** An error about a class, in the text that the process of a plugin has sent. */
  private static final Pattern CLASS_ERROR =
      Pattern.compile("java\\.lang\\.(NoClassDefFound|NoSuchMethod|NoSuchField)Error: .*");

  private static final String SANDBOX = " in its sandbox (execute.isolatedJars: false trusts it)";

  private final ExecuteConfig config;
  private final HiddenFiles hidden;
  private final boolean awaitsUpgrade;
  private final OptionalPackage sql;
  private final Map<Path, List<TaskPlugin>> loaded = new HashMap<>();

  PluginFolder(ExecuteConfig config, HiddenFiles hidden, boolean awaitsUpgrade) {
    this.awaitsUpgrade = awaitsUpgrade;
    this.hidden = hidden;
    this.config = config;
    this.sql = new OptionalPackage("sql", config.pluginsDir(), "execute.pluginsDir");
  }

  void load(TaskRegistry registry) {
    for (Path jar : files(".jar", registry)) {
      try {
        if (isKeptOut(jar, registry)) {
          isolate(jar, registry);
        } else {
          load(jar, registry);
        }
      } catch (IOException | ServiceConfigurationError | LinkageError | RuntimeException e) {
        Throwable reason = PluginFiles.reason(e);
        if (reason instanceof LinkageError && isSqlPackage(jar)) {
          var _ = PackageFaults.note(sql, reason);
        }
        registry.problem("cannot load task plugin " + jar + ": " + reason);
      }
    }
    files(".so", registry).forEach(library -> isolate(library, registry));
  }

  /** Whether no code of a jar runs in this process when it is loaded. */
  private boolean isKeptOut(Path jar, TaskRegistry registry) throws IOException {
    return PluginFiles.hasTasks(jar)
        && (config.isolatedJars().protects(false)
            || (isIsolatedByDefault(jar)
                && !awaitsUpgrade
                && registry.canIsolate()
                && !PluginFiles.extendsNode(jar)));
  }

  /** The SQL package is no code of users, and shares its connections among its tasks. */
  private boolean isIsolatedByDefault(Path file) {
    return config.isolatedJars().isDefault()
        && file.toString().endsWith(".jar")
        && !isSqlPackage(file);
  }

  /** Loads a jar into this process when an instance from before engine level 13 first needs it. */
  private synchronized TaskPlugin inThisProcess(Path jar, TaskPlugin plugin) {
    if (!(plugin instanceof IsolatedTask)) {
      return plugin;
    }
    try {
      if (!loaded.containsKey(jar)) {
        loaded.put(jar, PluginFiles.services(jar, TaskPlugin.class));
      }
      return loaded.get(jar).stream()
          .filter(it -> it.name().equals(plugin.name()))
          .findFirst()
          .orElse(plugin);
    } catch (IOException | ServiceConfigurationError | LinkageError removed) {
      return plugin;
    }
  }

  private void isolate(Path file, TaskRegistry registry) {
    try {
      TaskProcesses processes = new TaskProcesses(file.toAbsolutePath(), config, hidden);
      add(processes.load(), file, processes, registry);
    } catch (IOException e) {
      Matcher error = CLASS_ERROR.matcher(String.valueOf(e.getMessage()));
      if (error.find() && isSqlPackage(file)) {
        var _ = PackageFaults.note(sql, error.group());
      }
      String place = isIsolatedByDefault(file) ? SANDBOX : "";
      registry.problem("cannot load task plugin " + file + place + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void add(
      List<? extends TaskPlugin> plugins,
      Path file,
      TaskProcesses processes,
      TaskRegistry registry) {
    for (TaskPlugin plugin : plugins) {
      boolean packaged =
          TaskDescriptions.types(TaskDescription.Origin.PACKAGE).contains(plugin.name())
              && isSqlPackage(file);
      registry.add(plugin, file.toString(), packaged);
      registry.allowIsolation(
          plugin,
          processes.task(plugin.name()),
          isIsolatedByDefault(file) ? () -> inThisProcess(file, plugin) : null);
    }
  }

  private static boolean isSqlPackage(Path file) {
    try {
      return file.toString().endsWith(".jar") && PluginFiles.contains(file, SQL_PACKAGE);
    } catch (IOException invalid) {
      return false;
    }
  }

  private List<Path> files(String ending, TaskRegistry registry) {
    try {
      return PluginFiles.files(Path.of(config.pluginsDir()), ending);
    } catch (IOException e) {
      registry.problem(
          "cannot read the folder of task plugins (execute.pluginsDir): "
              + UnreadableFile.describe(e));
      return List.of();
    }
  }

  private void load(Path jar, TaskRegistry registry) throws IOException {
    List<TaskPlugin> plugins =
        isSqlPackage(jar)
            ? PluginFiles.services(jar, TaskPlugin.class, PackageFaults.watch(sql))
            : PluginFiles.services(jar, TaskPlugin.class);
    add(plugins, jar, new TaskProcesses(jar.toAbsolutePath(), config, hidden), registry);
    List<SecretStore> stores = PluginFiles.services(jar, SecretStore.class);
    stores.forEach(registry::add);
    if (plugins.isEmpty()
        && stores.isEmpty()
        && PluginFiles.services(jar, PlacementStrategy.class).isEmpty()) {
      registry.problem("cannot load task plugin " + jar + ": " + PluginFiles.NO_TASKS);
    }
  }
}

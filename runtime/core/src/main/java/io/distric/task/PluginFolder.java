package io.distric.task;

import io.distric.config.ExecuteConfig;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.task.api.PlacementStrategy;
import io.distric.task.api.SecretStore;
import io.distric.task.api.TaskPlugin;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Loads task plugins from the JAR files and shared libraries in a folder. Each shared library runs
 * in its own processes. Each JAR file gets its own class loader and, for isolated tasks or with
 * {@code execute.isolatedJars}, its own processes.
 */
final class PluginFolder {

  /** File in a JAR file that names the classes of its task plugins. */
  private static final String TASKS = "META-INF/services/" + TaskPlugin.class.getName();

  /** Only the SQL package of DistriC has this file. */
  private static final String SQL_PACKAGE = "io/distric/sql/SqlTransactionTask.class";

  /** Advice for a JAR file without task plugins. */
  static final String NO_TASKS = "name its classes in the file " + TASKS + " of the jar";

  private final ExecuteConfig config;

  PluginFolder(ExecuteConfig config) {
    this.config = config;
  }

  void load(TaskRegistry registry) {
    for (Path jar : files(".jar", registry)) {
      try {
        if (config.isolatedJars() && hasTasks(jar)) {
          isolate(jar, registry);
        } else {
          load(jar, registry);
        }
      } catch (IOException | ServiceConfigurationError | LinkageError | RuntimeException e) {
        registry.problem("cannot load task plugin " + jar + ": " + reason(e));
      }
    }
    files(".so", registry).forEach(library -> isolate(library, registry));
  }

  /** Returns what a constructor of a plugin has thrown, or the error itself. */
  static Throwable reason(Throwable error) {
    Throwable cause = error.getCause();
    return error instanceof ServiceConfigurationError && cause != null ? cause : error;
  }

  /** Whether a JAR file has task plugins, and not only placement strategies. */
  private static boolean hasTasks(Path jar) throws IOException {
    return contains(jar, TASKS);
  }

  private static boolean contains(Path jar, String entry) throws IOException {
    try (ZipFile file = new ZipFile(jar.toFile())) {
      return file.getEntry(entry) != null;
    }
  }

  private void isolate(Path file, TaskRegistry registry) {
    try {
      TaskProcesses processes = new TaskProcesses(file.toAbsolutePath(), config);
      add(processes.load(), file, processes, registry);
    } catch (IOException e) {
      registry.problem("cannot load task plugin " + file + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void add(
      List<? extends TaskPlugin> plugins, Path file, TaskProcesses processes, TaskRegistry registry)
      throws IOException {
    for (TaskPlugin plugin : plugins) {
      boolean packaged =
          TaskDescriptions.types(TaskDescription.Origin.PACKAGE).contains(plugin.name())
              && file.toString().endsWith(".jar")
              && contains(file, SQL_PACKAGE);
      registry.add(plugin, file.toString(), packaged);
      registry.allowIsolation(plugin, processes.task(plugin.name()));
    }
  }

  private List<Path> files(String ending, TaskRegistry registry) {
    try {
      return files(Path.of(config.pluginsDir()), ending);
    } catch (IOException e) {
      registry.problem("cannot read the folder of task plugins (execute.pluginsDir): " + e);
      return List.of();
    }
  }

  /** Lists the JAR files in a folder. */
  static List<Path> jars(Path folder) throws IOException {
    return files(folder, ".jar");
  }

  private static List<Path> files(Path folder, String ending) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }

  private void load(Path jar, TaskRegistry registry) throws IOException {
    List<TaskPlugin> plugins = services(jar, TaskPlugin.class);
    add(plugins, jar, new TaskProcesses(jar.toAbsolutePath(), config), registry);
    List<SecretStore> stores = services(jar, SecretStore.class);
    stores.forEach(registry::add);
    if (plugins.isEmpty() && stores.isEmpty() && services(jar, PlacementStrategy.class).isEmpty()) {
      registry.problem("cannot load task plugin " + jar + ": " + NO_TASKS);
    }
  }

  /** Creates the services of a type that a JAR file contains. */
  @SuppressWarnings("resource") // stays open, because plugins load classes while they run
  static <P> List<P> services(Path jar, Class<P> type) throws IOException {
    URLClassLoader loader =
        new URLClassLoader(
            jar.getFileName().toString(), new URL[] {url(jar)}, TaskPlugin.class.getClassLoader());
    List<P> services = new ArrayList<>();
    for (P service : ServiceLoader.load(type, loader)) {
      // The service loader also finds plugins on the class path of the node.
      if (loader.equals(service.getClass().getClassLoader())) {
        services.add(service);
      }
    }
    if (services.isEmpty()) {
      loader.close();
    }
    return services;
  }

  private static URL url(Path jar) throws MalformedURLException {
    return jar.toUri().toURL();
  }
}

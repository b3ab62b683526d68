package io.distric.task;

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

/** Finds the files of plugins, and creates the services that a JAR file declares. */
public final class PluginFiles {

  /** File in a JAR file that names the classes of its task plugins. */
  private static final String TASKS = "META-INF/services/" + TaskPlugin.class.getName();

  /** Advice for a JAR file without task plugins. */
  public static final String NO_TASKS = "name its classes in the file " + TASKS + " of the jar";

  private PluginFiles() {}

  /** Lists the JAR files in a folder. */
  static List<Path> jars(Path folder) throws IOException {
    return files(folder, ".jar");
  }

  /** Lists the files in a folder whose names have an ending, sorted by name. */
  public static List<Path> files(Path folder, String ending) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }

  /** Creates the services of a type that a JAR file contains. */
  public static <P> List<P> services(Path jar, Class<P> type) throws IOException {
    return services(jar, type, jar.getFileName().toString());
  }

  /** Creates the services of a JAR file, with the name that their stack traces show. */
  @SuppressWarnings("resource") // stays open, because plugins load classes while they run
  public static <P> List<P> services(Path jar, Class<P> type, String loaderName)
      throws IOException {
    URLClassLoader loader =
        new URLClassLoader(
            loaderName, new URL[] {url(jar)}, new NodeClasses(TaskPlugin.class.getClassLoader()));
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

  /** Returns what a constructor of a plugin has thrown, or the error itself. */
  public static Throwable reason(Throwable error) {
    Throwable cause = error.getCause();
    return error instanceof ServiceConfigurationError && cause != null ? cause : error;
  }

  /** Whether a JAR file has task plugins, and not only placement strategies. */
  public static boolean hasTasks(Path jar) throws IOException {
    return contains(jar, TASKS);
  }

  /** Returns whether a jar has a secret store or a placement strategy, which the node must load. */
  public static boolean extendsNode(Path jar) throws IOException {
    return contains(jar, "META-INF/services/" + SecretStore.class.getName())
        || contains(jar, "META-INF/services/" + PlacementStrategy.class.getName());
  }

  public static boolean contains(Path jar, String entry) throws IOException {
    try (ZipFile file = new ZipFile(jar.toFile())) {
      return file.getEntry(entry) != null;
    }
  }
}

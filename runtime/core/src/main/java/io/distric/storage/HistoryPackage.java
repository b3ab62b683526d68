package io.distric.storage;

import io.distric.config.HistoryConfig;
import io.distric.config.NodeConfig;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads the client of a history database from an optional package, which is a folder of jars or
 * part of the class path.
 */
public final class HistoryPackage {

  /** By their jars, so that all namespaces share the classes and native code of a package. */
  private static final Map<List<String>, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  private HistoryPackage() {}

  /**
   * Opens the database that the configuration selects.
   *
   * @throws IOException if there is no such package, or if the database cannot be opened; the
   *     message is for the operator
   */
  public static HistoryBackend open(HistoryConfig config, HistoryProvider.NodeContext context)
      throws IOException {
    return use(config, provider -> provider.open(config, context));
  }

  /**
   * Removes the instances of a deleted namespace from a database server. Call it after the
   * namespace is closed.
   *
   * @param config configuration of the namespace
   * @throws IOException if the database does not answer; the message is for the operator
   */
  public static void drop(NodeConfig config) throws IOException {
    if (config.history().enabled() && !config.scope().isDefault()) {
      HistoryProvider.NodeContext context =
          new HistoryProvider.NodeContext(
                  Path.of(config.node().data(), "history"), config.scope().id(), 1)
              .in(config.scope());
      var _ =
          use(
              config.history(),
              provider -> {
                provider.drop(config.history(), context);
                return provider;
              });
    }
  }

  /** Does something with the provider of a package. */
  private interface Use<T> {
    T of(HistoryProvider provider) throws IOException;
  }

  private static <T> T use(HistoryConfig config, Use<T> use) throws IOException {
    ClassLoader loader = loader(config.packageDir(), "history.packageDir");
    TreeSet<String> known = new TreeSet<>();
    try {
      for (HistoryProvider provider : ServiceLoader.load(HistoryProvider.class, loader)) {
        if (provider.name().equals(config.store())) {
          return use.of(provider);
        }
        known.add(provider.name());
      }
    } catch (UnsatisfiedLinkError missing) {
      throw new IOException(
          ("the native code of the package for history.store = '%s' cannot be loaded: %s. Install"
                  + " the system library that this error names, such as libstdc++6, and check that"
                  + " the folder for temporary files allows programs (mount option exec)")
              .formatted(config.store(), missing.getMessage()),
          missing);
    } catch (ServiceConfigurationError | LinkageError broken) {
      throw new IOException(
          ("the package for history.store = '%s' cannot be loaded: %s. Use the jars of one release"
                  + " in history.packageDir")
              .formatted(config.store(), broken),
          broken);
    }
    throw new IOException(
        ("there is no package for history.store = '%s'; found: %s. Set history.packageDir to the"
                + " folder with the jars of the package, see docs/operate/history.md")
            .formatted(config.store(), known.isEmpty() ? "none" : String.join(", ", known)));
  }

  /**
   * Returns a class loader for an optional package. It stays open, because packages load classes
   * while they run.
   *
   * @param packageDir folder with the jars of the package; empty: the class path
   * @param key name of the setting, for errors
   * @throws IOException if the folder cannot be read; the message is for the operator
   */
  public static ClassLoader loader(String packageDir, String key) throws IOException {
    ClassLoader node = HistoryProvider.class.getClassLoader();
    if (packageDir.isEmpty()) {
      return node;
    }
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(packageDir), "*.jar")) {
      for (Path jar : files) {
        jars.add(jar.toUri().toURL());
      }
    } catch (IOException unreadable) {
      throw new IOException("cannot read the folder " + key + ": " + unreadable, unreadable);
    }
    return LOADERS.computeIfAbsent(
        jars.stream().map(URL::toString).sorted().toList(),
        _ -> new URLClassLoader(key, jars.toArray(URL[]::new), node));
  }
}

package io.distric.storage.database;

import io.distric.config.HistoryConfig;
import io.distric.config.NodeConfig;
import io.distric.packages.OptionalPackage;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeSet;

/**
 * Loads the client of a history database from an optional package, which is a folder of jars or
 * part of the class path.
 */
public final class HistoryPackage {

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
  public static void drop(NodeConfig config, HistoryConfig database) throws IOException {
    if (config.history().enabled() && !config.scope().isDefault()) {
      HistoryProvider.NodeContext context =
          new HistoryProvider.NodeContext(
                  Path.of(config.node().data(), "history"), config.scope().id(), 1)
              .in(config.scope());
      var _ =
          use(
              database,
              provider -> {
                provider.drop(database, context);
                return provider;
              });
    }
  }

  /** Does something with the provider of a package. */
  private interface Use<T> {
    T of(HistoryProvider provider) throws IOException;
  }

  private static <T> T use(HistoryConfig config, Use<T> use) throws IOException {
    OptionalPackage store =
        new OptionalPackage(config.store(), config.packageDir(), "history.packageDir");
    ClassLoader loader = store.loader();
    TreeSet<String> known = new TreeSet<>();
    try {
      for (HistoryProvider provider : ServiceLoader.load(HistoryProvider.class, loader)) {
        if (provider.name().equals(config.store())) {
          return use.of(provider);
        }
        known.add(provider.name());
      }
    } catch (ServiceConfigurationError | LinkageError error) {
      throw store.broken(error);
    }
    throw new IOException(
        ("there is no package for history.store = '%s'; found: %s. Set history.packageDir to the"
                + " folder with the jars of the package, see docs/operate/history.md")
            .formatted(config.store(), known.isEmpty() ? "none" : String.join(", ", known)));
  }
}

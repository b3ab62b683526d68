package io.distric.source;

import io.distric.config.NodeConfig;
import io.distric.packages.OptionalPackage;
import io.distric.task.SendingTask;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/**
 * Loads the client of a message broker from an optional package, which is a folder of jars or part
 * of the class path.
 */
public final class SourcePackage {

  private SourcePackage() {}

  /**
   * Opens a source.
   *
   * @param name section of its configuration, such as {@code kafka}
   * @param packageDir folder with the jars of the package; empty: the class path
   * @throws IOException if there is no such package, or if the configuration is wrong; the message
   *     is for the operator
   */
  public static Source open(String name, String packageDir, NodeConfig config, SourceNode node)
      throws IOException {
    return use(name, packageDir, provider -> provider.open(config, node));
  }

  /**
   * Creates the tasks that send to the brokers in the configuration.
   *
   * @throws IOException if a package is missing, or if the configuration is wrong; the message is
   *     for the operator
   */
  public static List<SendingTask> senders(NodeConfig config) throws IOException {
    List<SendingTask> tasks = new ArrayList<>();
    if (!config.kafka().sendTopicNames().isEmpty()) {
      tasks.add(use("kafka", config.kafka().packageDir(), provider -> provider.sender(config)));
    }
    if (!config.mqtt().sendFilters().isEmpty()) {
      tasks.add(use("mqtt", config.mqtt().packageDir(), provider -> provider.sender(config)));
    }
    return tasks;
  }

  /** Creates something with the provider of a package. */
  private interface Use<T> {
    T of(SourceProvider provider) throws IOException;
  }

  private static <T> T use(String name, String packageDir, Use<T> use) throws IOException {
    OptionalPackage client = new OptionalPackage(name, packageDir, name + ".packageDir");
    ClassLoader loader = client.loader();
    try {
      for (SourceProvider provider : ServiceLoader.load(SourceProvider.class, loader)) {
        if (provider.name().equals(name)) {
          return use.of(provider);
        }
      }
    } catch (ServiceConfigurationError | LinkageError error) {
      throw client.broken(error);
    }
    throw new IOException(
        ("the configuration has a section '%s', but its package is missing. Set %s.packageDir to"
                + " the folder with the jars of the package, see docs/connect/%s.md")
            .formatted(name, name, name));
  }
}

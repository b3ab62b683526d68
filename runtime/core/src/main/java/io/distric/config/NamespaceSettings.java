package io.distric.config;

import io.distric.time.NodeClock;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Derives the configuration of a namespace from that of its node. */
public final class NamespaceSettings {

  private NamespaceSettings() {}

  /**
   * Returns the configuration of a namespace other than {@code default}. Reads its file in {@code
   * namespaces.configDir}.
   *
   * @param node configuration of the node, also the result of {@link #withMemory}
   * @param scope the namespace, whose id is its {@code node.clusterId}
   * @param folder data folder of the namespace
   * @param grpcAddresses its {@code cluster.coordinators}
   * @param partitionBy the fields that were named at its creation
   * @param partitions its number of partitions
   * @throws IOException if the file of the namespace is invalid; the message is for the operator
   */
  public static NodeConfig derive(
      NodeConfig node,
      Scope scope,
      Path folder,
      List<String> grpcAddresses,
      List<String> partitionBy,
      int partitions)
      throws IOException {
    String name = scope.name();
    Map<String, Object> values = values(node, scope);
    for (ConfigKey key : ConfigKeys.all()) {
      if (Inheritance.of(key) == Inheritance.OWN || Inheritance.of(key) == Inheritance.DERIVED) {
        values.remove(key.dotted());
      }
    }
    values.put("node.data", folder.toString());
    values.put("node.clusterId", scope.id());
    values.put("coordinate.partitions", partitions);
    values.put("coordinate.partitionBy", String.join(",", partitionBy));
    values.put("cluster.coordinators", String.join(",", grpcAddresses));
    values.put("replica.skipEntries", node.replica().skipEntriesOf(name));
    values.put("secrets.dir", child(node.secrets().dir(), name));
    values.put("catalog.dir", watchedFolder(node, name));
    try {
      return ConfigLoader.derive(
          node, values, file(node.namespaces(), name), scope.with(node.scope().clock()));
    } catch (ConfigException e) {
      throw new IOException(
          "cannot open the namespace '%s', because its %s".formatted(name, e.getMessage()), e);
    }
  }

  /**
   * Returns the configuration of {@code default}.
   *
   * @param part returns the part of the memory limits that the other namespaces on the node leave
   */
  public static NodeConfig withMemory(NodeConfig node, DoubleSupplier part) {
    return withScope(
        node, new Scope(Scope.NODE.name(), "", part, MessageRate.NONE, node.scope().clock()));
  }

  /** Returns the configuration of a node whose namespaces have another clock. */
  public static NodeConfig withClock(NodeConfig node, NodeClock clock) {
    return withScope(node, node.scope().with(clock));
  }

  private static NodeConfig withScope(NodeConfig node, Scope scope) {
    try {
      return ConfigLoader.derive(node, values(node, scope), null, scope);
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Returns all values by {@code section.key}, with the memory limits of a namespace. */
  private static Map<String, Object> values(NodeConfig config, Scope scope) {
    Map<String, Object> values = new HashMap<>();
    for (RecordComponent section : ConfigKeys.sections()) {
      Object record = read(section, config);
      for (RecordComponent key : section.getType().getRecordComponents()) {
        Object value = read(key, record);
        values.put(
            section.getName() + "." + key.getName(),
            value instanceof MemorySize size ? size.in(scope) : value);
      }
    }
    return values;
  }

  private static Object read(RecordComponent component, Object record) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("internal error: cannot read " + component, e);
    }
  }

  private static String child(String folder, String name) {
    return folder.isEmpty() ? "" : Path.of(folder, name).toString();
  }

  /**
   * Returns the subfolder of {@code namespaces.catalogDir} for a namespace; empty if none exists.
   */
  public static String watchedFolder(NodeConfig node, String name) {
    String folder = child(node.namespaces().catalogDir(), name);
    return !folder.isEmpty() && Files.isDirectory(Path.of(folder)) ? folder : "";
  }

  /**
   * Describes the files and settings of a node that apply to each namespace with a name, for the
   * operator.
   */
  public static List<String> following(NodeConfig node, String name) {
    List<String> found = new ArrayList<>();
    addIfExists(found, "the secrets in ", child(node.secrets().dir(), name));
    addIfExists(found, "the settings in ", child(node.namespaces().configDir(), name + ".yaml"));
    addIfExists(found, "the watched folder ", watchedFolder(node, name));
    Pattern entry = Pattern.compile("(^|[,\\s])" + Pattern.quote(name + "/"));
    if (entry.matcher(node.oidc().roles()).find()) {
      found.add("the roles %s/* in oidc.roles".formatted(name));
    }
    if (entry.matcher(node.tls().clients()).find()) {
      found.add("the roles %s/* in tls.clients".formatted(name));
    }
    if (!node.replica().skipEntriesOf(name).isEmpty()) {
      found.add("the entries %s/* in replica.skipEntries".formatted(name));
    }
    return found;
  }

  private static void addIfExists(List<String> found, String what, String path) {
    if (!path.isEmpty() && Files.exists(Path.of(path))) {
      found.add(what + Path.of(path).toAbsolutePath().normalize());
    }
  }

  private static @Nullable Path file(NodeConfig.NamespacesConfig config, String name)
      throws IOException {
    if (config.configDir().isEmpty()) {
      return null;
    }
    Path folder = Path.of(config.configDir());
    if (!Files.isDirectory(folder)) {
      throw new IOException(
          "cannot open the namespace '%s', because namespaces.configDir '%s' is not a folder"
              .formatted(name, folder));
    }
    Path file = folder.resolve(name + ".yaml");
    return Files.notExists(file) ? null : file;
  }
}

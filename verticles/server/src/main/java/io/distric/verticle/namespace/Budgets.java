package io.distric.verticle.namespace;

import io.distric.access.NamespaceInfo;
import io.distric.config.MessageRate;
import io.distric.config.Scope;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The memory and the rates that the list of namespaces gives each namespace on this node. A change
 * of the list applies to the next message. Thread-safe.
 */
public final class Budgets {

  private static final double ALL_PERCENT = 100;

  private volatile Supplier<Map<String, NamespaceInfo>> list = Map::of;
  private volatile String node = "";
  private volatile Rest rest = new Rest(Map.of(), 1);

  /** The part of the memory that the namespaces of a list leave for {@code default}. */
  private record Rest(Map<String, NamespaceInfo> list, double part) {}

  /**
   * Begins to follow the list. Until then, {@code default} has all memory.
   *
   * @param namespaces returns the same map for as long as the list is unchanged
   */
  public void follow(String nodeId, Supplier<Map<String, NamespaceInfo>> namespaces) {
    node = nodeId;
    list = namespaces;
  }

  /** Returns the namespaces of the cluster by name. */
  public Map<String, NamespaceInfo> namespaces() {
    return list.get();
  }

  /** Returns the part of the memory limits that {@code default} has. */
  @SuppressWarnings("ReferenceEquality") // each message asks, and the list is immutable
  public double partOfDefault() {
    Map<String, NamespaceInfo> current = list.get();
    Rest known = rest;
    if (known.list != current) {
      int taken =
          current.values().stream()
              .filter(namespace -> namespace.holders().contains(node))
              .mapToInt(NamespaceInfo::memoryPercent)
              .sum();
      known = new Rest(current, (ALL_PERCENT - taken) / ALL_PERCENT);
      rest = known;
    }
    return known.part;
  }

  /** Returns the scope of a namespace, with a rate that nothing has used yet. */
  public Scope scopeOf(NamespaceInfo namespace) {
    return new Scope(
        namespace.name(),
        namespace.id(),
        () -> current(namespace).memoryPercent() / ALL_PERCENT,
        new MessageRate(() -> current(namespace).ratePerSecond()));
  }

  /** A deleted namespace needs limits until it has closed. */
  private NamespaceInfo current(NamespaceInfo first) {
    NamespaceInfo found = list.get().get(first.name());
    return found != null && found.id().equals(first.id()) ? found : first;
  }
}

package io.distric.verticle.running;

import io.distric.access.VisibleText;
import io.distric.api.WorkerFeature;
import io.distric.catalog.tasks.KnownType;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.dsl.task.TaskDescription;
import io.distric.protocol.WorkerHello;
import io.distric.task.api.TaskPlugin;
import io.distric.task.run.TaskRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The task types of this node's plugins and of the connected workers. Thread-safe. */
final class OfferedTypes implements TaskTypes {

  private record Heartbeat(WorkerHello hello, long nanos) {}

  private final String node;
  private final TaskRegistry plugins;
  private final long leaseNanos;
  private final KnownTypes known;
  private final Map<String, Heartbeat> workers = new ConcurrentHashMap<>();

  /**
   * Creates a list without workers.
   *
   * @param lease how long a worker counts as connected after its last heartbeat
   */
  OfferedTypes(String node, TaskRegistry plugins, Duration lease, KnownTypes known) {
    this.node = node;
    this.plugins = plugins;
    this.known = known;
    this.leaseNanos = lease.toNanos();
  }

  /** Stores a heartbeat. A new worker removes the silent ones, which limits the table. */
  void onHeartbeat(WorkerHello hello) {

    if (workers.put(hello.worker(), new Heartbeat(hello, System.nanoTime())) == null) {
      removeSilent();
    }
  }

  private void removeSilent() {
    long now = System.nanoTime();
    workers.values().removeIf(heartbeat -> now - heartbeat.nanos > leaseNanos);
  }

  @Override
  public @Nullable TaskPlugin find(String type) {
    return plugins.find(type);
  }

  @Override
  public boolean isOffered(String type) {
    removeSilent();
    return workers.values().stream().anyMatch(heartbeat -> heartbeat.hello.offers(type));
  }

  @Override
  public boolean lacksIsolation(String type) {
    removeSilent();
    List<WorkerHello.Slots> offers =
        workers.values().stream()
            .flatMap(heartbeat -> heartbeat.hello.tasks().stream())
            .filter(slots -> slots.type().equals(type) && !slots.hideable())
            .toList();
    return !offers.isEmpty()
        && offers.stream().allMatch(slots -> !slots.features().contains(WorkerFeature.ISOLATION));
  }

  @Override
  public Map<String, List<String>> trustingSettings(String type) {
    removeSilent();
    Map<String, List<WorkerFeature>> byNode = new TreeMap<>();
    workers.forEach((name, heartbeat) -> byNode.put(name, heartbeat.hello.features(type)));
    if (willBeIsolated(plugins.features(type))) {
      byNode.put(node, plugins.features(type));
    }
    Map<String, List<String>> bySetting = new TreeMap<>();
    byNode.forEach(
        (name, features) -> {
          if (willBeIsolated(features)) {
            bySetting
                .computeIfAbsent(setting(features), _ -> new ArrayList<>())
                .add(VisibleText.of(name));
          }
        });
    return bySetting;
  }

  private static String setting(List<WorkerFeature> features) {
    return features.contains(WorkerFeature.COMMAND)
        ? "execute.isolatedCommands: requested"
        : "execute.isolatedJars: false";
  }

  /** A worker of 2.2.0 reports no isolation, and isolates its commands when it is upgraded. */
  private static boolean willBeIsolated(List<WorkerFeature> features) {
    return features.contains(WorkerFeature.ISOLATED_BY_DEFAULT)
        || (features.contains(WorkerFeature.COMMAND)
            && !features.contains(WorkerFeature.DETACHED)
            && !features.contains(WorkerFeature.ISOLATION));
  }

  @Override
  public Set<String> sessions() {
    removeSilent();
    return workers.values().stream().map(it -> it.hello.session()).collect(Collectors.toSet());
  }

  @Override
  public List<KnownType> known() {
    return known.known();
  }

  @Override
  public List<TaskDescription> described() {
    return known.described();
  }
}

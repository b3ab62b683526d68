package io.distric.verticle.running;

import io.distric.catalog.change.UpgradeEntry;
import io.distric.config.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The workers that this node admits only until the upgrade. Thread-safe. */
final class LockedOut {

  private final RunningNamespace namespace;
  private final long leaseNanos;
  private final long startedAt = System.nanoTime();

  /** The last heartbeat of each worker, in nanoseconds. */
  private final Map<UpgradeEntry, Long> workers = new ConcurrentHashMap<>();

  LockedOut(RunningNamespace namespace) {
    this.namespace = namespace;
    this.leaseNanos = namespace.config.coordinate().leaseDuration().toNanos();
  }

  /** Returns whether a worker with a fault is refused. Before the upgrade, it is only listed. */
  boolean refuses(UpgradeEntry fault) {
    if (namespace.catalog.access().isUpgraded()) {
      return true;
    }
    workers.put(fault, System.nanoTime());
    return false;
  }

  /** Whether the workers of other machines have had the time to connect since the start. */
  boolean knowsWorkers() {
    return HostPort.isLoopback(namespace.config.cluster().host())
        || System.nanoTime() - startedAt > leaseNanos;
  }

  List<UpgradeEntry> entries() {
    long now = System.nanoTime();
    workers.values().removeIf(heardAt -> now - heardAt > leaseNanos);
    List<UpgradeEntry> entries = new ArrayList<>(workers.keySet());
    // The worker in a coordinator of 2.2.0 does not say where it runs.
    entries.removeIf(it -> namespace.cluster.connected().contains(it.id()));
    entries.sort(Comparator.comparing(UpgradeEntry::name));
    return entries;
  }
}

package io.distric.verticle.workers;

import io.distric.access.Revocations;
import io.distric.command.Command.SetValue;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.workers.ConnectedWorkers.Presence;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Combines the stored {@link Roster} with the heartbeats at this node. The leader of the first
 * partition stores the result. Thread-safe, but only one job calls {@link #store}.
 */
final class RosterKeeper {

  /** Shorter gaps between two rounds of the job are normal. */
  private static final Duration PAUSE_MIN = Duration.ofSeconds(2);

  private final RunningNamespace namespace;
  private final ConnectedWorkers connected;
  private final InstantSource clock;
  private final long leaseNanos;

  /** Null until the job has run. */
  private volatile @Nullable Awake awake;

  /** The time in which this process has run without a long pause, by {@link System#nanoTime}. */
  private record Awake(long since, long until) {}

  RosterKeeper(RunningNamespace namespace, ConnectedWorkers connected, InstantSource clock) {
    this.namespace = namespace;
    this.connected = connected;
    this.clock = clock;
    this.leaseNanos = namespace.config.coordinate().leaseDuration().toNanos();
  }

  /** Stores the changes, if this node leads the first partition. Call it about twice a second. */
  void store() throws InterruptedException {
    long nanos = System.nanoTime();
    Awake last = awake;
    awake = new Awake(last == null || hasPaused(last, nanos) ? nanos : last.since, nanos);

    ClusterTable table = namespace.table;
    if (!table.leads()) {
      return;
    }
    Roster stored = Roster.read(table.values());
    Roster next = stored.update(connected.presences(nanos), hasWaited(nanos), clock.millis());
    List<SetValue> changes = stored.changesTo(next.without(revocations()));
    if (!changes.isEmpty()) {
      var _ = table.put(changes);
    }
  }

  /**
   * Returns the workers with some labels. Empty while the answer could be wrong, because this node
   * lacks entries of the first partition, or such a worker has had no time to connect to it.
   */
  Optional<Roster> find(Map<String, String> labels) throws InterruptedException {
    try {
      namespace.replicas.group(Partitions.group(ClusterTable.PARTITION)).catchUp().get();
    } catch (ExecutionException noLeader) {
      return Optional.empty();
    }
    long nanos = System.nanoTime();
    Map<String, Presence> heard = connected.presences(nanos);
    boolean hasWaited = hasWaited(nanos);
    long now = clock.millis();
    Roster all = Roster.read(namespace.table.values()).update(heard, hasWaited, now);
    SortedMap<String, KnownWorker> found = new TreeMap<>(all.without(revocations()).workers());
    found.values().removeIf(it -> !it.labels().entrySet().containsAll(labels.entrySet()));

    boolean hearsOwn =
        namespace.config.execute().capacity() == 0
            || heard.containsKey(namespace.identity.nodeId());
    Roster result = new Roster(found);
    boolean hearsAll = hearsOwn && !result.expectsOthersThan(heard.keySet(), now);
    return hearsAll || hasWaited ? Optional.of(result) : Optional.empty();
  }

  boolean isAgent(String name) {
    return Roster.hasAgent(namespace.table.values(), name, revocations());
  }

  private Revocations revocations() {
    return namespace.clients.service().state().revocations();
  }

  /** After the start of this node, or a pause of its process, workers get a lease to connect. */
  private boolean hasWaited(long nanos) {
    Awake last = awake;
    return last != null && !hasPaused(last, nanos) && nanos - last.since > leaseNanos;
  }

  private boolean hasPaused(Awake last, long nanos) {
    return nanos - last.until > Math.max(leaseNanos / 2, PAUSE_MIN.toNanos());
  }
}

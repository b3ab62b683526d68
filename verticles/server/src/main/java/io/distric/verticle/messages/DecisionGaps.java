package io.distric.verticle.messages;

import io.distric.command.Command;
import io.distric.facts.FactsMachine;
import io.distric.storage.damage.Periods;
import io.distric.verticle.data.Losses;
import io.distric.verticle.running.RunningNamespace;
import java.time.Duration;
import java.util.SortedMap;

/**
 * Thread-safe. The periods in which any coordinator could not store decisions. Each one copies its
 * own to the values of the cluster, so that all readers and backups have them.
 */
record DecisionGaps(RunningNamespace namespace) {

  private static final String PREFIX = "unstored-decisions/";

  void start() {
    namespace.jobs.every("decision-gaps", Duration.ofSeconds(2), this::share);
  }

  /** Returns the gaps that have not expired. Never blocks. */
  Periods all() {
    Losses own = namespace.partitions.losses();
    return shared().values().stream()
        .map(Periods::read)
        .reduce(own.unstored().with(own.overdue()), Periods::with)
        .since(expiredBefore());
  }

  private void share() throws InterruptedException {
    Periods own = namespace.partitions.losses().unstored().since(expiredBefore());
    String key = PREFIX + namespace.identity.nodeId();
    // A node that is behind could replace the gaps from before the loss of its folder.
    if (!stored(key).with(own).equals(stored(key))
        && namespace.gateway.catchUp().join().isEmpty()) {
      byte[] value = stored(key).since(expiredBefore()).with(own).toBytes();
      namespace.table.putAtLeader(new Command.SetValue(key, value, null));
    }
    for (String each : shared().keySet()) {
      if (namespace.table.leads() && stored(each).until() < expiredBefore()) {
        namespace.table.putAtLeader(new Command.SetValue(each, null, null));
      }
    }
  }

  private Periods stored(String key) {
    byte[] value = shared().get(key);
    return value == null ? Periods.NONE : Periods.read(value);
  }

  private SortedMap<String, byte[]> shared() {
    return namespace.table.values().subMap(PREFIX, PREFIX + Character.MAX_VALUE);
  }

  private long expiredBefore() {
    FactsMachine facts = namespace.partitions.facts();
    long keptMillis = facts.gauges().limits().keptMillis();
    return keptMillis == 0 ? 0 : facts.time() - keptMillis;
  }
}

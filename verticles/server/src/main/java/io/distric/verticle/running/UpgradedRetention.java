package io.distric.verticle.running;

import io.distric.catalog.change.UpgradeEntry;
import io.distric.config.NodeConfig;
import io.distric.config.RetentionSetting;
import io.distric.dsl.value.Times;
import io.distric.partition.PartitionMachine;
import java.time.Duration;
import java.util.List;

/** Gives data whose journal has no upper limit of age the limit of a new cluster. Thread-safe. */
record UpgradedRetention(RunningNamespace namespace) {

  private static final NodeConfig DEFAULTS = NodeConfig.defaults();

  /** In a cluster, only the stored limit counts, because the leader can have other settings. */
  boolean isPending() {
    return !namespace.sweep.hasUpperLimit(
        namespace.upgrade.isAlone() ? namespace.config : DEFAULTS);
  }

  /** Returns what the operator has to accept before {@link #begin}. */
  List<UpgradeEntry> entries() {
    String key = RetentionSetting.JOURNAL_AGE.key();
    return isPending()
        ? List.of(
            new UpgradeEntry(
                "setting",
                key,
                "",
                "events, messages and ended instances that are older than %s will be deleted for good"
                    .formatted(Times.spell(age())),
                "to keep them longer, write for example '%s: 365d' on all coordinators"
                    .formatted(key)))
        : List.of();
  }

  /** Proposes the limit in the partitions that this node leads. Repeat it while it is pending. */
  void begin() {
    for (int p = 0; p < namespace.partitions.size(); p++) {
      int partition = p;
      PartitionMachine machine = namespace.partitions.machine(p);
      machine
          .knownRetention(namespace.config)
          .filter(it -> !it.upperLimit())
          .flatMap(it -> it.withUpperLimit(age()).change(machine.engine().values()))
          .ifPresent(
              change -> {
                var _ = namespace.gateway.sendAsLeader(partition, List.of(change));
              });
    }
  }

  private Duration age() {
    return namespace.config.journal().retention();
  }
}

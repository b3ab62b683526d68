package io.distric.verticle.running;

import io.distric.catalog.CatalogService;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.command.EngineFeature;
import io.distric.dsl.meaning.Meaning;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.partition.PartitionMachine;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.workflow.state.StoredMeaning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out which release has run the data of a namespace before this one. The engine level that
 * the first partition had then says so, unless the upgrade to that release was never finished. So
 * the folder of the leader decides, and the partition stores the result for all. Any thread can
 * call {@link #get}.
 */
final class DataMeaning {

  private static final NextRound SOON = NextRound.after(Duration.ofMillis(10));

  private final PartitionMachine partition;
  private final ClusterTable table;
  private final boolean hasRunLevel8;

  /** Never changes once it is known, although a replay passes through earlier levels again. */
  private volatile Optional<InheritedMeaning> known = Optional.empty();

  /**
   * Creates the search.
   *
   * @param hasRunLevel8 whether the release of engine level 8 has opened the data folder
   */
  DataMeaning(PartitionMachine partition, ClusterTable table, boolean hasRunLevel8) {
    this.partition = partition;
    this.table = table;
    this.hasRunLevel8 = hasRunLevel8;
  }

  /** Returns the meaning; empty while it is unknown. */
  Optional<InheritedMeaning> get() {
    if (known.isEmpty()) {
      int level = partition.gauges().level();
      Map<String, byte[]> values = table.values();
      // A replay can have replaced the values in between.
      boolean isFinal = Math.min(level, partition.gauges().level()) >= EngineFeature.LEVEL_WORKING;
      if (isFinal && !isInDoubt(level, values)) {
        known =
            Optional.of(
                new InheritedMeaning(
                    StoredMeaning.ofRules(level, values),
                    StoredMeaning.ofWorkflows(level, values)));
      }
    }
    return known;
  }

  private static boolean isInDoubt(int level, Map<String, byte[]> values) {
    return StoredMeaning.ofWorkflows(level, values).isBefore(Meaning.LEVEL_8)
        && StoredMeaning.OF_RULES.in(values).isEmpty();
  }

  /** Starts a job that tells a catalog when the meaning is known. */
  void start(Jobs jobs, CatalogService catalog) {
    var _ = jobs.start("meaning", () -> round(catalog));
  }

  private NextRound round(CatalogService catalog) throws InterruptedException {
    if (table.leads()) {
      decide();
    }
    if (get().isEmpty()) {
      return SOON;
    }
    catalog.followMeaning();
    return NextRound.NEVER;
  }

  /** A leader has all entries, so it sees the decision of an earlier leader. */
  private void decide() throws InterruptedException {
    int level = partition.gauges().level();
    Map<String, byte[]> values = table.values();
    if (level >= EngineFeature.LEVEL_WORKING && isInDoubt(level, values)) {
      Meaning rules = hasRunLevel8 ? Meaning.LEVEL_8 : StoredMeaning.ofWorkflows(level, values);
      var _ = table.put(List.of(StoredMeaning.OF_RULES.set(rules)));
    }
  }
}

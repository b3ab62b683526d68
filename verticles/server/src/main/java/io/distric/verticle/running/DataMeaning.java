package io.distric.verticle.running;

import io.distric.catalog.CatalogService;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.command.EngineFeature;
import io.distric.dsl.meaning.Meaning;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.partition.PartitionMachine;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.cluster.ClusterUpgrade;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.workflow.state.StoredMeaning;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which release has run the data of a namespace before this one. The engine level of the
 * first partition says so, unless the upgrade to that release was never finished. So a coordinator
 * that still runs it decides, or else the folder of the leader. The partition stores the result for
 * all. Any thread can call {@link #get}.
 */
final class DataMeaning {

  /** Maximum time to wait for the first report of another coordinator. */
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(5);

  private static final NextRound SOON = NextRound.after(Duration.ofMillis(10));
  private static final NextRound LATER = NextRound.after(Duration.ofMillis(500));

  private final PartitionMachine partition;
  private final ReplicaGroup log;
  private final ClusterTable table;
  private final ClusterUpgrade upgrade;
  private final boolean hasRunLevel8;
  private final int notedLevel;

  /** The index that the partition must reach. Before that, its level can be an earlier one. */
  private long committed = Long.MAX_VALUE;

  private long committedAt;
  private volatile boolean caughtUp;

  /** The release that this node has found, for data whose level leaves a doubt. */
  private volatile @Nullable Meaning found;

  private Optional<InheritedMeaning> announced = Optional.empty();

  private final AtomicReference<Known> known =
      new AtomicReference<>(new Known(0, Optional.empty()));

  /** The meaning at a log index of the partition. */
  private record Known(long index, Optional<InheritedMeaning> meaning) {}

  /**
   * Creates the search.
   *
   * @param hasRunLevel8 whether the release of engine level 8 has opened the data folder
   * @param notedLevel the engine level that the data folder had reached before this start
   */
  DataMeaning(
      PartitionMachine partition,
      ReplicaGroup log,
      ClusterTable table,
      ClusterUpgrade upgrade,
      boolean hasRunLevel8,
      int notedLevel) {
    this.partition = partition;
    this.log = log;
    this.table = table;
    this.upgrade = upgrade;
    this.hasRunLevel8 = hasRunLevel8;
    this.notedLevel = notedLevel;
  }

  /** Returns the meaning; empty while it is unknown. */
  Optional<InheritedMeaning> get() {
    // After a fault, the partition passes through its earlier levels again while it replays its
    // log.
    long index = partition.gauges().index();
    // If a new partition gets an old level, the last meaning holds until the next one is found.
    Known now = new Known(index, find().or(() -> known.get().meaning));
    boolean isReplayed = partition.gauges().index() < index;
    return known.updateAndGet(last -> isReplayed || index < last.index ? last : now).meaning;
  }

  private Optional<InheritedMeaning> find() {
    boolean knowsLevel = caughtUp || hasAllEntries();

    int level = partition.gauges().level();
    Map<String, byte[]> values = table.values();
    Meaning rules = isInDoubt(level, values) ? found : StoredMeaning.ofRules(level, values);
    if (rules == null || !(knowsLevel || EngineFeature.STORED_MEANINGS.isIn(level))) {
      return Optional.empty();
    }
    // The snapshot can be older than the upgrade, and the rest of the log may lack a leader.
    boolean utcDates =
        !EngineFeature.DATES_AS_DAYS.isIn(Math.max(level, notedLevel))
            && !upgrade.reaches(EngineFeature.DATES_AS_DAYS);
    Meaning workflows = StoredMeaning.ofWorkflows(level, values);
    return Optional.of(
        new InheritedMeaning(
            rules, workflows, upgrade.reaches(EngineFeature.STORED_MEANINGS), utcDates));
  }

  private static boolean isInDoubt(int level, Map<String, byte[]> values) {
    return StoredMeaning.ofWorkflows(level, values).isBefore(Meaning.LEVEL_8)
        && StoredMeaning.OF_RULES.in(values).isEmpty();
  }

  /** Starts a job that tells a catalog of each change, until the upgrade is finished. */
  void start(Jobs jobs, CatalogService catalog) {
    var _ = jobs.start("meaning", () -> round(catalog));
  }

  private NextRound round(CatalogService catalog) throws InterruptedException {
    followLog();
    int level = partition.gauges().level();
    boolean isCurrent = caughtUp && partition.gauges().index() >= known.get().index;
    Map<String, byte[]> values = table.values();
    Meaning ofLevel = StoredMeaning.ofWorkflows(level, values);
    boolean doubts = isCurrent && isInDoubt(level, values);
    Optional<Meaning> seen =
        isCurrent && ofLevel.isBefore(Meaning.LEVEL_8) ? ofOlderCoordinator() : Optional.empty();
    if (seen.isPresent()) {
      found = seen.get();
    } else if (doubts && found == null && decidesAlone()) {
      found = hasRunLevel8 ? Meaning.LEVEL_8 : ofLevel;
    }
    Optional<InheritedMeaning> meaning = get();
    if (!meaning.equals(announced)) {
      announced = meaning;
      catalog.followMeaning();
    }
    // A stored value is outdated if the cluster has returned to another release since.
    boolean isOutdated = seen.isPresent() && !seen.equals(StoredMeaning.OF_RULES.in(values));
    Meaning own = found;
    if ((doubts || isOutdated) && own != null) {
      table.putAtLeader(StoredMeaning.OF_RULES.set(own));
    }
    if (meaning.isEmpty()) {
      return SOON;
    }
    boolean isSettled =
        isCurrent
            && !doubts
            && EngineFeature.STORED_MEANINGS.isIn(level)
            && meaning.get().isFinal()
            && !meaning.get().utcDates();
    return isSettled ? NextRound.NEVER : LATER;
  }

  private void followLog() {
    boolean knowsCommit = log.knowsCommit();
    ReplicaGroup.Status status = log.status();
    if (committed == Long.MAX_VALUE && (status.leads() || (knowsCommit && follows(status)))) {
      committed = status.commit();
      committedAt = System.nanoTime();
    }
    caughtUp = caughtUp || status.applied() >= committed;
  }

  private boolean hasAllEntries() {
    boolean knowsCommit = log.knowsCommit();
    ReplicaGroup.Status status = log.status();
    return status.leads()
        || (knowsCommit && follows(status) && status.applied() >= status.commit());
  }

  private static boolean follows(ReplicaGroup.Status status) {
    return !status.leader().isEmpty() && !status.elected();
  }

  private Optional<Meaning> ofOlderCoordinator() {
    return upgrade.levelsOfOthers().stream()
        .filter(level -> !EngineFeature.STORED_MEANINGS.isIn(level))
        .min(Integer::compare)
        .map(Meaning::ofLevel);
  }

  /** The folders can differ, so only the leader uses its own, after a report of the others. */
  private boolean decidesAlone() {
    ReplicaGroup.Status status = log.status();
    boolean awaitsReport =
        status.members().size() > 1
            && upgrade.levelsOfOthers().isEmpty()
            && System.nanoTime() - committedAt < REPORT_TIMEOUT.toNanos();
    return !awaitsReport && status.leads();
  }
}

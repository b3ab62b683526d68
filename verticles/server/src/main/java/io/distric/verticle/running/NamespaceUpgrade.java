package io.distric.verticle.running;

import io.distric.access.VisibleText;
import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.catalog.CatalogQueries;
import io.distric.catalog.CatalogService;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.catalog.log.Author;
import io.distric.command.EngineFeature;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.telemetry.Health;
import io.distric.telemetry.Metrics;
import io.distric.verticle.cluster.ClusterUpgrade;
import io.distric.verticle.cluster.Upgrade;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds what a namespace has to correct or accept for its upgrade. If there is nothing, its catalog
 * takes the engine level of its partitions, and a node that is alone also raises that level.
 * Thread-safe.
 */
public final class NamespaceUpgrade implements Upgrade {

  private static final Logger LOG = LoggerFactory.getLogger(NamespaceUpgrade.class);
  private static final NextRound SOON = NextRound.after(Duration.ofMillis(20));
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** A search is followed by a pause of this multiple of its time. */
  private static final int PAUSE_FACTOR = 10;

  private static final int SHOWN_MAX = 20;

  private final RunningNamespace namespace;
  private final CatalogService catalog;
  private final ClusterUpgrade levels;
  private final UpgradedRetention retention;
  private final LockedOut lockedOut;

  /** The names of the entries that were found last. */
  private volatile List<String> listed = List.of();

  /** The entries of the catalog version that was searched last. Only the job uses them. */
  private List<UpgradeEntry> ofCatalog = List.of();

  /** The workers with which it was searched. Only the job uses them. */
  private Set<String> searchedWorkers = Set.of();

  private volatile long searchedVersion = -1;
  private volatile boolean hasDecided;

  /** A rollback can bring back the mistakes of an earlier version. Only the job uses it. */
  private boolean hadEntries;

  NamespaceUpgrade(RunningNamespace namespace) {
    this.namespace = namespace;
    this.catalog = namespace.catalog;
    this.levels = namespace.upgrade;
    this.retention = new UpgradedRetention(namespace);
    this.lockedOut = new LockedOut(namespace);
    catalog.followUpgradeEntries(this::nodeEntries);
    namespace.cluster.judgeWorkersBy(lockedOut::refuses);
    levels.followCatalog(this::isUpgraded);
    namespace.resources.add("upgrade", levels.report(namespace.config.scope().id(), this::isReady));
    namespace.health.register(CatalogService.CHECK, this::health);
    namespace.registry.gauge(
        Metrics.CATALOG_UPGRADE_ITEMS, this, it -> it.isUpgraded() ? 0 : it.listed.size());
    namespace.registry.gauge(
        Metrics.CATALOG_MISTAKES,
        this,
        it -> it.isUpgraded() && it.isSearched() ? it.listed.size() : 0);
  }

  private boolean isUpgraded() {
    return namespace.activeCatalog().upgraded();
  }

  private boolean isSearched() {
    return searchedVersion == namespace.activeCatalog().version();
  }

  private boolean isReady() {
    return isSearched() && (isUpgraded() || listed.isEmpty());
  }

  /** Clients that follow the start of a single node expect that it has its final level. */
  private Health.Result health() {
    Health.Result result = catalog.health();
    if (result.up() && !hasDecided && !isUpgraded() && levels.isAlone()) {
      return Health.Result.down("the node checks whether it can finish its upgrade");
    }
    if (listed.isEmpty()) {
      return result;
    }
    Map<String, String> parts = new HashMap<>(result.parts());
    parts.put(
        UpgradeEntry.HEALTH_PART, String.join(", ", listed.stream().limit(SHOWN_MAX).toList()));
    return new Health.Result(result.up(), result.detail(), parts);
  }

  /**
   * Starts the job.
   *
   * @param isFolderRead whether the watched folder, which can have corrections, has been read
   */
  public void start(BooleanSupplier isFolderRead) {
    var _ =
        namespace.jobs.startTemporary(
            "upgrade",
            RunsOn.PLATFORM_THREAD,
            () ->
                catalog.hasCaughtUp() && catalog.isActive() && isFolderRead.getAsBoolean()
                    ? round()
                    : SOON);
  }

  private NextRound round() throws InterruptedException {
    CatalogQueries stored = catalog.queries();
    boolean isRaised = EngineFeature.SAFE_PLANS.isIn(levels.ownLevel());
    if (isRaised && stored.wasCreatedUpgraded()) {
      return NextRound.NEVER;
    }
    try {
      long began = System.nanoTime();
      search(stored);
      // The first search is slow in a new process, and comes before the workers have connected.
      long took = hasDecided ? System.nanoTime() - began : 0;
      Duration pause = PAUSE.plusNanos(PAUSE_FACTOR * took);
      if (isRaised && isUpgraded() && retention.isPending()) {
        retention.begin();
      } else if (isRaised && !hadEntries && stored.hasOnlyUpgradedVersions()) {
        return NextRound.NEVER;
      }
      if (isReady()) {
        follow(isRaised);
      }
      return NextRound.after(pause);
    } finally {
      hasDecided = true;
    }
  }

  private void search(CatalogQueries stored) {
    Set<String> workers = isUpgraded() ? Set.of() : catalog.taskTypes().sessions();
    if (stored.catalogVersion() != searchedVersion || !workers.equals(searchedWorkers)) {
      ofCatalog = stored.upgradeEntries(catalog.taskTypes());
      searchedWorkers = workers;
    }
    listed = withNodeEntries(ofCatalog).stream().map(UpgradeEntry::name).distinct().toList();
    searchedVersion = stored.catalogVersion();
    if (!listed.isEmpty() && !hadEntries) {
      hadEntries = true;
      LOG.warn(
          "Items that have mistakes, or that the upgrade changes: {}. 'distric"
              + " cluster finish-upgrade --dry-run' lists them",
          listed.size());
    }
  }

  private List<UpgradeEntry> withNodeEntries(List<UpgradeEntry> entries) {
    return isUpgraded()
        ? entries
        : Stream.concat(entries.stream(), nodeEntries().stream()).toList();
  }

  private List<UpgradeEntry> nodeEntries() {
    return Stream.of(
            UpgradeSettings.of(namespace.config),
            retention.entries(),
            new UpgradedDeadLetters(namespace).entries(),
            lockedOut.entries(),
            uncheckedWorkers())
        .flatMap(List::stream)
        .toList();
  }

  /** A worker that has not connected to this node yet would otherwise lose its entries. */
  private List<UpgradeEntry> uncheckedWorkers() {
    String node = namespace.identity.nodeId();
    String change =
        "it is not connected to coordinator '%s', so nothing has checked its key and its tasks"
            .formatted(node);
    String remedy = "wait until it has connected to all coordinators, and look again";
    return namespace.cluster.missingWorkers(node).stream()
        .map(it -> new UpgradeEntry("worker", VisibleText.of(it), "", change, remedy))
        .toList();
  }

  private void follow(boolean isRaised) throws InterruptedException {
    Problem problem = null;
    if (isRaised) {
      problem = finishCatalog();
    } else if (levels.isAlone()
        && lockedOut.knowsWorkers()
        && levels.unready(namespaces()).isEmpty()) {
      problem = levels.raise();
      problem = problem == null ? finishCatalog() : problem;
    }
    if (problem != null) {
      LOG.debug("The upgrade is not finished yet: {}", problem.detail());
    }
  }

  private Map<String, String> namespaces() {
    Map<String, String> names = new HashMap<>();
    catalog
        .access()
        .state()
        .namespaceList()
        .byName()
        .forEach((name, it) -> names.put(it.id(), name));
    return names;
  }

  @Override
  public @Nullable Problem finish(boolean withCatalogs) throws InterruptedException {
    ClusterStatus.EngineLevel level = levels.status();
    if (!withCatalogs || level.used() == level.newest()) {
      return levels.raise();
    }
    Problem problem = levels.obstacle();
    if (problem == null && !isUpgraded()) {
      List<UpgradeEntry> entries =
          withNodeEntries(catalog.queries().upgradeEntries(catalog.taskTypes()));
      problem = entries.isEmpty() ? null : UpgradeEntry.refusal(entries);
    }
    problem = problem == null ? levels.awaitReady(namespaces()) : problem;
    problem = problem == null ? levels.raise() : problem;
    problem = problem == null ? finishCatalog() : problem;
    return problem == null ? levels.awaitNamespaces() : problem;
  }

  private @Nullable Problem finishCatalog() throws InterruptedException {
    if (isUpgraded() || !EngineFeature.SAFE_PLANS.isIn(levels.highestLevel())) {
      return null;
    }
    Author author = new Author("coordinator " + namespace.identity.nodeId(), "");
    try {
      CatalogOutcome outcome = catalog.apply(CatalogChange.Upgrade.PLAIN, author, false).get();
      return outcome instanceof CatalogOutcome.Refused refused ? refused.problem() : null;
    } catch (ExecutionException failed) {
      throw new IllegalStateException("the upgrade of the catalog failed", failed);
    }
  }
}

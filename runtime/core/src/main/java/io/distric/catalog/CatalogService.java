package io.distric.catalog;

import io.distric.api.LiveEvent;
import io.distric.api.ProblemCode;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.Refused;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.catalog.change.running.RunningWork;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.Origins;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.log.CatalogProposer;
import io.distric.catalog.log.LogFreshness;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.WrongResult;
import io.distric.job.QueueThreads;
import io.distric.message.PartitionFields;
import io.distric.replica.ReplicaGroup;
import io.distric.telemetry.Health;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The catalog of this node. It processes changes, answers queries and keeps the compiled rules up
 * to date. Thread-safe. It has three queues with a thread each, for writing, loading and merging.
 */
public final class CatalogService implements AutoCloseable {

  /** Name of the health check. */
  public static final String CHECK = "catalog";

  private static final Logger LOG = LoggerFactory.getLogger(CatalogService.class);

  private final CatalogMachine machine;
  private final TaskTypes types;
  private final CatalogReference reference;
  private final CatalogLanguage language;
  private final CatalogLoader loader;
  private final CatalogProposer proposer;
  private final CatalogWriter writer;
  private final AccessService access;
  private final LogFreshness freshness;
  private final LayerMerger merger;
  private final Supplier<Optional<InheritedMeaning>> meaning;
  private final EarlierResults earlier = new EarlierResults();
  private final ThreadPoolExecutor writing;
  private final ThreadPoolExecutor loading;
  private final AtomicBoolean warmUpRequested = new AtomicBoolean();
  private final AtomicBoolean catchUpAsked = new AtomicBoolean();
  private final Timer writes;
  private final MeterRegistry registry;
  private volatile boolean caughtUp;
  private volatile Supplier<PartitionFields> partitionFields = () -> PartitionFields.NONE;
  private volatile Supplier<List<UpgradeEntry>> nodeEntries = List::of;

  /**
   * Creates a catalog. No version is active until the log has been replayed, see {@link #catchUp}.
   *
   * @param machine applies the entries of the log
   * @param group Raft group of the log
   * @param types task plugins, which check constant parameters
   * @param level the highest engine level of the namespace's partitions
   * @param meaning empty while it is unknown; call {@link #followMeaning} when it is known
   * @param clock clock for the time of versions
   * @param news receives an event for each activated version
   */
  public CatalogService(
      CatalogMachine machine,
      ReplicaGroup group,
      TaskTypes types,
      IntSupplier level,
      Supplier<Optional<InheritedMeaning>> meaning,
      NodeConfig config,
      InstantSource clock,
      Consumer<LiveEvent> news,
      MeterRegistry registry) {
    this(
        machine,
        group,
        types,
        level,
        meaning,
        config,
        clock,
        news,
        registry,
        new DslLanguage(config.ingest(), new Dialects(config.catalog().mvel())));
  }

  CatalogService(
      CatalogMachine machine,
      ReplicaGroup group,
      TaskTypes types,
      IntSupplier level,
      Supplier<Optional<InheritedMeaning>> meaning,
      NodeConfig config,
      InstantSource clock,
      Consumer<LiveEvent> news,
      MeterRegistry registry,
      CatalogLanguage language) {
    this.machine = machine;
    this.types = types;
    this.language = language;
    this.meaning = meaning;
    this.registry = registry;
    String dir = config.catalog().dir();
    String folderOrigin = dir.isEmpty() ? "" : Origins.folder(Origins.nameOf(Path.of(dir)));
    this.reference = new CatalogReference(empty(language), folderOrigin, clock.millis());
    if (dir.isEmpty() && config.cluster().coordinators().isEmpty()) {
      // No watched folder of this node or another one can still bring workflows or endpoints.
      reference.setUsableFrom(0);
    }
    this.loader =
        new CatalogLoader(
            machine,
            language,
            reference,
            meaning,
            clock,
            event -> onActivated(() -> news.accept(event)));
    this.merger = new LayerMerger(language, reference, loader, registry);
    this.proposer =
        new CatalogProposer(
            group, config.catalog(), () -> level.getAsInt() >= EngineFeature.LEVEL_WORKING);
    this.writer =
        new CatalogWriter(
            machine,
            language,
            loader,
            group,
            proposer,
            config,
            types,
            clock,
            () -> partitionFields.get(),
            () -> nodeEntries.get(),
            level);
    this.freshness = new LogFreshness(group, System::nanoTime);
    reference.setBehind(() -> !freshness.isComplete() || !isActive());
    this.access =
        new AccessService(
            machine, group, proposer, clock, freshness, level, config.catalog().auditRetention());
    this.writing = QueueThreads.bounded("catalog-write", config.catalog().writesQueuedMax());
    this.loading = QueueThreads.repeating("catalog-load");
    this.writes = registry.timer(Metrics.CATALOG_WRITE);
    gauges(registry);
    registry.gauge(Metrics.AUDIT_USED, machine, it -> it.access().archive().used());
    machine.listen(this::askForLoad, this::caughtUp);
  }

  /** Adds what the upgrade changes outside of the catalog, such as for workers and settings. */
  public void followUpgradeEntries(Supplier<List<UpgradeEntry>> entries) {
    nodeEntries = entries;
  }

  /** Names the work with which changes are compared. Call it before the first change. */
  public void followWork(RunningWork work) {
    writer.work = work;
  }

  /** Names the fields that select partitions. Rules whose keys are these fields get no warning. */
  public void followPartitionFields(Supplier<PartitionFields> fields) {
    partitionFields = fields;
  }

  private void onActivated(Runnable notify) {
    merger.mergeIfDue();
    notify.run();
  }

  static ActiveCatalog empty(CatalogLanguage language) {
    return new ActiveCatalog(
        0, language.compile(Model.EMPTY, 0), Model.EMPTY, Map.of(), 0, List.of());
  }

  private void gauges(MeterRegistry registry) {
    registry.gauge(Metrics.CATALOG_VERSION, reference, it -> it.get().version());
    registry.gauge(Metrics.CATALOG_RULES, reference, it -> it.get().matcher().size());
    registry.gauge(Metrics.CATALOG_AWAITED, reference, it -> it.awaitsRules() ? 1 : 0);
    registry.gauge(Metrics.CATALOG_WORKFLOWS, reference, it -> it.get().workflows().size());
    registry.gauge(
        Metrics.CATALOG_CONCURRENCY_LIMITS,
        reference,
        it -> KeyLimits.concurrencyOptions(it.get().model()).size());
    registry.gauge(
        Metrics.CATALOG_KEY_LIMITS,
        reference,
        it -> KeyLimits.count(it.get().model(), partitionFields.get()));
    registry.gauge(
        Metrics.CATALOG_WRONG_RESULTS, reference, it -> WrongResult.in(it.get().model()).size());
    registry.gauge(
        Metrics.CATALOG_CHANGED_RESULTS,
        reference,
        it -> WrongResult.changesIn(it.get().model()).size());
    registry.gauge(Metrics.CATALOG_EARLIER_RESULTS, earlier, EarlierResults::size);
    registry.gauge(Metrics.CATALOG_LAYERS, reference, it -> language.layers(it.get().matcher()));
    registry.gauge(Metrics.CATALOG_QUEUE, writing, it -> it.getQueue().size());
  }

  /** Returns the holder of the active catalog. */
  public CatalogReference reference() {
    return reference;
  }

  /** Returns false until this node has had all entries of the log once since its start. */
  public boolean hasCaughtUp() {
    return caughtUp;
  }

  /** Returns whether the newest version that this node has stored is active. */
  public boolean isActive() {
    return reference.isLoaded() && loader.isActive(machine.view());
  }

  /** Returns the access keys and the audit log, which are in the same log as the catalog. */
  public AccessService access() {
    return access;
  }

  /** Returns the result of the health check {@link #CHECK}. */
  public Health.Result health() {
    return earlier.addTo(loader.health());
  }

  /**
   * Checks whether this node has the newest entries of the log. If not, waits for them on another
   * thread, and then accepts access keys and activates the newest version. Call this several times
   * a second on members of a cluster.
   */
  public void catchUp() {
    if (!freshness.mustAsk() || !catchUpAsked.compareAndSet(false, true)) {
      return;
    }
    try {
      writing.execute(this::awaitEarlierEntries);
    } catch (RejectedExecutionException e) {
      catchUpAsked.set(false);
      LOG.debug("the catalog service is closed");
    }
  }

  private void awaitEarlierEntries() {
    try {
      long asked = freshness.now();
      proposer.awaitEarlierEntries();
      freshness.confirm(asked);
      if (!caughtUp) {
        caughtUp();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.debug("The leader of the catalog has not confirmed the state of this node", e);
    } finally {
      catchUpAsked.set(false);
    }
  }

  /** Activates the newest version, because the log has been replayed. */
  void caughtUp() {
    freshness.confirm(freshness.now());
    caughtUp = true;
    askForLoad();
    requestWarmUp();
  }

  private void requestWarmUp() {
    if (warmUpRequested.compareAndSet(false, true)) {
      try {
        writing.execute(this::warmUp);
      } catch (RejectedExecutionException e) {
        warmUpRequested.set(false);
        LOG.debug("no warm-up, because a change is waiting or the catalog service is closed");
      }
    }
  }

  private void warmUp() {
    warmUpRequested.set(false);
    try {
      writer.warmUp(() -> writing.getQueue().isEmpty() && !writing.isShutdown());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | LinkageError | VirtualMachineError | AssertionError e) {
      LOG.warn(
          "The warm-up for catalog changes failed, so that the first change will take longer", e);
    }
  }

  /**
   * Applies a change.
   *
   * @param dryRun whether to only simulate the change
   * @return a future that completes on the catalog's thread when this node uses the new version; it
   *     fails only for internal errors
   */
  public CompletableFuture<CatalogOutcome> apply(
      CatalogChange change, Author author, boolean dryRun) {
    CompletableFuture<CatalogOutcome> outcome = new CompletableFuture<>();
    Timer.Sample sample = Timer.start(registry);
    try {
      writing.execute(() -> write(change, author, dryRun, outcome));
    } catch (RejectedExecutionException e) {
      outcome.complete(
          new Refused(
              ProblemCode.CATALOG_BUSY.retry(
                  "too many catalog changes are waiting; try again", 1)));
    }
    return outcome.whenComplete((done, _) -> count(sample, done));
  }

  private void write(
      CatalogChange change,
      Author author,
      boolean dryRun,
      CompletableFuture<CatalogOutcome> outcome) {
    try {
      Optional<InheritedMeaning> inherited = meaning.get();
      if (!caughtUp || inherited.isEmpty()) {
        String detail = "this node is still loading the catalog; try again";
        outcome.complete(new Refused(ProblemCode.CATALOG_UNAVAILABLE.retry(detail, 1)));
        return;
      }
      if (!inherited.get().equals(loader.inherited())) {
        loader.load();
      }
      outcome.complete(writer.write(change, author, dryRun));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      String detail =
          "the node is stopping, and the change may have been applied; read the catalog, and repeat"
              + " the change if necessary";
      outcome.complete(new Refused(ProblemCode.CATALOG_OUTCOME_UNKNOWN.unknown(detail, 1)));
    } catch (Throwable e) {
      LOG.error(
          "The catalog change by {} failed because of a bug; the catalog is unchanged",
          author.who(),
          e);
      outcome.completeExceptionally(e);
    }
  }

  private void count(Timer.Sample sample, @Nullable CatalogOutcome done) {
    sample.stop(writes);
    if (!(done instanceof CatalogOutcome.Done || done instanceof CatalogOutcome.Waiting)) {
      registry.counter(Metrics.CATALOG_REFUSED).increment();
    }
  }

  /** Returns queries on the current state. They run on the caller's thread. */
  public CatalogQueries queries() {
    return new CatalogQueries(machine.view(), language, loader);
  }

  /** Creates an explainer for messages. Call this once for each service. */
  public MessageExplainer explainer(Dialects dialects) {
    return new MessageExplainer(machine::view, loader, reference, dialects);
  }

  private void askForLoad() {
    if (caughtUp) {
      loading.execute(this::load);
    }
  }

  private void load() {
    loader.load();
    earlier.update(reference.get(), loader.inherited());
  }

  /** Activates the catalog, because the {@link InheritedMeaning} is known. */
  public void followMeaning() {
    askForLoad();
    if (caughtUp) {
      requestWarmUp();
    }
  }

  @Override
  public void close() {
    writing.shutdownNow();
    loading.shutdownNow();
    merger.close();
  }

  /** Returns the task types against which workflows are checked. */
  public TaskTypes taskTypes() {
    return types;
  }
}

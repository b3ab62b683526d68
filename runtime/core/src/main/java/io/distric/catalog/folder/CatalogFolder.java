package io.distric.catalog.folder;

import io.distric.access.Proposal;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogReference;
import io.distric.catalog.CatalogService;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.CatalogOutcome.Refused;
import io.distric.catalog.change.CatalogOutcome.Waiting;
import io.distric.catalog.item.Origins;
import io.distric.catalog.log.Author;
import io.distric.config.CatalogConfig;
import io.distric.config.UnreadableFile;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.SourceText;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.telemetry.Health;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the files of a folder to the catalog whenever they change. A job checks the folder after
 * file system events and at regular intervals. If the folder contains errors, the catalog stays
 * unchanged.
 */
public final class CatalogFolder implements AutoCloseable {

  /** Name of the health check. */
  public static final String CHECK = "catalog-folder";

  private static final Logger LOG = LoggerFactory.getLogger(CatalogFolder.class);
  private static final Duration RETRY = Duration.ofMillis(200);
  private static final Duration UPGRADE_CHECK = Duration.ofSeconds(1);

  /** After this time, report that the folder never stops changing. */
  private static final Duration UNSETTLED_MAX = Duration.ofSeconds(5);

  /** A missing file counts as deleted after this time. Editors and scripts save by renaming. */
  private static final Duration MISSING_MAX = Duration.ofSeconds(2);

  private static final SortedSet<String> NO_TABLES = Collections.emptySortedSet();

  private final Path folder;
  private final String name;
  private final CatalogService service;
  private final CatalogConfig config;
  private final InstantSource clock;
  private final FolderEvents events;
  private final FolderStatus status;
  private final Jobs jobs = new Jobs();

  /** Completes after the first check, see {@link #start}. */
  private final CompletableFuture<Boolean> first = new CompletableFuture<>();

  /** CSV files to which the rule files refer. */
  private SortedSet<String> tables = NO_TABLES;

  /** The files at the last attempt to apply them. */
  private SortedMap<String, FolderScan.Stamp> seen = new TreeMap<>();

  private Set<String> missing = Set.of();
  private long missingSince;

  /** Whether the next check applies the files even if they have not changed. */
  private boolean retry = true;

  private @Nullable Instant unsettledSince;

  /** Proposal with the changes of the folder; 0 if they do not wait for approval. */
  private long proposal;

  /** Whether the files were refused because the upgrade of the catalog is not finished. */
  private boolean awaitsUpgrade;

  /**
   * Creates a watcher.
   *
   * @param folder the folder; its name identifies the owner of the items
   * @param service receives the changes
   * @param config section {@code catalog}
   * @param clock clock for comparisons with the time stamps of files
   * @throws IOException if the system cannot watch folders
   */
  public CatalogFolder(
      Path folder, CatalogService service, CatalogConfig config, InstantSource clock)
      throws IOException {
    this.folder = folder.toAbsolutePath().normalize();
    this.name = Origins.nameOf(folder);
    this.service = service;
    this.config = config;
    this.clock = clock;
    this.events = new FolderEvents(this.folder);
    this.status = new FolderStatus(this.folder);
  }

  /**
   * Starts to watch the folder.
   *
   * @return a future that completes after the first check: true if the folder was applied, false if
   *     the catalog stayed unchanged
   */
  public CompletableFuture<Boolean> start() {
    jobs.start("catalog-folder", RunsOn.PLATFORM_THREAD, this::checkAndWait);
    return first;
  }

  /**
   * Registers the health check of the folder. The node is not ready before the first check. After
   * that, a folder that cannot be applied makes the node unready only if it never was applied.
   */
  public void register(Health health) {
    health.register(CHECK, this::health);
  }

  private Health.Result health() {
    CatalogReference catalogs = service.reference();
    boolean wasApplied = first.isDone() && catalogs.get().version() > 0 && !catalogs.awaitsRules();
    return new Health.Result(status.isApplied() || wasApplied, status.detail());
  }

  /** Registers the metrics of the folder. */
  public void register(MeterRegistry registry) {
    registry.gauge(Metrics.CATALOG_FOLDER_REJECTED, status, it -> it.rejection().isEmpty() ? 0 : 1);
    registry.gauge(Metrics.CATALOG_FOLDER_SKIPPED, status, FolderStatus::skipped);
  }

  /** Returns the name of the folder, without its parents. */
  public String name() {
    return name;
  }

  /** Returns whether the catalog has the content of the folder. Any thread. */
  public boolean isApplied() {
    return status.isApplied();
  }

  /** Returns why the catalog does not follow the folder; empty if it does. Any thread. */
  public String rejection() {
    return status.rejection();
  }

  private NextRound checkAndWait() throws InterruptedException {
    checkFolder();
    events.await(pause(), config.debounce());
    return NextRound.AT_ONCE;
  }

  /**
   * Returns the time until the next check. A file that is being written is checked again sooner.
   */
  private Duration pause() {
    if (!retry) {
      return awaitsUpgrade
          ? Collections.min(List.of(UPGRADE_CHECK, config.rescanInterval()))
          : config.rescanInterval();
    }
    return unsettledSince != null && config.debounce().compareTo(RETRY) < 0
        ? config.debounce()
        : RETRY;
  }

  private void checkFolder() throws InterruptedException {
    checkProposal();
    retry |= awaitsUpgrade && service.reference().get().upgraded();
    try {
      FolderScan scan = FolderScan.of(folder);
      events.watch(scan.folders());
      status.skip(scan.warnings());
      if (retry || !scan.with(tables).equals(seen)) {
        applyIfComplete(scan);
      }
    } catch (NoSuchFileException e) {
      retry = true;
      String next =
          folder.toString().equals(e.getFile())
              ? "create it, or correct catalog.dir"
              : "the node reads the folder again";
      reportFault(
          "%s does not exist, so the catalog stays unchanged; %s".formatted(e.getFile(), next));
      first.complete(false);
    } catch (AccessDeniedException e) {
      retry = true;
      reportFault(
          "%s cannot be read, so the catalog stays unchanged; correct its permissions: %s"
              .formatted(e.getFile(), UnreadableFile.ownership(e)));
      first.complete(false);
    } catch (IOException e) {
      retry = true;
      reportFault("folder %s cannot be read: %s".formatted(folder, e.getMessage()));
      first.complete(false);

    } catch (RuntimeException | OutOfMemoryError e) {
      // The status of the folder must show the fault.
      retry = true;
      reportFault("folder %s could not be read, and is tried again: %s".formatted(folder, e));
      first.complete(false);
    }
  }

  /**
   * Applies the files if their writers have finished. An incomplete file can be valid, so its
   * content does not show that.
   */
  private void applyIfComplete(FolderScan scan) throws IOException, InterruptedException {
    if (mayReturn(scan)) {
      retry = true;
      return;
    }
    if (isChanging(scan.with(NO_TABLES))) {
      waitForWriters();
      return;
    }
    // Only the rule files show which tables they use, so the tables are checked after reading.
    FolderScan.Reading reading = scan.read(folder, config.sourceBytesMax());
    SortedMap<String, FolderScan.Stamp> read = scan.with(reading.tables());
    if (isChanging(read) || !FolderScan.of(folder).with(reading.tables()).equals(read)) {
      waitForWriters();
      return;
    }
    retry = false;
    unsettledSince = null;
    tables = reading.tables();
    seen = read;
    apply(reading.sources());
  }

  /** Whether a file disappeared a moment ago and may return. */
  private boolean mayReturn(FolderScan scan) {
    Set<String> gone = new HashSet<>(seen.keySet());
    gone.removeAll(scan.files().keySet());
    if (!gone.equals(missing)) {
      missing = gone;
      missingSince = System.nanoTime();
    }
    return !gone.isEmpty() && System.nanoTime() - missingSince < MISSING_MAX.toNanos();
  }

  private boolean isChanging(SortedMap<String, FolderScan.Stamp> files) {
    return FolderScan.isChanging(files, clock.instant(), config.debounce());
  }

  private void waitForWriters() {
    retry = true;
    Instant now = clock.instant();
    Instant since = unsettledSince == null ? now : unsettledSince;
    unsettledSince = since;
    if (Duration.between(since, now).compareTo(config.debounce().plus(UNSETTLED_MAX)) > 0) {
      reportFault("files of %s keep changing; they are applied when that stops".formatted(folder));
      first.complete(false);
    }
  }

  private void apply(List<SourceText> sources) throws InterruptedException {
    proposal = 0;
    awaitsUpgrade = false;
    try {
      CatalogChange change = new CatalogChange.Folder(name, sources);
      Author author =
          new Author(Origins.folder(name), folder.toString(), "", config.dirAcceptsEffects());
      CatalogOutcome outcome = service.apply(change, author, false).get();
      switch (outcome) {
        case Done done -> done(done, sources);
        case Waiting waiting -> waiting(waiting.proposal().id());
        case Refused refused -> refused(refused.problem());
      }
    } catch (ExecutionException e) {
      retry = true;
      reportFault(
          "folder %s could not be applied, and is tried again: %s".formatted(folder, e.getCause()));
      first.complete(false);
    }
  }

  private void done(Done done, List<SourceText> sources) {
    service.reference().setUsableFrom(done.catalogVersion());
    if (!done.changes().isEmpty()) {
      LOG.info(
          "Folder '{}' was applied: {} of its items changed, and catalog version {} is active",
          folder,
          done.changes().size(),
          done.catalogVersion());
    }
    status.applied(
        "%d files applied, version %d".formatted(sources.size(), done.catalogVersion()),
        done.warnings());
    first.complete(true);
  }

  /** Reports the decision about the changes of the folder. */
  private void checkProposal() {
    Proposal found =
        proposal == 0 ? null : service.access().state().approvals().find(proposal).orElse(null);
    if (found == null || found.status(clock.millis()) == Proposal.Status.OPEN) {
      return;
    }
    proposal = 0;
    if (found.decision().status() == Proposal.Status.APPROVED) {
      // Reads the folder again, to report it as applied.
      retry = true;
    } else {
      reportFault(
          ("the changes of folder %s are not applied, because proposal %d %s; they are proposed"
                  + " again when a file changes")
              .formatted(folder, found.id(), found.status(clock.millis()).verb()));
    }
  }

  private void waiting(long id) {
    proposal = id;
    status.awaitsApproval(
        ("the changes of folder %s wait for approval as proposal %d; see 'distric proposal show"
                + " %d'")
            .formatted(folder, id, id));
    first.complete(false);
  }

  private void refused(Problem problem) {
    retry = problem.retryAfterSeconds() > 0;
    if (retry) {
      status.delayed(problem.detail());
      return;
    }
    awaitsUpgrade =
        problem.diagnostics().stream()
            .anyMatch(it -> it.code().equals(DiagnosticCode.NEEDS_UPGRADE.code()));
    boolean hasOnlyErrors = problem.code().equals(ProblemCode.RULES_REFUSED.code());
    status.rejected(
        "Folder '%s' was rejected, catalog version %d stays active: %s"
            .formatted(
                folder, service.reference().get().version(), hasOnlyErrors ? "" : problem.detail()),
        problem.diagnostics());
    first.complete(false);
  }

  private void reportFault(String fault) {
    status.rejected(fault, List.of());
  }

  @Override
  public void close() throws IOException {
    jobs.close();
    first.complete(false);
    events.close();
  }
}

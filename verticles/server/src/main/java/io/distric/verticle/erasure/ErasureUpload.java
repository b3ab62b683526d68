package io.distric.verticle.erasure;

import io.distric.backup.store.ClusterBackups;
import io.distric.backup.store.ErasureList;
import io.distric.command.Erasure;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.telemetry.Metrics;
import io.distric.verticle.running.RunningNamespace;
import io.distric.workflow.PartitionEngine;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the erasures of a namespace to the backup target, while this node leads its first
 * partition. Confined to its job, except for {@link #awaitCopy} and its gauge.
 */
final class ErasureUpload {

  private static final Logger LOG = LoggerFactory.getLogger(ErasureUpload.class);
  private static final NextRound IDLE = NextRound.onChange(Duration.ofMillis(100));
  private static final NextRound AFTER_FAILURE = NextRound.after(Duration.ofSeconds(2));
  private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
  private static final long POLL_MILLIS = 20;

  private final RunningNamespace namespace;
  private final Supplier<Optional<ClusterBackups>> backups;

  /** The ids of the erasures that the target has, and the names of their found ids. */
  private final NavigableSet<String> copied = new ConcurrentSkipListSet<>();

  /** The last list that the target has completely. */
  private List<Erasure> complete = List.of();

  /** The keys of the {@link StoredIds} that belong to this list. */
  private List<String> completeKeys = List.of();

  private long compareAt = System.nanoTime();
  private boolean failing;

  /**
   * Creates the work of a namespace.
   *
   * @param backups returns the backups of the cluster, when it uses the target of this node
   */
  ErasureUpload(RunningNamespace namespace, Supplier<Optional<ClusterBackups>> backups) {
    this.namespace = namespace;
    this.backups = backups;
  }

  /** Starts the job if the cluster has a target. */
  void start() {
    if (namespace.config.backup().enabled()) {
      namespace.registry.gauge(Metrics.BACKUP_ERASURES_FAILING, this, it -> it.isBehind() ? 1 : 0);
      var _ = namespace.jobs.start("erasure-upload", RunsOn.PLATFORM_THREAD, this::round);
    }
  }

  /**
   * Waits briefly for the copy of an erasure. Returns false if a target should have it, and lacks
   * it.
   */
  boolean awaitCopy(Erasure erasure) throws InterruptedException {
    if (!namespace.config.backup().enabled()) {
      return true;
    }
    long start = System.nanoTime();
    while (!has(erasure) && works() && System.nanoTime() - start < WAIT_NANOS_MAX) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return has(erasure);
  }

  private boolean has(Erasure erasure) {
    return copied.contains(erasure.id()) && ids().of(erasure).filter(this::lacks).isEmpty();
  }

  /** Returns whether a target should have some ids, and is not known to have them. */
  boolean lacks(StoredIds.Pages pages) {
    return namespace.config.backup().enabled() && !copied.contains(pages.name());
  }

  private StoredIds ids() {
    return new StoredIds(namespace.table.values());
  }

  /** A held cluster may be the test of a restore, whose erasures must not reach the original. */
  private boolean works() {
    return namespace.table.leads() && !namespace.partitions.isHeld();
  }

  /** Does not ask the store, which can hang. */
  private boolean isBehind() {
    return works()
        && (namespace.partitions.machine(0).engine().erasures().list().stream()
                .anyMatch(erasure -> !copied.contains(erasure.id()))
            || ids().all().stream().anyMatch(this::isDue));
  }

  /** An erasure is listed only after it has stored all pages of its search. */
  private boolean isDue(StoredIds.Pages pages) {
    return copied.contains(pages.erasure()) && lacks(pages);
  }

  private NextRound round() throws InterruptedException {
    if (!works()) {
      failing = false;
      return IDLE;
    }
    try {
      copy(namespace.partitions.machine(0).engine());
      failing = false;
      return IDLE;
    } catch (IOException failed) {
      if (Thread.interrupted()) {
        throw new InterruptedException("the node stops");
      }
      if (!failing) {
        LOG.warn(
            "The erasures in the backup target cannot be written or checked, so that a restore"
                + " could bring their data back. The node tries again: {}",
            failed.getMessage());
      }
      failing = true;
      return AFTER_FAILURE;
    }
  }

  @SuppressWarnings("ReferenceEquality") // the state returns the same list until it changes
  private void copy(PartitionEngine engine) throws IOException {
    List<Erasure> erasures = engine.erasures().list();
    List<String> keys = ids().keys();
    boolean compares = System.nanoTime() - compareAt >= 0;
    if (erasures.isEmpty() || (erasures == complete && keys.equals(completeKeys) && !compares)) {
      return;
    }
    ClusterBackups own =
        backups
            .get()
            .orElseThrow(
                () ->
                    new IOException("the cluster does not use the backup.target of this node yet"));
    own.requireReadable();
    ErasureList list = new ErasureList(own.target(), engine.origin());
    if (engine.erasures().list() != erasures) {
      // The state may have been reset, and then has another origin. The next round follows soon.
      return;
    }
    if (compares) {
      // Somebody can have emptied the target, or deleted a damaged object.
      Set<String> present = new HashSet<>(list.ids());
      list.foundNames().values().forEach(present::addAll);
      copied.retainAll(present);
      copied.addAll(present);
      compareAt = System.nanoTime() + namespace.config.backup().every().toNanos();
    }
    complete = List.of();
    for (Erasure erasure : erasures.reversed()) {
      if (!copied.contains(erasure.id())) {
        list.add(erasure);
        copied.add(erasure.id());
      }
    }
    for (StoredIds.Pages pages : ids().all().reversed()) {
      if (isDue(pages)) {
        list.addFound(pages.name(), pages.joined());
        copied.add(pages.name());
      }
    }
    complete = erasures;
    completeKeys = keys;
    if (compares) {
      mend(list, erasures);
    }
  }

  /** Replaces what the check of the backups, or a command, has found damaged. */
  private void mend(ErasureList list, List<Erasure> erasures) throws IOException {
    for (String object : list.mend(erasures, it -> ids().of(it).map(StoredIds.Pages::joined))) {
      LOG.warn(
          "The object '{}' in '{}' was damaged, and was written again. Check the store",
          object,
          list.target());
    }
  }
}

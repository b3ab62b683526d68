package io.distric.catalog;

import io.distric.catalog.item.CatalogLanguage;
import io.distric.job.QueueThreads;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Optimizes the compiled rules after catalog changes. Each change adds a small layer of rules to
 * the active matcher, and this class merges the layers in the background. Changes can continue in
 * the meantime. Thread-safe.
 */
final class LayerMerger implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LayerMerger.class);

  /** Number of versions after a failed merge before the next attempt. */
  private static final int VERSIONS_AFTER_FAULT = 256;

  private final CatalogLanguage language;
  private final CatalogReference reference;
  private final CatalogLoader loader;
  private final Timer merges;
  private final ThreadPoolExecutor thread = QueueThreads.repeating("catalog-merge");

  private volatile long notBefore;

  LayerMerger(
      CatalogLanguage language,
      CatalogReference reference,
      CatalogLoader loader,
      MeterRegistry registry) {
    this.language = language;
    this.reference = reference;
    this.loader = loader;
    this.merges = registry.timer(Metrics.CATALOG_MERGE);
  }

  /** Merges the layers in the background if they are too many. */
  void mergeIfDue() {
    if (isDue()) {
      thread.execute(this::mergeWhileDue);
    }
  }

  private boolean isDue() {
    ActiveCatalog active = reference.get();
    return active.version() >= notBefore && language.isMergeDue(active.matcher());
  }

  private void mergeWhileDue() {
    while (isDue() && !thread.isShutdown()) {
      long began = System.nanoTime();
      try {
        merge(reference.get());
      } catch (RuntimeException | LinkageError | VirtualMachineError | AssertionError e) {
        // The layers still work. If there are too many, the next edit merges them and takes longer.
        notBefore = reference.get().version() + VERSIONS_AFTER_FAULT;
        LOG.warn(
            "Optimizing the compiled rules of catalog version {} failed; rules still work, but"
                + " changes can take longer",
            reference.get().version(),
            e);
      } finally {
        merges.record(System.nanoTime() - began, TimeUnit.NANOSECONDS);
      }
    }
  }

  private void merge(ActiveCatalog from) {
    long began = System.nanoTime();
    boolean used =
        loader.activateMerged(
            from.model(), language.at(from.upgraded()).merge(from.model(), from.matcher()));
    LOG.info(
        "The compiled rules of catalog version {} were optimized in {} ms{}",
        from.version(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began),
        used ? "" : ", but are not used, because there is a newer version");
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}

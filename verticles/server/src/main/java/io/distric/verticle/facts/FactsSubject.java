package io.distric.verticle.facts;

import io.distric.catalog.CatalogReference;
import io.distric.facts.FactsCommand;
import io.distric.facts.FactsLog;
import io.distric.facts.FactsMachine;
import io.distric.facts.FactsSettings;
import io.distric.task.HideableTask;
import io.distric.telemetry.StoredMeters;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Creates and maintains the log {@code facts} of a namespace, and serves its windows and tables.
 */
public final class FactsSubject implements Subject {

  private final RunningNamespace namespace;
  private final FactsLog log;
  private final Tables tables;
  private final FactsUpkeep upkeep;

  public FactsSubject(RunningNamespace namespace) {
    this.namespace = namespace;
    CatalogReference catalogs = namespace.catalog.reference();
    IntSupplier level = () -> namespace.partitions.machine(ClusterTable.PARTITION).gauges().level();
    FactsCreation creation = new FactsCreation(namespace);
    log = creation.log(namespace.config.scope().clock());
    tables = new Tables(log, catalogs, namespace.shared.disk());
    FactsSettings settings = new FactsSettings(namespace.config);
    settings.measure(new StoredMeters(namespace.registry, FactsMachine.LOG), log.machine()::gauges);
    upkeep = new FactsUpkeep(log, catalogs, settings, level, namespace.cluster::clockIsWrong);
    new NodeFacts(log, creation, upkeep, namespace.health, namespace.registry)
        .start(namespace.jobs);
  }

  @Override
  public List<Routes> routes() {
    CatalogReference catalogs = namespace.catalog.reference();
    WindowCorrections corrections =
        WindowCorrections.of(namespace.config, log, catalogs, namespace.shared.disk());
    return List.of(
        new TableRoutes(tables, namespace.reads),
        new WindowChangeRoutes(corrections, namespace.reads),
        new WindowRoutes(reads(), catalogs, namespace.reads));
  }

  /** Returns the access to the log, which need not exist yet. */
  public FactsLog log() {
    return log;
  }

  /** Writes a command to the log, and waits until this node has applied it. */
  public void submit(FactsCommand command) throws InterruptedException {
    var _ = FactsWrites.submit(log, command);
  }

  /** Writes the time that a test has skipped to the log, so that old data expires. Blocks. */
  public void followClock() throws InterruptedException {
    upkeep.check();
  }

  public FactsReads reads() {
    return new FactsReads(log);
  }

  /** Returns the tasks that read and change live tables. */
  public List<? extends HideableTask> tasks() {
    return TableTask.all(tables);
  }
}

package io.distric.verticle.launch;

import io.distric.catalog.CatalogReference;
import io.distric.catalog.CatalogService;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.runs.RuleCounts;
import io.distric.catalog.runs.UnmatchedMessages;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.facts.FactsLimits;
import io.distric.facts.FactsLog;
import io.distric.protocol.Evaluator;
import io.distric.replica.LocalMember;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.Replicas;
import io.distric.source.SourcePackage;
import io.distric.task.PlacementPlugins;
import io.distric.task.run.TaskRegistry;
import io.distric.telemetry.Health;
import io.distric.tracing.Tracing;
import io.distric.verticle.cluster.Cluster;
import io.distric.verticle.cluster.ClusterUpgrade;
import io.distric.verticle.cluster.GroupHealth;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.DiskWatch;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.evaluate.EvaluateVerticle;
import io.distric.verticle.evaluate.FactsAccess;
import io.distric.verticle.execute.ExecuteVerticle;
import io.distric.verticle.facts.FactsCreation;
import io.distric.verticle.facts.FactsUpkeep;
import io.distric.verticle.facts.NodeFacts;
import io.distric.verticle.facts.Tables;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.gateway.PartitionLog;
import io.distric.verticle.process.NodeWatch;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.running.Readiness;
import io.distric.verticle.vertx.EventLoops;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts what a namespace has behind its routes: its logs, catalog, evaluators, partitions and
 * workers. {@link #start} shows their order. The fields do not change after it.
 */
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class NamespaceEngine {

  private static final Logger LOG = LoggerFactory.getLogger(NamespaceEngine.class);

  final NodeConfig config;
  final Health health;
  final PrometheusMeterRegistry registry;
  final OpenResources resources;
  final EventLoops loops;
  final DiskWatch disk;
  final Tracing tracing;
  final TaskRegistry tasks;
  final UnmatchedMessages unmatched;
  final List<Evaluator> evaluators = new ArrayList<>();

  Cluster cluster;
  DataFolder.Identity identity;
  Partitions partitions;
  Replicas replicas;
  PartitionGateway gateway;
  ClusterTable table;
  ClusterUpgrade upgrade;
  CatalogService catalog;
  FactsLog facts;
  Tables tables;

  /** Completes when the watched folder was read, or refused. */
  CompletableFuture<Boolean> folderRead;

  final SharedParts shared;
  private final DataFolder folder;

  /**
   * Starts nothing yet.
   *
   * @param loops have the event bus of the namespace
   * @param resources gets all that is started
   */
  NamespaceEngine(
      SharedParts shared,
      Namespace.Place place,
      EventLoops loops,
      TaskRegistry tasks,
      OpenResources resources) {
    this.shared = shared;
    this.config = place.config();
    this.folder = place.folder();
    this.health = place.health();
    this.registry = place.registry();
    this.resources = resources;
    this.loops = loops;
    this.disk = shared.disk();
    this.tracing = shared.tracing();
    this.tasks = tasks;
    this.unmatched = new UnmatchedMessages(config.ingest().unmatchedBytesMax(), config.scope());
  }

  /** Loads the task types of a namespace. */
  static TaskRegistry loadTasks(NodeConfig config, OpenResources resources) throws IOException {
    TaskRegistry tasks = TaskRegistry.load(config);
    tasks.problems().forEach(LOG::warn);
    tasks.addSenders(SourcePackage.senders(config));
    resources.add("connections of tasks", tasks::closeSenders);
    return tasks;
  }

  /**
   * Starts the parts.
   *
   * @param connected the connections to the other coordinators of the namespace
   * @param journals gets the journals, which close last
   */
  void start(Cluster connected, OpenResources journals) throws IOException, InterruptedException {
    cluster = connected;
    LocalMember.Start start = cluster.decideStart();
    partitions = Partitions.open(folder, config, shared.engineLevelMax(), health, registry);
    journals.add("journals", partitions);
    CatalogMachine catalogMachine = new CatalogMachine();
    replicas = cluster.openLogs(start, partitions, catalogMachine);
    resources.add("replicated logs", replicas);
    // The node may have joined another cluster when its logs were opened.
    identity = folder.identity();
    partitions.openDatabase(folder, config, health, registry);
    startCatalog(catalogMachine);
    resources.add("deletion of old data", disk.add(missing -> partitions.retain(folder, missing)));
    for (ReplicaGroup group : replicas.groups()) {
      GroupHealth.register(group, health);
      NodeWatch.measure(group, registry);
    }
    startFacts();
    deployEvaluators();
    deployPartitions();
    deployWorkers();
  }

  private void startCatalog(CatalogMachine machine) throws IOException {
    List<PartitionLog> logs = new ArrayList<>();
    for (int p = 0; p < partitions.size(); p++) {
      logs.add(PartitionLog.of(replicas.group(Partitions.group(p)), partitions.machine(p)));
    }
    gateway =
        new PartitionGateway(
            loops.vertx().eventBus(), logs, partitions.cursors(identity.clusterId()));
    table = new ClusterTable(partitions, replicas, gateway);
    upgrade = cluster.upgrade(replicas, partitions);
    NodeCatalog rules = new NodeCatalog(config, resources, loops, table, health, registry);
    catalog = rules.open(machine, replicas, tasks, upgrade);
    resources.add("cluster watch", cluster.watch(replicas, catalog, health, registry));
    folderRead = rules.watch(catalog, identity.nodeId());
  }

  private void startFacts() {
    CatalogReference catalogs = catalog.reference();
    IntSupplier level = () -> partitions.machine(ClusterTable.PARTITION).gauges().level();
    BooleanSupplier upgraded = () -> EngineFeature.FACTS_LOG.isIn(level.getAsInt());
    FactsCreation creation =
        new FactsCreation(partitions.facts(), replicas, table, catalogs, identity, upgraded);
    facts = creation.log();
    tables = new Tables(facts, catalogs, disk);
    NodeFacts work =
        new NodeFacts(
            facts,
            creation,
            new FactsUpkeep(
                facts, catalogs, () -> FactsLimits.of(config), level, cluster::clockIsWrong),
            health,
            registry);
    resources.add("upkeep of facts", work);
    work.start(!config.scope().isDefault());
  }

  private void deployEvaluators() throws IOException, InterruptedException {
    FactsAccess access =
        new FactsAccess(
            facts,
            disk,
            cluster::clockIsWrong,
            partitions::isHeld,
            p -> partitions.isFull(p, config.coordinate()),
            config.scope().name());
    RuleCounts ruleCounts = new RuleCounts(registry, config.journal().messages());
    for (int i = 0; i < config.evaluate().instances(); i++) {
      EvaluateVerticle evaluator =
          new EvaluateVerticle(
              config,
              i,
              catalog.reference(),
              unmatched,
              partitions::hasAccepted,
              access,
              ruleCounts,
              registry,
              tracing);
      resources.add("evaluate", loops.deploy(evaluator));
      evaluators.add(evaluator);
    }
  }

  private void deployPartitions() throws IOException, InterruptedException {
    for (int p = 0; p < partitions.size(); p++) {
      CoordinateVerticle coordinator =
          new CoordinateVerticle(
              config,
              p,
              partitions.machine(p),
              replicas.group(Partitions.group(p)),
              catalog.reference(),
              disk,
              cluster::clockIsWrong,
              upgrade.automaticLevel(p),
              partitions.cursors(identity.clusterId()),
              PlacementPlugins.load(config),
              registry,
              tracing);
      resources.add("coordinate", loops.deploy(coordinator));
      cluster.addPartition(coordinator::pausedWorkers);
      health.register("partition-" + p, () -> GroupHealth.of(coordinator));
    }
  }

  private void deployWorkers() throws IOException, InterruptedException {
    new CoordinatorTasks(config, loops, resources, registry, tracing)
        .start(identity.nodeId(), tables, catalog.reference());
    if (config.execute().capacity() > 0) {
      ExecuteVerticle worker =
          new ExecuteVerticle(
              config,
              identity.nodeId(),
              shared.session(),
              tasks,
              registry,
              InstantSource.system(),
              tracing);
      resources.add("task execution", loops.deploy(worker));
    }
  }

  /**
   * Lets other coordinators lead when the resources close. Webhooks and sources must close first,
   * because only a leader stores their progress.
   */
  void handOverAtClose(BooleanSupplier wanted) {
    resources.add(
        "leaderships",
        () -> {
          if (wanted.getAsBoolean()) {
            cluster.handOver(replicas);
          }
        });
  }

  /** Returns an object that waits until the namespace is ready on this node. */
  Readiness readiness() {
    return new Readiness(health, disk, replicas.groups(), folder);
  }
}

package io.distric.verticle.launch;

import io.distric.catalog.CatalogReference;
import io.distric.catalog.CatalogService;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.runs.RuleCounts;
import io.distric.catalog.runs.UnmatchedMessages;
import io.distric.command.EngineFeature;
import io.distric.config.HostPort;
import io.distric.config.NodeConfig;
import io.distric.facts.FactsLimits;
import io.distric.facts.FactsLog;
import io.distric.protocol.Evaluator;
import io.distric.protocol.WorkerHello;
import io.distric.replica.LocalMember;
import io.distric.replica.Replicas;
import io.distric.source.SourcePackage;
import io.distric.task.PlacementPlugins;
import io.distric.task.run.TaskRegistry;
import io.distric.telemetry.Health;
import io.distric.tracing.Tracing;
import io.distric.verticle.ProductVersion;
import io.distric.verticle.RunningNode;
import io.distric.verticle.cluster.ClusterUpgrade;
import io.distric.verticle.cluster.GroupHealth;
import io.distric.verticle.cluster.RemovedMember;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.data.ApiKey;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.DiskWatch;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.data.StoredData;
import io.distric.verticle.evaluate.EvaluateVerticle;
import io.distric.verticle.evaluate.FactsAccess;
import io.distric.verticle.execute.ExecuteVerticle;
import io.distric.verticle.gossip.GossipMember;
import io.distric.verticle.gossip.GossipParts;
import io.distric.verticle.gossip.MembersFile;
import io.distric.verticle.gossip.PacketFilter;
import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.news.MemberNewsPublisher;
import io.distric.verticle.news.NodeNews;
import io.distric.verticle.process.EventLoops;
import io.distric.verticle.process.Exemplars;
import io.distric.verticle.process.JvmMeters;
import io.distric.verticle.process.Logging;
import io.distric.verticle.process.NodeWatch;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.service.ClusterTable;
import io.distric.verticle.service.FactsCreation;
import io.distric.verticle.service.FactsUpkeep;
import io.distric.verticle.service.PartitionGateway;
import io.distric.verticle.service.PartitionLog;
import io.distric.verticle.service.Tables;
import io.distric.verticle.service.WindowCorrections;
import io.distric.workflow.PartitionEngine;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a node in this JVM. The public methods are thread-safe. {@link #run} shows the
 * order in which the parts of a node start.
 */
public final class Node implements RunningNode {

  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** How long a start waits for the operator to repair a fault, for example a full disk. */
  private static final Duration FAULT_TIMEOUT = Duration.ofSeconds(5);

  private final long createdNanos = System.nanoTime();
  private final NodeConfig config;
  private final int engineLevelMax;
  private final Health health = new Health();
  private final PrometheusMeterRegistry registry;
  private final CompletableFuture<Optional<String>> ended = new CompletableFuture<>();
  private final OpenResources resources = new OpenResources();
  private final List<Evaluator> evaluators = new ArrayList<>();
  private final UnmatchedMessages unmatched;
  private final NodeNews nodeNews;
  private final CompletableFuture<EventLoops> starting;
  private DataFolder folder;
  private DataFolder.Identity identity;

  /** Id of this start of the node's worker. */
  private String session;

  private Tracing tracing = Tracing.OFF;
  private EventLoops loops;
  private Optional<String> key = Optional.empty();
  private ClientPorts ports;
  private ClusterTable table;
  private FactsLog facts;
  private Tables tables;
  private RuleCounts ruleCounts;
  private volatile boolean handsOver = true;

  @SuppressWarnings("NullAway.Init") // run() sets the fields before start() returns
  private Node(NodeConfig config, int engineLevelMax) {
    this.config = config;
    this.engineLevelMax = engineLevelMax;
    this.unmatched = new UnmatchedMessages(config.ingest().unmatchedBytesMax());
    this.nodeNews =
        new NodeNews(config.coordinate().leaseDuration(), config.execute().silenceMax());
    this.registry = Exemplars.registry(config.tracing());
    // Event loops start slowly, so the data folder is checked at the same time.
    this.starting =
        CompletableFuture.supplyAsync(
            () -> EventLoops.start(config.node().eventLoops(), config.http().connectionsMax()),
            task -> Thread.ofPlatform().name("event-loops-start").start(task));
  }

  /**
   * Starts a node. Returns when it is ready and has written {@code node.json}.
   *
   * @param config configuration of the node
   * @throws IOException if the node cannot start; its message is for the operator
   */
  public static Node start(NodeConfig config) throws IOException, InterruptedException {
    return start(config, PartitionEngine.LEVEL_MAX, _ -> {});
  }

  /** Starts a node with a limit for its engine level, and reports a wait for its folder. */
  public static Node start(NodeConfig config, int engineLevelMax, Consumer<RunningNode> onWaiting)
      throws IOException, InterruptedException {
    Node node = new Node(config.with(DistinctPorts.of(config)), engineLevelMax);
    try {
      node.run(onWaiting);
      return node;
    } catch (Readiness.RemovedException removed) {
      node.stop();
      return start(config, engineLevelMax, onWaiting);
    } catch (IOException | InterruptedException | RuntimeException | Error failed) {
      node.stop();
      throw failed;
    }
  }

  @Override
  public String nodeId() {
    return identity.nodeId();
  }

  /** The port for HTTP clients. */
  public int httpPort() {
    return ports.http();
  }

  @Override
  public String url() {
    return (config.http().tls() ? "https://" : "http://") + ports.httpAddress();
  }

  @Override
  public Optional<String> key() {
    return key;
  }

  @Override
  public Path data() {
    return folder.dir();
  }

  /**
   * Stops the node. Transfers its leaderships, refuses new messages, waits up to {@code
   * http.drainTimeout} for accepted ones, and returns when everything is closed. May be called more
   * than once.
   */
  @Override
  public void stop() {
    health.register("node", () -> Health.Result.down("the node is shutting down"));
    resources.close();
    // If the start failed early, the event loops are not among the resources yet.
    starting.join().vertx().close();
    Logging.flush();
    ended.complete(Optional.empty());
  }

  /** Stops the node while it leads, so that tests can see how the others replace it. */
  public void stopWithoutHandOver() {
    handsOver = false;
    stop();
  }

  @Override
  public Optional<String> awaitStop() {
    return ended.join();
  }

  private void giveUp(String fault) {
    if (ended.complete(Optional.of(fault))) {
      LOG.error("The node cannot continue and stops: {}. Restart the node", fault);
    }
  }

  private void run(Consumer<RunningNode> onWaiting) throws IOException, InterruptedException {
    long startedAt = System.currentTimeMillis();
    DiskWatch disk = openFolder();
    identify();
    TaskRegistry tasks = loadTasks();
    OpenResources journals = closedLast();
    Cluster cluster = connect(disk);
    LocalMember.Start start = cluster.decideStart();
    Partitions partitions = Partitions.open(folder, config, engineLevelMax, health, registry);
    journals.add("journals", partitions);
    CatalogMachine catalogMachine = new CatalogMachine();
    Replicas replicas = cluster.openLogs(start, partitions, catalogMachine);
    resources.add("replicated logs", replicas);
    // The node may have joined another cluster when its logs were opened.
    identity = folder.identity();
    partitions.openDatabase(folder, config, health, registry);
    PartitionGateway gateway = gateway(partitions, replicas);
    table = new ClusterTable(partitions, replicas, gateway);
    ClusterUpgrade upgrade = cluster.upgrade(replicas, partitions);
    NodeCatalog rules = new NodeCatalog(config, resources, loops, table, health, registry);
    CatalogService catalog = rules.open(catalogMachine, replicas, tasks, upgrade);
    resources.add("cluster watch", cluster.watch(replicas, catalog, health, registry));
    CompletableFuture<Boolean> folderRead = rules.watch(catalog, identity.nodeId());
    disk.start(loops.vertx(), health, missing -> partitions.retain(folder, missing));
    watch(replicas);
    startFacts(cluster, partitions, replicas, catalog, disk);
    deployWorkflowEngine(cluster, partitions, replicas, catalog, disk, tasks);
    Sources sources = new Sources(partitions, gateway);
    NodeStatus status = new NodeStatus(config, identity, catalog, replicas, upgrade);
    ClientServers servers =
        new ClientServers(
            config,
            identity,
            resources,
            loops,
            cluster,
            replicas,
            partitions,
            gateway,
            facts,
            tables,
            WindowCorrections.of(config, facts, catalog.reference(), table, disk),
            catalog,
            tasks,
            unmatched,
            sources,
            health,
            registry,
            tracing);
    openPorts(servers, upgrade, status);
    String gossip = startGossip(catalog, replicas, status);
    addHandOver(cluster, replicas);
    servers.startLeaderWork(table, nodeNews, status);
    Readiness readiness = new Readiness(health, disk, replicas.groups(), folder);
    readiness.awaitReachable(FAULT_TIMEOUT, folderRead);
    cluster.announceStarted();
    servers.startSources(this::giveUp);
    writeNodeFile(startedAt, replicas, cluster.port(), gossip);
    awaitReady(readiness, onWaiting);
  }

  /** The journals close last, but open after the decision whether the data is used. */
  private OpenResources closedLast() {
    OpenResources journals = new OpenResources();
    resources.add("journals", journals::close);
    return journals;
  }

  private TaskRegistry loadTasks() throws IOException {
    TaskRegistry tasks = TaskRegistry.load(config);
    tasks.problems().forEach(LOG::warn);
    tasks.addSenders(SourcePackage.senders(config));
    resources.add("connections of tasks", tasks::closeSenders);
    return tasks;
  }

  private void openPorts(ClientServers servers, ClusterUpgrade upgrade, NodeStatus status)
      throws IOException, InterruptedException {
    ports = servers.start(key.orElse(null), evaluators, upgrade, status);
    status.setHttpPort(ports.http());
  }

  /** Webhooks and sources have to close before it, because only a leader stores their progress. */
  private void addHandOver(Cluster cluster, Replicas replicas) {
    resources.add(
        "leaderships",
        () -> {
          if (handsOver) {
            cluster.handOver(replicas);
          }
        });
  }

  /** Locks and checks the data folder, and waits until its disk has enough space. */
  private DiskWatch openFolder() throws IOException, InterruptedException {
    folder = DataFolder.open(config.node().data());
    resources.add("data folder", folder);
    StoredData.check(folder, config, engineLevelMax);
    DiskWatch disk = new DiskWatch(folder.dir(), config.replica().freeSpaceMin());
    new DiskWait(config, starting::join, registry)
        .await(disk, FAULT_TIMEOUT, missing -> Partitions.makeRoom(folder, config, missing));
    return disk;
  }

  /** Waits for the event loops, and connects to the other coordinators. */
  private Cluster connect(DiskWatch disk) throws IOException, InterruptedException {
    loops = starting.join();
    resources.add("event loops", loops::close);
    Cluster cluster =
        new Cluster(config, folder, disk, loops, session, key.orElse(""), engineLevelMax);
    resources.add("connections to other nodes", cluster::close);
    return cluster;
  }

  private PartitionGateway gateway(Partitions partitions, Replicas replicas) {
    List<PartitionLog> logs = new ArrayList<>();
    for (int p = 0; p < partitions.size(); p++) {
      logs.add(PartitionLog.of(replicas.group(Partitions.group(p)), partitions.machine(p)));
    }
    return new PartitionGateway(
        loops.vertx().eventBus(), logs, partitions.cursors(identity.clusterId()));
  }

  /** Reports faults of the logs and event loops. */
  private void watch(Replicas replicas) {
    resources.add("meters", JvmMeters.bind(registry));
    replicas.groups().forEach(group -> GroupHealth.register(group, health));
    NodeWatch watch = new NodeWatch(replicas, loops.watch(), this::giveUp);
    watch.start(health, registry);
    resources.add("node watch", watch);
  }

  /** Reads or creates the name and the key of the node, and starts tracing. */
  private void identify() throws IOException {
    folder.identity(config.node());
    RemovedMember.joinAgain(folder, config);
    identity = folder.identity();
    session = WorkerHello.session(identity.nodeId(), UUID.randomUUID().toString());
    key = ApiKey.of(config, folder);
    tracing = Tracing.open(config.tracing(), identity.nodeId(), ProductVersion.text(), registry);
    resources.add("trace collector", tracing);
  }

  private void startFacts(
      Cluster cluster,
      Partitions partitions,
      Replicas replicas,
      CatalogService catalog,
      DiskWatch disk) {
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
    work.start();
  }

  private void deployWorkflowEngine(
      Cluster cluster,
      Partitions partitions,
      Replicas replicas,
      CatalogService catalog,
      DiskWatch disk,
      TaskRegistry tasks)
      throws IOException, InterruptedException {
    FactsAccess access =
        new FactsAccess(
            facts,
            disk,
            cluster::clockIsWrong,
            partitions::isHeld,
            p -> partitions.isFull(p, config.coordinate()));
    ruleCounts = new RuleCounts(registry, config.journal().messages());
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
              cluster.upgrade(replicas, partitions).automaticLevel(p),
              partitions.cursors(identity.clusterId()),
              PlacementPlugins.load(config),
              registry,
              tracing);
      resources.add("coordinate", loops.deploy(coordinator));
      cluster.addPartition(coordinator::pausedWorkers);
      health.register("partition-" + p, () -> GroupHealth.of(coordinator));
    }
    new CoordinatorTasks(config, loops, resources, registry, tracing)
        .start(identity.nodeId(), tables, catalog.reference());
    if (config.execute().capacity() > 0) {
      ExecuteVerticle worker =
          new ExecuteVerticle(
              config, identity.nodeId(), session, tasks, registry, InstantSource.system(), tracing);
      resources.add("task execution", loops.deploy(worker));
    }
  }

  /** Starts to gossip. Returns the address for other members; empty if gossip is off. */
  private String startGossip(CatalogService catalog, Replicas replicas, NodeStatus status)
      throws IOException, InterruptedException {
    if (!config.gossip().enabled()) {
      return "";
    }
    GossipParts.Who who =
        new GossipParts.Who(
            identity.nodeId(),
            NodeFile.roles(config),
            Map.of("http", ports.httpAddress(), "raft", replicas.address()),
            config.node().zone(),
            config.execute().capacity(),
            ProductVersion.text());
    GossipMember member =
        GossipMember.open(
            loops,
            config.gossip(),
            config.ports().gossip(),
            who,
            new GossipParts.Environment(
                PacketFilter.NONE,
                new MembersFile(folder.dir()),
                registry,
                new MemberNewsPublisher(loops.vertx().eventBus(), nodeNews, table::isAvailable),
                keys -> {},
                () -> catalog.reference().get().version(),
                () -> Optional.of(!replicas.group("catalog").status().leader().isEmpty())));
    resources.add("gossip", member::close);
    status.setGossip(member);
    health.register("gossip", member::health);
    return member.address().toString();
  }

  private void writeNodeFile(long startedAt, Replicas replicas, int grpcPort, String gossip)
      throws IOException {
    resources.add("node.json", folder::deleteNodeFile);
    folder.writeNodeFile(
        new NodeFile(identity.nodeId(), NodeFile.roles(config), startedAt)
            .listenHttp(config, ports.httpAddress())
            .listen("admin", ports.adminAddress())
            .listen("grpc", HostPort.join(config.cluster().host(), grpcPort))
            .listen("tcp", ports.tcpAddress())
            .listen("raft", replicas.address())
            .listen("gossip", gossip)
            .json(folder.dir()));
  }

  private void awaitReady(Readiness readiness, Consumer<RunningNode> onWaiting)
      throws IOException, InterruptedException {
    readiness.ifFolderIsAwaited(() -> onWaiting.accept(this));
    readiness.await(FAULT_TIMEOUT);
    long millis = Duration.ofNanos(System.nanoTime() - createdNanos).toMillis();
    LOG.info("Node {} is ready on {} after {} ms", identity.nodeId(), url(), millis);
  }
}

package io.distric.verticle.launch;

import io.distric.backup.LineageFiles;
import io.distric.config.HostPort;
import io.distric.config.NamespaceSettings;
import io.distric.config.NodeConfig;
import io.distric.job.Jobs;
import io.distric.protocol.WorkerHello;
import io.distric.replica.supervision.Replicas;
import io.distric.telemetry.Health;
import io.distric.tracing.Tracing;
import io.distric.verticle.backup.NamespaceBackups;
import io.distric.verticle.clock.TestClock;
import io.distric.verticle.clock.TestFolder;
import io.distric.verticle.cluster.Cluster;
import io.distric.verticle.cluster.RemovedMember;
import io.distric.verticle.data.ApiKey;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.DiskWatch;
import io.distric.verticle.data.NodeFile;
import io.distric.verticle.data.StoredData;
import io.distric.verticle.diagnosis.PackageFindings;
import io.distric.verticle.gossip.GossipMember;
import io.distric.verticle.gossip.GossipParts;
import io.distric.verticle.gossip.MembersFile;
import io.distric.verticle.gossip.PacketFilter;
import io.distric.verticle.http.ClientPorts;
import io.distric.verticle.members.MemberSubject;
import io.distric.verticle.monitoring.NamespaceMetrics;
import io.distric.verticle.namespace.Budgets;
import io.distric.verticle.namespace.NamespaceFolders;
import io.distric.verticle.namespace.NamespaceSubject;
import io.distric.verticle.node.ProductVersion;
import io.distric.verticle.node.RunningNode;
import io.distric.verticle.process.Exemplars;
import io.distric.verticle.process.JvmMeters;
import io.distric.verticle.process.Logging;
import io.distric.verticle.process.NodeWatch;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.running.Place;
import io.distric.verticle.running.Readiness;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.SharedParts;
import io.distric.verticle.vertx.EventLoops;
import io.distric.workflow.PartitionEngine;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a node in this JVM. The public methods are thread-safe. {@link #run} shows the
 * order in which the parts of a node start.
 */
public final class Node implements RunningNode {

  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** How long a start waits for the operator to repair a fault, for example a full disk. */
  static final Duration FAULT_TIMEOUT = Duration.ofSeconds(5);

  private final long createdNanos = System.nanoTime();
  private final NodeConfig config;
  private final int engineLevelMax;
  private final Budgets budgets = new Budgets();
  private final TestClock testClock = new TestClock();
  private final Health health = new Health(PackageFindings::checks);
  private final PrometheusMeterRegistry registry;
  private final CompletableFuture<Optional<String>> ended = new CompletableFuture<>();
  private final OpenResources resources = new OpenResources();
  private final Jobs jobs = new Jobs(resources::add);

  private final CompletableFuture<EventLoops> starting;
  private DataFolder folder;
  private DataFolder.Identity identity;

  /** Id of this start of the node's worker. */
  private String session;

  private Tracing tracing = Tracing.OFF;
  private EventLoops loops;
  private Optional<String> key = Optional.empty();
  private ClientPorts ports;
  private volatile boolean handsOver = true;

  @SuppressWarnings("NullAway.Init") // run() sets the fields before start() returns
  private Node(NodeConfig config, int engineLevelMax) {
    this.config = NamespaceSettings.withMemory(config, budgets::partOfDefault);
    this.engineLevelMax = engineLevelMax;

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

  private void endAsReplaced(String why) {
    handsOver = false;
    LOG.error("The node stops: {}", why);
    ended.complete(Optional.of(why));
  }

  private void run(Consumer<RunningNode> onWaiting) throws IOException, InterruptedException {
    long startedAt = System.currentTimeMillis();
    DiskWatch disk = openFolder();
    identify();
    folder.opening().begin(config);
    Place place = Place.prepare(config, folder, health, registry, resources);
    Cluster cluster = connect(disk);
    SharedParts shared =
        new SharedParts(loops, disk, session, engineLevelMax, tracing, key.orElse(null));
    RunningNamespace home = new RunningNamespace(shared, place, loops, cluster, null);
    identity = home.identity;

    NodePorts opened = new NodePorts(home);
    NamespaceBackups backups = new NamespaceBackups(opened.fronts(), home, InstantSource.system());
    NamespaceMetrics metrics =
        new NamespaceMetrics(identity.nodeId(), budgets::namespaces, System::nanoTime);
    NamespaceSubject namespaces = new NamespaceSubject(home, budgets, metrics);
    Subjects subjects = new Subjects(home, namespaces, backups, metrics, testClock);
    budgets.follow(identity.nodeId(), () -> home.clients.service().state().namespaces());
    disk.start(jobs, health, registry);
    watch(home.replicas);
    opened.open(subjects);
    ports = opened.ports();
    home.status.setHttpPort(ports.http());
    String gossip = startGossip(home, subjects.members);
    subjects.startLeaderWork(() -> handsOver);
    namespaces.start(
        folder.dir(),
        ports,
        (other, entrances, wanted) ->
            serve(
                new Subjects(other, namespaces, backups, metrics, testClock),
                opened,
                entrances,
                wanted),
        () -> handsOver);
    subjects.backup.schedule();

    Readiness readiness = home.readiness();
    subjects.awaitReachable(readiness);
    cluster.announceStarted();
    subjects.sources.start(this::giveUp);
    writeNodeFile(startedAt, home.replicas, cluster.port(), gossip);
    awaitReady(readiness, onWaiting);
    folder.opening().end();
  }

  /** Lets a namespace other than {@code default} serve its clients, when it has caught up. */
  private static void serve(
      Subjects subjects, NodePorts opened, OpenResources entrances, BooleanSupplier handsOver)
      throws IOException, InterruptedException {
    RunningNamespace namespace = subjects.namespace;
    namespace.status.setHttpPort(opened.ports().http());
    subjects.awaitReachable(namespace.readiness());
    namespace.resources.add("entrances", entrances::close);
    opened.add(subjects, entrances);
    subjects.backup.offerToCluster();
    subjects.monitoring.showInDefault();
    subjects.startLeaderWork(handsOver);
    namespace.cluster.announceStarted();
    subjects.sources.start(
        fault -> namespace.health.register("sources", () -> Health.Result.down(fault)));
  }

  /** Locks and checks the data folder, and waits until its disk has enough space. */
  private DiskWatch openFolder() throws IOException, InterruptedException {
    folder = DataFolder.open(config.node().data());
    resources.add("data folder", folder);
    new LineageFiles(folder.dir()).requireNoStop();
    folder.lineage().onStop(this::endAsReplaced);
    StoredData.inspect(folder, config, config.node());
    TestFolder.claim(folder, config);
    StoredData.check(folder, config, engineLevelMax);
    DiskWatch disk = new DiskWatch(folder.dir(), config.replica().freeSpaceMin());
    NamespaceFolders namespaces = new NamespaceFolders(folder.dir());
    if (disk.check()) {
      namespaces.finishDeletionsNow();
      new DiskWait(config, starting::join, registry)
          .await(disk, FAULT_TIMEOUT, namespaces.closedJournals(config));
    }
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

  /** Reports faults of the logs and event loops. */
  private void watch(Replicas replicas) {
    resources.add("meters", JvmMeters.bind(registry));
    new NodeWatch(replicas, loops.watch(), this::giveUp).start(health, registry, jobs);
  }

  /** Reads or creates the name and the key of the node, and starts tracing. */
  private void identify() throws IOException {
    folder.identity(config.node());
    RemovedMember.joinAgain(folder, config);
    identity = folder.identity();
    session = WorkerHello.session(identity.nodeId(), UUID.randomUUID().toString());
    key = ApiKey.of(config, folder);
    tracing = Tracing.open(config, identity.nodeId(), ProductVersion.text(), registry);
    resources.add("trace collector", tracing);
  }

  /** Starts to gossip. Returns the address for other members; empty if gossip is off. */
  private String startGossip(RunningNamespace home, MemberSubject members)
      throws IOException, InterruptedException {
    Replicas replicas = home.replicas;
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
            ProductVersion.withCommit());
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
                members.gossipListener(),
                keys -> {},
                () -> home.activeCatalog().version(),
                () -> Optional.of(!replicas.group("catalog").status().leader().isEmpty())));
    resources.add("gossip", member::close);
    home.status.setGossip(member);
    health.register("gossip", () -> gossipHealth(member));
    return member.address().toString();
  }

  /** A copy of this node in another cluster has its id, but must not make it unready. */
  private Health.Result gossipHealth(GossipMember member) {
    Health.Result result = member.health();
    return folder.lineage().strangers().include(nodeId())
        ? Health.Result.ok(result.detail())
        : result;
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
            .json(folder.dir(), config, ports.httpAddress()));
  }

  private void awaitReady(Readiness readiness, Consumer<RunningNode> onWaiting)
      throws IOException, InterruptedException {
    readiness.ifFolderIsAwaited(() -> onWaiting.accept(this));
    readiness.await(FAULT_TIMEOUT);
    long millis = Duration.ofNanos(System.nanoTime() - createdNanos).toMillis();
    LOG.info("Node {} is ready on {} after {} ms", identity.nodeId(), url(), millis);
  }
}

package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.api.ClusterStatus;
import io.distric.api.NodeResources;
import io.distric.catalog.CatalogService;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.catalog.log.CatalogMachine;
import io.distric.config.NodeConfig;
import io.distric.job.Jobs;
import io.distric.job.RunsOn;
import io.distric.protocol.Addresses;
import io.distric.replica.LocalMember;
import io.distric.replica.folder.StoredLogs;
import io.distric.replica.supervision.Replicas;
import io.distric.security.NodeTls;
import io.distric.telemetry.Health;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.DiskWatch;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.Refused;
import io.distric.verticle.lineage.LostMembers;
import io.distric.verticle.link.Destination;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.majority.Majorities;
import io.distric.verticle.reach.AddressDoubt;
import io.distric.verticle.reach.AddressWatch;
import io.distric.verticle.reach.LinkWatch;
import io.distric.verticle.reach.Silences;
import io.distric.verticle.reach.WayToLeaders;
import io.distric.verticle.reach.Zones;
import io.distric.verticle.vertx.EventLoops;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.server.GrpcServerRequest;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a node to the other nodes of its cluster, or a namespace to its other coordinators. The
 * cluster of a namespace is a guest of that of its node, whose ports it shares.
 */
public final class Cluster {

  /** Time in which a worker connects to all coordinators. */
  private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final NodeConfig config;
  private final DataFolder folder;
  private final @Nullable NodeTls tls;
  private final ClusterMember member;
  private final LinkVerticle link;
  private final OtherReplicas others;
  private final AutoCloseable deployed;
  private final MissingEvents missingEvents;
  private final EventBus bus;
  private final @Nullable Cluster host;
  private volatile @Nullable Replicas logs;
  private volatile @Nullable NamespaceDirectory directory;
  private volatile @Nullable NamespaceCommands namespaces;
  private volatile @Nullable RollCall rollCall;
  private volatile @Nullable ClusterUpgrade upgrade;

  /**
   * Opens the port for other nodes, and connects to the coordinators.
   *
   * @param engineLevelMax highest engine level that this node supports; a level is a version of the
   *     rules by which commands are processed
   */
  public Cluster(
      NodeConfig config,
      DataFolder folder,
      DiskWatch disk,
      EventLoops loops,
      String session,
      String key,
      int engineLevelMax)
      throws IOException, InterruptedException {
    this.config = config;
    this.folder = folder;
    this.host = null;
    this.bus = loops.vertx().eventBus();
    this.tls = NodeTls.open(config).orElse(null);
    this.member =
        new ClusterMember(
            config,
            folder,
            disk,
            engineLevelMax,
            () -> loops.vertx().eventBus().publish(Addresses.DRAIN, ""));
    this.link =
        new LinkVerticle(
            config.cluster(),
            config.ports().grpc(),
            config.coordinate().leaseDuration(),
            folder.identity().nodeId(),
            session,
            key,
            tls,
            InstantSource.system(),
            member);
    member.follow(link::peers);
    member.newcomers().follow(peer -> link.peerAddresses().getOrDefault(peer, ""));
    Silences silences =
        new Silences(
            config.replica().electionTimeoutMin(),
            config.replica().electionTimeoutMax(),
            System.nanoTime());
    this.others = new OtherReplicas(folder, link::coordinators, link, silences);
    this.deployed = loops.deploy(link);
    this.missingEvents = new MissingEvents(new OtherJournals(link, folder), member::avoidsWriting);
  }

  /**
   * Connects to the other coordinators of a namespace.
   *
   * @param host the cluster of the node, whose logs are open
   * @param loops have the event bus of the namespace
   * @param session id of this start of the namespace's worker
   */
  public Cluster(
      Cluster host,
      Placement placement,
      NodeConfig config,
      DataFolder folder,
      DiskWatch disk,
      EventLoops loops,
      String session)
      throws IOException, InterruptedException {
    this.config = config;
    this.folder = folder;
    this.host = host;
    this.bus = loops.vertx().eventBus();
    this.tls = host.tls;
    this.member =
        new ClusterMember(config, folder, disk, host.member.status().engineLevel(), () -> {});
    member.placeBy(placement, host.member);
    this.link =
        host.link.guest(
            placement.info().id(),
            () -> placement.info().holders(),
            config.coordinate().leaseDuration(),
            session,
            member);
    member.follow(link::peers);
    this.others = new OtherReplicas(folder, link::coordinators, link, host.others.silences());
    this.missingEvents = new MissingEvents(new OtherJournals(link, folder), member::avoidsWriting);
    missingEvents.follow(
        member::hasStarted,
        () -> placement.info().state() == NamespaceInfo.State.MOVING,
        () -> placement.reachesHistory(folder.identity().nodeId(), link.peers(), host.members()));
    member.report(
        () ->
            new Hosting(
                0,
                0,
                Map.of(
                    placement.info().id(), new Hosting.State(placement.serves(), 0, 0, List.of())),
                !missingEvents.isComplete()));
    this.deployed = loops.deployBeside(host.link.context(), link);
  }

  /** Waits until it is clear how this node opens its logs, see {@link ClusterStart}. */
  public LocalMember.Start decideStart() throws IOException, InterruptedException {
    return new ClusterStart(
            config, folder, link, member, others, host == null ? null : host.rollCall)
        .decide();
  }

  /** Opens the replicated logs. */
  public Replicas openLogs(
      LocalMember.Start start, Partitions partitions, CatalogMachine catalog, Jobs jobs)
      throws IOException {
    if (host == null && start == LocalMember.Start.JOIN && !member.hadLogs()) {
      folder.markNew(true);
    }
    String id = folder.identity().clusterId();
    folder.lineage().belongTo(id);
    Replicas replicas =
        partitions.openLogs(
            folder,
            config,
            catalog,
            start,
            member.joinsFacts(),
            tls,
            others,
            host == null ? null : host.logs);
    replicas.refuseWhile(host == null ? folder.lineage()::refusal : () -> host.refusal(id));
    logs = replicas;
    member.use(replicas, partitions);
    if (config.cluster().enabled()) {
      missingEvents.start(partitions, jobs);
    }
    return replicas;
  }

  /** Returns why a recovery keeps the namespace with an id from running; empty if none does. */
  public String refusal(String namespace) {
    return folder.lineage().refusal(namespace);
  }

  public LostMembers lostMembers() {
    return folder.lineage().lostMembers();
  }

  /**
   * Starts the regular checks of {@link ClusterWatch}, and measures how long the certificate of
   * this node is valid.
   */
  public void watch(
      Replicas replicas, CatalogService catalog, Health health, MeterRegistry registry, Jobs jobs) {
    if (tls != null) {
      member.resources().reportCertificate(tls::certificateEnd);
    }
    if (host == null) {
      directory = new NamespaceDirectory(link, catalog.access());
      RollCall answering = new RollCall(view(replicas), folder, catalog.access(), bus);
      jobs.start("new-folder", RunsOn.PLATFORM_THREAD, answering::removeMark);
      rollCall = answering;
      namespaces = new NamespaceCommands(view(replicas), member, catalog.access(), answering);
    }
    if (host == null && tls != null) {
      tls.register(registry, InstantSource.system());
      tls.followRenewals(jobs);
    }
    if (host == null) {
      folder.lineage().reportNamespaces(() -> catalog.access().state().namespaceList().replaced());
      OtherCluster other = new OtherCluster(folder, config.cluster().addresses().size() <= 1);
      replicas.refuseWhile(other::conflict);
      health.register("other-cluster", other::health);
    }
    ClusterWatch watch =
        new ClusterWatch(
            config.cluster().addresses().size(), folder, view(replicas), member, catalog, others);
    if (config.cluster().enabled()) {
      watch.start(health, jobs);
      watchLinks(replicas, health, registry, jobs);
    } else {
      if (host == null) {
        LinkWatch.registerAlone(registry);
      }
      ReplicaComparison.registerAlone(health, folder.identity().nodeId(), member::replicaReport);
    }
  }

  private void watchLinks(Replicas replicas, Health health, MeterRegistry registry, Jobs jobs) {
    String node = folder.identity().nodeId();
    WayToLeaders.register(node, replicas, link, health);
    if (host == null) {
      AddressWatch addresses = new AddressWatch(node, replicas, member.newcomers()::isJustAllowed);
      health.register(AddressDoubt.CHECK, () -> AddressDoubt.toHealth(addresses.report()));
      LinkWatch links = new LinkWatch(node, link, others.silences(), addresses, member::startup);
      member.reportLinks(links::contacts);
      member.settings().reportAddresses(addresses::wanted);
      links.start(replicas, registry, jobs);
    }
  }

  /** Decides when the partitions get the engine level of a new release. */
  public ClusterUpgrade upgrade(Replicas replicas, Partitions partitions) throws IOException {
    ClusterUpgrade created =
        new ClusterUpgrade(
            view(replicas),
            partitions,
            member,
            host == null ? null : host.upgrade,
            StoredLogs.level(folder.raft()));
    upgrade = created;
    return created;
  }

  /** Whether the wall clock of this node differs too much from those of other coordinators. */
  public boolean clockIsWrong() {
    return member.clocks().differTooMuch();
  }

  /** Tells other coordinators which workers get no new tasks from a partition of this node. */
  public void addPartition(Supplier<Map<String, String>> pausedWorkers) {
    member.addPartition(pausedWorkers);
  }

  /**
   * Adds the paused and missing workers, CPU and memory that this coordinator and the others
   * report, and the failures that the logs survive. For the node, also adds the placement of the
   * namespaces.
   */
  public ClusterStatus addReports(ClusterStatus status) {
    Map<String, String> paused = new TreeMap<>(member.pausedWorkers());
    List<ClusterStatus.Coordinator> coordinators = new ArrayList<>();
    coordinators.add(report(folder.identity().nodeId(), member.resources().sample()));
    for (PeerStatus peer : link.peers()) {
      paused.putAll(peer.pausedWorkers());
      coordinators.add(report(peer.node(), peer.resources()));
    }
    Zones zones = view(Objects.requireNonNull(logs)).zones(member);
    return status
        .withReports(paused, coordinators, majorities().own().margin(zones))
        .withNamespaces(host == null ? namespaces().list() : List.of());
  }

  private Majorities majorities() {
    return view(Objects.requireNonNull(logs)).majorities(member);
  }

  /** Whether a majority of the coordinators of a namespace vote. Only the node knows this. */
  public boolean hasMajority(NamespaceInfo namespace) {
    return majorities().of(namespace).hasMajority();
  }

  private ClusterStatus.Coordinator report(String node, @Nullable NodeResources resources) {
    return new ClusterStatus.Coordinator(node, resources, missingWorkers(node));
  }

  /** Returns the sorted workers that other coordinators have, but one has not. */
  public List<String> missingWorkers(String node) {
    return link.workers().missing(node, System.nanoTime() - CONNECT_NANOS);
  }

  /** Returns the names of the other coordinators that answer. */
  public List<String> connected() {
    return link.peers().stream().map(PeerStatus::node).toList();
  }

  /** Returns the host names of this coordinator and of those that answer, by node id. */
  public Map<String, String> hostNames() {
    Map<String, String> names = new TreeMap<>();
    for (PeerStatus peer : link.peers()) {
      names.put(peer.node(), peer.resources() == null ? "" : peer.resources().hostName());
    }
    names.put(folder.identity().nodeId(), member.resources().sample().hostName());
    return names;
  }

  /** Carries out commands that change the members. */
  public MemberCommands commands(Replicas replicas) {
    return new ClusterCommands(
        view(replicas), member, () -> host == null ? directory().all().values() : List.of());
  }

  /** Tells the other coordinators that this node has caught up, so that it can get leaderships. */
  public void announceStarted() {
    RollCall answering = rollCall;
    if (answering != null) {
      // Without this, a new node that misses the next roll call could not be a first member.
      answering.prepare();
    }
    member.announceStarted();
  }

  /** Lets other coordinators lead, before this node stops. Takes at most half of the drain time. */
  public void handOver(Replicas replicas) throws InterruptedException {
    new HandOver(view(replicas), member).run(config.http().drainTimeout().dividedBy(2));
  }

  private List<String> members() {
    return Objects.requireNonNull(logs).group("catalog").status().members();
  }

  private ClusterView view(Replicas replicas) {
    return new ClusterView(folder.identity().nodeId(), replicas, link);
  }

  /**
   * Serves gRPC clients on the port for other nodes.
   *
   * @param create creates the services on the event loop of the port
   */
  public <T extends Handler<HttpServerRequest>> T serveClients(
      KeyGate gate, Function<Vertx, T> create) {
    link.findNamespacesBy(request -> destination(gate, request));
    return link.serveClients(config.http(), gate::identify, create).await();
  }

  private Destination destination(KeyGate gate, GrpcServerRequest<?, ?> request) {
    try {
      return directory().destination(gate.select(request));
    } catch (Refused refused) {
      return Destination.refused(refused.problem());
    }
  }

  /** Tells where namespaces are served. Only the node has it, after {@link #watch}. */
  public NamespaceDirectory directory() {
    return Objects.requireNonNull(directory, "the cluster of the node is not watched yet");
  }

  /** Changes the list of namespaces. Only the node has this, after {@link #watch}. */
  public NamespaceCommands namespaces() {
    return Objects.requireNonNull(namespaces, "the cluster of the node is not watched yet");
  }

  /** Sets a function that returns what the node tells the others about its namespaces. */
  public void report(Supplier<Hosting> hosting) {
    member.report(hosting);
  }

  /** Whether an operator has drained this node. */
  public boolean isDraining() {
    return member.isDraining();
  }

  /** Lets the workers of a namespace use its access keys. */
  public void identifyWorkers(KeyGate gate) {
    link.identifyWorkersBy(gate::identify);
  }

  /** Refuses the names of agents from other workers. The test must not block. */
  public void reserveNames(Predicate<String> ofAgents) {
    link.reserveNames(ofAgents);
  }

  /** Sets the test whether a worker is refused for a fault. It must not block. */
  public void judgeWorkersBy(Predicate<UpgradeEntry> refuses) {
    link.judgeWorkersBy(refuses);
  }

  /** The certificates of this node; null: connections have no TLS. */
  public @Nullable NodeTls tls() {
    return tls;
  }

  public int port() {
    return link.actualPort();
  }

  public void close() throws Exception {

    deployed.close();
  }

  public Coordinators coordinators(Replicas replicas) {
    return new Coordinators(
        () -> replicas.group(Partitions.group(0)).status().members(), link::ask);
  }
}

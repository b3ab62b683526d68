package io.distric.verticle.cluster;

import io.distric.config.NodeConfig;
import io.distric.facts.FactsMachine;
import io.distric.protocol.JournalPart;
import io.distric.protocol.MemberChange;
import io.distric.replica.RelayedEntry;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.supervision.Replicas;
import io.distric.replica.supervision.SupervisedGroup;
import io.distric.storage.journal.DecisionJournal;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.lineage.Lineage;
import io.distric.verticle.link.Contacts;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.LocalCoordinator;
import io.distric.verticle.link.LogSeat;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.ReplicaReport;
import io.distric.verticle.link.Startup;
import io.distric.verticle.link.names.Newcomers;
import io.distric.verticle.process.ResourceSampler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports the status of this coordinator to other nodes, and carries out their membership changes.
 * Thread-safe.
 */
final class ClusterMember implements LocalCoordinator {

  /** Under load, the JVM has compiled most code of a coordinator after this time. */
  private static final long WARM_UP_NANOS = Duration.ofMinutes(1).toNanos();

  private final NodeConfig config;
  private final DataFolder folder;
  private final BooleanSupplier diskIsFull;
  private final int engineLevelMax;
  private final Runnable onDrain;

  /**
   * Whether the node had replicated logs when it started. If not, it has no data until they are
   * open.
   */
  private volatile boolean hadLogs;

  private final SharedSettings settings;
  private final OtherClocks clocks = new OtherClocks();
  private final ResourceSampler resources = new ResourceSampler();
  private final Newcomers newcomers;
  private final List<Supplier<Map<String, String>>> pausing = new CopyOnWriteArrayList<>();

  /** When this node caught up after its start, by {@link System#nanoTime}. */
  private volatile OptionalLong startedAt = OptionalLong.empty();

  private volatile @Nullable Placement placement;

  /** For a namespace: the member of its node, whose drain it follows. */
  private volatile @Nullable ClusterMember host;

  private volatile Supplier<Hosting> hosting = () -> Hosting.NONE;
  private volatile Supplier<Contacts> contacts = () -> Contacts.NONE;
  private volatile boolean leaving;
  private volatile boolean draining;
  private volatile boolean joinsFacts;
  private volatile boolean stopping;
  private volatile Supplier<List<PeerStatus>> others = List::of;
  private volatile String address = "";
  private volatile @Nullable Partitions partitions;
  private volatile @Nullable Replicas replicas;

  /**
   * Creates a member whose logs are not open yet.
   *
   * @param diskIsFull whether this node has to refuse new messages
   * @param engineLevelMax highest engine level that this node supports; a level is a version of the
   *     rules by which commands are processed
   * @param onDrain makes the worker of this node take no more tasks
   */
  ClusterMember(
      NodeConfig config,
      DataFolder folder,
      BooleanSupplier diskIsFull,
      int engineLevelMax,
      Runnable onDrain) {
    this.config = config;
    this.folder = folder;
    this.diskIsFull = diskIsFull;
    this.engineLevelMax = engineLevelMax;
    this.onDrain = onDrain;
    this.settings = new SharedSettings(config);
    this.newcomers = new Newcomers(config.cluster());
    this.hadLogs = folder.hasLogs();
  }

  /** Sets a function that returns the status of the other coordinators. */
  void follow(Supplier<List<PeerStatus>> coordinators) {
    others = coordinators;
  }

  /**
   * Makes this a member of a namespace other than {@code default}. Call it before other nodes can
   * connect.
   *
   * @param node the member of the node
   */
  void placeBy(Placement wanted, ClusterMember node) {
    placement = wanted;
    host = node;
    wanted.followSeats(this::seats);
  }

  /** Where the namespace should be; null for {@code default}, which is on all coordinators. */
  @Nullable Placement placement() {
    return placement;
  }

  /** Orders members that are equally good leaders. All members find the same order. */
  Comparator<String> order() {
    Placement placed = placement;
    return placed == null ? Comparator.naturalOrder() : placed.order();
  }

  /** The name of a log for messages. */
  String describe(ReplicaGroup log) {
    Placement placed = placement;
    return placed == null ? log.name() : placed.info().name() + "/" + log.name();
  }

  /** Sets a function that returns what this node reports about namespaces. It must not block. */
  void report(Supplier<Hosting> state) {
    hosting = state;
  }

  /** Sets a function that returns what this node reports about its links. It must not block. */
  void reportLinks(Supplier<Contacts> links) {
    contacts = links;
  }

  Hosting hosting() {
    return hosting.get();
  }

  /** Sets whether the namespace moves away from this node, and its new holders can lead. */
  void setLeaving(boolean leaves) {
    leaving = leaves;
  }

  /** Whether an operator has drained this node. */
  boolean isDraining() {
    ClusterMember node = host;
    return node == null ? draining : node.draining;
  }

  /** Tells the other coordinators that this node has caught up, so that it can get leaderships. */
  void announceStarted() {
    startedAt = OptionalLong.of(System.nanoTime());
  }

  /** Whether this node has caught up since its start. */
  boolean hasStarted() {
    return startedAt.isPresent();
  }

  /** A namespace loads its own state, but is as warm as its node. */
  Startup startup() {
    if (startedAt.isEmpty()) {
      return Startup.LOADING;
    }
    OptionalLong since = Objects.requireNonNullElse(host, this).startedAt;
    return since.isEmpty() || System.nanoTime() - since.getAsLong() < WARM_UP_NANOS
        ? Startup.WARMING_UP
        : Startup.DONE;
  }

  /** Tells the other coordinators that this node stops, so that it gets no leaderships. */
  void announceStop() {
    stopping = true;
  }

  /** Whether this node has started with the data that it had before. */
  boolean hadLogs() {
    return hadLogs;
  }

  /** The logs with which the node has started are not used. */
  void forgetLogs() {
    hadLogs = false;
  }

  Newcomers newcomers() {
    return newcomers;
  }

  SharedSettings settings() {
    return settings;
  }

  /** The replicated logs are open. */
  void use(Replicas opened, Partitions all) {
    partitions = all;
    replicas = opened;
  }

  @Override
  public PeerStatus status() {
    DataFolder.Identity identity = folder.identity();
    Replicas open = replicas;
    List<LogSeat> seats = seats();
    return new PeerStatus(
        identity.nodeId(),
        (open != null || hadLogs) && identity.membership().hasData() ? identity.clusterId() : "",
        identity.clusterId(),
        open == null ? "" : open.address(),
        identity.membership().hasData() ? joiningLater(open) : joining(open),
        LogSeat.led(seats),
        avoidsLeading(),
        Objects.requireNonNullElse(host, this).address,
        engineLevelMax,
        System.currentTimeMillis(),
        pausedWorkers(),
        open == null ? Map.of() : open.lastEntries(),
        resources.sample(),
        replicaReport(),
        startup(),
        hosting().with(seats),
        Objects.requireNonNullElse(host, this).contacts.get());
  }

  List<LogSeat> seats() {
    Replicas open = replicas;
    return open == null ? List.of() : LogSeat.of(open);
  }

  /** The settings and replicas of this coordinator. */
  ReplicaReport replicaReport() {
    Replicas open = replicas;
    Partitions all = partitions;
    return open == null || all == null
        ? settings.report()
        : settings.report(all.replicas(open), open.recentFault(), open.hasConflict());
  }

  @Override
  public Lineage lineage() {
    return folder.lineage();
  }

  /** CPU and memory of this coordinator. */
  ResourceSampler resources() {
    return resources;
  }

  /** The clocks of the other coordinators. */
  OtherClocks clocks() {
    return clocks;
  }

  /** Adds a partition, with a function that returns the workers to which it gives no new tasks. */
  void addPartition(Supplier<Map<String, String>> paused) {
    pausing.add(paused);
  }

  /** Returns workers that get no new tasks from this node, with the reason. */
  Map<String, String> pausedWorkers() {
    Map<String, String> all = new TreeMap<>();
    pausing.forEach(paused -> all.putAll(paused.get()));
    return all;
  }

  /**
   * The logs that this node has to join. They include those of which it is already a member, until
   * it has stored that it has joined all: if it were removed before that, it would join again.
   */
  private List<String> joining(@Nullable Replicas open) {
    if (open == null) {
      return hadLogs ? List.of() : logsToJoin();
    }
    return open.groups().stream()
        .filter(group -> group.status().running())
        .map(ReplicaGroup::name)
        .toList();
  }

  /** The logs that a new member opens. */
  List<String> logsToJoin() {
    List<String> logs = new ArrayList<>(Partitions.groups(config));
    if (joinsFacts) {
      logs.add(FactsMachine.LOG);
    }
    return logs;
  }

  /** Lets this new member join the log of facts with the other logs. */
  void joinFacts() {
    joinsFacts = true;
  }

  /** Whether this node is new, and its cluster has the log of facts. */
  boolean joinsFacts() {
    return joinsFacts;
  }

  /** The log of facts, if it was created without this node while the node joined the others. */
  private static List<String> joiningLater(@Nullable Replicas open) {
    boolean waits =
        open != null
            && open.find(FactsMachine.LOG)
                .filter(log -> log.status().running() && log.members().isEmpty())
                .isPresent();
    return waits ? List.of(FactsMachine.LOG) : List.of();
  }

  @Override
  public int partitions() {
    return config.coordinate().partitions();
  }

  @Override
  public int resultBytesMax() {
    return config.execute().resultBytesMax();
  }

  @Override
  public Duration silentAfter() {
    return config.execute().silentAfter();
  }

  @Override
  public String leader(int partition) {
    Replicas open = replicas;
    return open == null ? "" : open.group(Partitions.group(partition)).status().leader();
  }

  @Override
  public List<Integer> leads() {
    Replicas open = replicas;
    List<Integer> leads = new ArrayList<>();
    for (int p = 0; open != null && p < partitions(); p++) {
      if (open.group(Partitions.group(p)).status().leads()) {
        leads.add(p);
      }
    }
    return leads;
  }

  @Override
  public boolean avoidsLeading() {
    return stopping || leaving || avoidsWriting() || clocks.differTooMuch();
  }

  /** How long the leaders must stay the same before this node transfers a log to balance them. */
  Duration balanceDelay() {
    return config.cluster().balanceDelay();
  }

  /** After this time without a heartbeat, a worker is lost. */
  Duration lease() {
    return config.coordinate().leaseDuration();
  }

  /** Whether this node should write little, because it drains, or its disk is full or hangs. */
  boolean avoidsWriting() {
    return isDraining() || diskIsFull.getAsBoolean() || diskHangs();
  }

  private boolean diskHangs() {
    Replicas open = replicas;
    if (open == null) {
      return false;
    }
    boolean hangs = false;
    for (SupervisedGroup group : open.groups()) {
      // Does not stop at the first one, because each log has to be checked regularly.
      hangs |= group.writesHang();
    }
    return hangs;
  }

  /**
   * Whether a coordinator may join: it has the same partitions, and the configuration lists it or
   * somebody has asked for it. Only the wanted coordinators may join a namespace.
   */
  boolean mayJoin(PeerStatus peer) {
    Placement placed = placement;
    if (placed != null) {
      return !settings.hasOtherPartitions(peer) && placed.wanted().contains(peer.node());
    }
    return !settings.hasOtherPartitions(peer)
        && newcomers.mayJoin(peer.node(), peer.address(), peer.raftAddress());
  }

  @Override
  public void useAddress(String own) {
    address = own;
  }

  @Override
  public CompletableFuture<Void> change(MemberChange change) {
    if (change.action() == MemberChange.Action.REMOVE && isJoining(change.node(), change.group())) {
      return CompletableFuture.failedFuture(
          new IOException(
              "coordinator '%s' is still joining the replicated log '%s'; wait until it is ready, or stop it"
                  .formatted(change.node(), change.group())));
    }
    if (change.action() == MemberChange.Action.LEAD && isStarting(change.node())) {
      // The log would accept no entries until the transfer times out.
      return CompletableFuture.failedFuture(
          new IOException(
              "coordinator '%s' is still starting; wait until it is ready"
                  .formatted(change.node())));
    }
    Replicas open = replicas;
    if (open == null || (!change.group().isEmpty() && open.find(change.group()).isEmpty())) {
      return CompletableFuture.failedFuture(notOpen());
    }
    return switch (change.action()) {
      case ADD -> {
        newcomers.allow(change.node());
        yield CompletableFuture.completedFuture(null);
      }
      case REMOVE -> {
        SupervisedGroup log = open.group(change.group());
        yield log.setMembers(
            log.members().stream().filter(m -> !m.nodeId().equals(change.node())).toList());
      }
      case LEAD -> open.group(change.group()).transferLeadership(change.node());
      case DRAIN -> {
        draining = true;
        onDrain.run();
        yield CompletableFuture.completedFuture(null);
      }
    };
  }

  /** Whether the leader of a log would add a coordinator again after its removal. */
  private boolean isJoining(String node, String group) {
    return others.get().stream()
        .anyMatch(
            peer -> peer.node().equals(node) && peer.joining().contains(group) && mayJoin(peer));
  }

  /** Whether a coordinator is connected, but has not opened its logs yet. */
  private boolean isStarting(String node) {
    return others.get().stream()
        .anyMatch(peer -> peer.node().equals(node) && peer.raftAddress().isEmpty());
  }

  private static ReplicaGroup.NotLeadingException notOpen() {
    return new ReplicaGroup.NotLeadingException(
        "the replicated logs of this node are not open yet; try again");
  }

  @Override
  public CompletableFuture<RelayedEntry.Answer> submitFor(RelayedEntry entry) {
    Replicas open = replicas;
    return open == null || open.find(entry.group()).isEmpty()
        ? CompletableFuture.failedFuture(notOpen())
        : open.group(entry.group()).submitFor(entry);
  }

  @Override
  public CompletableFuture<JournalPart> journal(int partition, long from, long to) {
    CompletableFuture<JournalPart> part = new CompletableFuture<>();
    Partitions open = partitions;
    boolean decisions = partition == DecisionJournal.NUMBER;
    if (open == null || (partition >= open.size() && !decisions)) {
      part.completeExceptionally(notOpen());
      return part;
    }
    Thread.ofVirtual()
        .name("journal-read")
        .start(
            () -> {
              try {
                part.complete(
                    decisions
                        ? open.decisions().part(from, to)
                        : open.journal(partition).part(from, to));
              } catch (IOException | RuntimeException unreadable) {
                part.completeExceptionally(unreadable);
              }
            });
    return part;
  }
}

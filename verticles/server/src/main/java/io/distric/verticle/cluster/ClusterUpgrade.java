package io.distric.verticle.cluster;

import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.node.FailureText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the data gets the engine level of a new release: a version of the rules by which
 * commands are processed. Older releases cannot open it after that. A new cluster raises the level
 * by itself. An older cluster stops for its upgrade, and then takes {@link
 * EngineFeature#LEVEL_WORKING} by itself. Above that level, an operator finishes the upgrade when
 * the new release has proved itself, unless the node is alone. The other namespaces follow the
 * level of {@code default}. Thread-safe.
 */
public final class ClusterUpgrade {

  private static final long TIMEOUT_SECONDS = 30;
  private static final int RETRY_SECONDS = 5;
  private static final long POLL_MILLIS = 100;

  private final ClusterView cluster;
  private final Partitions partitions;
  private final ClusterMember self;
  private final @Nullable ClusterUpgrade node;

  /** The highest level that a partition has had. The replay of a log passes through lower ones. */
  private final AtomicInteger highest;

  /** For the id of each open namespace, whether it has nothing to correct or accept. */
  private final Map<String, BooleanSupplier> ready = new ConcurrentHashMap<>();

  private volatile BooleanSupplier isCatalogUpgraded = () -> true;

  /**
   * Creates the upgrade of a namespace.
   *
   * @param node the upgrade of {@code default}; null if this is it
   * @param notedLevel the level that the data folder had reached before this start
   */
  ClusterUpgrade(
      ClusterView cluster,
      Partitions partitions,
      ClusterMember self,
      @Nullable ClusterUpgrade node,
      int notedLevel) {
    this.highest = new AtomicInteger(notedLevel);
    this.self = self;
    this.node = node;
    this.cluster = cluster;
    this.partitions = partitions;
  }

  /**
   * Returns the engine level to which the leader of a partition has to raise it without being
   * asked; 0: it must not raise the level.
   */
  public IntSupplier automaticLevel(int partition) {
    return () -> levelToRaiseTo(partition);
  }

  private int levelToRaiseTo(int partition) {
    String group = Partitions.group(partition);
    Map<String, Integer> levels = memberLevels(group);
    if (node != null) {
      // Members that do not answer support the level of default, whose members they are.
      return levels.values().stream().filter(level -> level > 0).reduce(node.ownLevel(), Math::min);
    }
    // The first leader of a partition raises its level. So data with a higher level is not new.
    if (level(partition) == EngineFeature.LEVEL_MIN) {
      return highestLevel() == EngineFeature.LEVEL_MIN
          ? supportedBy(cluster.link().peers().stream())
          : levelOfOldData(levels);
    }
    if (levels.size() == 1) {
      return Math.min(
          supportedByJoining(group), Math.max(highestLevel(), EngineFeature.LEVEL_WORKING));
    }
    return level(partition) < EngineFeature.LEVEL_WORKING ? levelOfOldData(levels) : 0;
  }

  private int supportedByJoining(String group) {
    return supportedBy(cluster.link().peers().stream().filter(it -> it.joining().contains(group)));
  }

  /** Whether this is {@code default} on a single node, which needs no operator for its upgrade. */
  public boolean isAlone() {
    String group = Partitions.group(0);
    return node == null
        && cluster.members(group).equals(List.of(cluster.node()))
        && supportedByJoining(group) == EngineFeature.LEVEL_MAX;
  }

  /** Returns the highest level that this node and some others support. */
  private int supportedBy(Stream<PeerStatus> others) {
    return others.map(PeerStatus::engineLevel).reduce(partitions.engineLevelMax(), Math::min);
  }

  /** The first raise shuts the older release out, so a majority must show that it has stopped. */
  private int levelOfOldData(Map<String, Integer> members) {
    if (takesWork()) {
      return highestLevel();
    }
    List<Integer> running = members.values().stream().filter(level -> level > 0).toList();
    int newest = Math.max(partitions.engineLevelMax(), EngineFeature.LEVEL_WORKING);
    boolean allNew = running.stream().allMatch(level -> level >= newest);
    return allNew && 2 * running.size() > members.size() ? EngineFeature.LEVEL_WORKING : 0;
  }

  /** Returns the highest level that a partition of the namespace has had. */
  public int highestLevel() {
    return highest.accumulateAndGet(
        IntStream.range(0, partitions.size()).map(this::level).max().orElse(0), Math::max);
  }

  /** Returns whether the namespace has reached {@link EngineFeature#LEVEL_WORKING}. */
  public boolean takesWork() {
    return highestLevel() >= EngineFeature.LEVEL_WORKING;
  }

  /**
   * Returns why a node must not run beside other coordinators.
   *
   * @param level engine level of the cluster's data; at most the lowest if it is new or unknown
   * @param levelMax highest level that the node supports
   */
  static Optional<String> refusal(int level, int levelMax, List<PeerStatus> peers) {
    boolean isOld = level > EngineFeature.LEVEL_MIN;
    List<String> older =
        peers.stream()
            .filter(peer -> peer.engineLevel() < levelMax)
            .filter(
                peer ->
                    peer.engineLevel() < EngineFeature.LEVEL_WORKING
                        || (isOld && !peer.cluster().isEmpty()))
            .map(PeerStatus::node)
            .sorted()
            .toList();
    if (level >= EngineFeature.LEVEL_WORKING || older.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ("this node does not join the cluster, because coordinators %s run an older release below"
                + " engine level %d. Stop all coordinators, and then start all of them with this"
                + " release. To avoid the outage, first upgrade to 2.2.0 and run 'distric cluster"
                + " finish-upgrade'. The older release can still start on this data folder. See"
                + " docs/operate/upgrade.md")
            .formatted(older, EngineFeature.LEVEL_WORKING));
  }

  /**
   * Does the same for a node whose logs are open: the older coordinators can start after it, and a
   * new member learns the level only from the log. Blocks.
   */
  public Optional<String> refusal() throws InterruptedException {
    if (node != null || refusalAtHighestLevel().isEmpty()) {
      return Optional.empty();
    }
    try {
      // Until then, the level can be one through which the replay passes.
      cluster.replicas().group(Partitions.group(0)).catchUp().get(RETRY_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException _) {
      return Optional.empty();
    }
    return refusalAtHighestLevel();
  }

  private Optional<String> refusalAtHighestLevel() {
    return refusal(highestLevel(), partitions.engineLevelMax(), cluster.link().peers());
  }

  /** Returns the engine level of the data, and which members do not support the newest one. */
  public ClusterStatus.EngineLevel status() {
    Map<String, Integer> levels = new TreeMap<>();
    int used = Math.min(usedLevel(), levelOfNamespaces());
    for (int p = 0; p < partitions.size(); p++) {
      levels.putAll(memberLevels(Partitions.group(p)));
    }
    int newest = levels.values().stream().mapToInt(Integer::intValue).max().orElse(used);
    List<String> older = new ArrayList<>();
    List<String> unreachable = new ArrayList<>();
    levels.forEach(
        (member, level) -> {
          if (level == 0) {
            unreachable.add(member);
          } else if (level < newest) {
            older.add(member);
          }
        });
    return new ClusterStatus.EngineLevel(used, newest, older, unreachable);
  }

  /** Sets the source that says whether the catalog of this namespace has engine level 13. */
  public void followCatalog(BooleanSupplier isUpgraded) {
    isCatalogUpgraded = isUpgraded;
  }

  /** The lowest level of the partitions and the catalog of this namespace. */
  public int usedLevel() {
    int own = ownLevel();
    return isCatalogUpgraded.getAsBoolean()
        ? own
        : Math.min(own, EngineFeature.SAFE_PLANS.level() - 1);
  }

  /** Tells {@code default} whether this namespace is ready for the upgrade, until it closes. */
  public AutoCloseable report(String id, BooleanSupplier isReady) {
    Map<String, BooleanSupplier> all = node == null ? ready : node.ready;
    all.put(id, isReady);
    return () -> all.remove(id, isReady);
  }

  /**
   * Returns the namespaces that are neither upgraded, nor known here to be ready for it.
   *
   * @param names the names of all namespaces except {@code default}, by their ids
   */
  public List<String> unready(Map<String, String> names) {
    return names.entrySet().stream()
        .filter(it -> !ready.getOrDefault(it.getKey(), () -> false).getAsBoolean())
        .filter(it -> !isUpgraded(it.getKey()))
        .map(Map.Entry::getValue)
        .sorted()
        .toList();
  }

  private boolean isUpgraded(String id) {
    return hostings()
        .map(hosting -> hosting.namespaces().getOrDefault(id, Hosting.State.KNOWN))
        .anyMatch(state -> EngineFeature.SAFE_PLANS.isIn(state.engineLevel()));
  }

  /** Waits briefly for the checks of the namespaces. Returns a problem if one is not ready. */
  public @Nullable Problem awaitReady(Map<String, String> names) throws InterruptedException {
    return await(RETRY_SECONDS, () -> unready(names).isEmpty())
        ? null
        : ProblemCode.UPGRADE_REFUSED.problem(
            ("the namespaces %s have entries to correct or accept, or do not run on this"
                 + " coordinator. Use 'distric cluster finish-upgrade', which checks each of them")
                .formatted(unready(names)));
  }

  private Stream<Hosting> hostings() {
    return Stream.concat(
        Stream.of(self.hosting()), cluster.link().peers().stream().map(PeerStatus::hosting));
  }

  /** The lowest level of the partitions of this namespace; 0 if this node has no data yet. */
  public int ownLevel() {
    int used = partitions.engineLevelMax();
    for (int p = 0; p < partitions.size(); p++) {
      // Before a new member has data, its state has the lowest level.
      boolean empty = partitions.machine(p).gauges().index() == 0;
      used = Math.min(used, empty ? 0 : level(p));
    }
    return used;
  }

  /** The lowest level that a coordinator reports for another namespace. */
  private int levelOfNamespaces() {
    return hostings()
        .flatMap(hosting -> hosting.namespaces().values().stream())
        .mapToInt(Hosting.State::engineLevel)
        .filter(level -> level > 0)
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  private int level(int partition) {
    return partitions.machine(partition).gauges().level();
  }

  /** Returns the newest level that each member of a log supports; 0 if it does not answer. */
  private Map<String, Integer> memberLevels(String group) {
    Map<String, Integer> levels = new TreeMap<>();
    cluster.members(group).forEach(member -> levels.put(member, 0));
    for (PeerStatus peer : cluster.link().peers()) {
      levels.computeIfPresent(peer.node(), (id, level) -> peer.engineLevel());
    }
    levels.put(cluster.node(), partitions.engineLevelMax());
    return levels;
  }

  /** Returns why the partitions cannot get the newest level; null if they can, or have it. */
  public @Nullable Problem obstacle() {
    ClusterStatus.EngineLevel level = status();
    if (ownLevel() == level.newest()) {
      return null;
    }
    if (level.used() == 0) {
      return ProblemCode.NOT_READY.retry(
          "this coordinator has no data of the cluster yet; repeat the request, or send it to"
              + " another coordinator",
          RETRY_SECONDS);
    }
    if (!level.older().isEmpty() || !level.unreachable().isEmpty()) {
      String older =
          level.older().isEmpty()
              ? ""
              : " These coordinators run an older release: " + level.older() + ".";
      String silent =
          level.unreachable().isEmpty()
              ? ""
              : " These coordinators do not answer: " + level.unreachable() + ".";
      return ProblemCode.UPGRADE_REFUSED.problem(
          ("the upgrade cannot be finished yet.%s%s Upgrade or start them, or remove them with"
                  + " 'distric cluster remove NAME'")
              .formatted(older, silent));
    }
    return null;
  }

  /** Gives the partitions the newest level. Those of the other namespaces follow by themselves. */
  public @Nullable Problem raise() throws InterruptedException {
    Problem obstacle = obstacle();
    int newest = status().newest();
    if (obstacle != null || ownLevel() == newest) {
      return obstacle;
    }
    for (int p = 0; p < partitions.size(); p++) {
      String failure = raise(p, newest);
      if (!failure.isEmpty()) {
        return ProblemCode.NOT_READY.retry(
            "the upgrade is not complete: %s; repeat the request".formatted(failure),
            RETRY_SECONDS);
      }
    }
    // This node need not be the leader.
    var _ = await(RETRY_SECONDS, () -> ownLevel() == newest);
    return null;
  }

  /** Waits until all namespaces that run have the level of this one. */
  public @Nullable Problem awaitNamespaces() throws InterruptedException {
    return await(TIMEOUT_SECONDS, () -> levelOfNamespaces() >= ownLevel())
        ? null
        : ProblemCode.NOT_READY.retry(
            "the upgrade is not complete: a namespace still has the old engine level. Check that"
                + " all its coordinators run, and repeat the request",
            RETRY_SECONDS);
  }

  private static boolean await(long seconds, BooleanSupplier condition)
      throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (!condition.getAsBoolean() && System.nanoTime() - deadline < 0) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return condition.getAsBoolean();
  }

  /** Raises the level of a partition. Returns why this failed; empty if it succeeded. */
  private String raise(int partition, int level) throws InterruptedException {
    long seed = ThreadLocalRandom.current().nextLong();
    Entry entry = new Entry(0, seed, List.of(), List.of(), List.of(new Command.RaiseLevel(level)));
    // An older release can read this entry, and then names the level that it does not support.
    byte[] bytes = EntryCodec.encode(entry, EntryCodec.FORMAT_1);
    try {
      cluster
          .replicas()
          .group(Partitions.group(partition))
          .submitToLeader(bytes)
          .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return "";
    } catch (ExecutionException failed) {
      return FailureText.of(Objects.requireNonNullElse(failed.getCause(), failed));
    } catch (TimeoutException late) {
      return "the leader of partition %d has not answered".formatted(partition);
    }
  }
}

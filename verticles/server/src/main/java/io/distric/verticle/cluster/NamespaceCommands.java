package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceInfo.State;
import io.distric.access.TokenChange;
import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.Startup;
import io.distric.verticle.refusal.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Creates, places, limits and deletes namespaces. It only changes their list, which each
 * coordinator follows. Thread-safe; the changes block, and throw {@link RefusedException}.
 */
public final class NamespaceCommands {

  /** The share of the memory that a namespace gets by default. */
  public static final int MEMORY_PERCENT = 4;

  private static final int ALL_PERCENT = 100;
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(25);
  private static final long POLL_MILLIS = 50;
  private static final int RETRY_SECONDS = 5;

  private final ClusterView cluster;
  private final ClusterMember self;
  private final AccessService access;

  /** Lets each choice of coordinators see the previous one. */
  private final ReentrantLock choosing = new ReentrantLock();

  /** Ids of the namespaces whose creation this node has begun, but not confirmed. */
  private final Set<String> unconfirmed = ConcurrentHashMap.newKeySet();

  /**
   * Creates the commands of a node.
   *
   * @param cluster the members of {@code default}, which are all coordinators
   * @param access has the list of namespaces
   */
  public NamespaceCommands(ClusterView cluster, ClusterMember self, AccessService access) {
    this.cluster = cluster;
    this.self = self;
    this.access = access;
  }

  /** The limits that a request names. See {@link NamespaceInfo}. */
  public record Limits(OptionalInt memoryPercent, OptionalInt ratePerSecond) {}

  /** Returns all namespaces, {@code default} first. Does not block. */
  public List<ClusterStatus.Namespace> list() {
    List<NamespaceInfo> others = List.copyOf(access.state().namespaces().values());
    NamespaceSpread spread = new NamespaceSpread(others);
    List<String> members = cluster.members("catalog");
    int taken = members.stream().mapToInt(spread::memoryPercent).max().orElse(0);
    NamespaceInfo own = entry(NamespaceInfo.DEFAULT, members, State.READY, ALL_PERCENT - taken);
    return Stream.concat(Stream.of(own), others.stream()).map(NamespaceCommands::describe).toList();
  }

  private static NamespaceInfo entry(String name, List<String> nodes, State state, int percent) {
    return new NamespaceInfo(name, "", nodes, List.of(), state, percent, 0, 0);
  }

  private static ClusterStatus.Namespace describe(NamespaceInfo info) {
    return new ClusterStatus.Namespace(
        info.name(),
        info.state().word(),
        sorted(info.coordinators()),
        sorted(info.leaving()),
        info.memoryPercent(),
        info.ratePerSecond(),
        info.createdAt());
  }

  private static List<String> sorted(List<String> nodes) {
    return nodes.stream().sorted().toList();
  }

  /**
   * Creates a namespace, or continues a creation that was not confirmed. Returns when the namespace
   * works at every connected coordinator.
   *
   * @param nodes its coordinators; empty: the cluster chooses them
   */
  public ClusterStatus.Namespace create(
      Author author, String name, List<String> nodes, Limits limits) throws InterruptedException {
    String id;
    choosing.lockInterruptibly();
    try {
      NamespaceInfo begun = access.state().namespaces().get(name);
      id =
          begun != null && repeats(begun, nodes, limits)
              ? begun.id()
              : enter(author, name, nodes, limits);
    } finally {
      choosing.unlock();
    }
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    for (List<String> late = late(withId(id)); !late.isEmpty(); late = late(withId(id))) {
      if (System.nanoTime() - deadline > 0) {
        throw new RefusedException(
            ProblemCode.NOT_READY.retry(
                ("the namespace '%s' does not work at the coordinators %s yet; repeat the request."
                        + " If this goes on, see 'distric doctor', or delete the namespace")
                    .formatted(name, late),
                RETRY_SECONDS));
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    unconfirmed.remove(id);
    return describe(withId(id));
  }

  private boolean repeats(NamespaceInfo begun, List<String> nodes, Limits limits) {
    return (begun.state() == State.CREATING || unconfirmed.contains(begun.id()))
        && (nodes.isEmpty() || sorted(nodes).equals(sorted(begun.coordinators())))
        && limits.memoryPercent().orElse(MEMORY_PERCENT) == begun.memoryPercent()
        && limits.ratePerSecond().orElse(0) == begun.ratePerSecond();
  }

  /** Adds a namespace to the list, and returns its id. */
  private String enter(Author author, String name, List<String> nodes, Limits limits)
      throws InterruptedException {
    int percent = limits.memoryPercent().orElse(MEMORY_PERCENT);
    NamespaceSpread spread = spreadWithout(name);
    nodes.forEach(node -> requireUsable(name, node, false));
    List<String> chosen = nodes.isEmpty() ? spread.choose(usable(), percent) : nodes;
    if (chosen.isEmpty()) {
      throw refused(
          name,
          "cannot be created, because all coordinators that answer are drained or cannot write; see"
              + " 'distric doctor'");
    }
    NamespaceInfo info =
        new NamespaceInfo(
            name,
            UUID.randomUUID().toString(),
            spread.order(chosen),
            List.of(),
            State.CREATING,
            percent,
            limits.ratePerSecond().orElse(0),
            System.currentTimeMillis());
    String what = "create namespace '%s' on %s".formatted(name, sorted(chosen));
    Optional<Problem> failure = access.change(author, what, new TokenChange.CreateNamespace(info));
    if (failure.map(Problem::outcomeUnknown).orElse(true)) {
      unconfirmed.add(info.id());
    }
    RefusedException.ifPresent(failure);
    return info.id();
  }

  private NamespaceSpread spreadWithout(String name) {
    return new NamespaceSpread(
        access.state().namespaces().values().stream()
            .filter(other -> !other.name().equals(name))
            .toList());
  }

  /** The status of the members that answer, including this one. */
  private Stream<PeerStatus> connected() {
    List<String> members = cluster.members("catalog");
    return Stream.concat(Stream.of(self.status()), cluster.link().peers().stream())
        .filter(peer -> members.contains(peer.node()));
  }

  private List<String> usable() {
    return connected().filter(peer -> !peer.draining()).map(PeerStatus::node).toList();
  }

  private void requireUsable(String name, String node, boolean holds) {
    List<String> members = cluster.members("catalog");
    String where = "cannot be placed on '%s', which ".formatted(node);
    if (!members.contains(node)) {
      throw refused(name, where + "is not a coordinator; choose among " + sorted(members));
    }
    if (!cluster.connected().contains(node)) {
      throw refused(name, where + "does not answer; start it, or choose another coordinator");
    }
    if (!holds && !usable().contains(node)) {
      throw refused(name, where + "is drained or cannot write; choose another coordinator");
    }
  }

  /** The coordinators at which a new namespace does not work yet. */
  private List<String> late(NamespaceInfo info) {
    if (info.state() == State.CREATING) {
      return sorted(info.coordinators());
    }
    return connected()
        .filter(peer -> peer.startup() != Startup.LOADING)
        .filter(
            peer ->
                info.coordinators().contains(peer.node())
                    ? !peer.hosting().serves(info.id())
                    : !peer.hosting().namespaces().containsKey(info.id()))
        .map(PeerStatus::node)
        .toList();
  }

  /** Begins to move a namespace to other coordinators. Replaces a move that is under way. */
  public ClusterStatus.Namespace place(Author author, String name, List<String> nodes)
      throws InterruptedException {
    NamespaceInfo info = find(name, "is on all coordinators; see 'distric cluster add'");
    if (sorted(nodes).equals(sorted(info.coordinators()))) {
      return describe(info);
    }
    if (info.state() == State.CREATING) {
      throw refused(name, "is still being created; wait for this, or delete it");
    }
    nodes.forEach(node -> requireUsable(name, node, info.coordinators().contains(node)));
    return change(
        author,
        "place namespace '%s' on %s".formatted(name, sorted(nodes)),
        new TokenChange.PlaceNamespace(info.id(), spreadWithout(name).order(nodes)));
  }

  /** Changes the limits that a request names. */
  public ClusterStatus.Namespace limit(Author author, String name, Limits limits)
      throws InterruptedException {
    NamespaceInfo info =
        find(name, "has the memory that the others leave; its rate is ingest.ratePerSecond");
    int percent = limits.memoryPercent().orElse(info.memoryPercent());
    int rate = limits.ratePerSecond().orElse(info.ratePerSecond());
    return change(
        author,
        "limit namespace '%s' to %d percent of the memory and %s"
            .formatted(name, percent, rate == 0 ? "any rate" : rate + " messages a second"),
        new TokenChange.LimitNamespace(info.id(), percent, rate));
  }

  /** Removes a namespace and its keys. Its coordinators delete the data when they learn this. */
  public void delete(Author author, String name) throws InterruptedException {
    String id = find(name, "cannot be deleted").id();
    String what = "delete namespace '%s'".formatted(name);
    RefusedException.ifPresent(access.change(author, what, new TokenChange.DeleteNamespace(id)));
    unconfirmed.remove(id);
  }

  private ClusterStatus.Namespace change(Author author, String what, TokenChange.OfNamespace change)
      throws InterruptedException {
    RefusedException.ifPresent(access.change(author, what, change));
    return describe(withId(change.id()));
  }

  /**
   * Finds a namespace that can be changed.
   *
   * @param ifDefault why {@code default} cannot
   */
  private NamespaceInfo find(String name, String ifDefault) {
    if (name.equals(NamespaceInfo.DEFAULT)) {
      throw refused(name, ifDefault);
    }
    if (!access.isCurrent()) {
      throw new RefusedException(NamespaceDirectory.notCurrent());
    }
    return Optional.ofNullable(access.state().namespaces().get(name))
        .orElseThrow(() -> new RefusedException(NamespaceDirectory.notFound(name)));
  }

  private NamespaceInfo withId(String id) {
    return access
        .state()
        .namespaceList()
        .withId(id)
        .orElseThrow(
            () ->
                new RefusedException(
                    ProblemCode.NAMESPACE_NOT_FOUND.problem(
                        "the namespace was deleted meanwhile; see 'distric namespace list'")));
  }

  private static RefusedException refused(String name, String why) {
    return new RefusedException(
        ProblemCode.NAMESPACE_REFUSED.problem("the namespace '%s' %s".formatted(name, why)));
  }
}

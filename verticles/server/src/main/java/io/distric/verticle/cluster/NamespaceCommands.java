package io.distric.verticle.cluster;

import io.distric.access.AccessState;
import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceInfo.State;
import io.distric.access.TokenChange;
import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.cause.ReleasedTexts;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.Startup;
import io.distric.verticle.majority.Majorities;
import io.distric.verticle.majority.Survival;
import io.distric.verticle.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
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
  private static final long RETRY_MILLIS = 500;
  private static final int RETRY_SECONDS = 5;

  private final ClusterView cluster;
  private final ClusterMember self;
  private final AccessService access;
  private final RollCall rollCall;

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
  NamespaceCommands(
      ClusterView cluster, ClusterMember self, AccessService access, RollCall rollCall) {
    this.cluster = cluster;
    this.self = self;
    this.access = access;
    this.rollCall = rollCall;
  }

  /** The limits that a request names. See {@link NamespaceInfo}. */
  public record Limits(OptionalInt memoryPercent, OptionalInt ratePerSecond) {}

  /**
   * The partitions that a request names.
   *
   * @param count empty: as many as {@code default} has
   * @param fields select the partition of a message
   */
  public record Partitioning(OptionalInt count, List<String> fields) {}

  /** Returns all namespaces, {@code default} first. Does not block. */
  public List<ClusterStatus.Namespace> list() {
    List<NamespaceInfo> others = List.copyOf(access.state().namespaces().values());
    NamespaceSpread spread = new NamespaceSpread(others, cluster.zones(self), self.partitions());
    List<String> members = cluster.members("catalog");
    int taken = members.stream().mapToInt(spread::memoryPercent).max().orElse(0);
    NamespaceInfo own = entry(NamespaceInfo.DEFAULT, members, State.READY, ALL_PERCENT - taken);
    Majorities majorities = cluster.majorities(self);
    return Stream.concat(
            Stream.of(describe(own, majorities.own())),
            others.stream().map(info -> describe(info, majorities.of(info))))
        .toList();
  }

  private static NamespaceInfo entry(String name, List<String> nodes, State state, int percent) {
    return new NamespaceInfo(name, "", nodes, List.of(), state, percent, 0, 0);
  }

  private Survival survival(NamespaceInfo info) {
    return cluster.majorities(self).of(info);
  }

  private ClusterStatus.Namespace describe(NamespaceInfo info) {
    return describe(info, survival(info));
  }

  private ClusterStatus.Namespace describe(NamespaceInfo info, Survival survival) {
    return new ClusterStatus.Namespace(
        info.name(),
        info.state().word(),
        sorted(info.coordinators()),
        sorted(info.leaving()),
        info.memoryPercent(),
        info.ratePerSecond(),
        info.partitionsIn(self.partitions()),
        info.createdAt(),
        survival.margin(cluster.zones(self)));
  }

  private static List<String> sorted(List<String> nodes) {
    return nodes.stream().sorted().toList();
  }

  /**
   * Creates a namespace, or continues a creation that was not confirmed. Returns when the namespace
   * works at a majority of its coordinators. Until the time-out, it also waits for all others that
   * are connected.
   *
   * @param nodes its coordinators; empty: the cluster chooses them
   */
  public ClusterStatus.Namespace create(
      Author author, String name, List<String> nodes, Limits limits, Partitioning partitioning)
      throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    RollCall.Answers answers = rollCall.call();
    NamespaceInfo info;
    choosing.lockInterruptibly();
    try {
      info = access.state().namespaces().get(name);
      if (info == null
          || !repeats(info, nodes, limits)
          || !info.equals(partitioned(info, partitioning))) {
        info = partitioned(plan(name, nodes, limits, answers), partitioning);
        enter(author, info, deadline);
      }
    } finally {
      choosing.unlock();
    }
    awaitCreation(info.id(), deadline);
    unconfirmed.remove(info.id());
    return describe(withId(info.id()));
  }

  private NamespaceInfo partitioned(NamespaceInfo info, Partitioning wanted) {
    int ofCluster = self.partitions();
    return info.partitioned(wanted.fields(), wanted.count().orElse(ofCluster), ofCluster);
  }

  private boolean repeats(NamespaceInfo begun, List<String> nodes, Limits limits) {
    return (begun.state() == State.CREATING || unconfirmed.contains(begun.id()))
        && (nodes.isEmpty() || sorted(nodes).equals(sorted(begun.coordinators())))
        && limits.memoryPercent().orElse(MEMORY_PERCENT) == begun.memoryPercent()
        && limits.ratePerSecond().orElse(0) == begun.ratePerSecond();
  }

  /** Returns the entry of a new namespace. */
  private NamespaceInfo plan(
      String name, List<String> nodes, Limits limits, RollCall.Answers answers) {
    List<String> members = cluster.members("catalog");
    if (!ClusterView.isMajority(answers.running(), members)) {
      throw new RefusedException(
          ProblemCode.CATALOG_UNAVAILABLE.retry(
              "the namespace '%s' was not created, because the cluster %s"
                  .formatted(name, lacksMajority(members, answers.running())),
              RETRY_SECONDS));
    }
    int percent = limits.memoryPercent().orElse(MEMORY_PERCENT);
    NamespaceSpread spread = spreadWithout(name);
    nodes.forEach(node -> requireUsable(name, node, false));
    List<String> chosen =
        new ArrayList<>(spread.order(nodes.isEmpty() ? choose(spread, percent, answers) : nodes));
    if (chosen.isEmpty()) {
      throw refused(
          name,
          "cannot be created, because all coordinators that answer are drained or cannot write; see"
              + " 'distric doctor'");
    }
    if (!ClusterView.isMajority(answers.running(), chosen)) {
      throw refused(
          name, "cannot be created, because it " + lacksMajority(chosen, answers.running()));
    }
    boolean together = chosen.size() > 1 && ClusterView.isMajority(answers.able(), chosen);
    if (!together && !answers.running().containsAll(chosen)) {
      throw new RefusedException(
          ProblemCode.NOT_READY.retry(
              ("the namespace '%s' was not created: most of its coordinators %s are starting,"
                      + " so all of them must run; try again, or choose others")
                  .formatted(name, sorted(chosen)),
              RETRY_SECONDS));
    }
    // A coordinator that is starting may be unable to become a first member.
    while (together && !answers.able().contains(chosen.getFirst())) {
      Collections.rotate(chosen, -1);
    }
    return new NamespaceInfo(
        name,
        NamespaceInfo.newId(together),
        chosen,
        List.of(),
        State.CREATING,
        percent,
        limits.ratePerSecond().orElse(0),
        System.currentTimeMillis());
  }

  /** Prefers the coordinators that answer. A stopped one joins later, which is better than none. */
  private List<String> choose(NamespaceSpread spread, int percent, RollCall.Answers answers) {
    List<String> running =
        spread.choose(usable().stream().filter(answers.running()::contains).toList(), percent);
    List<String> stopped =
        cluster.members("catalog").stream().filter(it -> !answers.running().contains(it)).toList();
    List<String> filled = spread.fill(running, stopped, percent);
    return ClusterView.isMajority(answers.able(), filled) ? filled : running;
  }

  private static String lacksMajority(List<String> members, Collection<String> running) {
    List<String> missing = members.stream().filter(node -> !running.contains(node)).toList();
    return "has no majority: of its coordinators %s, %s do not answer; start them"
        .formatted(sorted(members), sorted(missing));
  }

  /**
   * Adds a namespace to the list. Repeats this if the leader of the catalog fails meanwhile; the id
   * keeps the change from being applied twice.
   */
  private void enter(Author author, NamespaceInfo info, long deadline) throws InterruptedException {
    String what =
        ReleasedTexts.CREATE_NAMESPACE
            + "'%s' on %s".formatted(info.name(), sorted(info.coordinators()));
    unconfirmed.add(info.id());
    TokenChange change = new TokenChange.CreateNamespace(info);
    Problem unknown = null;
    do {
      Problem failure = access.change(author, what, change).orElse(null);
      AccessState state = access.state();
      if (failure == null || state.namespaceList().withId(info.id()).isPresent()) {
        return;
      }
      // After an unknown outcome, only a list without the id shows that a refusal is final.
      Problem refusal =
          unknown == null && !failure.outcomeUnknown() ? failure : state.refusal(change);
      if (refusal != null) {
        unconfirmed.remove(info.id());
        throw new RefusedException(refusal);
      }
      unknown = unknown == null ? failure : unknown;
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    } while (System.nanoTime() - deadline < 0);
    throw new RefusedException(unknown);
  }

  private void awaitCreation(String id, long deadline) throws InterruptedException {
    while (true) {
      NamespaceInfo info = withId(id);
      boolean over = System.nanoTime() - deadline > 0;
      List<String> serving =
          connected().filter(peer -> peer.hosting().serves(id)).map(PeerStatus::node).toList();
      if (info.state() != State.CREATING
          && ClusterView.isMajority(serving, info.coordinators())
          && survival(info).hasMajority()
          && (over || isKnownEverywhere(info))) {
        return;
      }
      if (over) {
        throw new RefusedException(
            ProblemCode.NOT_READY.retry(
                ("the namespace '%s' does not work at a majority of its coordinators %s yet. Its"
                        + " creation continues; repeat the request. If this goes on, see 'distric"
                        + " doctor', or delete the namespace")
                    .formatted(info.name(), sorted(info.coordinators())),
                RETRY_SECONDS));
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private NamespaceSpread spreadWithout(String name) {
    return new NamespaceSpread(
        access.state().namespaces().values().stream()
            .filter(other -> !other.name().equals(name))
            .toList(),
        cluster.zones(self),
        self.partitions());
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
    if (!holds && connected().anyMatch(peer -> peer.node().equals(node) && peer.draining())) {
      throw refused(name, where + "is drained or cannot write; choose another coordinator");
    }
  }

  /** Whether each connected coordinator serves a new namespace, or can pass its requests on. */
  private boolean isKnownEverywhere(NamespaceInfo info) {
    return connected()
        .filter(peer -> peer.startup() != Startup.LOADING)
        .allMatch(
            peer ->
                info.coordinators().contains(peer.node())
                    ? peer.hosting().serves(info.id())
                    : peer.hosting().namespaces().containsKey(info.id()));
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
    for (String node : nodes) {
      requireUsable(name, node, info.coordinators().contains(node));
      if (!cluster.connected().contains(node)) {
        throw refused(
            name,
            "cannot be placed on '%s', which does not answer; start it, or choose another coordinator"
                .formatted(node));
      }
    }
    requireMajority(info);
    return change(
        author,
        "place namespace '%s' on %s".formatted(name, sorted(nodes)),
        new TokenChange.PlaceNamespace(info.id(), spreadWithout(name).order(nodes)));
  }

  /** Without a majority a move cannot end, and a new coordinator would discard an old copy. */
  private void requireMajority(NamespaceInfo info) throws InterruptedException {
    if (!ClusterCommands.await(
        () -> survival(info).hasMajority(), ClusterCommands.REPORT_TIMEOUT)) {
      Survival survival = survival(info);
      if (survival.notVoting().isEmpty()) {
        throw refused(
            info.name(),
            "cannot be moved, because no majority of its coordinators reach each other"
                + survival.describeLinks());
      }
      throw refused(
          info.name(),
          ("cannot be moved, because it has no majority: of its coordinators %s, %s do not answer"
               + " or cannot vote. Start them, or wait until they have opened it. If their data is"
               + " lost, see 'distric namespace recover %s'")
              .formatted(survival.members(), survival.notVoting(), info.name()));
    }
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
  public NamespaceInfo find(String name, String ifDefault) {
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

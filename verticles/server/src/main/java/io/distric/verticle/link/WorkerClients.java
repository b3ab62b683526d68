package io.distric.verticle.link;

import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Welcome;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.protocol.Addresses;
import io.distric.protocol.LiveLogBatch;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections of this process's worker to all coordinators on other nodes. Confined to the
 * context of the link.
 */
final class WorkerClients {

  /** A coordinator can need a moment to learn a new key, or another one to answer. */
  private static final long DENIAL_NANOS = Duration.ofSeconds(2).toNanos();

  private final Vertx vertx;
  private final InstantSource clock;
  private final String node;
  private final @Nullable LocalCoordinator local;
  private final KnownCoordinators known;
  private final Map<String, WorkerClient> clients = new LinkedHashMap<>();

  /** The connection to the coordinator that was the last to become the leader, by partition. */
  private final Map<Integer, WorkerClient> leaders = new HashMap<>();

  /** When the leader of a partition was last connected, or could not exist, in nanoseconds. */
  private final Map<Integer, Long> reachedAt = new HashMap<>();

  /** When the last message from the leader of a partition arrived, by partition. */
  private final Map<Integer, Long> heardAt = new HashMap<>();

  /** Addresses of {@link #addresses} to which the next heartbeat connects. */
  private final Set<String> unopened = new LinkedHashSet<>();

  /** Addresses whose connection was closed because it led to this node. */
  private final Set<String> ledHere = new HashSet<>();

  private List<String> addresses;
  private long leaseNanos;
  private Set<String> replaced = Set.of();

  /** When a coordinator last admitted the worker, or none denied it, in nanoseconds. */
  private long undeniedAt = System.nanoTime();

  /**
   * Creates no connections yet.
   *
   * @param node id of this node
   * @param local the coordinator of this process; null if it only has a worker
   * @param addresses of the coordinators in the configuration
   * @param lease after this time without contact, a leader gives the tasks of a worker to others;
   *     used until a coordinator tells another time
   */
  WorkerClients(
      Vertx vertx,
      InstantSource clock,
      String node,
      @Nullable LocalCoordinator local,
      List<String> addresses,
      Duration lease) {
    this.vertx = vertx;
    this.clock = clock;
    this.node = node;
    this.local = local;
    this.addresses = addresses;
    this.unopened.addAll(addresses);
    this.known = new KnownCoordinators(node, addresses);
    this.leaseNanos = lease.toNanos();
  }

  /**
   * Sends a heartbeat to all coordinators. The first one opens the connections.
   *
   * @param open opens a stream to an address
   */
  void heartbeat(
      WorkerHello hello,
      BiFunction<String, WorkerClient, ClientStream<WorkerMessage, CoordinatorMessage>> open) {
    if (reachedAt.isEmpty()) {
      expectPartitions(local == null ? 1 : local.partitions());
    }
    unopened.removeAll(clients.keySet());
    unopened.forEach(address -> connect(address, hello, open));
    unopened.clear();
    follow(address -> connect(address, hello, open));
    clients.values().forEach(client -> client.heartbeat(hello));
  }

  /** Replaces the configured addresses, because the coordinators have changed. */
  void useAddresses(List<String> current) {
    current.stream().filter(address -> !addresses.contains(address)).forEach(unopened::add);
    unopened.retainAll(current);
    addresses = current;
    known.useSeeds(current);
  }

  /** Connects again to the addresses that have led to this node, unless they still do. */
  void reopenExcept(Set<String> own) {
    ledHere.retainAll(addresses);
    unopened.addAll(ledHere);
    unopened.removeIf(address -> ledHere.contains(address) && own.contains(address));
  }

  private void connect(
      String address,
      WorkerHello hello,
      BiFunction<String, WorkerClient, ClientStream<WorkerMessage, CoordinatorMessage>> open) {
    ledHere.remove(address);
    clients.put(
        address,
        new WorkerClient(
            vertx.eventBus(),
            clock,
            hello,
            this::onWelcome,
            client -> open.apply(address, client)));
  }

  /** Connects to members that the configuration does not list, and disconnects from former ones. */
  private void follow(Consumer<String> connect) {
    Set<String> learned = new LinkedHashSet<>(known.learned(connections()));
    learned.addAll(referred());
    for (String address : List.copyOf(clients.keySet())) {
      if (!addresses.contains(address) && !learned.contains(address)) {
        Objects.requireNonNull(clients.remove(address)).close();
      }
    }
    learned.stream().filter(address -> !clients.containsKey(address)).forEach(connect);
  }

  /**
   * The holders of the namespace, as other coordinators name them. They are needed until a holder
   * names the members itself.
   */
  private List<String> referred() {
    return clients.values().stream().anyMatch(it -> it.welcome().getCoordinatorsCount() > 0)
        ? List.of()
        : clients.values().stream()
            .flatMap(client -> client.elsewhere().stream())
            .filter(address -> !addresses.contains(address))
            .toList();
  }

  private List<KnownCoordinators.Connection> connections() {
    List<KnownCoordinators.Connection> all = new ArrayList<>();
    clients.forEach(
        (address, client) ->
            all.add(
                new KnownCoordinators.Connection(
                    address, client.coordinator(), client.isConnected(), client.isRefused())));
    return all;
  }

  /** The addresses that have not answered over the present connection. */
  LinkVerticle.Coordinators coordinators() {
    Set<String> all = new LinkedHashSet<>(addresses);
    all.addAll(clients.keySet());
    List<String> unanswered = all.stream().filter(address -> !hasAnswered(address)).toList();
    return new LinkVerticle.Coordinators(
        List.of(),
        unanswered,
        Set.of(),
        all.size(),
        unanswered.size(),
        List.of(),
        Map.of(),
        List.of());
  }

  /**
   * Returns why the worker is not admitted, if coordinators keep denying it and none is connected.
   * Call it several times a second.
   */
  Optional<String> lastingDenial(long nanos) {
    Optional<String> denial =
        clients.values().stream().map(WorkerClient::denial).filter(it -> !it.isEmpty()).findFirst();
    if (denial.isEmpty() || clients.values().stream().anyMatch(WorkerClient::isConnected)) {
      undeniedAt = nanos;
    }
    return denial.filter(_ -> nanos - undeniedAt > DENIAL_NANOS);
  }

  private boolean hasAnswered(String address) {
    WorkerClient client = clients.get(address);
    return client != null && !client.welcome().getCoordinator().isEmpty();
  }

  private void expectPartitions(int partitions) {
    for (int p = 0; p < partitions; p++) {
      heardAt.putIfAbsent(p, System.nanoTime());
      if (reachedAt.putIfAbsent(p, System.nanoTime()) == null && local == null) {
        // A node without a coordinator takes the reports of its worker in place of one.
        vertx
            .eventBus()
            .<ReportBatch>localConsumer(
                Addresses.coordinate(p), message -> report(message.body(), message));
      }
    }
  }

  private void onWelcome(WorkerClient client, Welcome last) {
    chooseCluster();
    if (!client.isConnected()) {
      return;
    }
    Welcome welcome = client.welcome();
    leaseNanos = Duration.ofMillis(welcome.getLeaseMillis()).toNanos();
    expectPartitions(welcome.getPartitions());
    for (int partition : welcome.getLeadsList()) {
      if (!last.getLeadsList().contains(partition)) {
        WorkerClient former = leaders.put(partition, client);
        if (former != null && !former.equals(client)) {
          former.failReports(partition);
        }
        vertx.eventBus().publish(Addresses.LEADER_REACHED, partition, Delivery.LOCAL);
      }
    }
  }

  /**
   * Ignores replaced clusters. The worker of a coordinator works only for the cluster of that one.
   */
  private void chooseCluster() {
    if (local != null) {
      clients.values().forEach(client -> client.ignoreIf(local.lineage()::isOther));
      return;
    }
    Set<String> named = new HashSet<>();
    clients.values().forEach(client -> named.addAll(client.replaces()));
    clients.values().forEach(client -> client.ignoreIf(named::contains));
    if (!named.equals(replaced)) {
      replaced = named;
      vertx.eventBus().publish(Addresses.CLUSTER_CHANGED, "", Delivery.LOCAL);
    }
  }

  /**
   * Sends reports to the leader of their partition.
   *
   * @param message gets the reply when the reports are stored
   */
  void report(ReportBatch batch, Message<?> message) {
    int partition = batch.partition();
    WorkerClient leader = leader(partition);
    if (leader == null) {
      message.fail(WorkerClient.NOT_STORED, "no leader of partition " + partition + " is known");
    } else {
      leader.report(batch, message);
    }
  }

  /** Sends log lines to the leader of their partition. Without a leader, they are lost. */
  void send(LiveLogBatch batch) {
    WorkerClient leader = leader(batch.partition());
    if (leader != null) {
      leader.send(batch);
    }
  }

  private @Nullable WorkerClient leader(int partition) {
    WorkerClient last = leaders.get(partition);
    if (last != null && last.leads(partition)) {
      return last;
    }
    for (WorkerClient client : clients.values()) {
      if (client.leads(partition)) {
        return client;
      }
    }
    return null;
  }

  /**
   * Closes silent connections, and the one to this node's own coordinator. Learns the members of
   * the cluster.
   *
   * @param members their addresses by node id, as this node's own coordinator knows them
   */
  void check(Map<String, String> members) {
    List<Map<String, String>> lists = new ArrayList<>();
    clients.values().forEach(client -> lists.add(client.welcome().getCoordinatorsMap()));
    lists.add(members);
    known.learn(lists);
    new LinkedHashMap<>(clients)
        .forEach(
            (address, client) -> {
              client.check();
              if (client.welcome().getCoordinator().equals(node)) {
                client.close();
                clients.remove(address);
                ledHere.add(address);
              }
            });
    followNames();
  }

  /** Resolves the names again that may lead to the wrong coordinator, or to another cluster. */
  private void followNames() {
    List<String> inDoubt = known.inDoubt(connections());
    long clusters =
        clients.values().stream()
            .map(WorkerClient::cluster)
            .filter(it -> !it.isEmpty())
            .distinct()
            .count();
    clients.forEach(
        (address, client) -> {
          if (clusters > 1 || !client.isConnected() || inDoubt.contains(address)) {
            client.followName();
          }
        });
  }

  void close() {
    clients.values().forEach(WorkerClient::close);
  }

  /**
   * Tells the worker for which partitions the leader has probably given its tasks to other workers.
   * Call it several times a second.
   *
   * <p>Exclusive tasks stop if nothing was heard from the leader for a lease. Other tasks stop only
   * if, during this time, a coordinator without a connection may have been the leader.
   */
  void checkLeases(long nanos) {
    if (addresses.isEmpty()) {
      return;
    }
    List<Integer> own = local == null ? List.of() : local.leads();
    heardAt.replaceAll(
        (partition, heard) -> {
          // Before the update: a process that was paused for a lease has already lost its tasks.
          if (nanos - heard > leaseNanos) {
            vertx.eventBus().publish(Addresses.LEASE_ENDED, partition, Delivery.LOCAL);
          }
          WorkerClient leader = leader(partition);
          long last = leader == null ? heard : Math.max(heard, leader.heardAt());
          return own.contains(partition) ? nanos : last;
        });
    boolean leaderMayBeElsewhere = known.leaderMayBeElsewhere(connections());
    reachedAt.replaceAll(
        (partition, reached) -> {
          if (!leaderMayBeElsewhere || own.contains(partition) || leader(partition) != null) {
            return nanos;
          }
          if (nanos - reached > leaseNanos) {
            vertx.eventBus().publish(Addresses.ISOLATED, partition, Delivery.LOCAL);
          }
          return reached;
        });
  }
}

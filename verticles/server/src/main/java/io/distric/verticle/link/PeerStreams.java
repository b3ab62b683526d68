package io.distric.verticle.link;

import io.distric.api.ClusterStatus.Link;
import io.distric.grpc.v1.Status;
import io.distric.verticle.lineage.Lineage;
import io.distric.verticle.link.names.Answerer;
import io.distric.verticle.link.names.Claim;
import io.distric.verticle.link.names.ResolvedName;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The streams from and to other coordinators. Confined to the context of the link. */
final class PeerStreams {

  private final String node;
  private final Map<String, PeerClient> clients = new LinkedHashMap<>();
  private final Set<PeerServer> servers = new LinkedHashSet<>();

  /** When each coordinator last answered, also if its stream was removed since. */
  private final Map<String, Long> answeredAt = new HashMap<>();

  /** The addresses that have led to this node. They have no stream. */
  private final SequencedMap<String, ResolvedName> ownAddresses = new LinkedHashMap<>();

  private List<String> listed;
  private volatile Map<String, String> ips = Map.of();
  private volatile Map<String, String> addresses = Map.of();

  /**
   * Creates no streams yet.
   *
   * @param node id of this node
   * @param listed addresses of the coordinators in the configuration
   */
  PeerStreams(String node, List<String> listed) {
    this.node = node;
    this.listed = List.copyOf(listed);
  }

  /** Replaces the listed addresses, and connects to those that lack a stream. */
  void list(List<String> current, Consumer<String> connect) {
    listed = current;
    current.stream()
        .filter(address -> !clients.containsKey(address) && !ownAddresses.containsKey(address))
        .forEach(connect);
  }

  /** The last known address of each other coordinator, by its node id. Any thread. */
  Map<String, String> addresses() {
    return addresses;
  }

  /** The IP address at which each connected coordinator answers, by its node id. Any thread. */
  Map<String, String> ips() {
    return ips;
  }

  /**
   * Updates {@link #addresses} and {@link #ips}. The configured address of a coordinator has
   * priority.
   */
  void noteAddresses() {
    Map<String, String> known = new HashMap<>(addresses);
    Map<String, String> reached = new HashMap<>();
    Set<String> configured = new HashSet<>();
    clients.forEach(
        (address, peer) -> {
          PeerStatus status = peer.status();
          if (status != null && !configured.contains(status.node())) {
            known.put(status.node(), address);
            reached.put(status.node(), peer.name().ip());
            if (listed.contains(address)) {
              configured.add(status.node());
            }
          }
        });
    ips = Map.copyOf(reached);
    if (!known.equals(addresses)) {
      addresses = Map.copyOf(known);
    }
  }

  void add(String address, PeerClient client, Lineage lineage) {
    clients.put(address, client);
    client.onStatus(
        status -> {
          // Any other address comes from a coordinator that has called in.
          if (listed.contains(address)) {
            lineage.answered(address, status);
          }
        });
  }

  /** The listed addresses, without those at which another cluster has answered last. */
  List<String> withoutStrangers() {
    return listed.stream()
        .filter(address -> !clients.containsKey(address) || !clients.get(address).isStranger())
        .toList();
  }

  void add(PeerServer server) {
    servers.add(server);
  }

  void remove(PeerServer server) {
    servers.remove(server);
  }

  Collection<PeerClient> clients() {
    return clients.values();
  }

  List<PeerServer> servers() {
    return List.copyOf(servers);
  }

  /** The stream to a coordinator; null if it is not connected. */
  @Nullable PeerClient client(String coordinator) {
    for (PeerClient peer : clients.values()) {
      PeerStatus status = peer.status();
      if (status != null && status.node().equals(coordinator)) {
        return peer;
      }
    }
    return null;
  }

  boolean allAnswer() {
    return clients.values().stream().allMatch(peer -> peer.status() != null);
  }

  /** Sends the status of this node. It passes on the status of those that another one misses. */
  void sendStatus(Status own) {
    Status.Builder builder = own.toBuilder();
    Heard heard = heard();
    heard.peers().forEach(peer -> builder.addHeard(peer.node()));
    heard.toRelay().forEach(peer -> builder.addRelayed(peer.encode()));
    Status status = builder.build();
    clients.values().forEach(peer -> peer.sendStatus(status));
    servers().forEach(peer -> peer.sendStatus(status));
  }

  /** Replaces dead connections; with {@code probing}, as {@link ClientStream#probe} does. */
  void check(boolean probing) {
    clients.values().forEach(PeerClient::check);
    if (probing) {
      clients.values().forEach(PeerClient::probe);
    }
  }

  Set<String> ownAddresses() {
    return ownAddresses.keySet();
  }

  /**
   * Resolves the names again that may lead to the wrong coordinator. These always include the names
   * of this node: if two nodes have exchanged their addresses, nothing else looks wrong.
   */
  void followNames(LocalCoordinator coordinator) {
    Map.copyOf(ownAddresses)
        .forEach((address, name) -> name.ifMoved(() -> disown(address, coordinator)));
    Map<String, String> stated = new HashMap<>();
    heard().peers().forEach(peer -> stated.put(peer.node(), peer.address()));
    Map<PeerClient, Answerer> answerers = new HashMap<>();
    clients.forEach(
        (address, peer) -> {
          PeerStatus status = peer.status();
          if (status != null) {
            answerers.put(peer, new Answerer(address, listed.contains(address), status.node()));
          }
        });
    List<Answerer> all = List.copyOf(answerers.values());
    for (PeerClient peer : clients.values()) {
      Answerer answerer = answerers.get(peer);
      if (answerer == null || answerer.isInDoubt(all, stated)) {
        peer.followName();
      }
    }
  }

  /** The next {@link #list} connects to the address again. */
  private void disown(String address, LocalCoordinator coordinator) {
    ownAddresses.remove(address);
    coordinator.useAddress(ownAddresses.isEmpty() ? "" : ownAddresses.lastEntry().getKey());
  }

  /** Closes the connection of this node to itself, which the configured addresses can cause. */
  void closeOwn(LocalCoordinator coordinator) {
    Map.copyOf(clients)
        .forEach(
            (address, peer) -> {
              PeerStatus status = peer.status();
              if (status != null && status.node().equals(node)) {
                coordinator.useAddress(address);
                ownAddresses.putLast(address, peer.name());
                peer.close();
                clients.remove(address);
              }
            });
  }

  /**
   * Connects to coordinators that have joined, but that the configuration of this node does not
   * list. When one of them stops, its connection is not opened again before it has connected to
   * this node: it may have been removed from the cluster.
   */
  void followUnlisted(List<PeerStatus> peers, Consumer<String> connect) {
    Set<String> running = new HashSet<>();
    peers.forEach(peer -> running.add(peer.address()));
    Map.copyOf(clients)
        .forEach(
            (address, peer) -> {
              if (!listed.contains(address)
                  && !running.contains(address)
                  && peer.status() == null) {
                peer.close();
                clients.remove(address);
              }
            });
    for (String address : running) {
      if (!address.isEmpty() && !clients.containsKey(address)) {
        connect.accept(address);
      }
    }
  }

  /** The other coordinators before this node has tried to connect. */
  LinkVerticle.Coordinators unconnected() {
    return new LinkVerticle.Coordinators(
        List.of(), listed, Set.of(), listed.size(), listed.size(), List.of(), Map.of(), List.of());
  }

  /** The other coordinators at this time, for a node with the id of a cluster. */
  LinkVerticle.Coordinators coordinators(String cluster) {
    Heard streams = heard();
    List<PeerStatus> peers = streams.peers();
    List<PeerStatus> running = withRelayed(peers);
    // A coordinator that sends its status runs, even if its own port refuses connections.
    Set<String> heard = running.stream().map(PeerStatus::node).collect(Collectors.toSet());

    clients.values().forEach(peer -> peer.addLastAnswer(answeredAt));
    return new LinkVerticle.Coordinators(
        peers,
        listed.stream().filter(this::isUnanswered).toList(),
        clients.values().stream()
            .map(PeerClient::stopped)
            .filter(stopped -> !stopped.isEmpty() && !heard.contains(stopped))
            .collect(Collectors.toUnmodifiableSet()),
        listed.size(),
        (int) clients.values().stream().filter(PeerClient::isAwaited).count(),
        running,
        Map.copyOf(answeredAt),
        streams.claims(cluster));
  }

  private List<PeerStatus> withRelayed(List<PeerStatus> peers) {
    Map<String, PeerStatus> byNode = new LinkedHashMap<>();
    peers.forEach(peer -> byNode.put(peer.node(), peer));
    peers.stream()
        .flatMap(peer -> peer.contacts().relayed().stream())
        .forEach(status -> byNode.putIfAbsent(status.node(), status));
    byNode.remove(node);
    return List.copyOf(byNode.values());
  }

  private boolean isUnanswered(String address) {
    PeerClient peer = clients.get(address);
    return peer != null && peer.status() == null;
  }

  private Heard heard() {
    Stream<@Nullable PeerStatus> all =
        Stream.concat(
            servers.stream().map(PeerServer::status),
            clients.values().stream().map(PeerClient::status));
    Stream<@Nullable PeerStatus> configured =
        listed.stream().map(clients::get).filter(Objects::nonNull).map(PeerClient::status);
    return new Heard(ofOthers(all), ofOthers(configured));
  }

  private List<PeerStatus> ofOthers(Stream<@Nullable PeerStatus> statuses) {
    return statuses.filter(Objects::nonNull).filter(it -> !it.node().equals(node)).toList();
  }

  /**
   * The last status on each stream with another coordinator. A member and a copy of its data folder
   * state the same node id.
   *
   * @param all in the order of rising priority
   * @param listed those on streams to addresses in the configuration
   */
  record Heard(List<PeerStatus> all, List<PeerStatus> listed) {

    /**
     * Returns one status for each node id. An old copy that has given up its data does not hide the
     * running member, which the leaders would remove.
     */
    List<PeerStatus> peers() {
      Map<String, PeerStatus> byNode = new LinkedHashMap<>();
      for (PeerStatus status : all) {
        byNode.merge(status.node(), status, (one, next) -> yields(next, one) ? one : next);
      }
      return List.copyOf(byNode.values());
    }

    private static boolean yields(PeerStatus status, PeerStatus other) {
      return !status.joining().isEmpty()
          && status.raftAddress().isEmpty()
          && !other.raftAddress().isEmpty()
          && other.cluster().equals(status.proposedCluster());
    }

    /**
     * Returns what another coordinator misses. One that gets no answer from the logs of a member
     * must learn that the member still runs there, or it would adopt a copy.
     */
    List<PeerStatus> toRelay() {
      List<PeerStatus> peers = peers();
      Set<List<String>> seen = new HashSet<>();
      return Stream.concat(peers.stream(), all.stream())
          .filter(status -> peers.stream().anyMatch(peer -> lacks(peer, status.node())))
          .filter(status -> seen.add(List.of(status.node(), status.raftAddress())))
          .toList();
    }

    private static boolean lacks(PeerStatus peer, String node) {
      return !peer.node().equals(node)
          && (peer.contacts().misses(node)
              || peer.contacts().silent().stream()
                  .anyMatch(
                      link -> link.to().equals(node) && link.protocol() == Link.Protocol.RAFT));
    }

    /**
     * Returns the addresses that the connected node ids state, also to other coordinators.
     *
     * @param cluster id of the cluster of this node; a newcomer can want to join another one
     */
    List<Claim> claims(String cluster) {
      Stream<PeerStatus> relayed =
          all.stream()
              .flatMap(peer -> peer.contacts().relayed().stream())
              .filter(status -> all.stream().anyMatch(it -> it.node().equals(status.node())));
      return Stream.concat(
              claims(listed.stream(), cluster, true),
              claims(Stream.concat(all.stream(), relayed), cluster, false))
          .distinct()
          .toList();
    }

    private static Stream<Claim> claims(Stream<PeerStatus> from, String cluster, boolean isListed) {
      return from.filter(it -> !it.raftAddress().isEmpty() && it.proposedCluster().equals(cluster))
          .map(it -> new Claim(it.node(), it.raftAddress(), isListed));
    }
  }
}

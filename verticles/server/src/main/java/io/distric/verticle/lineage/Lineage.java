package io.distric.verticle.lineage;

import io.distric.backup.LineageFiles;
import io.distric.grpc.v1.Status;
import io.distric.replica.folder.SoleMember;
import io.distric.replica.supervision.Replicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the predecessors of a coordinator's cluster, and whether it has a successor or has lost
 * this coordinator. It believes only the answers from the addresses in the coordinator's own list:
 * any copy of a data folder can call in. Each namespace has a lineage too. Thread-safe, except for
 * the two methods that block: the starting thread calls them, and then the watch of the cluster.
 */
public final class Lineage {

  private static final Logger LOG = LoggerFactory.getLogger(Lineage.class);
  private static final int REPLACED_NAMESPACES_MAX = 4096;

  private final LineageFiles files;
  private final Path logs;
  private final LostMembers lost;
  private final Strangers strangers = new Strangers();
  private final Set<String> replacedNamespaces = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<String> stopped = new CompletableFuture<>();

  /** The last answer from each listed address while this coordinator had no cluster. */
  private final Map<String, Status> offers = new ConcurrentHashMap<>();

  private volatile Supplier<Set<String>> formerNamespaces = Set::of;
  private volatile String cluster = "";
  private volatile List<String> predecessors = List.of();
  private volatile List<String> members = List.of();
  private volatile String refusal = "";
  private volatile boolean isLost;
  private List<String> stored = List.of();

  /** Creates the lineage of a data folder. It belongs to no cluster yet. */
  public Lineage(Path data) {
    this.files = new LineageFiles(data);
    this.lost = new LostMembers(files);
    this.logs = data.resolve("raft");
  }

  /** Sets the cluster of the coordinator, and reads what the folder knows of it. Blocks. */
  public void belongTo(String id) throws IOException {
    if (id.equals(cluster)) {
      return;
    }
    stored = files.predecessors(id);
    predecessors = stored;
    lost.read();
    try {
      members = Replicas.exist(logs) ? SoleMember.lastMembers(logs, "catalog") : List.of();
    } catch (IOException damaged) {
      // Opening the logs repairs the damage, or explains it.
      LOG.debug("The stored members cannot be read", damaged);
    }
    cluster = id;
    offers.forEach(this::answered);
  }

  /** Sets the node ids of the members. Ignores the empty list of a closed log. */
  public void useMembers(List<String> nodes) {
    if (!nodes.isEmpty()) {
      members = List.copyOf(nodes);
      lost.forget(nodes);
    }
  }

  public LostMembers lostMembers() {
    return lost;
  }

  /** Sets a function that returns the replaced ids in the list of namespaces. It must not block. */
  public void reportNamespaces(Supplier<Set<String>> replaced) {
    formerNamespaces = replaced;
  }

  /** Id of the cluster; empty until the coordinator has created or chosen one. */
  public String cluster() {
    return cluster;
  }

  /** The ids that the cluster replaces, the newest first. */
  public List<String> predecessors() {
    return predecessors;
  }

  public Strangers strangers() {
    return strangers;
  }

  /** Adds the replaced ids and the lost members to the status of this coordinator. */
  public Status addTo(Status own) {
    return own.toBuilder()
        .addAllLostMembers(lost.list())
        .addAllReplaces(predecessors)
        .addAllReplacedNamespaces(formerNamespaces.get())
        .build();
  }

  /** Takes the status from any connection. It causes at most a warning. */
  public void heard(Status peer) {
    if (!cluster.isEmpty() && isOther(peer.getCluster())) {
      strangers.note(peer, cluster, predecessors);
    }
  }

  /** Takes the answer to a call of an address in the list of this coordinator. */
  public void answered(String address, Status peer) {
    String own = cluster;
    if (own.isEmpty()) {
      offers.put(address, peer);
    } else if (peer.getCluster().equals(own)) {
      learn(peer);
      if (lost.learn(peer, members) && refusal.isEmpty()) {
        isLost = true;
        refusal =
            "an operator has named this coordinator as lost: '%s' at %s leads cluster %s without it"
                .formatted(peer.getNode(), address, own);
      }
    } else if (peer.getReplacesList().contains(own) && mayBeMember(peer) && refusal.isEmpty()) {
      refusal =
          "a recovery has replaced cluster %s: coordinator '%s' at %s answers as its successor %s"
              .formatted(own, peer.getNode(), address, peer.getProposedCluster());
    }
  }

  /** A coordinator that is still joining does not know the members. */
  private boolean mayBeMember(Status peer) {
    return members.isEmpty() || members.contains(peer.getNode());
  }

  private void learn(Status member) {
    if (member.getReplacesCount() > predecessors.size()) {
      predecessors =
          member.getReplacesList().stream().limit(LineageFiles.PREDECESSORS_MAX).toList();
    }
    member.getReplacedNamespacesList().stream()
        .takeWhile(_ -> replacedNamespaces.size() < REPLACED_NAMESPACES_MAX)
        .forEach(replacedNamespaces::add);
  }

  /**
   * Whether this coordinator must not work with those of a cluster. Without a cluster of its own,
   * it prefers a successor to its predecessor, and a listed cluster to one that only calls in.
   */
  public boolean isOther(String id) {
    if (id.isEmpty()) {
      return false;
    }
    if (!cluster.isEmpty()) {
      return !id.equals(cluster);
    }
    List<Status> listed =
        offers.values().stream().filter(it -> !it.getCluster().isEmpty()).toList();
    return listed.stream().anyMatch(it -> it.getReplacesList().contains(id))
        || (!listed.isEmpty() && listed.stream().noneMatch(it -> it.getCluster().equals(id)));
  }

  /** Returns why the coordinator must accept nothing; empty unless it is replaced or lost. */
  public String refusal() {
    return refusal;
  }

  /** Returns the same for the namespace with an id. The node's list can be too old to show this. */
  public String refusal(String namespace) {
    return replacedNamespaces.contains(namespace)
        ? "a recovery has replaced this copy of the namespace; try again, or use another"
            + " coordinator"
        : refusal;
  }

  /** Sets an action that gets the message for the operator when a stop is stored. */
  public void onStop(Consumer<String> action) {
    var _ = stopped.thenAccept(action);
  }

  /**
   * Writes new predecessors, lost members and a stop to the data folder. Call it regularly. Blocks.
   */
  public void store() {
    if (!refusal.isEmpty() && !stopped.isDone()) {
      stopped.complete(storeStop());
    }
    List<String> known = predecessors;
    try {
      if (!known.equals(stored)) {
        files.setPredecessors(cluster, known);
        stored = known;
      }
      lost.store();
    } catch (IOException failed) {
      LOG.debug("The lineage was not stored; the next call tries again", failed);
    }
  }

  private String storeStop() {
    if (!Replicas.exist(logs)) {
      return refusal + ". This coordinator has no data yet; start it again to join the successor";
    }
    try {
      if (isLost) {
        files.stopAsLost(refusal);
      } else {
        files.stop(refusal);
      }
    } catch (IOException failed) {
      LOG.error("The stop was not stored, so do not start this node again: {}", failed.toString());
    }
    return isLost ? files.withAdviceForLost(refusal) : files.withAdvice(refusal);
  }

  /**
   * Ends a start if {@link #store} has stored a stop.
   *
   * @throws IOException in this case; the message is for the operator
   */
  public void requireNoSuccessor() throws IOException {
    if (stopped.isDone()) {
      throw new IOException(stopped.join());
    }
  }
}

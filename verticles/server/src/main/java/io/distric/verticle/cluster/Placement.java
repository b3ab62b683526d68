package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import io.distric.verticle.link.LogSeat;
import io.distric.verticle.link.PeerStatus;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The coordinators on which a namespace should be, as the list of this node says. After the
 * deletion of the namespace, it keeps the last answer. Thread-safe; never blocks.
 */
public final class Placement {

  private final Supplier<NamespaceList> list;
  private final BooleanSupplier current;
  private volatile NamespaceInfo known;
  private volatile List<String> reached = List.of();
  private volatile boolean serves;
  private volatile Supplier<List<LogSeat>> seats = List::of;
  private volatile Standing standing = Standing.MEMBER;

  /** Whether this node is a member of the logs, as their leaders report it. */
  public enum Standing {
    /** It is a member of all logs, or is being added. */
    MEMBER,
    /**
     * The wanted coordinators have all data, so that this node should leave its clients to them.
     */
    LEAVING,
    /** It is leaving, and no log has it as a member. */
    RELEASED,
    /** A log has removed it, but it is still needed. It has to open its logs again, and to join. */
    EXCLUDED
  }

  /**
   * Follows a namespace.
   *
   * @param current returns whether this node has the latest list
   */
  public Placement(NamespaceInfo first, Supplier<NamespaceList> list, BooleanSupplier current) {
    this.known = first;
    this.list = list;
    this.current = current;
  }

  /** The entry of the namespace in the list. */
  public NamespaceInfo info() {
    list.get().withId(known.id()).ifPresent(listed -> known = listed);
    return known;
  }

  /**
   * The coordinators on which a creation or a move is complete; empty until then. Only the leader
   * of the log {@code catalog} reports them.
   */
  public List<String> reached() {
    return reached;
  }

  public Standing standing() {
    return standing;
  }

  /** Whether this node answers the clients of the namespace. It is not removed while it does. */
  public boolean serves() {
    return serves;
  }

  public void setServes(boolean answers) {
    serves = answers;
  }

  /** The part of this node in the logs of the namespace; empty until they are open. */
  public List<LogSeat> seats() {
    return seats.get();
  }

  void followSeats(Supplier<List<LogSeat>> source) {
    seats = source;
  }

  void setProgress(List<String> complete, Standing own) {
    reached = complete;
    standing = own;
  }

  /** The coordinators that should hold the namespace. */
  public List<String> wanted() {
    return info().coordinators();
  }

  /** Whether the answers are up to date. Call it before reading them. */
  public boolean isCurrent() {
    return current.getAsBoolean() && list.get().withId(known.id()).isPresent();
  }

  /**
   * Whether the logs of the namespace may be created. A node that applies old entries of the list
   * sees each namespace in the state of its creation, so that the list must be current.
   */
  boolean allowsCreation() {
    return isCurrent() && info().state() == NamespaceInfo.State.CREATING;
  }

  /**
   * Whether the holders that answer have all events that still exist: one of them has its whole
   * history, or no leaving holder is down. One that the cluster has removed counts as lost.
   *
   * @param node id of this node
   * @param peers the other holders that answer
   * @param coordinators the members of the cluster
   */
  public boolean reachesHistory(String node, List<PeerStatus> peers, List<String> coordinators) {
    List<PeerStatus> sources = peers.stream().filter(peer -> !peer.cluster().isEmpty()).toList();
    List<String> answering = sources.stream().map(PeerStatus::node).toList();
    return sources.stream().anyMatch(peer -> !peer.hosting().lacksHistory())
        || (coordinators.contains(node)
            && info().leaving().stream()
                .filter(old -> !old.equals(node) && coordinators.contains(old))
                .allMatch(answering::contains));
  }

  /**
   * Orders coordinators that are equally good leaders. Namespaces list their coordinators in
   * different orders, so that their leaders are on different nodes.
   */
  Comparator<String> order() {
    List<String> holders = info().holders();
    return Comparator.<String>comparingInt(holders::indexOf)
        .thenComparing(Comparator.naturalOrder());
  }
}

package io.distric.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * When a leader can last have had contact with each worker. A new leader counts leases from this
 * time, so that changes of the leader do not extend the lease of a silent worker. It must not count
 * from an earlier time: a worker runs exclusive tasks for a lease after its last contact with a
 * leader. Immutable; times are those of {@link System#nanoTime}.
 */
public final class WorkerContacts {

  /** Knows nothing: each worker can have contact with a leader at any time. */
  public static final WorkerContacts UNKNOWN = new WorkerContacts(Map.of(), 0, 0, 0, true);

  /**
   * Reports that are older say nothing about the present. A transfer of a leadership takes less
   * time, and the election of another leader takes more.
   */
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Map<String, Long> connectedAt;
  private final long updatedAt;

  /** When each partition last had a known leader. */
  private final long ledAt;

  /** When a coordinator that does not report its workers may last have led. */
  private final long blindAt;

  private final boolean blind;

  private WorkerContacts(
      Map<String, Long> connectedAt, long updatedAt, long ledAt, long blindAt, boolean blind) {
    this.connectedAt = connectedAt;
    this.updatedAt = updatedAt;
    this.ledAt = ledAt;
    this.blindAt = blindAt;
    this.blind = blind;
  }

  /**
   * Returns the contacts that follow these. Call it several times a second.
   *
   * @param lists names of the connected workers, for each coordinator that reports them
   * @param members all coordinators; empty: not known yet
   * @param leaders the leader of each partition; an empty text if none is known
   * @param leaseNanos older contacts are forgotten
   */
  public WorkerContacts next(
      Map<String, Set<String>> lists,
      Set<String> members,
      List<String> leaders,
      long leaseNanos,
      long nanos) {
    Map<String, Long> contacts = new HashMap<>(connectedAt);
    contacts.values().removeIf(at -> nanos - at > leaseNanos);
    lists.values().forEach(workers -> workers.forEach(worker -> contacts.put(worker, nanos)));
    boolean led = !leaders.contains("");
    boolean allReport = !members.isEmpty() && lists.keySet().containsAll(members);
    boolean silentLeader =
        leaders.stream().anyMatch(leader -> !leader.isEmpty() && !lists.containsKey(leader));
    boolean unknownLeader = !led && !allReport && (blind || nanos - ledAt > FRESH_NANOS);
    boolean nowBlind = silentLeader || unknownLeader;
    boolean gap = blind || nanos - updatedAt > FRESH_NANOS;
    return new WorkerContacts(
        contacts, nanos, led ? nanos : ledAt, nowBlind || gap ? nanos : blindAt, nowBlind);
  }

  /** Returns the latest time at which a leader can have had contact with a worker. */
  public long lastContact(String worker, long nanos) {
    if (blind || nanos - updatedAt > FRESH_NANOS) {
      return nanos;
    }
    long connected = connectedAt.getOrDefault(worker, blindAt);
    return connected - blindAt > 0 ? connected : blindAt;
  }
}

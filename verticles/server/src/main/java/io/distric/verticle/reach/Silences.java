package io.distric.verticle.reach;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides which coordinators answer on neither port, and whether this is unusual for them. A busy
 * machine has many short stalls, while a frozen or unplugged one falls silent without warning.
 *
 * <p>One thread calls {@link #update}, and any thread reads. Times are in nanoseconds.
 */
public final class Silences {

  /** How long a stall counts that has nearly reached the time-out. */
  static final Duration SHORT_STALL_MEMORY = Duration.ofMinutes(1);

  /** How long a stall counts that has reached the time-out. */
  static final Duration LONG_STALL_MEMORY = Duration.ofMinutes(10);

  /** The last known answer of a healthy coordinator can be half a second old. */
  private static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);

  /** A silence of this many time-outs is an outage, which says nothing about the load. */
  private static final int OUTAGE_TIMEOUTS = 3;

  private final long timeout;
  private final Map<String, Long> lastSilence = new HashMap<>();
  private final Map<String, Long> busyUntil = new HashMap<>();
  private long updatedAt;

  /** The end of the last stall of this process, during which it could not hear the others. */
  private long awakeSince;

  private volatile Set<String> overdue = Set.of();
  private volatile Set<String> silent = Set.of();
  private volatile Set<String> suddenlySilent = Set.of();

  /**
   * Creates an object for which no coordinator is silent. Its time-out is at least half of the
   * maximum, because an operator can raise only that setting to tolerate stalls.
   */
  public Silences(Duration electionTimeoutMin, Duration electionTimeoutMax, long now) {
    long configured = Math.max(electionTimeoutMin.toNanos(), electionTimeoutMax.toNanos() / 2);
    timeout = Math.max(configured, TIMEOUT_MIN.toNanos());
    updatedAt = now;
    awakeSince = now;
  }

  /** Whether a coordinator has not answered for 60 % of the time-out. */
  public boolean isOverdue(String node) {
    return overdue.contains(node);
  }

  /** The coordinators that have not answered for the time-out. */
  public Set<String> silent() {
    return silent;
  }

  /** Whether a coordinator has just become silent, and neither it nor this node seems busy. */
  public boolean isSudden(String node) {
    return suddenlySilent.contains(node);
  }

  /**
   * Notes the present state. Call it about ten times a second.
   *
   * @param unanswered time since the last answer of each other member, on any port
   * @param cold members whose stalls are expected, because they or this node are starting
   */
  void update(Map<String, Duration> unanswered, Set<String> cold, long now) {
    lastSilence.keySet().retainAll(unanswered.keySet());
    busyUntil.values().removeIf(until -> now - until >= 0);
    noteOwnStall(now);
    Set<String> late = new HashSet<>();
    Set<String> all = new HashSet<>();
    Set<String> sudden = new HashSet<>();
    unanswered.forEach(
        (node, time) -> {
          long silence = Math.min(time.toNanos(), now - awakeSince);
          Long before = lastSilence.put(node, silence);
          if (silence >= timeout * 3 / 5) {
            late.add(node);
          } else if (before != null && before > time.toNanos()) {
            // The member has answered. A backlog or an own stall also shortens the silence.
            noteStall(node, before, now);
          }
          if (silence >= timeout) {
            all.add(node);
            if (silence < 2 * timeout && !cold.contains(node) && !busyUntil.containsKey(node)) {
              sudden.add(node);
            }
          }
        });
    busyUntil.keySet().removeAll(cold);
    overdue = Set.copyOf(late);
    silent = Set.copyOf(all);
    suddenlySilent = Set.copyOf(sudden);
  }

  private void noteOwnStall(long now) {
    long gap = now - updatedAt;
    updatedAt = now;
    if (gap >= timeout / 2) {
      awakeSince = now;
      lastSilence.keySet().forEach(node -> markBusy(node, SHORT_STALL_MEMORY, now));
    }
  }

  private void noteStall(String node, long length, long now) {
    if (length >= timeout * 3 / 4 && length < OUTAGE_TIMEOUTS * timeout) {
      markBusy(node, length < timeout ? SHORT_STALL_MEMORY : LONG_STALL_MEMORY, now);
    }
  }

  private void markBusy(String node, Duration time, long now) {
    busyUntil.merge(node, now + time.toNanos(), (one, other) -> one - other > 0 ? one : other);
  }
}

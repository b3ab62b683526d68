package io.distric.verticle.execute;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Remembers attempts that have ended, so that a repeated assignment does not run them again. An
 * attempt is forgotten after one to two times {@code coordinate.leaseDuration}, or when too many
 * others have ended since. Confined to the worker's context.
 */
final class EndedAttempts {

  /** Maximum number of attempts in each map. One takes about 100 bytes. */
  static final int GENERATION_MAX = 1 << 15;

  private final long leaseNanos;
  private Map<UUID, Integer> newer = new HashMap<>();
  private Map<UUID, Integer> older = new HashMap<>();
  private long newerSince;

  EndedAttempts(long leaseNanos, long nanos) {
    this.leaseNanos = leaseNanos;
    this.newerSince = nanos;
  }

  void add(UUID task, int attempt, long nanos) {
    if (newer.size() >= GENERATION_MAX || nanos - newerSince > leaseNanos) {
      older = newer;
      newer = HashMap.newHashMap(older.size());
      newerSince = nanos;
    }
    newer.merge(task, attempt, Math::max);
  }

  /**
   * Keeps all attempts for another lease. A report that is not stored yet needs this, because the
   * next leader assigns its attempt again.
   */
  void extend(long nanos) {
    newerSince = nanos;
  }

  /** Forgets all attempts, because another cluster can assign the same numbers again. */
  void clear() {
    newer.clear();
    older.clear();
  }

  /** Whether this attempt or a later one of the task has ended. */
  boolean contains(UUID task, int attempt) {
    return newer.getOrDefault(task, -1) >= attempt || older.getOrDefault(task, -1) >= attempt;
  }
}

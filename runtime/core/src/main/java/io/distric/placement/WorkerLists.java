package io.distric.placement;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The workers that are connected to each coordinator. A leader can give tasks only to its own.
 * Immutable; times are those of {@link System#nanoTime}.
 */
public final class WorkerLists {

  /** Has no coordinators. */
  public static final WorkerLists EMPTY = new WorkerLists(Map.of(), Map.of());

  private final Map<String, Set<String>> connected;

  /** For each coordinator: since when a worker is connected to others, but not to it. */
  private final Map<String, Map<String, Long>> missingSince;

  private WorkerLists(
      Map<String, Set<String>> connected, Map<String, Map<String, Long>> missingSince) {
    this.connected = connected;
    this.missingSince = missingSince;
  }

  /**
   * Returns the lists that follow these.
   *
   * @param lists names of the workers, for each coordinator that reports them; must not change
   */
  public WorkerLists next(Map<String, Set<String>> lists, long nanos) {
    Set<String> all = new HashSet<>();
    lists.values().forEach(all::addAll);
    Map<String, Map<String, Long>> missing = new HashMap<>();
    lists.forEach(
        (coordinator, own) -> {
          Map<String, Long> before = missingSince.getOrDefault(coordinator, Map.of());
          Map<String, Long> since = new TreeMap<>();
          for (String worker : all) {
            if (!own.contains(worker)) {
              since.put(worker, before.getOrDefault(worker, nanos));
            }
          }
          missing.put(coordinator, since);
        });
    return new WorkerLists(Map.copyOf(lists), missing);
  }

  /**
   * Returns the sorted workers that other coordinators have, but one has not.
   *
   * @param since a worker counts only if it has been missing since this time
   */
  public List<String> missing(String coordinator, long since) {
    return missingSince.getOrDefault(coordinator, Map.of()).entrySet().stream()
        .filter(worker -> since - worker.getValue() >= 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the sorted workers that would get no tasks if a successor replaced a leader. The list
   * is empty if one of them does not report its workers.
   */
  public List<String> leftBehind(String leader, String successor) {
    Set<String> own = connected.getOrDefault(leader, Set.of());
    return missingSince.getOrDefault(successor, Map.of()).keySet().stream()
        .filter(own::contains)
        .toList();
  }

  /**
   * Whether a successor has all workers of a leader, and another one. So two coordinators never
   * pass a leadership back and forth.
   *
   * @param since the other worker counts only if the leader has missed it since this time
   */
  public boolean hasMore(String successor, String leader, long since) {
    Set<String> own = connected.getOrDefault(successor, Set.of());
    return leftBehind(leader, successor).isEmpty()
        && missing(leader, since).stream().anyMatch(own::contains);
  }
}

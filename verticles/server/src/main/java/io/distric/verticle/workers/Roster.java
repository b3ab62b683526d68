package io.distric.verticle.workers;

import io.distric.access.Revocations;
import io.distric.command.Command.SetValue;
import io.distric.verticle.workers.ConnectedWorkers.Presence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The connected and the absent workers of a namespace. The values of the cluster store them.
 *
 * @param workers by their names
 */
record Roster(SortedMap<String, KnownWorker> workers) {

  static final Duration ABSENCE_MAX = Duration.ofHours(24);
  static final int ABSENT_MAX = 1000;

  /** A worker that was lost so recently may only have lost its coordinator, which was stopping. */
  static final Duration EXPECTED_MAX = Duration.ofMinutes(10);

  private static final String PREFIX = "worker/";

  /** Workers choose their names and labels, so these limits leave room for other values. */
  private static final int STORED_MAX = 5000;

  private static final int WORKER_BYTES_MAX = 8 << 10;

  /** Limits the size of a log entry. The next one has the remaining changes. */
  private static final int CHANGES_MAX = 100;

  Roster {
    workers = Collections.unmodifiableSortedMap(new TreeMap<>(workers));
  }

  static Roster read(SortedMap<String, byte[]> values) {
    SortedMap<String, KnownWorker> workers = new TreeMap<>();
    values.tailMap(PREFIX).entrySet().stream()
        .takeWhile(it -> it.getKey().startsWith(PREFIX))
        .forEach(
            it ->
                workers.put(
                    it.getKey().substring(PREFIX.length()), KnownWorker.read(it.getValue())));
    return new Roster(workers);
  }

  /** Returns whether a name is that of an agent that is not revoked. Reads only its value. */
  static boolean hasAgent(Map<String, byte[]> values, String name, Revocations revoked) {
    byte[] stored = values.get(PREFIX + name);
    KnownWorker known = stored == null ? null : KnownWorker.read(stored);
    return known != null && known.isAgent() && !revoked.includes(name, known.certifiedAt());
  }

  /**
   * Returns the roster after the heartbeats at this node.
   *
   * @param hasWaited whether workers have had the time to connect. If not, those without a
   *     heartbeat stay as they are
   * @param now milliseconds since the epoch
   */
  Roster update(Map<String, Presence> heard, boolean hasWaited, long now) {
    NavigableMap<String, KnownWorker> next = new TreeMap<>(workers);
    if (hasWaited) {
      next.replaceAll((name, worker) -> worker.withLostAt(lostAt(name, now)));
    }
    heard.forEach(
        (name, it) ->
            next.merge(
                name,
                KnownWorker.of(it.hello(), it.takesTasks() ? 0 : lostAt(name, now)),
                (known, latest) -> known.isAgent() && !latest.isAgent() ? known : latest));
    removeReplaced(next, heard);
    next.values()
        .removeIf(
            it -> it.isAbsent() && !it.isAgent() && now - it.lostAt() >= ABSENCE_MAX.toMillis());
    next.entrySet().stream()
        .filter(it -> it.getValue().isAbsent() && !it.getValue().isAgent())
        .sorted(Comparator.comparingLong(it -> -it.getValue().lostAt()))
        .skip(ABSENT_MAX)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(next::remove);
    return new Roster(next);
  }

  /** Removes the revoked agents. Other agents stay, however long they are absent. */
  Roster without(Revocations revoked) {
    SortedMap<String, KnownWorker> next = new TreeMap<>(workers);
    next.entrySet()
        .removeIf(
            it ->
                it.getValue().isAgent()
                    && revoked.includes(it.getKey(), it.getValue().certifiedAt()));
    return new Roster(next);
  }

  private long lostAt(String name, long now) {
    KnownWorker known = workers.get(name);
    return known != null && known.isAbsent() ? known.lostAt() : now;
  }

  /**
   * A worker with a generated name has another one after a restart, but the same host and labels.
   */
  private static void removeReplaced(Map<String, KnownWorker> next, Map<String, Presence> heard) {
    Set<KnownWorker> connected =
        heard.values().stream()
            .filter(it -> it.takesTasks() && !it.hello().hostName().isEmpty())
            .map(it -> KnownWorker.of(it.hello(), 0))
            .collect(Collectors.toSet());
    next.values().removeIf(it -> it.isAbsent() && connected.contains(it.withLostAt(0)));
  }

  /** Returns whether a worker without a heartbeat at this node is likely to connect to it. */
  boolean expectsOthersThan(Set<String> heard, long now) {
    return workers.entrySet().stream()
        .filter(it -> !heard.contains(it.getKey()))
        .map(Map.Entry::getValue)
        .anyMatch(it -> !it.isAbsent() || now - it.lostAt() < EXPECTED_MAX.toMillis());
  }

  /** Returns the commands that bring this stored roster closer to another one. */
  List<SetValue> changesTo(Roster next) {
    List<SetValue> changes = new ArrayList<>();
    for (String name : workers.keySet()) {
      if (!next.workers.containsKey(name)) {
        changes.add(new SetValue(PREFIX + name, null, null));
      }
    }
    int room = STORED_MAX - workers.size();
    for (Map.Entry<String, KnownWorker> worker : next.workers.entrySet()) {
      String name = worker.getKey();
      KnownWorker stored = workers.get(name);
      if (!worker.getValue().equals(stored)) {
        byte[] value = worker.getValue().toBytes();
        if (name.length() + value.length <= WORKER_BYTES_MAX && (stored != null || room-- > 0)) {
          changes.add(new SetValue(PREFIX + name, value, null));
        }
      }
    }
    return changes.subList(0, Math.min(changes.size(), CHANGES_MAX));
  }
}

package io.distric.workflow.state.queue;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The positions of the tasks in the {@link ReadyQueue}, to find those that have waited longest. The
 * lanes cannot do this, because they sort by instance and client. No decision depends on it.
 * Confined to the apply thread.
 */
public final class ReadyPositions {

  /**
   * For each group, a sparse set of bits: its values have one bit for each of 64 positions. The
   * order of the groups can differ between replicas.
   */
  private final Map<Group, TreeMap<Long, Long>> groups = new LinkedHashMap<>();

  /**
   * Tasks to which the same limits apply.
   *
   * @param connection empty for tasks without one
   * @param needsKey whether they pass the {@link ClaimGate}
   */
  public record Group(String type, String connection, boolean needsKey) {
    static Group of(ReadyQueue.Place place) {
      return new Group(place.type(), place.lane().connection(), !place.needs().isEmpty());
    }
  }

  void add(ReadyQueue.Place place, long position) {
    groups
        .computeIfAbsent(Group.of(place), _ -> new TreeMap<>())
        .merge(position / Long.SIZE, bit(position), (old, bit) -> old | bit);
  }

  void remove(ReadyQueue.Place place, long position) {
    long others = ~bit(position);
    groups.computeIfPresent(
        Group.of(place),
        (_, words) -> {
          words.computeIfPresent(
              position / Long.SIZE, (_, bits) -> (bits & others) == 0 ? null : bits & others);
          return words.isEmpty() ? null : words;
        });
  }

  /** Returns the lowest position of each group that has tasks. */
  public Map<Group, Long> firstOfGroups() {
    Map<Group, Long> first = new LinkedHashMap<>();
    groups.forEach((group, words) -> first.put(group, first(words)));
    return Collections.unmodifiableMap(first);
  }

  /** Returns the lowest position; {@link Long#MAX_VALUE}: no task waits. */
  long first() {
    return groups.values().stream().mapToLong(ReadyPositions::first).min().orElse(Long.MAX_VALUE);
  }

  private static long first(NavigableMap<Long, Long> words) {
    Map.Entry<Long, Long> word = words.firstEntry();
    return word.getKey() * Long.SIZE + Long.numberOfTrailingZeros(word.getValue());
  }

  private static long bit(long position) {
    return 1L << (position % Long.SIZE);
  }
}

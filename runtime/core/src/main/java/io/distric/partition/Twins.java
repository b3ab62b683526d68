package io.distric.partition;

import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.SearchedState;
import io.distric.workflow.state.messages.UsedKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The instances of different partitions that have used the same key of {@code once}.
 *
 * @param keys the number of such keys
 * @param examples the instances of at most {@link #EXAMPLES_MAX} of these keys
 */
public record Twins(int keys, List<Group> examples) {

  public static final Twins NONE = new Twins(0, List.of());

  private static final int EXAMPLES_MAX = 10;

  /** The instances with one key. */
  public record Group(String workflow, SortedSet<UUID> instances) {}

  /**
   * Searches copies of all partitions. Blocks, and needs 16 bytes for each key.
   *
   * @param workflows the ids of the workflows with {@code once}
   */
  public static Twins find(List<PartitionMachine> machines, Set<String> workflows) {
    if (machines.size() < 2 || workflows.isEmpty()) {
      return NONE;
    }
    long now = machines.stream().mapToLong(it -> it.gauges().now()).max().orElseThrow();
    List<SearchedState> states = new ArrayList<>();
    try {
      machines.forEach(it -> states.add(it.searched()));
      return among(
          states.stream()
              .<Supplier<Stream<UsedKey>>>map(it -> () -> it.uses(workflows, now))
              .toList());
    } finally {
      states.forEach(SearchedState::close);
    }
  }

  private static Twins among(List<Supplier<Stream<UsedKey>>> partitions) {
    long[] all =
        partitions.stream()
            .flatMapToLong(keys -> distinct(keys.get().mapToLong(Twins::hash).sorted().toArray()))
            .sorted()
            .toArray();
    long[] repeated =
        IntStream.range(1, all.length)
            .filter(i -> all[i] == all[i - 1])
            .mapToLong(i -> all[i])
            .toArray();
    long[] shared = distinct(repeated).toArray();
    if (shared.length == 0) {
      return NONE;
    }
    long lastExample = shared[Math.min(shared.length, EXAMPLES_MAX) - 1];
    Map<Long, Group> groups = new TreeMap<>();
    partitions.stream()
        .flatMap(Supplier::get)
        .forEach(
            used -> {
              long hash = hash(used);
              if (hash <= lastExample && Arrays.binarySearch(shared, hash) >= 0) {
                groups
                    .computeIfAbsent(hash, _ -> new Group(used.workflow(), new TreeSet<>()))
                    .instances
                    .add(used.instance());
              }
            });
    return new Twins(shared.length, List.copyOf(groups.values()));
  }

  /** {@link LongStream#distinct} would box each value. */
  private static LongStream distinct(long[] sorted) {
    return IntStream.range(0, sorted.length)
        .filter(i -> i == 0 || sorted[i] != sorted[i - 1])
        .mapToLong(i -> sorted[i]);
  }

  private static long hash(UsedKey used) {
    return Mix.mix(Mix.mix(0, used.workflow()), used.key());
  }
}

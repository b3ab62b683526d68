package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import io.distric.verticle.reach.Zones;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses coordinators so that the namespaces and their leaders are distributed evenly.
 *
 * @param others the namespaces that are placed already
 * @param partitions the number of partitions of {@code default}
 */
record NamespaceSpread(List<NamespaceInfo> others, Zones zones, int partitions) {

  private static final int COORDINATORS = 3;

  NamespaceSpread {
    others = List.copyOf(others);
  }

  /**
   * Returns up to three of the candidates. It prefers those with room, then different zones, then
   * the zones for leaders, and then those with the fewest partitions.
   */
  List<String> choose(List<String> candidates, int memoryPercent) {
    List<String> left = new ArrayList<>(candidates);
    List<String> chosen = new ArrayList<>();
    List<String> usedZones = new ArrayList<>();
    Comparator<String> bestFirst =
        Comparator.comparing((String node) -> !hasRoom(node, memoryPercent))
            .thenComparingInt(node -> Collections.frequency(usedZones, zones.of(node)))
            .thenComparing(zones.bestFirst())
            .thenComparingInt(
                node -> heldBy(node).mapToInt(it -> it.partitionsIn(partitions)).sum())
            .thenComparing(Comparator.naturalOrder());
    while (chosen.size() < COORDINATORS && !left.isEmpty()) {
      String next = Collections.min(left, bestFirst);
      left.remove(next);
      chosen.add(next);
      usedZones.add(zones.of(next));
    }
    return List.copyOf(chosen);
  }

  /** Adds those of some further candidates that have room, until there are three coordinators. */
  List<String> fill(List<String> chosen, List<String> further, int memoryPercent) {
    Stream<String> fitting =
        choose(further, memoryPercent).stream().filter(node -> hasRoom(node, memoryPercent));
    return Stream.concat(chosen.stream(), fitting).limit(COORDINATORS).toList();
  }

  private boolean hasRoom(String node, int percent) {
    return memoryPercent(node) + percent <= NamespaceList.MEMORY_PERCENT_MAX
        && heldBy(node).count() < NamespaceList.OF_NODE_MAX;
  }

  /** Returns the part of the memory of a node that the namespaces have. */
  int memoryPercent(String node) {
    return heldBy(node).mapToInt(NamespaceInfo::memoryPercent).sum();
  }

  private Stream<NamespaceInfo> heldBy(String node) {
    return others.stream().filter(namespace -> namespace.holders().contains(node));
  }

  /**
   * Returns the order in which a namespace lists its coordinators. It decides which of them leads
   * which log, see {@link Placement#order}, so that it differs from the orders of other namespaces.
   */
  List<String> order(List<String> nodes) {
    List<String> rotated = new ArrayList<>(new TreeSet<>(nodes));
    List<String> best = List.copyOf(rotated);
    for (int i = 1; i < rotated.size(); i++) {
      Collections.rotate(rotated, -1);
      if (equalPositions(rotated) < equalPositions(best)) {
        best = List.copyOf(rotated);
      }
    }
    return best;
  }

  private long equalPositions(List<String> order) {
    return others.stream()
        .map(NamespaceInfo::coordinators)
        .flatMap(other -> order.stream().filter(it -> other.indexOf(it) == order.indexOf(it)))
        .count();
  }
}

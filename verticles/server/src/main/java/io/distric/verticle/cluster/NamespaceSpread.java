package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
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
 */
record NamespaceSpread(List<NamespaceInfo> others) {

  private static final int COORDINATORS = 3;

  NamespaceSpread {
    others = List.copyOf(others);
  }

  /** Returns up to three of the candidates: those with enough memory and the fewest namespaces. */
  List<String> choose(List<String> candidates, int memoryPercent) {
    return candidates.stream()
        .sorted(
            Comparator.comparing((String node) -> !hasMemory(node, memoryPercent))
                .thenComparingLong(node -> heldBy(node).count())
                .thenComparing(Comparator.naturalOrder()))
        .limit(COORDINATORS)
        .toList();
  }

  /** Adds those of some further candidates that have room, until there are three coordinators. */
  List<String> fill(List<String> chosen, List<String> further, int memoryPercent) {
    Stream<String> fitting =
        choose(further, memoryPercent).stream()
            .filter(node -> hasMemory(node, memoryPercent))
            .filter(node -> heldBy(node).count() < NamespaceList.OF_NODE_MAX);
    return Stream.concat(chosen.stream(), fitting).limit(COORDINATORS).toList();
  }

  private boolean hasMemory(String node, int percent) {
    return memoryPercent(node) + percent <= NamespaceList.MEMORY_PERCENT_MAX;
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

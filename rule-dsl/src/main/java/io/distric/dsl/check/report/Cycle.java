package io.distric.dsl.check.report;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds a cycle in a directed graph, by depth-first search. */
public final class Cycle {

  private Cycle() {}

  /**
   * Returns the nodes of one cycle, or an empty list if the graph has no cycle.
   *
   * @param edges for each node, the nodes to which its edges lead
   */
  public static List<String> find(Map<String, Set<String>> edges) {
    Set<String> visited = new HashSet<>();
    LinkedHashSet<String> path = new LinkedHashSet<>();
    // An iterator for each node in the path, and below them one over all nodes to start from.
    Deque<Iterator<String>> open = new ArrayDeque<>(List.of(edges.keySet().iterator()));
    while (!open.isEmpty()) {
      if (!open.element().hasNext()) {
        open.remove();
        if (!path.isEmpty()) {
          path.removeLast();
        }
        continue;
      }
      String node = open.element().next();
      if (path.contains(node)) {
        return path.stream().dropWhile(other -> !other.equals(node)).toList();
      }
      if (visited.add(node)) {
        path.add(node);
        open.push(edges.getOrDefault(node, Set.of()).iterator());
      }
    }
    return List.of();
  }

  /** Shows a cycle in a message: {@code a -> b -> a}. */
  public static String shown(List<String> cycle) {
    return String.join(" -> ", cycle) + " -> " + cycle.getFirst();
  }
}

package io.distric.placement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Workers, divided by their task types. Each list keeps the order of the workers.
 *
 * @param competing groups of at least two workers. Workers with a common type are in the same group
 * @param others workers that have no type in common with another worker
 */
record WorkerGroups(List<List<WorkerLoad>> competing, List<WorkerLoad> others) {

  /** Maximum number of values that the rounds after the first one add to a log entry. */
  private static final int VALUES_MAX = 16_384;

  /** Values of a reservation besides its types: the worker, the session, and two numbers. */
  private static final int FIXED_VALUES = 4;

  /** With this many rounds, the first one has a single task. */
  private static final int ROUNDS_MAX = 13;

  static WorkerGroups of(List<WorkerLoad> loads) {
    int[] links = links(loads);
    Map<Integer, List<WorkerLoad>> groups = new LinkedHashMap<>();
    for (int i = 0; i < links.length; i++) {
      groups.computeIfAbsent(root(links, i), any -> new ArrayList<>()).add(loads.get(i));
    }
    List<List<WorkerLoad>> competing = new ArrayList<>();
    List<WorkerLoad> others = new ArrayList<>();
    for (List<WorkerLoad> group : groups.values()) {
      if (group.size() > 1) {
        competing.add(group);
      } else {
        others.addAll(group);
      }
    }
    return new WorkerGroups(competing, others);
  }

  /** Returns the number of rounds that fit into a log entry. Each repeats the workers' types. */
  int roundsMax() {
    int values = 1;
    for (List<WorkerLoad> group : competing) {
      for (WorkerLoad load : group) {
        values += FIXED_VALUES + load.types().size();
      }
    }
    return Math.min(ROUNDS_MAX, 1 + VALUES_MAX / values);
  }

  /** Links each worker to an earlier one of its group, and the first one of a group to itself. */
  private static int[] links(List<WorkerLoad> loads) {
    int[] links = new int[loads.size()];
    Map<String, Integer> firstWithType = new HashMap<>();
    for (int i = 0; i < links.length; i++) {
      links[i] = i;
      List<String> types = loads.get(i).types();
      if (i > 0 && !types.isEmpty() && types.equals(loads.get(i - 1).types())) {
        links[i] = root(links, i - 1);
        continue;
      }
      for (String type : types) {
        Integer first = firstWithType.putIfAbsent(type, i);
        if (first != null) {
          int own = root(links, i);
          int other = root(links, first);
          links[Math.max(own, other)] = Math.min(own, other);
        }
      }
    }
    return links;
  }

  private static int root(int[] links, int worker) {
    int at = worker;
    while (links[at] != at) {
      at = links[at];
    }
    return at;
  }
}

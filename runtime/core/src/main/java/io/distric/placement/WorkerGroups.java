package io.distric.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Workers, divided by their task types. Each list keeps the order of the workers.
 *
 * @param competing groups of at least two workers. Workers with a common type are in the same group
 * @param others workers that have no type in common with another worker
 */
record WorkerGroups(List<List<WorkerLoad>> competing, List<WorkerLoad> others) {

  static WorkerGroups of(List<WorkerLoad> loads) {
    List<List<WorkerLoad>> competing = new ArrayList<>();
    List<WorkerLoad> others = new ArrayList<>(loads);
    for (Set<String> types : typesOfGroups(loads)) {
      List<WorkerLoad> group = others.stream().filter(load -> belongs(load, types)).toList();
      if (group.size() > 1) {
        competing.add(group);
        others.removeIf(load -> belongs(load, types));
      }
    }
    return new WorkerGroups(competing, others);
  }

  private static List<Set<String>> typesOfGroups(List<WorkerLoad> loads) {
    List<Set<String>> groups = new ArrayList<>();
    for (WorkerLoad load : loads) {
      if (groups.stream().anyMatch(types -> types.containsAll(load.types()))) {
        continue;
      }
      Set<String> joined = new HashSet<>(load.types());
      for (Iterator<Set<String>> each = groups.iterator(); each.hasNext(); ) {
        Set<String> types = each.next();
        if (!Collections.disjoint(types, load.types())) {
          joined.addAll(types);
          each.remove();
        }
      }
      groups.add(joined);
    }
    return groups;
  }

  private static boolean belongs(WorkerLoad load, Set<String> types) {
    return !load.types().isEmpty() && types.contains(load.types().getFirst());
  }
}

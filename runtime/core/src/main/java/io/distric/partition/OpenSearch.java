package io.distric.partition;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.TaskDemand;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/** Searches the open instances of a partition in steps, so that log entries are not delayed. */
final class OpenSearch {

  /** Number of open instances that a search reads while it holds the lock of a partition. */
  private static final int SEARCH_STEP = 1024;

  /** The same number if instances are on disk. All of a step are in the heap at once. */
  private static final int DISK_STEP = 32;

  private OpenSearch() {}

  static List<InstanceRecord> find(
      PartitionMachine machine, InstanceFilter filter, UUID before, int limit) {
    List<InstanceRecord> found = new ArrayList<>();
    UUID reached = before;
    int stepMax = stepSize(machine);
    for (int step = Math.min(limit, stepMax); found.size() < limit; step = stepMax) {
      reached = filter.search() == null ? reached : skipUnfit(machine, filter, reached);
      List<InstanceRecord> candidates = candidates(machine, filter, reached, step);
      candidates.stream().filter(filter::matches).limit(limit - found.size()).forEach(found::add);
      if (candidates.size() < step) {
        break;
      }
      reached = candidates.getLast().id();
    }
    return found;
  }

  private static UUID skipUnfit(PartitionMachine machine, InstanceFilter filter, UUID before) {
    UUID reached = before;
    while (true) {
      UUID from = reached;
      reached = machine.read(lists -> lists.skipUnfit(filter, from, stepSize(machine)));
      if (reached.equals(from)) {
        return reached;
      }
    }
  }

  private static List<InstanceRecord> candidates(
      PartitionMachine machine, InstanceFilter filter, UUID before, int limit) {
    return machine
        .read(lists -> lists.candidates(filter, before, limit))
        .map(InstanceRecord::listed)
        .toList();
  }

  static void addTrouble(
      PartitionMachine machine,
      Predicate<TaskDemand> unserved,
      boolean nested,
      UUID before,
      int limit,
      Set<UUID> found) {
    List<List<UUID>> step = List.of(List.of(before));
    for (int left = limit; left > 0 && !step.isEmpty(); left -= step.size()) {
      UUID reached = step.getLast().getFirst();
      int size = Math.min(left, stepSize(machine));
      step = machine.read(lists -> lists.troubled(unserved, nested, reached, size));
      step.forEach(found::addAll);
    }
  }

  private static int stepSize(PartitionMachine machine) {
    return machine.readsDisk() ? DISK_STEP : SEARCH_STEP;
  }
}

package io.distric.placement;

import io.distric.task.api.PlacementStrategy;
import java.util.List;

/**
 * Distributes tasks so that all workers reach the same load level, such as the same share of slots
 * in use.
 *
 * @param tasks defines the levels from 0 to {@link #LEVEL_MAX}
 */
record LoadLeveling(String name, TasksForLevel tasks) implements PlacementStrategy {

  static final int LEVEL_MAX = 1 << 20;

  /**
   * How many tasks the worker must get to reach a load level. May be negative or more than its free
   * slots; the caller limits it.
   */
  @FunctionalInterface
  interface TasksForLevel {
    long of(Worker worker, long level);
  }

  /** Finds the highest level that all workers can reach, and raises some to the next one. */
  @Override
  public int[] distribute(List<Worker> workers, int wanted, long turn) {
    long low = 0;
    long high = LEVEL_MAX;
    while (low < high) {
      long level = (low + high + 1) >>> 1;
      if (total(workers, level) <= wanted) {
        low = level;
      } else {
        high = level - 1;
      }
    }
    int[] slots = new int[workers.size()];
    int remaining = wanted;
    for (int i = 0; i < slots.length; i++) {
      slots[i] = Math.min(remaining, slots(workers.get(i), low));
      remaining -= slots[i];
    }
    // The rest is too small for the next level. The turn decides which workers reach it.
    for (int i = 0; i < slots.length && remaining > 0; i++) {
      int at = (int) Long.remainderUnsigned(turn + i, slots.length);
      int more = Math.min(remaining, slots(workers.get(at), low + 1) - slots[at]);
      slots[at] += more;
      remaining -= more;
    }
    return slots;
  }

  private long total(List<Worker> workers, long level) {
    long total = 0;
    for (Worker worker : workers) {
      total += slots(worker, level);
    }
    return total;
  }

  private int slots(Worker worker, long level) {
    return Math.clamp(tasks.of(worker, level), 0, worker.free());
  }
}

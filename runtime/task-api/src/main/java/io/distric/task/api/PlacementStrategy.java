package io.distric.task.api;

import java.util.List;
import java.util.Map;

/**
 * Chooses the workers on which tasks run. Found by {@link java.util.ServiceLoader}, and used if
 * {@code coordinate.placement} contains its {@link #name}. There is one instance for each partition
 * of a coordinator, and one thread at a time calls it.
 */
public interface PlacementStrategy {

  /** Returns the name for {@code coordinate.placement}, such as {@code cheapest-first}. */
  String name();

  /**
   * Distributes tasks among workers.
   *
   * <p>Called on an event loop several hundred times a second, and must therefore return within
   * microseconds. If the result is invalid, or after an exception, the node logs this and uses
   * {@code least-loaded} instead.
   *
   * <p>The node does not know in advance how many tasks will start. It distributes an upper
   * estimate in several calls, and uses the results of the first calls first.
   *
   * @param workers the workers that can run the tasks, in an order that does not change between
   *     calls
   * @param tasks number of tasks
   * @param turn grows with the number of tasks that these workers have got; use it to give single
   *     tasks to a different worker each time
   * @return for each worker, in the same order, the number of tasks that it gets: from 0 to {@link
   *     Worker#free}, in total at most {@code tasks}, and at least 1 if a worker has a free slot
   */
  int[] distribute(List<Worker> workers, int tasks, long turn);

  /**
   * A worker.
   *
   * @param id name of the worker
   * @param labels labels of the worker, including its {@code zone}
   * @param slots number of tasks that it can run at the same time
   * @param used number of slots that are in use or reserved
   */
  record Worker(String id, Map<String, String> labels, int slots, int used) {

    /** Copies the map. */
    public Worker {
      labels = Map.copyOf(labels);
    }

    /** Returns the number of free slots. */
    public int free() {
      return Math.max(0, slots - used);
    }
  }
}

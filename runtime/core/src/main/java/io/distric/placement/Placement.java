package io.distric.placement;

import io.distric.command.Entry;
import io.distric.task.api.PlacementStrategy;
import io.distric.task.api.PlacementStrategy.Worker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a placement strategy distribute tasks among workers, and checks its result. If the strategy
 * has a fault, uses {@link StandardStrategies#LEAST_LOADED} instead. Confined to its owner's
 * context.
 */
final class Placement {

  private static final Logger LOG = LoggerFactory.getLogger(Placement.class);

  private final PlacementStrategy strategy;
  private boolean faultLogged;

  Placement(PlacementStrategy strategy) {
    this.strategy = strategy;
  }

  /** Returns a reservation for each worker that gets a task. {@code turn} is for the strategy. */
  List<Entry.SlotReservation> reservations(List<WorkerLoad> loads, int tasks, long turn) {
    int[] slots = distribute(loads.stream().map(WorkerLoad::worker).toList(), tasks, turn);
    List<Entry.SlotReservation> reservations = new ArrayList<>(slots.length);
    for (int i = 0; i < slots.length; i++) {
      if (slots[i] > 0) {
        reservations.add(loads.get(i).reservation(slots[i]));
      }
    }
    return reservations;
  }

  private int[] distribute(List<Worker> workers, int tasks, long turn) {
    String fault;
    try {
      int[] slots = strategy.distribute(workers, tasks, turn);
      fault = fault(slots, workers, tasks);
      if (fault.isEmpty()) {
        return slots;
      }
    } catch (RuntimeException | LinkageError e) {
      fault = e.toString();
    }
    if (!faultLogged) {
      faultLogged = true;
      LOG.error(
          "Placement strategy '{}' failed: {}. Correct its plugin. Whenever the strategy fails, the"
              + " node uses '{}' instead",
          strategy.name(),
          fault,
          StandardStrategies.LEAST_LOADED.name());
    }
    return StandardStrategies.LEAST_LOADED.distribute(workers, tasks, turn);
  }

  private static String fault(int[] slots, List<Worker> workers, int tasks) {
    if (slots.length != workers.size()) {
      return "it returned %d numbers for %d workers".formatted(slots.length, workers.size());
    }
    for (int i = 0; i < slots.length; i++) {
      if (slots[i] < 0 || slots[i] > workers.get(i).free()) {
        return "it gave %d tasks to worker '%s', which has %d free slots"
            .formatted(slots[i], workers.get(i).id(), workers.get(i).free());
      }
    }
    long total = Arrays.stream(slots).asLongStream().sum();
    if (total == 0 && tasks > 0 && workers.stream().anyMatch(worker -> worker.free() > 0)) {
      return "it gave no worker a task, although there are free slots";
    }
    return total > tasks
        ? "it gave the workers %d tasks, but there are only %d".formatted(total, tasks)
        : "";
  }
}

package io.distric.placement;

import io.distric.command.Entry;
import io.distric.task.api.PlacementStrategy;
import io.distric.task.api.PlacementStrategy.Worker;
import java.util.ArrayList;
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

  /** The first round has a task for this many workers, because each round looks at all of them. */
  private static final int WORKERS_PER_FIRST_TASK = 4;

  private final PlacementStrategy strategy;
  private boolean faultLogged;

  Placement(PlacementStrategy strategy) {
    this.strategy = strategy;
  }

  /**
   * Returns a reservation for each worker that gets a task.
   *
   * @param inFlight number of entries with reservations whose tasks have not started yet
   */
  List<Entry.SlotReservation> reservations(List<WorkerLoad> loads, int tasks, int inFlight) {
    return round(new ArrayList<>(loads), tasks, inFlight);
  }

  /**
   * Returns reservations for a number of tasks that can be far too high. The engine fills them in
   * their order. So the strategy distributes a few tasks first, and each further round doubles the
   * total. However many tasks start, only those of the last round are not spread as it has decided.
   */
  List<Entry.SlotReservation> inRounds(
      List<WorkerLoad> loads, int tasksMax, int roundsMax, int inFlight) {
    List<WorkerLoad> growing = new ArrayList<>(loads);
    List<Entry.SlotReservation> reservations = new ArrayList<>();
    int distributed = 0;
    int firstMin = Math.min(tasksMax, Math.ceilDiv(loads.size(), WORKERS_PER_FIRST_TASK));
    int firstShare = Math.min(Integer.highestOneBit(tasksMax / firstMin), 1 << (roundsMax - 1));
    for (int share = firstShare; share > 0; share /= 2) {
      if (!reservations.addAll(round(growing, tasksMax / share - distributed, inFlight))) {
        break;
      }
      distributed = tasksMax / share;
    }
    return reservations;
  }

  /** Distributes tasks, and adds them to the loads in the list. */
  private List<Entry.SlotReservation> round(List<WorkerLoad> loads, int tasks, int inFlight) {
    // Many entries start no task. If they counted, every single task could get the same turn.
    long turn = inFlight;
    Worker[] workers = new Worker[loads.size()];
    for (int i = 0; i < workers.length; i++) {
      turn += loads.get(i).started();
      workers[i] = loads.get(i).worker();
    }
    int[] slots = distribute(List.of(workers), tasks, turn);
    // The strategy of a plugin can prefer the first workers, so their order is kept.
    long first = strategy instanceof LoadLeveling ? turn : 0;
    List<Entry.SlotReservation> reservations = new ArrayList<>();
    for (int i = 0; i < slots.length; i++) {
      int at = Math.floorMod(first + i, slots.length);
      if (slots[at] > 0) {
        reservations.add(loads.get(at).reservation(slots[at]));
        loads.set(at, loads.get(at).plus(slots[at]));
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
    long total = 0;
    for (int i = 0; i < slots.length; i++) {
      total += slots[i];
      if (slots[i] < 0 || slots[i] > workers.get(i).free()) {
        return "it gave %d tasks to worker '%s', which has %d free slots"
            .formatted(slots[i], workers.get(i).id(), workers.get(i).free());
      }
    }

    if (total == 0 && tasks > 0 && workers.stream().anyMatch(worker -> worker.free() > 0)) {
      return "it gave no worker a task, although there are free slots";
    }
    return total > tasks
        ? "it gave the workers %d tasks, but there are only %d".formatted(total, tasks)
        : "";
  }
}

package io.distric.placement;

import io.distric.command.Entry;
import io.distric.task.api.PlacementStrategy;
import java.util.List;

/**
 * The free slots of a worker, as input of a placement strategy.
 *
 * @param worker the worker, as placement strategies see it
 * @param session id of the worker session, which changes when the worker restarts
 * @param types task types, or keys of demands, for which the slots can be used
 * @param started number of attempts that the session has got
 */
record WorkerLoad(
    PlacementStrategy.Worker worker, String session, List<String> types, long started) {

  WorkerLoad {
    types = List.copyOf(types);
  }

  /** Reserves some of the slots. */
  Entry.SlotReservation reservation(int slots) {
    return new Entry.SlotReservation(worker.id(), session, types, slots);
  }

  /** Returns the load with further slots in use. */
  WorkerLoad plus(int slots) {
    PlacementStrategy.Worker busier =
        new PlacementStrategy.Worker(
            worker.id(), worker.labels(), worker.slots(), worker.used() + slots);
    return new WorkerLoad(busier, session, types, started + slots);
  }
}

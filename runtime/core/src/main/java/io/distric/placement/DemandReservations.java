package io.distric.placement;

import io.distric.api.TaskDemand;
import io.distric.command.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reserves worker slots for tasks with a {@link TaskDemand}, which not every worker meets. */
final class DemandReservations {

  /**
   * Maximum number of demands for which a log entry reserves slots. The next entries serve the
   * others.
   */
  private static final int DEMANDS_MAX = 64;

  /** How long a retry waits for a worker other than the one on which the last attempt failed. */
  private static final long OTHERS_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Map<String, WorkerSession> sessions;
  private final WorkerIndex index;
  private final Placement placement;

  /** Since when all other workers have been busy, by demand, in nanoseconds. */
  private final Map<TaskDemand, Long> othersBusySince = new HashMap<>();

  private long nanos;

  DemandReservations(Map<String, WorkerSession> sessions, WorkerIndex index, Placement placement) {
    this.index = index;
    this.sessions = sessions;
    this.placement = placement;
  }

  /** Sets the current time. Call it several times a second. */
  void update(long now) {
    nanos = now;
  }

  /** Returns whether a worker has a free slot for one of these demands. */
  boolean canServe(Collection<TaskDemand> demands) {
    return demands.stream().anyMatch(demand -> !candidates(demand).isEmpty());
  }

  /**
   * Reserves slots.
   *
   * @param demands number of waiting tasks for each demand; the first demands get slots first
   * @param slots maximum number of slots
   * @param shared whether tasks that run on every worker wait too. They can then use the last slots
   *     of a worker, so that the priority decides which task gets them
   * @param inFlight see {@link Placement#reservations}
   */
  List<Entry.SlotReservation> reserve(
      SequencedMap<TaskDemand, Integer> demands, int slots, boolean shared, int inFlight) {
    othersBusySince.keySet().retainAll(demands.keySet());
    List<Entry.SlotReservation> reservations = new ArrayList<>();
    int left = slots;
    int served = 0;
    for (Map.Entry<TaskDemand, Integer> waiting : demands.entrySet()) {
      if (left == 0 || served == DEMANDS_MAX) {
        break;
      }
      TaskDemand demand = waiting.getKey();
      List<WorkerLoad> candidates = loads(demand);
      if (candidates.isEmpty()) {
        continue;
      }
      served++;
      othersBusySince.remove(demand);
      int tasks = Math.min(waiting.getValue(), left);
      List<Entry.SlotReservation> chosen =
          demand.affinity() && candidates.size() <= left
              ? everyWorker(candidates, tasks, left / candidates.size())
              : placement.reservations(candidates, tasks, inFlight);
      for (Entry.SlotReservation reservation : chosen) {
        WorkerSession session = Objects.requireNonNull(sessions.get(reservation.session()));
        List<String> types = index.undisputed(session.typesWithRoom(reservation.slots()));
        session.reserve(reservation);
        left -= reservation.slots();
        if (shared && session.room(demand.type()) == 0) {
          // These are the last slots of the worker, so all types can use them.
          session.release(reservation);
          Entry.SlotReservation forAll = withTypes(reservation, types);
          session.reserve(forAll);
          reservations.add(forAll);
        } else {
          reservations.add(reservation);
        }
      }
    }
    return reservations;
  }

  /**
   * Reserves slots on each worker, because only the engine knows the affinities of the tasks, and
   * so the workers that they prefer.
   */
  private static List<Entry.SlotReservation> everyWorker(
      List<WorkerLoad> workers, int tasks, int slotsMax) {
    return workers.stream()
        .map(load -> load.reservation(Math.min(load.worker().free(), Math.min(tasks, slotsMax))))
        .toList();
  }

  private static Entry.SlotReservation withTypes(
      Entry.SlotReservation reservation, List<String> types) {
    List<String> all = new ArrayList<>(reservation.types());
    all.addAll(types);
    return new Entry.SlotReservation(
        reservation.worker(), reservation.session(), List.copyOf(all), reservation.slots());
  }

  private List<WorkerLoad> loads(TaskDemand demand) {
    List<WorkerLoad> loads = new ArrayList<>();
    List<String> types = List.of(demand.key());
    for (WorkerSession session : candidates(demand)) {
      int free = Math.min(session.capacity, session.room(demand));
      loads.add(session.load(free, types));
    }
    return loads;
  }

  /**
   * Returns workers with a free slot: the preferred ones if there are any. The worker on which the
   * last attempt failed is only used if no other one runs the type, or if all others have been busy
   * for a second.
   */
  private List<WorkerSession> candidates(TaskDemand demand) {
    List<WorkerSession> able = able(demand);
    List<WorkerSession> others =
        able.stream()
            .filter(session -> !session.worker.equals(demand.failedOn()))
            .filter(session -> !session.avoids(demand.type()))
            .toList();
    List<WorkerSession> free = free(others.isEmpty() ? able : others, demand);
    if (free.isEmpty() && !others.isEmpty() && othersAreBusy(demand)) {
      free = free(able, demand).stream().filter(session -> !session.avoids(demand.type())).toList();
    }
    List<WorkerSession> preferred =
        free.stream().filter(session -> demand.prefers(session.labels)).toList();
    return preferred.isEmpty() ? free : preferred;
  }

  /**
   * Returns the workers that meet a demand. A task waits for busy workers that accept its
   * parameters or can isolate it, because its result and its protection must not depend on the
   * load.
   */
  private List<WorkerSession> able(TaskDemand demand) {
    List<WorkerSession> able =
        index.candidates(demand).stream().filter(session -> session.meets(demand)).toList();
    able = demand.parameters() == null ? able : ifAny(able, session -> session.accepts(demand));
    return demand.isolated() ? ifAny(able, session -> session.type(demand.type()).isolates) : able;
  }

  /** Returns the workers that pass a test, or all if none does. */
  private static List<WorkerSession> ifAny(List<WorkerSession> all, Predicate<WorkerSession> test) {
    List<WorkerSession> passing = all.stream().filter(test).toList();
    return passing.isEmpty() ? all : passing;
  }

  private static List<WorkerSession> free(List<WorkerSession> workers, TaskDemand demand) {
    return workers.stream().filter(session -> session.room(demand) > 0).toList();
  }

  private boolean othersAreBusy(TaskDemand demand) {
    return !demand.failedOn().isEmpty()
        && nanos - othersBusySince.computeIfAbsent(demand, any -> nanos) >= OTHERS_NANOS;
  }
}

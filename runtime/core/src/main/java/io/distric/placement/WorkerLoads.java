package io.distric.placement;

import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.WorkerHello.Slots;
import io.distric.task.api.PlacementStrategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The slots of all workers, as the leader of a partition knows them. A slot is reserved when an
 * entry is prepared, used when its task starts, and free when the attempt is reported. A worker
 * returns a task if it has no free slot for it.
 *
 * <p>Each task type has its own slots, so that tasks which wait for a slow server do not block
 * others. Confined to the context of its owner.
 */
public final class WorkerLoads {

  /** Maximum number of slots that a log entry reserves. Further tasks start with the next entry. */
  private static final int SLOTS_MAX = 4096;

  private final Placement placement;
  private final Map<String, WorkerSession> sessions = new LinkedHashMap<>();
  private final FailureWatch failures = new FailureWatch(sessions.values());
  private final WorkerIndex index = new WorkerIndex(sessions.values());
  private final DemandReservations special;
  private final Map<UUID, Running> running = new HashMap<>();
  private final UnreachableHosts unreachable = new UnreachableHosts();
  private final HiddenTypes hidden = new HiddenTypes();
  private SilentWorkers silent = SilentWorkers.NONE;

  /** Number of entries whose reservations were not released yet. */
  private int inFlight;

  /** Creates an instance without workers. */
  public WorkerLoads(PlacementStrategy strategy) {
    this.placement = new Placement(strategy);
    this.special = new DemandReservations(sessions, index, placement);
  }

  private record Running(
      int attempt, String session, String type, boolean isolated, TaskReferences references) {}

  /**
   * Updates the slots of a session.
   *
   * @param capacity usual number of slots for each task type
   * @param offered the slots of each type, which can differ from this number
   * @return whether a task type got free slots that had none before
   */
  public boolean offer(
      String worker,
      String session,
      int capacity,
      Map<String, String> labels,
      List<Slots> offered) {
    WorkerSession known = sessions.computeIfAbsent(session, name -> open(worker, name));
    known.silent = silent.contains(worker);
    known.capacity = capacity;
    index.setLabels(known, labels);
    boolean more = known.failed;
    known.failed = false;
    for (Slots slots : offered) {
      WorkerSession.Type type = known.type(slots.type());
      if (!type.offered || type.hideable != slots.hideable()) {
        type.offered = true;
        type.hideable = slots.hideable();
        hidden.update(slots.type(), sessions.values());
      }
      boolean full = known.room(type) == 0;
      // A refusal lowers the capacity until this heartbeat.
      more |= slots.isolatedCapacity() > type.isolatedCapacity;
      type.isolatedCapacity = slots.isolatedCapacity();
      type.isolates = slots.isolatedCapacity() > 0;
      type.capacity = slots.capacity();
      type.features = slots.features();
      index.setSignature(slots.type(), type, slots.signature());
      type.strays = Math.max(0, slots.running() - type.running);
      more |= full && known.room(type) > 0;
    }
    if (known.types.size() > offered.size()) {
      withdrawOthers(known, offered);
    }
    return more;
  }

  /** A worker ceases to offer the type of a command when its file is removed. */
  private void withdrawOthers(WorkerSession session, List<Slots> offered) {
    Set<String> names = offered.stream().map(Slots::type).collect(Collectors.toSet());
    session.types.forEach(
        (name, type) -> {
          if (type.offered && !names.contains(name)) {
            type.offered = false;
            type.capacity = 0;
            index.setSignature(name, type, null);
          }
        });
  }

  private WorkerSession open(String worker, String name) {
    WorkerSession session = new WorkerSession(worker, name);
    index.add(session);
    return session;
  }

  /** Returns what the workers offer, to choose the demands that they may meet. */
  public WorkerIndex index() {
    return index;
  }

  /**
   * Gives no tasks to these workers, until the next call. Their running tasks keep their slots.
   *
   * @return whether a session has ceased to be silent
   */
  public boolean setSilent(SilentWorkers latest) {
    silent = latest;
    boolean resumed = false;
    for (WorkerSession session : sessions.values()) {
      resumed |= session.silent && !latest.contains(session.worker);
      session.silent = latest.contains(session.worker);
    }
    return resumed;
  }

  /** Gives no tasks to a session that has probably failed, until its next {@link #offer}. */
  public void failed(String session) {
    WorkerSession known = sessions.get(session);
    if (known != null) {
      known.failed = true;
    }
  }

  /** Returns the names of built-in types that workers have offered as types of their own. */
  public Set<String> replacedTypes() {
    return hidden.replaced();
  }

  /** Gives no tasks to the built-in types with these names, until the next call. */
  public void withhold(Set<String> types) {
    hidden.withhold(types, sessions.values());
  }

  /** Lets a built-in type run again, unless a connected worker replaces it. */
  public void forgetReplacement(String type) {
    hidden.forget(type, sessions.values());
  }

  /** Removes a session that has ended. */
  public void leave(String session) {
    Optional.ofNullable(sessions.remove(session)).ifPresent(index::remove);
    running.values().removeIf(attempt -> attempt.session.equals(session));
  }

  /** Removes all sessions. */
  public void clear() {
    sessions.values().forEach(index::remove);
    sessions.clear();
    running.clear();
  }

  /** Whether there is a free slot for any task type. */
  public boolean hasRoom() {
    for (WorkerSession session : sessions.values()) {
      for (WorkerSession.Type type : session.types.values()) {
        if (session.room(type) > 0) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether a task with one of these demands could start. */
  public boolean hasRoom(Collection<TaskDemand> demands) {
    return special.canServe(demands);
  }

  /**
   * Reserves slots for an entry.
   *
   * @param plain number of tasks that run on every worker
   * @param demands number of other tasks, by demand; the first demands get slots first
   * @param slotsMax maximum number of slots
   */
  public List<Entry.SlotReservation> reserve(
      int plain, SequencedMap<TaskDemand, Integer> demands, int slotsMax) {
    int slots = Math.min(slotsMax, SLOTS_MAX);
    List<Entry.SlotReservation> reservations = new ArrayList<>();
    if (!demands.isEmpty()) {
      // Neither kind of task may take all slots from the other.
      int share = plain > 0 ? (slots + 1) / 2 : slots;
      reservations.addAll(special.reserve(demands, share, plain > 0, inFlight));
    }
    int reserved = reservations.stream().mapToInt(Entry.SlotReservation::slots).sum();
    reservations.addAll(reservePlain(Math.min(plain, slots - reserved), plain > slotsMax));
    inFlight++;
    return reservations;
  }

  /**
   * Reserves slots for tasks that run on every worker. A worker gets reservations for the types
   * with similar room, and a reservation of its own for each type that is nearly full.
   *
   * @param rationed whether the number limits the tasks of all workers together. Otherwise it is an
   *     estimate, and each group of workers may get that many tasks
   */
  private List<Entry.SlotReservation> reservePlain(int slots, boolean rationed) {
    if (slots <= 0) {
      return List.of();
    }
    List<Entry.SlotReservation> trials = reserveTrials();
    List<WorkerLoad> loads = new ArrayList<>(sessions.size());
    List<Entry.SlotReservation> scarce = new ArrayList<>();
    sessions.forEach((name, session) -> loads.add(load(name, session, slots, scarce)));
    WorkerGroups groups = rationed ? new WorkerGroups(List.of(), loads) : WorkerGroups.of(loads);
    List<Entry.SlotReservation> reservations =
        forAllTypes(groups.others(), some -> placement.reservations(some, slots, inFlight));
    int roundsMax = groups.roundsMax();
    for (List<WorkerLoad> group : groups.competing()) {
      reservations.addAll(
          forAllTypes(group, some -> placement.inRounds(some, slots, roundsMax, inFlight)));
    }
    reservations.addAll(scarce);
    withSession(reservations, WorkerSession::reserve);
    reservations.addAll(0, trials);
    return reservations;
  }

  /**
   * Reserves the one slot of each worker whose pause is over. To a strategy, such a worker looks
   * nearly full, so it would get no task with which it can show that it works again.
   */
  private List<Entry.SlotReservation> reserveTrials() {
    List<Entry.SlotReservation> trials = new ArrayList<>();
    for (WorkerSession session : sessions.values()) {
      List<String> types = index.undisputed(session.typesOnTrial());
      if (!types.isEmpty()) {
        trials.add(new Entry.SlotReservation(session.worker, session.session, types, 1));
        session.reserve(trials.getLast());
      }
    }
    return trials;
  }

  /**
   * Chooses among all workers, and then among those that run types which none of the chosen workers
   * runs. Otherwise a small worker with types of its own might never be chosen.
   */
  private static List<Entry.SlotReservation> forAllTypes(
      List<WorkerLoad> loads, Function<List<WorkerLoad>, List<Entry.SlotReservation>> choice) {
    List<Entry.SlotReservation> reservations = new ArrayList<>();
    Set<String> types = new HashSet<>();
    List<WorkerLoad> candidates = loads;
    while (!candidates.isEmpty()) {
      List<Entry.SlotReservation> chosen = choice.apply(candidates);
      if (chosen.isEmpty()) {
        break;
      }
      reservations.addAll(chosen);
      Set<String> served = new HashSet<>();
      for (Entry.SlotReservation reservation : chosen) {
        if (served.add(reservation.session())) {
          types.addAll(reservation.types());
        }
      }
      candidates =
          candidates.stream()
              .filter(load -> !served.contains(load.session()) && !types.containsAll(load.types()))
              .toList();
    }
    return reservations;
  }

  /**
   * Calculates the load of a session from the task types with free slots. Adds a reservation for
   * each type with few free slots.
   */
  private WorkerLoad load(
      String name, WorkerSession session, int slots, List<Entry.SlotReservation> scarce) {
    int most = 0;
    for (Map.Entry<String, WorkerSession.Type> offered : session.types.entrySet()) {
      most = Math.max(most, Math.min(session.capacity, plainRoom(session, offered)));
    }
    // Types with fewer free slots get a reservation of their own. Otherwise, they would reduce the
    // slots for all types.
    int enough = Math.min(slots, (most + 1) / 2);
    int free = most;
    List<String> types = new ArrayList<>(session.types.size());
    for (Map.Entry<String, WorkerSession.Type> offered : session.types.entrySet()) {
      int room = plainRoom(session, offered);
      if (room > 0 && room >= enough) {
        types.add(offered.getKey());
        free = Math.min(free, room);
      } else if (room > 0) {
        scarce.add(
            new Entry.SlotReservation(session.worker, name, List.of(offered.getKey()), room));
      }
    }
    return session.load(free, types);
  }

  /** The tasks of a disputed type get their slots as demands, by their parameters. */
  private int plainRoom(WorkerSession session, Map.Entry<String, WorkerSession.Type> offered) {
    return index.disputed().contains(offered.getKey()) ? 0 : session.room(offered.getValue());
  }

  /**
   * Frees the slots that were reserved for an entry. {@link #started} counts the tasks that the
   * entry started.
   */
  public void release(List<Entry.SlotReservation> reservations) {
    inFlight--;
    withSession(reservations, WorkerSession::release);
  }

  private void withSession(
      List<Entry.SlotReservation> reservations,
      BiConsumer<WorkerSession, Entry.SlotReservation> action) {
    for (Entry.SlotReservation reservation : withoutRounds(reservations)) {
      WorkerSession session = sessions.get(reservation.session());
      if (session != null) {
        action.accept(session, reservation);
      }
    }
  }

  /** Adds up the rounds of each session, because counting a reservation visits all its types. */
  private static List<Entry.SlotReservation> withoutRounds(List<Entry.SlotReservation> all) {
    List<Entry.SlotReservation> sums = new ArrayList<>();
    Map<String, Integer> lastOfSession = new HashMap<>();
    for (Entry.SlotReservation next : all) {
      Integer at = lastOfSession.get(next.session());
      if (at != null && sums.get(at).types().equals(next.types())) {
        int slots = sums.get(at).slots() + next.slots();
        sums.set(at, new Entry.SlotReservation(next.worker(), next.session(), next.types(), slots));
      } else {
        lastOfSession.put(next.session(), sums.size());
        sums.add(next);
      }
    }
    return sums;
  }

  /**
   * An attempt was started at a session. It replaces an earlier attempt of the task. An isolated
   * one also takes a slot for those.
   */
  public void started(
      UUID task,
      int attempt,
      String session,
      String type,
      boolean isolated,
      TaskReferences references) {
    WorkerSession known = sessions.get(session);
    if (known == null) {
      return;
    }
    known.started++;
    cancelled(task);
    Running started = new Running(attempt, session, type, isolated, references);
    running.put(task, started);
    add(started, 1);
  }

  /**
   * An attempt has completed. Frees its slot; repeated calls have no effect.
   *
   * @param nanos current time, by {@link System#nanoTime}
   */
  public void completed(UUID task, int attempt, long nanos) {
    ended(task, attempt, FailureWatch.Outcome.COMPLETED, nanos);
  }

  /** Like {@link #completed}, for a failure. */
  public void failed(Command.FailTask failure, long nanos) {
    Running known = running.get(failure.task());
    FailureWatch.Outcome outcome = FailureWatch.Outcome.FAILED;
    if (known != null
        && known.attempt == failure.attempt()
        && UnreachableHosts.isUnreachable(failure)) {
      unreachable.add(known.type, known.references, String.valueOf(failure.message()), nanos);
      outcome = FailureWatch.Outcome.UNREACHABLE;
    }
    ended(failure.task(), failure.attempt(), outcome, nanos);
  }

  /** Returns the hosts to which attempts have recently got no connection, with their numbers. */
  public Map<UnreachableHosts.Host, Integer> unreachable(long nanos) {
    return unreachable.recent(nanos);
  }

  private void ended(UUID task, int attempt, FailureWatch.Outcome outcome, long nanos) {
    Running known = running.get(task);
    if (known != null && known.attempt == attempt) {
      cancelled(task);
      WorkerSession session = sessions.get(known.session);
      if (session != null) {
        failures.ended(session, known.type, outcome, nanos);
      }
    }
  }

  /**
   * Ends pauses of workers whose tasks failed. Call it several times a second.
   *
   * @return workers that get no new tasks, with the reason
   */
  public Map<String, String> checkPauses(long nanos) {
    special.update(nanos);
    failures.update(nanos);
    return failures.paused();
  }

  /**
   * Registers that a session had no slot for an attempt. It gets no more tasks of this type until
   * an attempt of the type ends there, or until its next heartbeat.
   */
  public void refused(UUID task, int attempt) {
    Running known = running.get(task);
    if (known != null && known.attempt == attempt) {
      cancelled(task);
      WorkerSession session = sessions.get(known.session);
      WorkerSession.Type type = session == null ? null : session.types.get(known.type);
      if (type != null && known.isolated && type.isolates) {
        type.isolatedCapacity = Math.min(type.isolatedCapacity, type.isolatedRunning);
      } else if (type != null) {
        type.capacity = Math.min(type.capacity, type.strays + type.running);
      }
    }
  }

  /** Frees the slot of an ended or cancelled task. Returns the session that ran it, or null. */
  public @Nullable String cancelled(UUID task) {
    Running known = running.remove(task);
    if (known == null) {
      return null;
    }
    add(known, -1);
    return known.session;
  }

  private void add(Running attempt, int attempts) {
    WorkerSession session = sessions.get(attempt.session);
    if (session != null) {
      WorkerSession.Type type = session.type(attempt.type);
      type.running += attempts;
      type.isolatedRunning += attempt.isolated ? attempts : 0;
    }
  }
}

package io.distric.placement;

import io.distric.api.TaskDemand;
import io.distric.api.WorkerFeature;
import io.distric.command.Entry;
import io.distric.protocol.WorkerHello;
import io.distric.task.api.PlacementStrategy;
import io.distric.task.api.TaskSignature;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The slots of one run of a worker process, by task type. Confined to its owner's context. */
final class WorkerSession {

  final String worker;
  final String session;
  final Map<String, Type> types = new LinkedHashMap<>();
  Map<String, String> labels = Map.of();

  /** Usual number of slots for each task type. */
  int capacity;

  /** Whether the worker is one of the {@link SilentWorkers}. */
  boolean silent;

  /** Whether gossip has declared the worker failed since its last heartbeat. */
  boolean failed;

  /** Number of attempts that the session has got. */
  long started;

  /** Why {@link FailureWatch} has paused the worker; empty if it has not. */
  String pauseReason = "";

  long pausedUntil;

  /** Length of the last pause; 0 if a task has succeeded after it. */
  long pauseNanos;

  /** Whether a pause is over, but the worker has not ended a task since. */
  boolean trial;

  WorkerSession(String worker, String session) {
    this.worker = worker;
    this.session = session;
  }

  /** The slots of a task type. */
  static final class Type {
    int capacity;
    int running;

    /** Slots that log entries have reserved for this type, alone or with other types. */
    int reserved;

    /** The part of the capacity, running attempts and reserved slots that is for isolated tasks. */
    int isolatedCapacity;

    int isolatedRunning;
    int isolatedReserved;

    /** Whether the worker can isolate tasks of this type. */
    boolean isolates;

    /** Attempts that the engine has given up, but that still run on the worker. */
    int strays;

    /** Recently ended attempts, and how many of them failed. */
    int ended;

    int failed;

    /** Whether {@link FailureWatch} leaves tasks of this type to other workers. */
    boolean avoided;

    /** Whether a heartbeat has named the type. */
    boolean offered;

    /** Whether the type is built in, and whether {@link HiddenTypes} has hidden it. */
    boolean hideable;

    boolean hidden;

    List<WorkerFeature> features = List.of();

    /** Null if the worker has not declared its parameters. */
    @Nullable TaskSignature signature;

    void halve() {
      ended /= 2;
      failed /= 2;
    }

    void clear() {
      ended = 0;
      failed = 0;
    }
  }

  /** Counts reserved slots for all types that can use them. */
  void reserve(Entry.SlotReservation reservation) {
    addReserved(reservation, reservation.slots());
  }

  /** Ends a reservation. */
  void release(Entry.SlotReservation reservation) {
    addReserved(reservation, -reservation.slots());
  }

  private void addReserved(Entry.SlotReservation reservation, int slots) {
    String first = "";
    for (String key : reservation.types()) {
      Type plain = types.get(key);
      String name = plain == null ? TaskDemand.typeOf(key) : key;
      Type type = plain == null ? types.get(name) : plain;
      // After a key with labels, the list can contain the same type without them. It counts once.
      if (type != null && !name.equals(first)) {
        type.reserved = Math.max(0, type.reserved + slots);
        if (plain == null && TaskDemand.isIsolated(key)) {
          type.isolatedReserved = Math.max(0, type.isolatedReserved + slots);
        }
      }
      first = first.isEmpty() ? name : first;
    }
  }

  /** Returns whether the worker runs a type, even if all slots are in use. */
  boolean offers(String name) {
    Type type = types.get(name);
    return capacity > 0 && type != null && type.capacity > 0 && !type.hidden;
  }

  /** Returns whether the worker can run the tasks with a demand, even if all slots are in use. */
  boolean meets(TaskDemand demand) {
    return offers(demand.type())
        && (WorkerHello.isCoordinator(worker) || demand.allows(labels))
        && type(demand.type()).features.containsAll(demand.needs());
  }

  /** Returns whether the worker accepts the parameters of the tasks with a demand. */
  boolean accepts(TaskDemand demand) {
    TaskSignature signature = type(demand.type()).signature;
    return signature == null || demand.fits(signature);
  }

  /** Returns whether other workers have to run a type. */
  boolean avoids(String name) {
    Type type = types.get(name);
    return type != null && type.avoided;
  }

  boolean paused() {
    return !pauseReason.isEmpty();
  }

  private boolean idle() {
    return types.values().stream().allMatch(type -> type.running == 0 && type.reserved == 0);
  }

  /** Returns the number of attempts of a type that could start. */
  int room(@Nullable Type type) {
    if (type == null || type.hidden || silent || failed) {
      return 0;
    }
    int free = Math.max(0, type.capacity - type.strays - type.running - type.reserved);
    // A paused worker gets no tasks of this type, and after the pause one at a time.
    return type.avoided ? Math.min(free, trial && idle() ? 1 : 0) : free;
  }

  /** Returns the number of attempts of a type that could start. */
  int room(String type) {
    return room(types.get(type));
  }

  /** Returns the number of attempts with a demand that could start. */
  int room(TaskDemand demand) {
    Type type = types.get(demand.type());
    if (type == null || !demand.isolated() || !type.isolates) {
      return room(type);
    }
    int free = type.isolatedCapacity - type.isolatedRunning - type.isolatedReserved;
    return Math.clamp(free, 0, room(type));
  }

  /** Returns the types of which a number of attempts could start. */
  List<String> typesWithRoom(int attempts) {
    return types.keySet().stream().filter(type -> room(type) >= attempts).toList();
  }

  /** Returns the types of which the first attempt after a pause could start. */
  List<String> typesOnTrial() {
    return trial && capacity > 0
        ? typesWithRoom(1).stream().filter(this::avoids).toList()
        : List.of();
  }

  /** Returns the load if a number of slots is free for some task types, or keys of demands. */
  WorkerLoad load(int free, List<String> keys) {
    return new WorkerLoad(
        new PlacementStrategy.Worker(worker, labels, capacity, capacity - free),
        session,
        keys,
        started);
  }

  Type type(String name) {
    Type known = types.get(name);
    // Each entry compares the names of all workers, which is fast if they are the same objects.
    return known != null ? known : types.computeIfAbsent(name.intern(), any -> new Type());
  }
}

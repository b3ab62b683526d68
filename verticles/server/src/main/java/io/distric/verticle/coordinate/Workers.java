package io.distric.verticle.coordinate;

import io.distric.api.TaskDemand;
import io.distric.api.WorkerFeature;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.placement.SilentWorkers;
import io.distric.placement.SlotTotals;
import io.distric.placement.UnreachableHosts;
import io.distric.placement.WorkerContacts;
import io.distric.placement.WorkerIndex;
import io.distric.placement.WorkerLoads;
import io.distric.protocol.Assignment;
import io.distric.protocol.HostSession;
import io.distric.protocol.WorkerHello;
import io.distric.task.api.PlacementStrategy;
import io.distric.workflow.plan.UrlTemplate;
import io.distric.workflow.state.EngineGauges;
import io.distric.workflow.state.queue.WaitingDemands;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker sessions that this node knows, their free slots, and their leases. A session is one
 * start of a worker process. Its lease is extended by heartbeats, and the worker counts as lost
 * when the lease ends. Confined to the partition's context.
 */
final class Workers {

  private static final Logger LOG = LoggerFactory.getLogger(Workers.class);

  private final long leaseNanos;
  private final Map<String, Session> sessions = new LinkedHashMap<>();

  /** The connected session of each {@link HostSession}. */
  private final Map<String, String> byHost = new HashMap<>();

  private final WorkerLoads loads;
  private final SlotTotals totals =
      new SlotTotals(it -> !UrlTemplate.addressParameter(it).isEmpty());
  private volatile Map<String, String> paused = Map.of();
  private WorkerContacts contacts = WorkerContacts.UNKNOWN;
  private boolean held;
  private boolean draining;
  private int reservationsInflight;
  private boolean gainedFreeSlots;
  private long leadsSince;

  /** The last result of {@link #demands}, and what it was computed from. */
  private SequencedMap<TaskDemand, Integer> demands = new LinkedHashMap<>();

  private WaitingDemands waiting = WaitingDemands.NONE;
  private long indexVersion;

  Workers(long leaseNanos, PlacementStrategy strategy) {
    this.leaseNanos = leaseNanos;
    this.loads = new WorkerLoads(strategy);
  }

  private static final class Session {
    private final String worker;

    /** Id of the session. It contains the worker, see {@link WorkerHello#workerOf}. */
    private final String name;

    /** Null until the first heartbeat: the session is only known from the replicated state. */
    private @Nullable WorkerHello heartbeat;

    private Entry.Offer offer = Entry.Offer.NONE;
    private long heardAt;
    private long leaseUntil;

    /** Whether the worker has probably failed. The next heartbeat refutes this. */
    private boolean suspected;

    Session(String worker, String name) {
      this.worker = worker;
      this.name = name;
    }
  }

  /**
   * Begins or ends the {@link Hold} of the partition. During it, no worker has slots and no lease
   * ends.
   */
  void setHeld(boolean nowHeld, long nanos) {
    if (nowHeld && !held) {
      var _ = removeIf(session -> session.heartbeat != null);
    } else if (held && !nowHeld) {
      leadsSince = nanos;
    }
    held = nowHeld;
  }

  /** While this is true, no task gets a slot. Running tasks and leases continue. */
  void setDraining(boolean nowDraining) {
    draining = nowDraining;
  }

  /** Returns the slots of the types whose tasks call a server. Only a change replaces the map. */
  Map<String, Long> slotsOfPartners() {
    return totals.byType();
  }

  /** Whether an entry that is not applied yet can start tasks. */
  boolean hasReservations() {
    return reservationsInflight > 0;
  }

  /** Returns the names of built-in types that workers have offered as types of their own. */
  Set<String> replacedTypes() {
    return loads.replacedTypes();
  }

  /** Gives no tasks to the built-in types with these names, until the next call. */
  void withhold(Set<String> types) {
    loads.withhold(types);
  }

  /** Lets a built-in type run again, unless a connected worker replaces it. */
  void forgetReplacement(String type) {
    loads.forgetReplacement(type);
  }

  /** Takes over what this node knows about the workers of all coordinators. */
  void setContacts(WorkerContacts latest) {
    contacts = latest;
  }

  /** Gives no new tasks to these workers, until the next call. Their leases continue. */
  void setSilent(SilentWorkers silent) {
    gainedFreeSlots |= loads.setSilent(silent);
  }

  /**
   * Prepares for a new term as leader, and forgets which tasks were running. A lease lasts from the
   * last contact that an earlier leader can have had with the worker, unless the worker has
   * probably failed. A session that this node does not know gets a whole lease to connect.
   *
   * @param running sessions that run tasks, according to the replicated state
   * @return sessions that have ended, because their worker has started again
   */
  List<String> beginLeadership(Collection<String> running, long nanos) {
    leadsSince = nanos;
    loads.clear();
    sessions.values().removeIf(it -> it.heartbeat == null && !running.contains(it.name));
    for (Session session : sessions.values()) {
      if (session.suspected) {
        continue;
      }
      if (session.leaseUntil - nanos >= 0) {
        offerSlots(session.heartbeat);
      }
      long until = contacts.lastContact(session.worker, nanos) + leaseNanos;
      if (until - session.leaseUntil > 0) {
        session.leaseUntil = until;
      }
    }
    List<String> ended = new ArrayList<>();
    for (String session : running) {
      String worker = WorkerHello.workerOf(session);
      if (isUnknown(session)) {
        if (hasHeartbeat(worker)) {
          ended.add(session);
        } else {
          extendLease(worker, session, nanos);
        }
      }
    }
    return ended;
  }

  /**
   * Whether this node has led for less than {@code nanosMax}, and a session that runs tasks has not
   * sent a heartbeat yet. Always true during a hold.
   */
  boolean awaitsHeartbeats(long nanos, long nanosMax) {
    return held
        || (nanos - leadsSince < nanosMax
            && sessions.values().stream().anyMatch(session -> session.heartbeat == null));
  }

  /**
   * Extends the lease of a session and takes over its slots.
   *
   * @return older sessions of the same worker, which have ended
   */
  List<String> heartbeat(WorkerHello heartbeat, long nanos) {
    Session session = extendLease(heartbeat.worker(), heartbeat.session(), nanos);
    boolean first = session.heartbeat == null;
    totals.replace(session.heartbeat, heartbeat);
    session.heartbeat = heartbeat;
    session.offer =
        new Entry.Offer(
            types(heartbeat, WorkerFeature.AGENT), types(heartbeat, WorkerFeature.DETACHED));
    gainedFreeSlots |= offerSlots(heartbeat);
    if (!first) {
      // The first heartbeat has removed the older sessions.
      return List.of();
    }
    byHost.put(HostSession.of(session.name), session.name);
    return removeIf(
        other ->
            other.worker.equals(heartbeat.worker()) && !other.name.equals(heartbeat.session()));
  }

  private static String types(WorkerHello heartbeat, WorkerFeature feature) {
    return heartbeat.tasks().stream()
        .filter(it -> it.features().contains(feature))
        .map(WorkerHello.Slots::type)
        .collect(Collectors.joining(" "));
  }

  /** Returns the session of the process that runs the attempts of a session. */
  String process(String session) {
    return byHost.getOrDefault(session, session);
  }

  /** Whether a heartbeat is the first one over a connection. */
  boolean connects(WorkerHello heartbeat) {
    return !heartbeat.address().equals(address(heartbeat.session()));
  }

  /** The sessions that have sent a heartbeat. */
  List<String> connected() {
    return sessions.keySet().stream().filter(session -> address(session) != null).toList();
  }

  /** Extends all leases by the time for which this process was paused. */
  void extendLeases(long nanos) {
    LOG.warn(
        "This process did not run for {} s, because the machine was suspended or overloaded, or"
            + " memory is short. Workers keep their tasks. If this repeats, check the processor"
            + " load and the memory of this machine",
        TimeUnit.NANOSECONDS.toSeconds(nanos));
    for (Session session : sessions.values()) {
      session.heardAt += nanos;
      session.leaseUntil += nanos;
    }
  }

  /** A session is disconnected from all coordinators: its lease ends. */
  void disconnected(String name, long nanos) {
    Session session = sessions.get(name);
    if (session != null) {
      session.leaseUntil = nanos;
      session.suspected = true;
    }
  }

  /**
   * Gossip declares the node of a worker failed. It gets no tasks until its next heartbeat. Its
   * lease ends earlier if none arrives, and at once if this node has never received one.
   *
   * @param silenceNanos length of the lease after the last heartbeat
   */
  void failed(String worker, long silenceNanos) {
    for (Session session : sessions.values()) {
      if (session.worker.equals(worker)) {
        long end = session.heardAt + (session.heartbeat == null ? 0 : silenceNanos);
        session.leaseUntil = Math.min(session.leaseUntil, end);
        session.suspected = true;
        loads.failed(session.name);
      }
    }
  }

  /** Removes and returns the sessions whose lease has ended. */
  List<String> removeExpired(long nanos) {
    return removeIf(session -> !held && session.leaseUntil - nanos < 0);
  }

  /** Returns the given sessions that are not known here, because they have ended. */
  List<String> unknownSessions(Collection<String> names) {
    return names.stream().filter(this::isUnknown).toList();
  }

  private boolean isUnknown(String session) {
    return !sessions.containsKey(session) && !HostSession.is(session);
  }

  /** Ends pauses of workers whose tasks failed. Call it several times a second. */
  void checkPauses(long nanos) {
    paused = loads.checkPauses(nanos);
  }

  Map<UnreachableHosts.Host, Integer> unreachable(long nanos) {
    return loads.unreachable(nanos);
  }

  /** Returns workers that get no new tasks, with the reason. Any thread. */
  Map<String, String> paused() {
    return paused;
  }

  /** Whether a waiting task could start, so that an entry to assign it is useful. */
  boolean hasFreeSlots(EngineGauges state) {
    return !draining
        && (state.plainTasks() > 0 ? loads.hasRoom() : hasFreeSlots(demands(state).keySet()));
  }

  /** Returns the numbers of the waiting tasks that need certain workers, if these may exist. */
  @SuppressWarnings("ReferenceEquality") // a change replaces the object
  SequencedMap<TaskDemand, Integer> demands(EngineGauges state) {
    WorkerIndex index = loads.index();
    if (waiting != state.demands() || indexVersion != index.version()) {
      waiting = state.demands();
      indexVersion = index.version();
      demands = waiting.forWorkers(index.labels(), index::ignoresLabels, index.disputed());
    }
    return demands;
  }

  /** Whether a task with one of these demands could start. */
  boolean hasFreeSlots(Collection<TaskDemand> demands) {
    return loads.hasRoom(demands);
  }

  /** Whether a task type has free slots that had none before. Each gain is reported once. */
  boolean gainedFreeSlots() {
    boolean gained = gainedFreeSlots;
    gainedFreeSlots = false;
    return gained;
  }

  /**
   * Reserves free slots for the tasks of a log entry.
   *
   * @param plain number of tasks that run on every worker
   * @param special number of other tasks, by demand; the first demands get slots first
   * @param slotsMax maximum number of slots
   */
  List<Entry.SlotReservation> reserve(
      int plain, SequencedMap<TaskDemand, Integer> special, int slotsMax) {
    List<Entry.SlotReservation> reserved =
        draining ? List.of() : loads.reserve(plain, special, slotsMax);
    reservationsInflight += reserved.size();
    return reserved;
  }

  /** Tells the engine which of the workers with reserved slots confirm the ends of attempts. */
  List<Entry.SlotReservation> withLeases(List<Entry.SlotReservation> reservations) {
    long millis = TimeUnit.NANOSECONDS.toMillis(leaseNanos);
    return reservations.stream()
        .map(it -> confirmsEnds(it.session()) ? it.withLease(millis) : it)
        .toList();
  }

  /** Tells the engine the commands of the agents with reserved slots. */
  List<Entry.SlotReservation> withOffers(List<Entry.SlotReservation> reservations) {
    return reservations.stream()
        .map(it -> it.with(Objects.requireNonNull(sessions.get(it.session())).offer))
        .toList();
  }

  private boolean confirmsEnds(String name) {
    Session known = sessions.get(name);
    return known != null && known.heartbeat != null && known.heartbeat.confirmsEnds();
  }

  /** Ends the reservations of an entry. Tasks that use the slots are counted by themselves. */
  void release(List<Entry.SlotReservation> reservations) {
    reservationsInflight -= reservations.size();
    loads.release(reservations);
  }

  /**
   * An attempt was assigned to a session.
   *
   * @return event-bus address of the worker; null if the session has ended
   */
  @Nullable String started(Assignment assignment) {
    loads.started(
        assignment.task(),
        assignment.attempt(),
        process(assignment.session()),
        assignment.type(),
        assignment.isolation() != null,
        assignment.references());
    return address(assignment.session());
  }

  /** Frees the slot of an attempt that a worker reports as ended. A repeated report is ignored. */
  void ended(Command report, long nanos) {
    switch (report) {
      case Command.CompleteTask done -> loads.completed(done.task(), done.attempt(), nanos);
      case Command.FailTask failed -> loads.failed(failed, nanos);
      case Command.ReleaseTask released -> loads.refused(released.task(), released.attempt());
      case Command.AcceptMessage _, Command.Advance _, Command.LoseWorkers _ -> {}
      case Command.CancelInstance _, Command.RetryInstance _, Command.MoveInstance _ -> {}
      case Command.SendSignal _, Command.DiscardDeadLetter _, Command.LimitDeadLetters _ -> {}
      case Command.SetValue _, Command.AdvanceSource _, Command.LimitTasks _ -> {}
      case Command.PauseWork _, Command.ResumeWork _, Command.LimitConnection _ -> {}
      case Command.Erase _, Command.ForgetErased _, Command.ForgetLogs _ -> {}
      case Command.Configure _, Command.RaiseLevel _ -> {}
      case Command.DeliverDeadLetter _, Command.KeepInput _, Command.ResumeDetached _ -> {}
      case Command.ConfirmEnd _, Command.KeepLog _ -> {}
    }
  }

  /**
   * Frees the slot of a cancelled task.
   *
   * @return event-bus address of the worker that runs the task; null if none does
   */
  @Nullable String cancelled(UUID task) {
    String session = loads.cancelled(task);
    return session == null ? null : address(session);
  }

  /** Whether the worker of an assignment has announced a feature for its task type. */
  boolean supports(Assignment assignment, WorkerFeature feature) {
    Session known = sessions.get(process(assignment.session()));
    return known != null
        && known.heartbeat != null
        && known.heartbeat.features(assignment.type()).contains(feature);
  }

  /** Event-bus address of a session; null if it is unknown or has not sent a heartbeat. */
  @Nullable String address(String session) {
    Session known = sessions.get(process(session));
    return known == null || known.heartbeat == null ? null : known.heartbeat.address();
  }

  private Session extendLease(String worker, String name, long nanos) {
    Session session = sessions.computeIfAbsent(name, n -> new Session(worker, name));
    session.heardAt = nanos;
    session.leaseUntil = nanos + leaseNanos;
    session.suspected = false;
    return session;
  }

  private boolean offerSlots(@Nullable WorkerHello heartbeat) {
    return heartbeat != null
        && loads.offer(
            heartbeat.worker(),
            heartbeat.session(),
            heartbeat.capacity(),
            heartbeat.labels(),
            heartbeat.tasks());
  }

  private boolean hasHeartbeat(String worker) {
    return sessions.values().stream()
        .anyMatch(session -> session.heartbeat != null && session.worker.equals(worker));
  }

  /** Removes the sessions for which a condition is true, and returns their names. */
  private List<String> removeIf(Predicate<Session> condition) {
    List<String> removed =
        sessions.values().stream().filter(condition).map(session -> session.name).toList();
    removed.forEach(
        name -> totals.replace(Objects.requireNonNull(sessions.remove(name)).heartbeat, null));
    removed.forEach(loads::leave);
    removed.forEach(name -> byHost.remove(HostSession.of(name), name));
    return removed;
  }
}

package io.distric.verticle.coordinate;

import io.distric.api.WorkerFeature;
import io.distric.catalog.CatalogReference;
import io.distric.partition.PartitionMachine;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.EventBatch;
import io.distric.protocol.HostSession;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.TaskReferences.TaskGuard;
import io.distric.verticle.coordinate.time.EngineClock;
import io.distric.verticle.vertx.Delivery;
import io.distric.workflow.outcome.Applied;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the effects of applied log entries: events to subscribers, and assignments and
 * cancellations to workers. Confined to the partition's context.
 */
final class Outbox {

  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

  private final Context context;
  private final EventBus bus;
  private final int partition;
  private final Workers workers;
  private final LiveLogs liveLogs;
  private final EngineClock clock;
  private final CurrentConnections connections;
  final AwaitedEnds awaitedEnds;

  Outbox(
      Vertx vertx,
      Context context,
      int partition,
      Workers workers,
      LiveLogs liveLogs,
      EngineClock clock,
      CatalogReference catalogs) {
    this.connections = new CurrentConnections(catalogs);
    this.context = context;
    this.bus = vertx.eventBus();
    this.partition = partition;
    this.workers = workers;
    this.liveLogs = liveLogs;
    this.clock = clock;
    this.awaitedEnds = new AwaitedEnds(bus, partition, workers);
  }

  void publish(Applied applied) {
    if (!applied.events().isEmpty()) {
      bus.publish(
          Addresses.EVENTS,
          new EventBatch(partition, applied.index(), applied.events()),
          Delivery.LOCAL);
    }
  }

  /**
   * Tells subscribers that they have to read events up to an index from the journal: entries that
   * were applied while this replica did not lead were not published.
   */
  void publishReplayed(long index) {
    bus.publish(Addresses.EVENTS, new EventBatch(partition, index, List.of()), Delivery.LOCAL);
  }

  /**
   * Sends assignments and cancellations to the workers. If a worker does not receive them, its
   * tasks are assigned again when its session expires.
   */
  void sendOrders(Applied applied, long term) {
    if (applied.assignments().isEmpty() && applied.cancellations().isEmpty()) {
      return;
    }
    Map<String, Orders> byAddress = new LinkedHashMap<>();
    for (UUID task : applied.cancellations()) {
      liveLogs.cancelled(task);
      String address = workers.cancelled(task);
      if (address != null) {
        byAddress.computeIfAbsent(address, a -> new Orders()).cancel.add(task);
      }
    }
    for (Assignment assignment : applied.assignments()) {
      String address = workers.started(assignment);
      if (address != null) {
        add(assignment, byAddress.computeIfAbsent(address, a -> new Orders()), true);
      }
    }
    byAddress.forEach((address, orders) -> send(address, term, false, orders));
  }

  /**
   * Sends to each worker session all tasks that it has to run. The worker starts those that it does
   * not run yet, and interrupts others.
   */
  void sendRunning(List<String> sessions, PartitionMachine machine, long term) {
    sendRunning(sessions, machine, term, true);
  }

  /** Sends the assignments that have waited for the catalog. Call it several times a second. */
  void sendDelayed(PartitionMachine machine, long term) {
    List<String> due = connections.due(System.nanoTime());
    if (!due.isEmpty()) {
      sendRunning(due, machine, term, false);
    }
  }

  private void sendRunning(
      List<String> sessions, PartitionMachine machine, long term, boolean mayWait) {
    machine.running(
        sessions.stream()
            .flatMap(it -> Stream.of(it, HostSession.of(it)))
            .collect(Collectors.toSet()),
        query ->
            context
                .executeBlocking(Executors.callable(query))
                .onFailure(
                    failure ->
                        LOG.error(
                            "The running tasks of the worker sessions {} cannot be read, so they"
                                + " are not sent again",
                            sessions,
                            failure)),
        result -> context.runOnContext(event -> result.run()),
        running -> sendRunning(sessions, running, term, mayWait));
  }

  private void sendRunning(
      List<String> sessions, List<Assignment> running, long term, boolean mayWait) {
    Map<String, Orders> bySession = new LinkedHashMap<>();
    sessions.forEach(session -> bySession.put(session, new Orders()));
    for (Assignment assignment : running) {
      Orders orders = bySession.get(workers.process(assignment.session()));
      if (orders != null && workers.started(assignment) != null) {
        add(assignment, orders, mayWait);
      }
    }
    bySession.forEach(
        (session, orders) -> {
          String address = workers.address(session);
          if (address != null) {
            send(address, term, !orders.partial, orders);
          }
        });
  }

  private void send(String address, long term, boolean complete, Orders orders) {
    bus.send(
        address,
        new AssignmentBatch(partition, term, complete, orders.start, orders.cancel),
        Delivery.LOCAL);
  }

  /**
   * Completes an assignment, and adds it to the orders of its worker.
   *
   * @param mayWait whether it waits for the catalog if its connection or its servers are unknown
   */
  private void add(Assignment assignment, Orders orders, boolean mayWait) {
    liveLogs.started(assignment);
    TaskReferences references = assignment.references();
    TaskReferences.Connection named = references.connection();
    TaskGuard guard = references.guard();
    if (guard != null && !guard.chooser().isEmpty()) {
      List<String> written = connections.writtenServers(guard.chooser());
      if (mayWait && (written == null || connections.isBehind())) {
        awaitCatalog(assignment, orders);
        return;
      }
      guard = written == null ? guard : guard.withWritten(written);
      references = new TaskReferences(references.secrets(), null, guard);
    } else if (named != null) {
      // A user's type that hides a built-in one has its own meaning of the parameter.
      boolean wanted = workers.supports(assignment, WorkerFeature.CONNECTIONS);
      TaskReferences.Connection found = wanted ? connections.find(named.name()) : null;
      if (wanted && found == null && mayWait) {
        awaitCatalog(assignment, orders);
        return;
      }
      references =
          new TaskReferences(references.secrets(), wanted && found == null ? named : found, guard);
    }
    // Workers and task plug-ins compare the deadline with the wall clock.
    orders.start.add(
        assignment.with(assignment.deadline() + orders.wallOffset, assignment.input(), references));
  }

  private void awaitCatalog(Assignment assignment, Orders orders) {
    connections.await(assignment.session(), System.nanoTime());
    orders.partial = true;
  }

  /** Tasks that one worker has to start and to cancel. */
  private final class Orders {
    private final long wallOffset = clock.toWall(0);
    private final List<Assignment> start = new ArrayList<>();
    private final List<UUID> cancel = new ArrayList<>();

    /** Whether an assignment was left out. */
    private boolean partial;
  }
}

package io.distric.verticle.link;

import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Welcome;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.placement.SilenceWatch;
import io.distric.protocol.Addresses;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.link.wire.WorkerMessages;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServerRequest;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The streams of workers to this coordinator. A worker is lost if its last stream here has broken,
 * and no other coordinator has one either. Confined to the context of the link.
 */
final class WorkerStreams {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerStreams.class);

  /** Refused workers try again several times a second. Each is logged once in this time. */
  private static final long REFUSAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Maximum number of refused workers that are logged in that time. */
  private static final int REFUSALS_MAX = 100;

  private final Vertx vertx;
  private final InstantSource clock;
  private final String ownSession;
  private final Supplier<Welcome> welcome;
  private final SilenceWatch watch;
  private final Set<WorkerServer> open = new LinkedHashSet<>();

  /** The stream that had the last heartbeat of a worker, by the name of the worker. */
  private final Map<String, WorkerServer> byName = new HashMap<>();

  /** When the refusal of a worker was logged, in nanoseconds, by the name of the worker. */
  private final Map<String, Long> refusedAt = new HashMap<>();

  private final MissingSessions missing = new MissingSessions(System.nanoTime());
  private boolean hasOwnWorker;
  private Predicate<String> isAgent = _ -> false;

  /**
   * Creates an empty list.
   *
   * @param ownSession of the worker in this process, which needs no stream
   * @param welcome creates the message that tells workers about this coordinator
   */
  WorkerStreams(
      Vertx vertx,
      InstantSource clock,
      String ownSession,
      Supplier<Welcome> welcome,
      SilenceWatch watch) {
    this.vertx = vertx;
    this.clock = clock;
    this.ownSession = ownSession;
    this.welcome = welcome;
    this.watch = watch;
  }

  /**
   * Takes over a stream.
   *
   * @param bytesRead returns the number of bytes that have arrived on the stream
   * @param revoked whether the key of the worker has become invalid
   */
  void accept(
      GrpcServerRequest<WorkerMessage, CoordinatorMessage> request,
      LongSupplier bytesRead,
      WorkerScope scope,
      BooleanSupplier revoked) {
    open.add(
        new WorkerServer(
            vertx,
            clock,
            ownSession,
            welcome,
            watch,
            this::refusal,
            scope,
            revoked,
            request,
            bytesRead,
            this::closed));
  }

  /** Returns the part of a {@link Welcome} that does not depend on the link. */
  static Welcome.Builder describe(LocalCoordinator local) {
    return Welcome.newBuilder()
        .setProtocol(WorkerMessages.PROTOCOL)
        .setPartitions(local.partitions())
        .setResultBytesMax(local.resultBytesMax())
        .setLiveLogs(true)
        .setCluster(local.lineage().cluster())
        .addAllReplaces(local.lineage().predecessors());
  }

  void reserveNames(Predicate<String> ofAgents) {
    isAgent = ofAgents;
  }

  /** Returns why a worker is refused. Returns an empty text if it is accepted. */
  private String refusal(WorkerServer stream, Hello hello) {
    String reason = "";
    if (Integer.compareUnsigned(hello.getProtocol(), WorkerMessages.PROTOCOL) > 0) {
      reason =
          ("this coordinator knows version %d of the protocol for workers, not version %s; upgrade"
                  + " the coordinators before the workers")
              .formatted(WorkerMessages.PROTOCOL, Integer.toUnsignedString(hello.getProtocol()));
    } else if (!WorkerHello.isAgent(WorkerMessages.session(hello))
        && isAgent.test(hello.getWorker())) {
      reason =
          "an agent has the name '%s'; give the worker another node.id, or revoke the agent"
              .formatted(hello.getWorker());
    } else if (!takeName(stream, WorkerMessages.session(hello))) {
      // Otherwise, each heartbeat of one worker would end the tasks of the other.
      reason =
          "another node has the name '%s'; give each worker its own name (node.id)"
              .formatted(hello.getWorker());
    }
    if (!reason.isEmpty()) {
      logRefusal(hello.getWorker(), reason);
    }
    return reason;
  }

  private void logRefusal(String worker, String reason) {
    long now = System.nanoTime();
    refusedAt.values().removeIf(at -> now - at > REFUSAL_NANOS);
    if (refusedAt.size() < REFUSALS_MAX && refusedAt.putIfAbsent(worker, now) == null) {
      LOG.warn("Refused worker '{}': {}", worker, reason);
    }
  }

  private boolean takeName(WorkerServer stream, String session) {
    String name = WorkerHello.workerOf(session);
    WorkerServer last = byName.get(name);
    boolean taken = last != null && !last.session().equals(session) && last.isAlive();
    if (taken || name.equals(WorkerHello.workerOf(ownSession))) {
      return false;
    }
    byName.put(name, stream);
    return true;
  }

  private void closed(WorkerServer stream) {
    open.remove(stream);
    byName.values().remove(stream);
    if (!stream.session().isEmpty() && !stream.session().equals(ownSession)) {
      missing.add(stream.session(), System.nanoTime());
    }
  }

  /**
   * Tells all workers which partitions this coordinator leads, and that it is alive. Disconnects
   * those whose key has expired or was revoked.
   */
  void sendWelcome() {
    Welcome current = welcome.get();
    List.copyOf(open).forEach(stream -> stream.check(current));
  }

  /** Ends all streams, so that the workers look for the namespace elsewhere. */
  void close() {
    List.copyOf(open).forEach(WorkerServer::close);
  }

  /** The worker of this process has sent a heartbeat. */
  void ownHeartbeat() {
    hasOwnWorker = true;
  }

  /** Returns the names of the workers that send heartbeats. */
  Set<String> names() {
    Set<String> names = new HashSet<>();
    byName.forEach(
        (name, stream) -> {
          if (stream.isAlive()) {
            names.add(name);
          }
        });
    if (hasOwnWorker) {
      names.add(WorkerHello.workerOf(ownSession));
    }
    return names;
  }

  /** Returns those of the given sessions that have a stream to this coordinator. */
  List<String> connected(Collection<String> sessions) {
    Set<String> connected = open.stream().map(WorkerServer::session).collect(Collectors.toSet());
    return sessions.stream().filter(connected::contains).toList();
  }

  /** Another coordinator has streams from these sessions. */
  void connectedElsewhere(List<String> sessions) {
    missing.connectedElsewhere(sessions, System.nanoTime());
  }

  /**
   * Publishes the silent workers and the lost sessions. Call it several times a second.
   *
   * @param peers are asked for the sessions that have no stream here
   */
  void check(Collection<PeerClient> peers) {
    watch
        .check(System.nanoTime())
        .ifPresent(
            silent -> vertx.eventBus().publish(Addresses.SILENT_WORKERS, silent, Delivery.LOCAL));
    Set<String> broken = missing.sessions();
    if (!broken.isEmpty()) {
      connected(broken).forEach(missing::remove);
    }
    for (String session : missing.removeLost(System.nanoTime())) {
      vertx.eventBus().publish(Addresses.LOST_WORKERS, session, Delivery.LOCAL);
    }
    Set<String> unknown = missing.sessions();
    if (!unknown.isEmpty()) {
      peers.forEach(peer -> peer.askForWorkers(unknown, this::connectedElsewhere));
    }
  }
}

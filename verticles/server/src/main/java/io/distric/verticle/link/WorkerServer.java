package io.distric.verticle.link;

import io.distric.command.Command;
import io.distric.grpc.v1.Acknowledgement;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.LiveLogs;
import io.distric.grpc.v1.Reports;
import io.distric.grpc.v1.Scale;
import io.distric.grpc.v1.Welcome;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.placement.SilenceWatch;
import io.distric.protocol.Addresses;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.AttemptId;
import io.distric.protocol.BrokenStream;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.WorkerHello;
import io.distric.security.NodeTls;
import io.distric.verticle.link.wire.AssignmentParts;
import io.distric.verticle.link.wire.LogMessages;
import io.distric.verticle.link.wire.StreamSignatures;
import io.distric.verticle.link.wire.WorkerMessages;
import io.distric.verticle.vertx.Connections;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Exchanges assignments and results with a worker that has opened a gRPC stream. Confined to the
 * context of the link.
 */
final class WorkerServer {

  private static final long KEY_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** An unchanged {@link Welcome} is repeated after this time, or after a tenth of the lease. */
  private static final long REPEAT_MILLIS_MAX = 700;

  private static final int REPEATS_PER_LEASE = 10;

  /** Maximum number of batches of assignments that wait for a message of a silent worker. */
  private static final int HELD_MAX = 10_000;

  private final Vertx vertx;
  private final InstantSource clock;
  private final String ownSession;
  private final Supplier<Welcome> welcome;
  private final SilenceWatch watch;
  private final BiFunction<WorkerServer, Hello, String> refusal;
  private final WorkerScope scope;
  private final BooleanSupplier revoked;
  private final ServerStream<WorkerMessage, CoordinatorMessage> stream;
  private final Runnable flush;
  private final String host;
  private final long certificateEnd;
  private final String connection = UUID.randomUUID().toString();
  private final SecretChecks secretChecks = new SecretChecks();
  private final StreamSignatures signatures = new StreamSignatures();
  private final WorkerSilence silence = new WorkerSilence(System.nanoTime());
  private final List<Message<AssignmentBatch>> held = new ArrayList<>();
  private final long openedAt = System.nanoTime();

  /** The attempts whose end the leaders have asked for on this stream. */
  private final Set<AttemptId> asked = new HashSet<>();

  /** Whether the last heartbeat has offered slots. A worker that stops offers none. */
  private boolean works;

  private boolean silent;
  private String session = "";
  private long heardAt;
  private long keyCheckedAt = System.nanoTime();
  private Welcome sent = Welcome.getDefaultInstance();
  private long sentAt;
  private List<MessageConsumer<?>> orders = List.of();

  /**
   * Takes over a stream.
   *
   * @param ownSession session of the worker in this process
   * @param welcome creates the message that tells workers about this coordinator
   * @param watch is told about the messages of the worker
   * @param refusal reserves the name of the worker for this stream, or returns why the worker is
   *     refused
   * @param revoked whether the key of the worker has become invalid
   * @param bytesRead returns the number of bytes that have arrived, also of incomplete messages
   * @param onClose is called once, when the stream ends or breaks
   */
  WorkerServer(
      Vertx vertx,
      InstantSource clock,
      String ownSession,
      Supplier<Welcome> welcome,
      SilenceWatch watch,
      BiFunction<WorkerServer, Hello, String> refusal,
      WorkerScope scope,
      BooleanSupplier revoked,
      GrpcServerRequest<WorkerMessage, CoordinatorMessage> request,
      LongSupplier bytesRead,
      Consumer<WorkerServer> onClose) {
    this.vertx = vertx;
    this.clock = clock;
    this.ownSession = ownSession;
    this.welcome = welcome;
    this.watch = watch;
    this.refusal = refusal;
    this.scope = scope;
    this.revoked = revoked;
    SocketAddress remote = request.connection().remoteAddress();
    this.host = remote == null ? "" : Objects.requireNonNullElse(remote.hostAddress(), "");
    this.certificateEnd = NodeTls.peerCertificateEnd(request.connection().sslSession());
    this.stream =
        new ServerStream<>(
            request,
            () -> {
              orders.forEach(MessageConsumer::unregister);
              publishBreak(bytesRead.getAsLong());
              onClose.accept(this);
            });
    // Most log entries cause an acknowledgement and new assignments.
    this.flush = Connections.joinWrites(request.connection());
    request.handler(this::received);
  }

  /** Id of the session of the worker, which is one start of it; empty before its first message. */
  String session() {
    return session;
  }

  /** Whether the worker sends heartbeats. A machine that lost its power does not close streams. */
  boolean isAlive() {
    return System.nanoTime() - heardAt <= ClientStream.SILENCE_NANOS_MAX;
  }

  void close() {
    works = false;
    stream.closeWithNamespace();
  }

  private void publishBreak(long bytes) {
    if (works && !watch.hasStalled(System.nanoTime())) {
      Duration age = Duration.ofNanos(System.nanoTime() - openedAt);
      vertx
          .eventBus()
          .publish(Addresses.BROKEN_STREAMS, new BrokenStream(session, bytes, age), Delivery.LOCAL);
    }
  }

  private void received(WorkerMessage message) {
    if (stream.isClosed()) {
      // A refusal ends only this side of the stream. The worker can go on sending.
      return;
    }
    silence.heard(System.nanoTime());
    silent = false;
    sendHeld();
    switch (message.getContentCase()) {
      case HELLO -> onHello(message.getHello());
      case REPORTS -> onReports(message.getReports());
      case LIVE_LOGS -> onLiveLogs(message.getLiveLogs());
      case SECRET_PROBLEMS -> secretChecks.answered(message.getSecretProblems());
      case CONTENT_NOT_SET -> {
        // A newer worker may send messages that this release does not know.
      }
    }
  }

  private void onHello(Hello offer) {
    if (offer.getWorker().isBlank() || offer.getBoot().isBlank()) {
      stream.refuse("Hello needs the fields worker and boot");
      return;
    }
    Optional<String> outside = scope.refusal(offer);
    if (outside.isPresent()) {
      stream.refuse(GrpcStatus.PERMISSION_DENIED, outside.get());
      return;
    }
    Hello hello = scope.limit(offer);
    if (WorkerMessages.session(hello).equals(ownSession)) {
      // This process's worker connects to all coordinators, and uses the event bus here.
      session = ownSession;
      send(welcome.get());
      return;
    }
    String reason = refusal.apply(this, hello);
    if (!reason.isEmpty()) {
      stream.refuse(reason);
      return;
    }
    heardAt = System.nanoTime();
    works = hello.getSlots() != 0;
    watch.heartbeat(hello.getWorker(), works, heardAt);
    if (orders.isEmpty()) {
      session = WorkerMessages.session(hello);
      EventBus bus = vertx.eventBus();
      orders =
          List.of(
              bus.<AssignmentBatch>localConsumer(address(), this::onOrders),
              bus.<Integer>localConsumer(Addresses.scale(address()), order -> scale(order.body())),
              bus.<JsonArray>localConsumer(
                  Addresses.secrets(address()), request -> stream.send(secretChecks.ask(request))));
      send(welcome.get());
    }
    // An address of its own for each connection tells the leader that earlier orders may be lost.
    vertx
        .eventBus()
        .publish(
            Addresses.WORKERS,
            WorkerMessages.decode(hello, address(), host, certificateEnd, signatures)
                .with(scope.certificate()),
            Delivery.LOCAL);
  }

  private String address() {
    return Addresses.worker(session + "@" + connection);
  }

  /**
   * Tells the worker that this coordinator is alive, and at once if it leads other partitions.
   * Disconnects the worker if its key is invalid, and answers its {@linkplain WorkerSilence
   * silence}. Call it several times a second.
   *
   * @param current describes this coordinator
   */
  void check(Welcome current) {
    long now = System.nanoTime();
    if (now - keyCheckedAt >= KEY_CHECK_NANOS) {
      keyCheckedAt = now;
      if (revoked.getAsBoolean()) {
        stream.refuse(
            GrpcStatus.UNAUTHENTICATED,
            scope.certificate().name().isEmpty()
                ? "the key has expired or was revoked"
                : "the certificate or the key was revoked, or the key has expired");
        return;
      }
    }
    switch (silence.state(now, Duration.ofMillis(current.getLeaseMillis()))) {
      case HEARD -> repeat(current, now);
      case SILENT -> silent = true;
      case ABANDONED -> stream.refuse(GrpcStatus.UNAVAILABLE, "no heartbeat has arrived");
    }
  }

  private void repeat(Welcome current, long now) {
    long repeatMillis = Math.min(REPEAT_MILLIS_MAX, current.getLeaseMillis() / REPEATS_PER_LEASE);
    if (TimeUnit.NANOSECONDS.toMillis(now - sentAt) >= repeatMillis || !current.equals(sent)) {
      send(current);
    }
  }

  private void send(Welcome current) {
    if (!session.isEmpty()) {
      sent = current;
      sentAt = System.nanoTime();
      stream.send(CoordinatorMessage.newBuilder().setWelcome(current).build());
    }
  }

  private void onOrders(Message<AssignmentBatch> order) {
    asked.addAll(order.body().awaited());
    held.add(order);
    if (!silent || held.size() >= HELD_MAX) {
      sendHeld();
      // The worker can begin while this thread answers clients.
      flush.run();
    }
  }

  private void sendHeld() {
    held.forEach(this::write);
    held.clear();
  }

  private void write(Message<AssignmentBatch> order) {
    AssignmentBatch batch = order.body();
    AssignmentParts parts = AssignmentParts.of(WorkerMessages.encode(batch, clock.millis()));
    Future<Void> written = Future.succeededFuture();
    for (Assignments part : parts.messages()) {
      written = stream.send(CoordinatorMessage.newBuilder().setAssignments(part).build());
    }
    if (order.replyAddress() != null) {
      written.onComplete(_ -> order.reply(null, Delivery.LOCAL));
    }
    if (!parts.failures().isEmpty()) {
      String worker = WorkerHello.workerOf(session);
      var reports = new ReportBatch(batch.partition(), worker, session, parts.failures(), "");
      vertx.eventBus().send(Addresses.coordinate(batch.partition()), reports, Delivery.RELAYED);
    }
  }

  private void scale(int instances) {
    stream.send(
        CoordinatorMessage.newBuilder()
            .setScale(Scale.newBuilder().setInstances(instances))
            .build());
  }

  private void onReports(Reports reports) {
    if (session.isEmpty()) {
      stream.refuse("the first message of a worker must be Hello");
      return;
    }
    watch.reported(WorkerHello.workerOf(session), System.nanoTime());
    ReportBatch batch;
    try {
      batch = withoutUnaskedEnds(WorkerMessages.decode(reports, session));
    } catch (IllegalArgumentException wrong) {
      stream.refuse(String.valueOf(wrong.getMessage()));
      return;
    }
    if (batch.reports().isEmpty()) {
      acknowledge(reports.getId(), true);
      return;
    }
    vertx
        .eventBus()
        .request(Addresses.coordinate(batch.partition()), batch, Delivery.RELAYED)
        .onSuccess(reply -> forgetQuestions(batch))
        .onComplete(stored -> acknowledge(reports.getId(), stored.succeeded()));
  }

  /** The leader can repeat a question while it stores the answer. */
  private void forgetQuestions(ReportBatch stored) {
    for (Command report : stored.reports()) {
      if (report instanceof Command.ConfirmEnd end) {
        asked.remove(new AttemptId(end.task(), end.attempt()));
      }
    }
  }

  /**
   * Keeps a worker from releasing the attempts of others. If the question came over an earlier
   * stream, the leader repeats it.
   */
  private ReportBatch withoutUnaskedEnds(ReportBatch batch) {
    List<Command> kept = new ArrayList<>(batch.reports().size());
    for (Command report : batch.reports()) {
      if (!(report instanceof Command.ConfirmEnd end)
          || asked.remove(new AttemptId(end.task(), end.attempt()))) {
        kept.add(report);
      }
    }
    return batch.with(kept);
  }

  private void onLiveLogs(LiveLogs logs) {
    if (orders.isEmpty()) {
      return;
    }
    try {
      vertx
          .eventBus()
          .publish(Addresses.LIVE_LOGS, LogMessages.decode(logs, session), Delivery.LOCAL);
    } catch (IllegalArgumentException wrong) {
      stream.refuse(String.valueOf(wrong.getMessage()));
    }
  }

  private void acknowledge(long id, boolean stored) {
    stream.send(
        CoordinatorMessage.newBuilder()
            .setAcknowledgement(Acknowledgement.newBuilder().setId(id).setStored(stored))
            .build());
  }
}

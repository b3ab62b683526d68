package io.distric.verticle.link;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.JournalRange;
import io.distric.grpc.v1.MessageBatch;
import io.distric.grpc.v1.PeerQuestion;
import io.distric.grpc.v1.PeerRequest;
import io.distric.grpc.v1.PeerResponse;
import io.distric.grpc.v1.Replies;
import io.distric.grpc.v1.Status;
import io.distric.grpc.v1.Submitted;
import io.distric.grpc.v1.WorkerSessions;
import io.distric.protocol.Addresses;
import io.distric.protocol.CommandResult;
import io.distric.protocol.Correlations;
import io.distric.protocol.EndedInstances;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.OperatorCommands;
import io.distric.protocol.Question;
import io.distric.protocol.ReplyBatch;
import io.distric.verticle.link.wire.PeerMessages;
import io.distric.verticle.link.wire.Pieces;
import io.distric.verticle.link.wire.ResultMessages;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.grpc.server.GrpcServerRequest;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests that another coordinator sends over a gRPC stream. Confined to the context
 * of the link.
 */
final class PeerServer {

  /** A correlation has the position of the message in its lower bits, and the batch above them. */
  private static final int POSITION_BITS = 24;

  private final Vertx vertx;
  private final Context context;
  private final LocalCoordinator local;
  private final WorkerStreams workers;
  private final ServerStream<PeerRequest, PeerResponse> stream;
  private final String address = Addresses.replies("peer-" + UUID.randomUUID());
  private final MessageConsumer<Object> replies;
  private final Pieces<PeerResponse, PeerRequest> pieces = Pieces.ofServer();
  private @Nullable PeerStatus status;
  private @Nullable Set<String> workerNames;
  private long heardAt;

  PeerServer(
      Vertx vertx,
      LocalCoordinator local,
      WorkerStreams workers,
      GrpcServerRequest<PeerRequest, PeerResponse> request,
      Consumer<PeerServer> onClose) {
    this.vertx = vertx;
    this.context = vertx.getOrCreateContext();
    this.local = local;
    this.workers = workers;
    this.replies = vertx.eventBus().localConsumer(address, message -> onAnswer(message.body()));
    this.stream =
        new ServerStream<>(
            request,
            () -> {
              replies.unregister();
              onClose.accept(this);
            });
    request.handler(this::received);
  }

  /**
   * The last status of the coordinator; null if it is silent or of another cluster. A machine that
   * lost its power does not close its connections.
   */
  @Nullable PeerStatus status() {
    return System.nanoTime() - heardAt > ClientStream.SILENCE_NANOS_MAX || isStranger()
        ? null
        : status;
  }

  private boolean isStranger() {
    return status != null && local.lineage().isOther(status.cluster());
  }

  /**
   * The workers that are connected to the coordinator; null if it has not sent them, which older
   * releases never do.
   */
  @Nullable Set<String> workers() {
    return workerNames;
  }

  void sendStatus(Status latest) {
    send(PeerResponse.newBuilder().setStatus(latest).build());
  }

  void close() {
    stream.closeWithNamespace();
  }

  private void send(PeerResponse response) {
    pieces.cut(response).forEach(stream::send);
  }

  private void received(PeerRequest message) {
    heardAt = System.nanoTime();
    if (stream.isClosed() || (!message.hasStatus() && isStranger())) {
      return;
    }
    try {
      Optional.ofNullable(pieces.join(message)).ifPresent(this::onRequest);
    } catch (IOException unusable) {
      stream.refuse(String.valueOf(unusable.getMessage()));
    }
  }

  private void onRequest(PeerRequest request) {
    switch (request.getContentCase()) {
      case STATUS -> {
        pieces.heard(request.getStatus());
        boolean first = status == null;
        local.lineage().heard(request.getStatus());
        status = PeerStatus.decode(request.getStatus());
        if (first) {
          // Otherwise, the other coordinator would wait for the next regular status.
          sendStatus(local.lineage().addTo(local.status().encode()));
        }
      }
      case MESSAGES -> onMessages(request.getId(), request.getMessages());
      case ENTRY ->
          answer(
              request.getId(),
              local
                  .submitFor(PeerMessages.decode(request.getEntry()))
                  .thenApply(PeerMessages::stored));
      case MEMBER_CHANGE ->
          answer(
              request.getId(),
              local
                  .change(PeerMessages.decode(request.getMemberChange()))
                  .thenApply(_ -> PeerMessages.encode((Throwable) null)));
      case COMMANDS -> onCommands(request.getId(), PeerMessages.decode(request.getCommands()));
      case MISSING_WORKERS -> {
        List<String> missing = request.getMissingWorkers().getSessionsList();
        send(
            PeerResponse.newBuilder()
                .setConnectedWorkers(
                    WorkerSessions.newBuilder().addAllSessions(workers.connected(missing)))
                .build());
      }
      case WORKERS -> workerNames = Set.copyOf(request.getWorkers().getNamesList());
      case QUESTION -> onQuestion(request.getId(), request.getQuestion());
      case JOURNAL -> onJournal(request.getId(), request.getJournal());
      case CONTENT_NOT_SET -> {
        // A newer release may send messages that this one does not know.
      }
    }
  }

  private void onCommands(long id, OperatorCommands commands) {
    vertx
        .eventBus()
        .<CommandResult>request(
            Addresses.coordinate(commands.partition()), commands, Delivery.RELAYED)
        .map(Message::body)
        .otherwise(Delivery::withoutReply)
        .onSuccess(
            result ->
                send(
                    PeerResponse.newBuilder()
                        .setId(id)
                        .setSubmitted(PeerMessages.submitted(result))
                        .build()));
  }

  private void onQuestion(long id, PeerQuestion question) {
    answer(vertx, new Question(question.getTopic(), question.getBody().toByteArray()))
        .map(ByteString::copyFrom)
        .onSuccess(answer -> send(PeerResponse.newBuilder().setId(id).setAnswer(answer).build()));
  }

  /** Returns the answer of this coordinator. */
  static Future<byte[]> answer(Vertx vertx, Question question) {
    return vertx
        .eventBus()
        .<byte[]>request(Addresses.question(question.topic()), question.body(), Delivery.LOCAL)
        .map(Message::body);
  }

  private void onJournal(long id, JournalRange range) {
    var _ =
        local
            .journal(range.getPartition(), range.getFrom(), range.getTo())
            .thenAccept(
                part ->
                    context.runOnContext(
                        event ->
                            send(
                                PeerResponse.newBuilder()
                                    .setId(id)
                                    .setJournal(PeerMessages.encode(part))
                                    .build())));
  }

  private void onMessages(long id, MessageBatch batch) {
    long first = id << POSITION_BITS;
    // The batch has one hash for each message.
    long[] correlations = LongStream.range(first, first + batch.getByteHashesCount()).toArray();
    batch.getAwaitedList().forEach(i -> correlations[i] = Correlations.marked(first + i, true));
    EvaluatedBatch messages = PeerMessages.decode(batch, address, correlations);
    vertx
        .eventBus()
        .sender(Addresses.coordinate(messages.partition()), Delivery.LOCAL)
        .write(messages)
        // The coordinator of the partition has not started yet, or has stopped.
        .onFailure(failure -> PeerClient.refuse(vertx.eventBus(), messages));
  }

  private void onAnswer(Object answer) {
    if (answer instanceof EndedInstances ended) {
      send(PeerResponse.newBuilder().setEnded(ResultMessages.encode(ended)).build());
    } else {
      onReplies((ReplyBatch) answer);
    }
  }

  private void onReplies(ReplyBatch batch) {
    Map<Long, Replies.Builder> byId = new LinkedHashMap<>();
    for (int i = 0; i < batch.correlations().length; i++) {
      long correlation = Correlations.withoutMark(batch.correlations()[i]);
      byId.computeIfAbsent(correlation >>> POSITION_BITS, id -> Replies.newBuilder())
          .addPositions((int) (correlation & ((1 << POSITION_BITS) - 1)))
          .addReplies(PeerMessages.encode(batch.replies().get(i)));
    }
    byId.forEach((id, some) -> send(PeerResponse.newBuilder().setId(id).setReplies(some).build()));
  }

  private void answer(long id, CompletableFuture<Submitted> submitted) {
    var _ =
        submitted
            .exceptionally(PeerMessages::encode)
            .thenApply(it -> PeerResponse.newBuilder().setId(id).setSubmitted(it).build())
            .thenAccept(response -> context.runOnContext(_ -> send(response)));
  }
}

package io.distric.verticle.link;

import com.google.protobuf.ByteString;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.grpc.v1.JournalRange;
import io.distric.grpc.v1.PeerQuestion;
import io.distric.grpc.v1.PeerRequest;
import io.distric.grpc.v1.PeerResponse;
import io.distric.grpc.v1.Replies;
import io.distric.grpc.v1.Status;
import io.distric.grpc.v1.Submitted;
import io.distric.grpc.v1.WorkerNames;
import io.distric.grpc.v1.WorkerSessions;
import io.distric.protocol.Addresses;
import io.distric.protocol.CommandResult;
import io.distric.protocol.EndedInstances;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.JournalPart;
import io.distric.protocol.MemberChange;
import io.distric.protocol.OperatorCommands;
import io.distric.protocol.Question;
import io.distric.protocol.ReplyBatch;
import io.distric.replica.RelayedEntry;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.link.names.ResolvedName;
import io.distric.verticle.link.wire.PeerMessages;
import io.distric.verticle.link.wire.Pieces;
import io.distric.verticle.link.wire.ResultMessages;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to another coordinator. Sends messages and log entries to this coordinator if it
 * leads their log. Confined to the context of the link.
 */
final class PeerClient implements ClientStream.Listener<PeerRequest, PeerResponse> {

  private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);
  private static final int RETRY_SECONDS = 1;

  private static final String BROKEN = "the connection broke before the leader answered";
  private static final Problem NO_CONNECTION =
      Problem.withoutLeader("there is no connection to the leader");

  private final EventBus bus;
  private final LocalCoordinator local;
  private final Map<Long, SentBatch> batches = new HashMap<>();

  /** Log entries and member changes that have no answer yet. */
  private final Map<Long, CompletableFuture<RelayedEntry.Answer>> submissions = new HashMap<>();

  /** The event-bus requests with commands of operators that have no answer yet. */
  private final Map<Long, Message<?>> commandRequests = new HashMap<>();

  private final Map<Long, CompletableFuture<byte[]>> questions = new HashMap<>();

  private final ClientStream<PeerRequest, PeerResponse> stream;
  private Pieces<PeerRequest, PeerResponse> pieces = Pieces.ofClient();
  private @Nullable PeerStatus status;
  private Consumer<Status> onStatus = _ -> {};
  private Consumer<List<String>> onWorkers = sessions -> {};
  private CompletableFuture<JournalPart> reading = new CompletableFuture<>();
  private @Nullable Set<String> sentWorkers;
  private long readingId;
  private long lastId;
  private long answeredAt;

  /**
   * Opens a connection.
   *
   * @param open opens its stream
   */
  PeerClient(
      EventBus bus,
      LocalCoordinator local,
      Function<PeerClient, ClientStream<PeerRequest, PeerResponse>> open) {
    this.bus = bus;
    this.local = local;
    this.stream = open.apply(this);
  }

  /** A batch whose replies are not complete. */
  private static final class SentBatch {
    private final EvaluatedBatch batch;
    private final boolean[] answered;
    private int missing;

    SentBatch(EvaluatedBatch batch) {
      this.batch = batch;
      this.answered = new boolean[batch.messages().size()];
      this.missing = answered.length;
    }
  }

  /** Closes the connection if nothing arrives, see {@link ClientStream#check}. */
  void check() {
    stream.check();
  }

  /** Replaces a dead connection sooner, see {@link ClientStream#probe}. */
  void probe() {
    stream.probe();
  }

  /** See {@link ClientStream#followName}. */
  void followName() {
    stream.followName();
  }

  ResolvedName name() {
    return stream.name();
  }

  void close() {
    stream.close();
  }

  /** Sets a receiver of each status, also of a coordinator of another cluster. */
  void onStatus(Consumer<Status> receiver) {
    onStatus = receiver;
  }

  /** The last status of the coordinator; null if there is no connection, or it is a stranger. */
  @Nullable PeerStatus status() {
    return stream.isConnected() && !isStranger() ? status : null;
  }

  /** Whether the last answer came from another cluster. */
  boolean isStranger() {
    return status != null && local.lineage().isOther(status.cluster());
  }

  /** Whether the coordinator has neither answered nor refused the connection. */
  boolean isAwaited() {
    return status() == null && !isStranger() && !stream.isRefused();
  }

  /** Adds when the coordinator last answered, by {@link System#nanoTime}, if it ever has. */
  void addLastAnswer(Map<String, Long> byNode) {
    if (status != null && !isStranger()) {
      byNode.merge(status.node(), answeredAt, (one, other) -> one - other > 0 ? one : other);
    }
  }

  /** The coordinator whose process has stopped since it was connected, or an empty text. */
  String stopped() {
    return stream.isRefused() && status != null ? status.node() : "";
  }

  @Override
  public PeerRequest greeting() {
    return PeerRequest.newBuilder()
        .setStatus(local.lineage().addTo(local.status().encode()))
        .build();
  }

  void sendStatus(Status latest) {
    send(PeerRequest.newBuilder().setStatus(latest).build());
  }

  /** Tells the coordinator which workers are connected to this one, unless it knows them. */
  void sendWorkers(Set<String> names) {
    if (stream.isConnected() && !names.equals(sentWorkers)) {
      sentWorkers = names;
      send(
          PeerRequest.newBuilder().setWorkers(WorkerNames.newBuilder().addAllNames(names)).build());
    }
  }

  /** Sends messages to the leader of their partition. Their sender gets the replies. */
  void send(EvaluatedBatch batch) {
    long id = ++lastId;
    PeerRequest request =
        PeerRequest.newBuilder().setId(id).setMessages(PeerMessages.encode(batch)).build();
    if (send(request)) {
      batches.put(id, new SentBatch(batch));
    } else {
      refuse(bus, batch);
    }
  }

  /** Refuses messages for a leader to which there is no connection. */
  static void refuse(EventBus bus, EvaluatedBatch batch) {
    List<Reply> replies = Collections.nCopies(batch.messages().size(), NO_CONNECTION);
    bus.send(batch.replyTo(), new ReplyBatch(batch.correlations(), replies), Delivery.LOCAL);
  }

  /** Submits an entry to a log that the coordinator leads. */
  void submit(RelayedEntry entry, CompletableFuture<RelayedEntry.Answer> submitted) {
    send(PeerRequest.newBuilder().setEntry(PeerMessages.encode(entry)), submitted);
  }

  /** Asks the coordinator to change the cluster's members. */
  void changeMembers(MemberChange change, CompletableFuture<Void> changed) {
    CompletableFuture<RelayedEntry.Answer> submitted = new CompletableFuture<>();
    var _ =
        submitted.handle(
            (_, failure) ->
                failure == null ? changed.complete(null) : changed.completeExceptionally(failure));
    send(PeerRequest.newBuilder().setMemberChange(PeerMessages.encode(change)), submitted);
  }

  /**
   * Sends commands of an operator to the leader of their partition.
   *
   * @param request gets the {@link CommandResult} as its reply
   */
  void sendCommands(OperatorCommands commands, Message<?> request) {
    long id = ++lastId;
    if (send(
        PeerRequest.newBuilder().setId(id).setCommands(PeerMessages.encode(commands)).build())) {
      commandRequests.put(id, request);
    } else {
      refuse(request);
    }
  }

  /** Refuses commands of an operator for a leader to which there is no connection. */
  static void refuse(Message<?> request) {
    request.reply(new CommandResult.Refused(NO_CONNECTION), Delivery.LOCAL);
  }

  /** Reads a part of the coordinator's journal. Replaces an earlier request. */
  void read(int partition, long from, long to, CompletableFuture<JournalPart> read) {
    JournalRange range =
        JournalRange.newBuilder().setPartition(partition).setFrom(from).setTo(to).build();
    reading = read;
    readingId = ++lastId;
    if (!send(PeerRequest.newBuilder().setId(readingId).setJournal(range).build())) {
      read.cancel(false);
    }
  }

  /** Sends a question. The answer can fail to come, so the caller sets a time limit. */
  void ask(Question question, CompletableFuture<byte[]> answer) {
    PeerQuestion.Builder asked =
        PeerQuestion.newBuilder()
            .setTopic(question.topic())
            .setBody(ByteString.copyFrom(question.body()));
    long id = ++lastId;
    questions.values().removeIf(CompletableFuture::isDone);
    if (send(PeerRequest.newBuilder().setId(id).setQuestion(asked).build())) {
      questions.put(id, answer);
    } else {
      answer.completeExceptionally(new IOException("there is no connection to the coordinator"));
    }
  }

  private void send(PeerRequest.Builder request, CompletableFuture<RelayedEntry.Answer> submitted) {
    long id = ++lastId;
    if (send(request.setId(id).build())) {
      submissions.put(id, submitted);
    } else {
      submitted.completeExceptionally(
          new ReplicaGroup.NotLeadingException("there is no connection to the coordinator"));
    }
  }

  /**
   * Asks which workers have a stream to the coordinator.
   *
   * @param sessions ids of the sessions of workers; each start of a worker has a new one
   * @param connected receives the sessions that have a stream; not called without a connection
   */
  void askForWorkers(Collection<String> sessions, Consumer<List<String>> connected) {
    onWorkers = connected;
    send(
        PeerRequest.newBuilder()
            .setMissingWorkers(WorkerSessions.newBuilder().addAllSessions(sessions))
            .build());
  }

  private boolean send(PeerRequest request) {
    return pieces.cut(request).stream().allMatch(stream::send);
  }

  @Override
  public void received(PeerResponse message) {
    answeredAt = System.nanoTime();
    try {
      Optional.ofNullable(pieces.join(message)).ifPresent(this::onResponse);
    } catch (IOException unusable) {
      LOG.warn("The connection to another coordinator is replaced: {}", unusable.getMessage());
      stream.reopen();
    }
  }

  private void onResponse(PeerResponse response) {
    switch (response.getContentCase()) {
      case STATUS -> {
        pieces.heard(response.getStatus());
        onStatus.accept(response.getStatus());
        local.lineage().heard(response.getStatus());
        status = PeerStatus.decode(response.getStatus());
      }
      case REPLIES -> onReplies(response.getId(), response.getReplies());
      case ENDED -> {
        EndedInstances ended = ResultMessages.decode(response.getEnded());
        bus.send(Addresses.forwarded(ended.partition()), ended, Delivery.LOCAL);
      }
      case SUBMITTED -> onSubmitted(response.getId(), response.getSubmitted());
      case CONNECTED_WORKERS -> onWorkers.accept(response.getConnectedWorkers().getSessionsList());
      case ANSWER -> {
        CompletableFuture<byte[]> answer = questions.remove(response.getId());
        if (answer != null) {
          answer.complete(response.getAnswer().toByteArray());
        }
      }
      case JOURNAL -> {
        if (response.getId() == readingId) {
          reading.complete(PeerMessages.decode(response.getJournal()));
        }
      }
      case CONTENT_NOT_SET -> {
        // A newer release may send messages that this one does not know.
      }
    }
  }

  private void onSubmitted(long id, Submitted answer) {
    Message<?> request = commandRequests.remove(id);
    if (request != null) {
      request.reply(PeerMessages.result(answer), Delivery.LOCAL);
    }
    CompletableFuture<RelayedEntry.Answer> submitted = submissions.remove(id);
    if (submitted == null) {
      return;
    }
    Throwable failure = PeerMessages.decode(answer);
    if (failure == null) {
      submitted.complete(PeerMessages.answer(answer));
    } else {
      submitted.completeExceptionally(failure);
    }
  }

  private void onReplies(long id, Replies replies) {
    SentBatch sent = batches.get(id);
    if (sent == null) {
      return;
    }
    List<Reply> decoded = new ArrayList<>(replies.getRepliesCount());
    int[] positions = replies.getPositionsList().stream().mapToInt(Integer::intValue).toArray();
    replies
        .getRepliesList()
        .forEach(r -> decoded.add(PeerMessages.decode(r, sent.batch.partition())));
    reply(sent, positions, decoded);
    if (sent.missing == 0) {
      batches.remove(id);
    }
  }

  private void reply(SentBatch sent, int[] positions, List<? extends Reply> replies) {
    long[] correlations = new long[positions.length];
    for (int i = 0; i < positions.length; i++) {
      int position = positions[i];
      correlations[i] = sent.batch.correlations()[position];
      if (!sent.answered[position]) {
        sent.answered[position] = true;
        sent.missing--;
      }
    }
    bus.send(
        sent.batch.replyTo(), new ReplyBatch(correlations, List.copyOf(replies)), Delivery.LOCAL);
  }

  /** Replies to the messages that have no reply yet. */
  private void answerRest(SentBatch sent, Problem problem) {
    int[] open = IntStream.range(0, sent.answered.length).filter(i -> !sent.answered[i]).toArray();
    reply(sent, open, Collections.nCopies(open.length, problem));
  }

  @Override
  public void broken() {
    Problem unknown =
        ProblemCode.OUTCOME_UNKNOWN.unknown(
            BROKEN + "; the message may have been accepted, so send it again with the same id",
            RETRY_SECONDS);
    List.copyOf(batches.values()).forEach(sent -> answerRest(sent, unknown));
    batches.clear();
    List.copyOf(submissions.values())
        .forEach(
            entry ->
                entry.completeExceptionally(
                    new ReplicaGroup.OutcomeUnknownException(BROKEN, null)));
    submissions.clear();
    CommandResult lost =
        new CommandResult.Refused(ProblemCode.OUTCOME_UNKNOWN.unknown(BROKEN, RETRY_SECONDS));
    commandRequests.values().forEach(request -> request.reply(lost, Delivery.LOCAL));
    commandRequests.clear();
    IOException unanswered = new IOException("the connection to the coordinator broke");
    List.copyOf(questions.values()).forEach(answer -> answer.completeExceptionally(unanswered));
    questions.clear();
    reading.cancel(false);
    sentWorkers = null;
    pieces = Pieces.ofClient();
  }
}

package io.distric.verticle.ingest.batch;

import io.distric.access.Client;
import io.distric.command.TaggedFields;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.tracing.Tracing;
import io.distric.verticle.ingest.body.EnvelopedMessage;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import io.opentelemetry.api.trace.Span;
import io.vertx.core.Context;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the messages that arrive in one turn of the event loop, and sends them in batches to an
 * evaluator. Batches for an evaluator on the same event loop are small, so that the first clients
 * get their response before all requests are read. While the node has enough work, requests stay in
 * the {@link ClientQueues}. Confined to its context.
 */
public final class MessageBatcher {

  /** Batch size for single requests and an evaluator on this event loop. */
  private static final int LOCAL_MESSAGES = 8;

  /**
   * Maximum batch size for evaluation in the same turn. Larger batches are evaluated in later
   * turns.
   */
  private static final int TURN_BYTES_MAX = 16 << 10;

  private static final int TURN_MESSAGES_MAX = 32;

  private final Context context;

  private final String address;
  private final PendingTable pending;
  private final ClientQueues queues;
  private final InstantSource clock;
  private final Evaluators evaluators;
  private final long turnNanosMax;
  private final Tracing tracing;
  private final Consumer<Request> afterQueue = this::addToBatch;

  /** The messages of the next batch, and their time of arrival. */
  private List<InboundMessage> batch = new ArrayList<>();

  private long batchReceivedAt;

  /** The request whose messages are being added. */
  private @Nullable Request request;

  /** Whether a message has arrived in this turn of the event loop. */
  private boolean turn;

  /** Whether a timer is set for the queues. */
  private boolean timed;

  private int bytes;

  /** Beginning of this turn by the node's clock, and by {@link System#nanoTime}. */
  private long stamp;

  private long nanos;
  private long evaluatedNanos;

  /**
   * Creates the batcher of an event loop.
   *
   * @param address receives the replies
   * @param turnNanosMax maximum time for evaluation in one turn of the event loop
   * @param tracing creates the spans of messages
   */
  public MessageBatcher(
      Context context,
      String address,
      PendingTable pending,
      ClientQueues queues,
      Evaluators evaluators,
      long turnNanosMax,
      Tracing tracing,
      InstantSource clock) {
    this.context = context;

    this.address = address;
    this.pending = pending;
    this.queues = queues;
    this.evaluators = evaluators;
    this.turnNanosMax = turnNanosMax;
    this.tracing = tracing;
    this.clock = clock;
    pending.afterReplies(this::advance);
  }

  /** Adds the messages of a body. {@link InboundMessage} describes the parameters. */
  void take(
      PendingTable.Answer answer,
      Origin origin,
      MessageHeaders headers,
      byte[] bytes,
      MessageSplitter in) {
    begin();
    String key = headers.idempotencyKey();
    for (int item = 0; item < in.size(); item++) {
      String id = key == null ? null : key + '#' + item;
      add(answer, item, origin, id, headers, bytes, in.offset(item), in.length(item));
    }
    endRequest();
  }

  /**
   * Adds one of the messages of a request. They all have the same answer, and stay in one batch, so
   * that an overloaded node refuses all or none. {@link #endRequest} must follow.
   */
  public void takePart(PendingTable.Answer answer, int item, Origin origin, EnvelopedMessage part) {
    begin();
    MessageHeaders headers = part.headers();
    String id = headers.idempotencyKey();
    add(answer, item, origin, id, headers, part.bytes(), part.offset(), part.length());
  }

  public void endRequest() {
    pass();
    if (evaluators.areLocal() && (batch.size() >= TURN_MESSAGES_MAX || bytes > TURN_BYTES_MAX)) {
      send(turnNanosMax - evaluatedNanos);
    }
  }

  /** Adds one message. {@link InboundMessage} describes the parameters. */
  public void take(
      PendingTable.Answer answer,
      Origin origin,
      MessageHeaders headers,
      byte[] bytes,
      int offset,
      int length) {
    begin();
    add(answer, 0, origin, headers.idempotencyKey(), headers, bytes, offset, length);
    pass();
    if (evaluators.areLocal() && batch.size() >= LOCAL_MESSAGES) {
      send(turnNanosMax - evaluatedNanos);
    }
  }

  private void add(
      PendingTable.Answer answer,
      int item,
      Origin origin,
      @Nullable String id,
      MessageHeaders headers,
      byte[] bytes,
      int offset,
      int length) {
    Client client = origin.client();
    Span span = tracing.receive(headers.trace());
    if (request != null && !request.isFor(answer)) {
      // An error has kept the request before from ending.
      pass();
    }
    if (request == null) {
      request = queues.begin(client.name(), stamp, answer);
    }
    request.add(
        new InboundMessage(
            pending.add(traced(span, request, client.name(), length), item, length, nanos),
            client.name(),
            id,
            headers.type(),
            headers.key(),
            origin.address(),
            bytes,
            offset,
            length,
            headers.workflow(),
            headers
                .fields()
                .with(fields(span))
                .with(TaggedFields.Field.CLIENT_TRACE, Tracing.passedOn(headers.trace(), span)),
            headers.format(),
            headers.context(),
            headers.fixedId(),
            null,
            client,
            false,
            origin.connection(),
            false,
            null));
  }

  private static PendingTable.Answer traced(
      Span span, PendingTable.Answer answer, String client, int length) {
    return span.isRecording() ? TracedAnswer.of(span, answer, client, length) : answer;
  }

  private static TaggedFields fields(Span span) {
    return span.isRecording()
        ? TaggedFields.NONE.with(TaggedFields.Field.TRACE, Tracing.reference(span))
        : TaggedFields.NONE;
  }

  private void begin() {
    if (!turn) {
      turn = true;
      evaluatedNanos = 0;
      stamp = clock.millis();
      nanos = System.nanoTime();
      context.runOnContext(this::endTurn);
    }
  }

  private void endTurn(Void end) {
    turn = false;
    pass();
    send(turnNanosMax - evaluatedNanos);
    advance();
  }

  /** Adds the request that is complete to the batch, unless it has to wait. */
  private void pass() {
    Request complete = request;
    request = null;
    if (complete != null && queues.passes(complete)) {
      addToBatch(complete);
    }
  }

  private void addToBatch(Request passed) {
    if (passed.receivedAt() != batchReceivedAt) {
      send(0);
      batchReceivedAt = passed.receivedAt();
    }
    for (InboundMessage message : passed.takeMessages()) {
      batch.add(message);
      bytes += message.length();
    }
  }

  /** Sends the batch. If it is small, it may be evaluated at once, for at most so long. */
  private void send(long nanosMax) {
    List<InboundMessage> messages = batch;
    if (messages.isEmpty()) {
      return;
    }
    boolean small = messages.size() <= TURN_MESSAGES_MAX && bytes <= TURN_BYTES_MAX;
    batch = new ArrayList<>(evaluators.areLocal() ? LOCAL_MESSAGES : Math.max(16, messages.size()));
    bytes = 0;
    long used =
        evaluators.take(new MessageBatch(address, batchReceivedAt, messages), small ? nanosMax : 0);
    evaluatedNanos += used;
  }

  /** Lets requests leave their queues. Their batch follows those that have not waited. */
  private void advance() {
    boolean hadQueues = queues.waiting() > 0;
    queues.advance(afterQueue);
    if (hadQueues) {
      send(0);
    }
    if (!timed && queues.needsTime()) {
      timed = true;
      context.owner().setTimer(ClientQueues.JUDGE_MILLIS, this::onTimer);
    }
  }

  private void onTimer(long timer) {
    timed = false;
    advance();
  }
}

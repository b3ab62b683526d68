package io.distric.verticle.ingest.batch;

import io.distric.access.Client;
import io.distric.command.TaggedFields;
import io.distric.protocol.Addresses;
import io.distric.protocol.Evaluator;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.ReplyBatch;
import io.distric.tracing.Tracing;
import io.distric.verticle.ingest.body.EnvelopedMessage;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import io.distric.verticle.vertx.Delivery;
import io.opentelemetry.api.trace.Span;
import io.vertx.core.Context;
import io.vertx.core.eventbus.EventBus;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the messages that arrive in one turn of the event loop, and sends them in batches to an
 * evaluator. Batches for an evaluator on the same event loop are small, so that the first clients
 * get their response before all requests are read. While the node has enough work, batches stay in
 * the {@link WaitingRoom}. Confined to its context.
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
  private final EventBus bus;
  private final String address;
  private final PendingTable pending;
  private final WaitingRoom room;
  private final InstantSource clock = InstantSource.system();
  private final @Nullable Evaluator localEvaluator;
  private final Consumer<ReplyBatch> replies;
  private final long turnNanosMax;
  private final Tracing tracing;
  private List<InboundMessage> arrived = new ArrayList<>();

  /** Whether a message has arrived in this turn of the event loop. */
  private boolean turn;

  /** Whether a timer is set for the first batch in the room. */
  private boolean timed;

  private int bytes;

  /** Beginning of this turn by the wall clock, and by {@link System#nanoTime}. */
  private long stamp;

  private long nanos;
  private long evaluatedNanos;

  /**
   * Creates the batcher of an event loop.
   *
   * @param evaluators evaluators of the node; one on the same event loop is called directly
   * @param replies receives the replies of that evaluator
   * @param turnNanosMax maximum time for evaluation in one turn of the event loop
   * @param tracing creates the spans of messages
   */
  public MessageBatcher(
      Context context,
      EventBus bus,
      String address,
      PendingTable pending,
      WaitingRoom room,
      List<? extends Evaluator> evaluators,
      Consumer<ReplyBatch> replies,
      long turnNanosMax,
      Tracing tracing) {
    this.context = context;
    this.bus = bus;
    this.address = address;
    this.pending = pending;
    this.room = room;
    this.localEvaluator = evaluators.stream().filter(Evaluator::isHere).findFirst().orElse(null);
    this.replies = replies;
    this.turnNanosMax = turnNanosMax;
    this.tracing = tracing;
    pending.afterReplies(this::onReplies);
  }

  /** Returns whether further messages would have to wait, because the node has enough work. */
  public boolean isBusy() {
    return room.wouldKeep(0, System.nanoTime());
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
   * Adds one of the messages of a request. They all stay in one batch, so that an overloaded node
   * refuses all or none. {@link #endRequest} must follow.
   */
  public void takePart(PendingTable.Answer answer, int item, Origin origin, EnvelopedMessage part) {
    begin();
    MessageHeaders headers = part.headers();
    String id = headers.idempotencyKey();
    add(answer, item, origin, id, headers, part.bytes(), part.offset(), part.length());
  }

  public void endRequest() {
    if (localEvaluator != null
        && (arrived.size() >= TURN_MESSAGES_MAX || this.bytes > TURN_BYTES_MAX)) {
      send();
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
    if (localEvaluator != null && arrived.size() >= LOCAL_MESSAGES) {
      send();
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
    arrived.add(
        new InboundMessage(
            pending.add(traced(span, answer, client.name(), length), item, length, nanos),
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
            origin.connection()));
    this.bytes += length;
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
    if (!arrived.isEmpty()) {
      send();
    }
  }

  private void send() {
    List<InboundMessage> messages = arrived;
    boolean small = messages.size() <= TURN_MESSAGES_MAX && bytes <= TURN_BYTES_MAX;
    arrived =
        new ArrayList<>(localEvaluator == null ? Math.max(16, messages.size()) : LOCAL_MESSAGES);
    bytes = 0;
    MessageBatch batch = new MessageBatch(address, stamp, messages);
    if (room.keeps(batch, System.nanoTime())) {
      advance();
    } else {
      evaluate(batch, small ? turnNanosMax - evaluatedNanos : 0);
    }
  }

  private void evaluate(MessageBatch batch, long nanosMax) {
    if (localEvaluator == null) {
      bus.send(Addresses.EVALUATE, batch, Delivery.LOCAL);
    } else {
      evaluatedNanos += localEvaluator.take(batch, replies, nanosMax);
    }
  }

  private void onReplies() {
    if (!room.isEmpty()) {
      room.onReplies(System.nanoTime());
      advance();
    }
  }

  /** Lets batches leave the room. */
  private void advance() {
    long now = System.nanoTime();
    room.advance(now, batch -> evaluate(batch, 0));
    if (!room.isEmpty() && !timed) {
      timed = true;
      long millis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(room.due() - now)) + 1;
      context.owner().setTimer(millis, this::onTimer);
    }
  }

  private void onTimer(long timer) {
    timed = false;
    advance();
  }
}

package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.api.Reply;
import io.distric.command.Command;
import io.distric.protocol.Addresses;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.ReplyBatch;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Limits the memory of messages that are much larger after their evaluation than as they were sent,
 * for example because of the default values of Protobuf. Servers count only the bytes as sent.
 * Replies to such messages pass through here, so that their memory is released. Confined to the
 * evaluator's context, except for {@link #held}.
 */
final class Expansions {

  private static final String ADDRESS = Addresses.replies("expanded-");

  /** With twice its length, this is the size of a command that the limits of servers allow for. */
  private static final int BYTES_ALLOWED = 1024;

  /** Estimated memory for a run or an event without its data. */
  private static final int ACTION_BYTES = 64;

  private final Vertx vertx;
  private final int instance;
  private final LongSupplier bytesMax;
  private final long lostMillis;
  private final Listener listener;
  private volatile long held;
  private long watched;
  private boolean full;

  /** The senders that were refused while the memory was full. No reservation is added meanwhile. */
  private final Set<Sender> refused = new HashSet<>();

  /** The messages of a client on one connection, or of one source. They keep their order. */
  record Sender(String client, int connection) {
    private static final int ALL_ATTEMPTS = 1;

    static Sender of(InboundMessage message) {
      int connection = message.connection();
      return new Sender(
          message.client(), InboundMessage.isAttempt(connection) ? ALL_ATTEMPTS : connection);
    }
  }

  /** Continues the evaluation. */
  @FunctionalInterface
  interface Listener {
    /**
     * The memory was full and is free again.
     *
     * @param refused the senders of the messages that held it and have to be sent again
     */
    void released(Set<Sender> refused);
  }

  /**
   * Creates the limit of an evaluator.
   *
   * @param proposalTimeout {@code coordinate.proposalTimeout}: no reply takes twice this time
   */
  Expansions(
      Vertx vertx,
      int instance,
      LongSupplier bytesMax,
      Duration proposalTimeout,
      Listener listener) {
    this.vertx = vertx;
    this.instance = instance;
    this.bytesMax = bytesMax;
    this.lostMillis = 2 * proposalTimeout.toMillis();
    this.listener = listener;
  }

  /** Returns the bytes of a command that its server has not counted; usually 0. */
  static long of(InboundMessage sent, Command.AcceptMessage command) {
    long bytes = (long) command.payload().length + command.fields().size();
    bytes += (long) Integer.BYTES * command.matched().size();
    for (int i = 0; i < command.runs().size(); i++) {
      Command.Run run = command.runs().get(i);
      bytes += ACTION_BYTES + run.input().length + run.fields().size();
    }
    for (int i = 0; i < command.emits().size(); i++) {
      bytes += ACTION_BYTES + command.emits().get(i).data().length;
    }
    return Math.max(0, bytes - allowed(sent));
  }

  /** Returns the bytes that the limits of servers allow for what is derived from a message. */
  static long allowed(InboundMessage sent) {
    return 2L * sent.length() + BYTES_ALLOWED;
  }

  /**
   * Returns whether a batch holds memory already. It is evaluated again because the rules have
   * changed, and must not wait for its own memory.
   */
  static boolean holdsMemory(MessageBatch batch) {
    return batch.replyTo().startsWith(ADDRESS);
  }

  /** Returns the reserved bytes. Any thread. */
  long held() {
    return held;
  }

  /** Returns how many bytes can be reserved before the memory is full. */
  long room() {
    return bytesMax.getAsLong() - held;
  }

  /** Returns whether the evaluation has to wait for the {@link Listener}. */
  boolean isFull() {
    return full;
  }

  /** Reserves bytes until the messages have their replies. Returns the batches to send instead. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // only the event loop writes
  List<EvaluatedBatch> hold(List<EvaluatedBatch> batches, long bytes) {
    held += bytes;
    full |= held > bytesMax.getAsLong();
    Map<Long, Sender> messages = new HashMap<>();
    for (EvaluatedBatch batch : batches) {
      for (int i = 0; i < batch.messages().size(); i++) {
        messages.put(batch.correlations()[i], Sender.of(batch.inbound().get(i)));
      }
    }
    String address = ADDRESS + instance + "-" + watched++;
    new Reservation(address, batches.getFirst().replyTo(), messages, bytes).open();
    return batches.stream().map(batch -> batch.withReplyTo(address)).toList();
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // only the event loop writes
  private void release(long bytes) {
    held -= bytes;
    if (held > 0) {
      return;
    }
    boolean wasFull = full;
    Set<Sender> senders = Set.copyOf(refused);
    full = false;
    refused.clear();
    if (wasFull) {
      listener.released(senders);
    }
  }

  /** The memory of some messages. Passes their replies on to their server. */
  private final class Reservation {
    private final MessageConsumer<ReplyBatch> consumer;
    private final String server;
    private final long bytes;

    /** The senders of the messages without a reply, by the correlations. */
    private final Map<Long, Sender> missing;

    private long timer = -1;

    Reservation(String address, String server, Map<Long, Sender> messages, long bytes) {
      this.consumer = vertx.eventBus().localConsumer(address);
      this.server = server;
      this.missing = messages;
      this.bytes = bytes;
    }

    void open() {
      consumer.handler(this::onReplies);
      timer = vertx.setTimer(lostMillis, lost -> onLost());
    }

    private void onReplies(Message<ReplyBatch> message) {
      vertx.eventBus().send(server, message.body(), Delivery.LOCAL);
      List<Reply> replies = message.body().replies();
      for (int i = 0; i < replies.size(); i++) {
        Sender sender = missing.remove(message.body().correlations()[i]);
        if (sender != null
            && replies.get(i) instanceof Problem problem
            && problem.retryAfterSeconds() > 0) {
          noteRefusal(sender);
        }
      }
      if (missing.isEmpty() && vertx.cancelTimer(timer)) {
        close();
      }
    }

    private void onLost() {
      missing.values().forEach(this::noteRefusal);
      close();
    }

    private void noteRefusal(Sender sender) {
      if (full && sender.connection != InboundMessage.ALONE) {
        refused.add(sender);
      }
    }

    private void close() {
      var _ = consumer.unregister();
      release(bytes);
    }
  }
}

package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.protocol.Addresses;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.ReplyBatch;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.eventbus.EventBus;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of all stages: sends replies to the servers, and evaluated messages to their partitions.
 * Confined to the evaluator's context, except for {@link #expected}.
 */
final class Outbox {

  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

  private final EventBus bus;
  private volatile int expected;

  Outbox(EventBus bus) {
    this.bus = bus;
  }

  /** Returns the number of messages in all stages. Any thread. */
  int expected() {
    return expected;
  }

  /** Notes that a batch has arrived. */
  void expect(Batch batch) {
    addExpected(batch.size());
  }

  /** Gives the same reply to some messages of a batch. */
  void refuse(Batch batch, List<InboundMessage> messages, Problem problem) {
    long[] correlations = messages.stream().mapToLong(InboundMessage::correlation).toArray();
    ReplyBatch replies =
        new ReplyBatch(correlations, Collections.nCopies(messages.size(), problem));
    send(batch, messages.size(), List.of(), replies);
  }

  /** Answers an evaluated message in place of its partition. */
  void refuse(EvaluatedBatch batch, long correlation, Problem problem) {
    bus.send(
        batch.replyTo(),
        new ReplyBatch(new long[] {correlation}, List.of(problem)),
        Delivery.LOCAL);
  }

  /**
   * Sends the results for some messages of a batch. A server can add its next batch in this call.
   *
   * @param messages number of these messages
   */
  void send(Batch batch, int messages, List<EvaluatedBatch> evaluated, ReplyBatch replies) {
    addExpected(-messages);
    for (int i = 0; i < evaluated.size(); i++) {
      EvaluatedBatch kept = evaluated.get(i);
      bus.send(Addresses.coordinate(kept.partition()), kept, Delivery.LOCAL);
    }
    if (replies.replies().isEmpty()) {
      return;
    }
    Consumer<ReplyBatch> receiver = batch.replies;
    if (receiver == null) {
      bus.send(batch.open().replyTo(), replies, Delivery.LOCAL);
    } else {
      reply(receiver, replies);
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // only the event loop writes
  private void addExpected(int messages) {
    expected += messages;
  }

  /** Catches exceptions of the receiver, so that the next batches are still evaluated. */
  private static void reply(Consumer<ReplyBatch> receiver, ReplyBatch replies) {
    try {
      receiver.accept(replies);
    } catch (RuntimeException bug) {
      LOG.error(
          "{} replies could not be passed on because of a bug; their clients get a time-out",
          replies.replies().size(),
          bug);
    }
  }
}

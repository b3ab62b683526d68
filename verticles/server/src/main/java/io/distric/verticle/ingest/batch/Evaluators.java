package io.distric.verticle.ingest.batch;

import io.distric.protocol.Addresses;
import io.distric.protocol.Evaluator;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.ReplyBatch;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.eventbus.EventBus;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The evaluators of a namespace, as one server uses them. All messages of a connection go to the
 * same one, so that they keep their order. Confined to the context of the server.
 */
public final class Evaluators {

  private final EventBus bus;
  private final int count;
  private final @Nullable Evaluator local;
  private final Consumer<ReplyBatch> replies;

  /**
   * Chooses the evaluators of a server, on its event loop. It calls one on the same loop directly,
   * unless this would leave others without work.
   *
   * @param servers number of servers for the same protocol
   * @param replies receives the replies of an evaluator that is called directly
   */
  public Evaluators(
      EventBus bus, List<? extends Evaluator> all, int servers, Consumer<ReplyBatch> replies) {
    this.bus = bus;
    this.count = all.size();
    this.local =
        count > servers ? null : all.stream().filter(Evaluator::isHere).findFirst().orElse(null);
    this.replies = replies;
  }

  /** Returns whether messages are evaluated on this event loop. */
  boolean areLocal() {
    return local != null;
  }

  /** Passes on a batch. {@link Evaluator#take} describes the time limit and the result. */
  long take(MessageBatch batch, long nanosMax) {
    if (local != null) {
      return local.take(batch, replies, nanosMax);
    }
    if (count <= 1) {
      bus.send(Addresses.EVALUATE, batch, Delivery.LOCAL);
    } else {
      batch.messages().stream()
          .collect(Collectors.groupingBy(message -> message.evaluator(count)))
          .forEach((number, messages) -> send(number, batch, messages));
    }
    return 0;
  }

  private void send(int number, MessageBatch whole, List<InboundMessage> messages) {
    MessageBatch part = new MessageBatch(whole.replyTo(), whole.receivedAt(), messages);
    bus.send(Addresses.evaluator(number), part, Delivery.LOCAL);
  }
}

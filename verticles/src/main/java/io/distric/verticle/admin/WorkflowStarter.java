package io.distric.verticle.admin;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.command.TaggedFields;
import io.distric.protocol.Addresses;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.ReplyBatch;
import io.distric.verticle.Delivery;
import io.distric.verticle.RefusedException;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts a workflow in the same way as {@code POST /api/v1/workflows/ID/run}. */
final class WorkflowStarter {

  private static final long TIMEOUT_SECONDS = 20;

  private WorkflowStarter() {}

  /**
   * Starts an instance, and returns its id. Blocks.
   *
   * @param fields fields of the instance, such as its business key
   * @param key idempotency key: if it was used before, returns the id of the first instance
   * @param now current time in milliseconds since the epoch
   */
  static UUID start(
      EventBus bus,
      String client,
      String workflow,
      byte[] input,
      TaggedFields fields,
      String key,
      long now)
      throws InterruptedException {
    String address = Addresses.replies("start-" + UUID.randomUUID());
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    MessageConsumer<ReplyBatch> consumer =
        bus.localConsumer(address, message -> reply.complete(message.body().replies().getFirst()));
    try {
      InboundMessage message =
          new InboundMessage(
              0,
              client,
              key,
              null,
              null,
              null,
              input,
              0,
              input.length,
              workflow,
              fields,
              InboundMessage.Format.JSON,
              null,
              false);
      MessageBatch batch = new MessageBatch(address, now, List.of(message));
      bus.send(Addresses.EVALUATE, batch, Delivery.LOCAL);
      return switch (reply.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        case Receipt receipt -> receipt.instances().getFirst();
        case Problem problem -> throw new RefusedException(problem);
      };
    } catch (ExecutionException | TimeoutException e) {
      throw new RefusedException(
          ProblemCode.OUTCOME_UNKNOWN.unknown(
              "it is unknown whether the workflow was started; repeat the request", 1));
    } finally {
      consumer.unregister();
    }
  }
}

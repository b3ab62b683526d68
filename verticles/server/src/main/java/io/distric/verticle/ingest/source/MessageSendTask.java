package io.distric.verticle.ingest.source;

import io.distric.access.Client;
import io.distric.access.Sha256;
import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.cause.Cause;
import io.distric.command.TaggedFields;
import io.distric.command.TraceContext;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.protocol.InboundMessage;
import io.distric.task.HideableTask;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * {@code message.send { message, type, key }}: passes a message to the rules of this cluster. Its
 * id is the idempotency key of the task. Runs on coordinators. Thread-safe.
 */
public final class MessageSendTask implements HideableTask {

  /** Client name of the messages. No key, certificate, source or endpoint can have it. */
  public static final String CLIENT = Client.WORKFLOWS;

  private static final int ID_CHARS_MAX = 128;
  private static final int NAME_CHARS_MAX = 256;
  private static final long WAIT_MILLIS_MIN = 50;
  private static final long WAIT_MILLIS_MAX = 1000;

  private final SourceIngest ingest;
  private final WaitingSends waiting;

  /** Creates the task type. */
  public MessageSendTask(SourceIngest ingest, WaitingSends waiting) {
    this.ingest = ingest;
    this.waiting = waiting;
  }

  @Override
  public String name() {
    return TaskDescriptions.MESSAGE_SEND;
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    Map<String, Object> input = context.input();
    int depth = Integer.parseInt(String.valueOf(input.get(TaskDescriptions.DEPTH))) + 1;
    if (depth > TaskDescriptions.DEPTH_MAX) {
      return TaskOutcome.rejected(
          "chain_too_deep",
          ("the message was not sent, because %d sent messages have led to this instance, the"
                  + " maximum. Check whether a rule starts this workflow for its own message")
              .formatted(TaskDescriptions.DEPTH_MAX));
    }
    if (!(input.get("message") instanceof Map<?, ?> message)) {
      return TaskOutcome.rejected(
          "bad_input", "message must be a map, such as { type: \"paid\", order: input.id }");
    }
    try {
      return send(context, PlainJson.write(message), depth);
    } catch (IllegalArgumentException e) {
      return TaskOutcome.rejected("bad_input", String.valueOf(e.getMessage()));
    }
  }

  private TaskOutcome send(TaskContext context, byte[] json, int depth)
      throws InterruptedException {
    String id = messageId(context.idempotencyKey());
    String type = text(context, "type");
    String key = text(context, "key");
    String trace =
        context
            .traceparent()
            .map(it -> TraceContext.of(it, context.tracestate().orElse("")))
            .orElse(null);
    TaggedFields fields =
        TaggedFields.NONE
            .with(TaggedFields.Field.CHAIN_DEPTH, Integer.toString(depth))
            .with(TaggedFields.Field.CLIENT_TRACE, trace);
    LongFunction<InboundMessage> message =
        correlation ->
            new InboundMessage(
                correlation,
                CLIENT,
                id,
                type,
                key,
                null,
                json,
                0,
                json.length,
                null,
                fields,
                InboundMessage.Format.JSON,
                null,
                true,
                null,
                null,
                false,
                InboundMessage.ALONE,
                false,
                null);
    return switch (finalReply(json.length, message)) {
      case Receipt receipt -> TaskOutcome.completed(result(receipt));
      case Problem problem ->
          TaskOutcome.rejected(
              "message_refused", "the cluster refused the message: " + problem.detail());
    };
  }

  /** Repeats a message after temporary refusals. The time limit ends this with an interrupt. */
  private Reply finalReply(int bytes, LongFunction<InboundMessage> message)
      throws InterruptedException {
    boolean waitsForRoom = false;
    try {
      // With a millisecond for each waiting task, all of them repeat about 1000 messages a second.
      for (long wait = WAIT_MILLIS_MIN;
          ;
          wait = Math.min(2 * wait, Math.max(WAIT_MILLIS_MAX, waiting.count()))) {
        Reply reply = reply(bytes, message);
        if (!(reply instanceof Problem problem)
            || (problem.retryAfterSeconds() <= 0 && !problem.outcomeUnknown())) {
          return reply;
        }
        if (!waitsForRoom && problem.cause() == Cause.SEND_RESERVE_FULL) {
          waitsForRoom = true;
          waiting.add(bytes);
        }
        // Tasks that repeat at the same moment would get only one reserve between them.
        TimeUnit.MILLISECONDS.sleep(
            ThreadLocalRandom.current().nextLong(wait / 2, wait + wait / 2));
      }
    } finally {
      if (waitsForRoom) {
        waiting.remove(bytes);
      }
    }
  }

  private Reply reply(int bytes, LongFunction<InboundMessage> message) throws InterruptedException {
    try {
      return ingest.submit(bytes, message).get();
    } catch (ExecutionException bug) {
      throw new IllegalStateException("internal error: a message has no reply", bug);
    }
  }

  private static @Nullable String text(TaskContext context, String parameter) {
    return switch (context.input().get(parameter)) {
      case null -> null;
      case String text when !text.isEmpty() && text.length() <= NAME_CHARS_MAX -> text;
      case BigDecimal number
          when number.precision() + Math.abs((long) number.scale()) <= NAME_CHARS_MAX ->
          number.stripTrailingZeros().toPlainString();
      default ->
          throw new IllegalArgumentException(
              "%s must be a text of 1 to %d characters".formatted(parameter, NAME_CHARS_MAX));
    };
  }

  private static String messageId(String key) {
    if (!key.isEmpty() && key.length() <= ID_CHARS_MAX) {
      return key;
    }
    return Sha256.hex(key);
  }

  private static Map<String, Object> result(Receipt receipt) {
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("message_id", receipt.messageId());
    result.put("accepted", receipt.accepted());
    result.put("duplicate", receipt.duplicate());
    result.put("rules", receipt.matched());
    result.put("instances", receipt.instances().stream().map(UUID::toString).toList());
    return result;
  }
}

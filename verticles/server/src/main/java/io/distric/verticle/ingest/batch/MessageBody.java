package io.distric.verticle.ingest.batch;

import io.distric.api.ProblemCode;
import io.distric.config.IngestConfig;
import io.distric.dsl.match.message.MessagePackType;
import io.distric.dsl.source.TextDecoder;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.body.CloudEvent;
import io.distric.verticle.ingest.body.Envelope;
import io.distric.verticle.ingest.body.EnvelopedMessage;
import io.distric.verticle.ingest.body.EventData;
import io.distric.verticle.ingest.body.MediaTypes;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The messages in the body of an HTTP request, or in a frame over TCP or a WebSocket.
 *
 * @param headers headers that apply to all messages
 * @param bytes array with the messages
 * @param offset position of the message, if there is only one
 * @param length its length
 * @param items positions of the messages; null if the client sent one message without a list
 * @param type format of the body
 */
public record MessageBody(
    MessageHeaders headers,
    byte[] bytes,
    int offset,
    int length,
    @Nullable MessageSplitter items,
    MediaTypes type) {

  /**
   * Finds the messages in a body.
   *
   * @param contentType media type; null: JSON
   * @param encoding compression, which must be {@code identity} or null
   * @param length number of valid bytes in the array
   */
  public static MessageBody read(
      @Nullable String contentType,
      @Nullable String encoding,
      MessageHeaders headers,
      byte[] bytes,
      int length,
      IngestConfig config)
      throws Refused {
    if (headers.idSource() == MessageHeaders.IdSource.EVENT
        && EventData.isWholeBody(contentType, length)) {
      checkEncoding(encoding);
      Refused.ifPresent(headers.problem());
      return of(EventData.read(headers, contentType, bytes, length), MediaTypes.CLOUD_EVENT);
    }
    MediaTypes binary = MediaTypes.binary(contentType);
    if (binary != null) {
      checkEncoding(encoding);
      Refused.ifPresent(headers.problem());
      return readBinary(binary, headers.in(binary.format(), contentType), bytes, length, config);
    }
    if (TextDecoder.isUtf8(bytes, length, contentType)) {
      MessageSplitter.blankByteOrderMark(bytes, length);
      return readUtf8(contentType, encoding, headers, bytes, length, config);
    }
    checkEncoding(encoding);
    byte[] utf8 = MediaTypes.toUtf8(contentType, bytes, length);
    return readUtf8(contentType, encoding, headers, utf8, utf8.length, config);
  }

  private static MessageBody of(EnvelopedMessage message, MediaTypes type) {
    return new MessageBody(
        message.headers(), message.bytes(), message.offset(), message.length(), null, type);
  }

  private static MessageBody readUtf8(
      @Nullable String contentType,
      @Nullable String encoding,
      MessageHeaders headers,
      byte[] bytes,
      int length,
      IngestConfig config)
      throws Refused {
    MediaTypes type = MediaTypes.of(contentType, bytes, length);
    if (type == null) {
      throw new Refused(
          ProblemCode.UNSUPPORTED_MEDIA_TYPE.problem(
              "unsupported Content-Type '" + contentType + "'; " + MediaTypes.ADVICE));
    }
    checkEncoding(encoding);
    Refused.ifPresent(headers.problem());
    int first = MessageSplitter.firstByte(bytes, length);
    if (first == length) {
      throw new Refused(ProblemCode.EMPTY_BATCH.problem("the body is empty"));
    }
    boolean list = bytes[first] == '[';
    return switch (type) {
      case NDJSON -> several(headers, type, bytes, length, config);
      case ENVELOPE -> envelope(headers, type, bytes, length);
      case CLOUD_EVENT, CLOUD_EVENTS ->
          list
              ? several(headers, MediaTypes.CLOUD_EVENTS, bytes, length, config)
              : envelope(headers, type, bytes, length);
      case JSON, MESSAGE_PACK, PROTOBUF, PROTOBUF_STREAM, BYTES ->
          list
              ? several(headers, type, bytes, length, config)
              : new MessageBody(headers, bytes, 0, length, null, type);
    };
  }

  /** An empty body is a valid Protobuf message: all its fields are false, zero or empty. */
  private static MessageBody readBinary(
      MediaTypes type, MessageHeaders headers, byte[] bytes, int length, IngestConfig config)
      throws Refused {
    if (length == 0 && type == MediaTypes.MESSAGE_PACK) {
      throw new Refused(ProblemCode.EMPTY_BATCH.problem("the body is empty"));
    }
    boolean single =
        type == MediaTypes.MESSAGE_PACK
            ? MessagePackType.isSingle(bytes, length)
            : type != MediaTypes.PROTOBUF_STREAM;
    return single
        ? new MessageBody(headers, bytes, 0, length, null, type)
        : several(headers, type, bytes, length, config);
  }

  private static void checkEncoding(@Nullable String encoding) throws Refused {
    if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
      throw new Refused(
          ProblemCode.UNSUPPORTED_MEDIA_TYPE.problem(
              "unsupported Content-Encoding '" + encoding + "'; send the body uncompressed"));
    }
  }

  /** Reads a single message. A list in JSON is not refused here, but by the evaluator. */
  public static MessageBody readOne(
      String contentType, MessageHeaders headers, byte[] bytes, IngestConfig config)
      throws Refused {
    if (contentType.equals("application/json")) {
      MessageSplitter.blankByteOrderMark(bytes, bytes.length);
      Refused.ifPresent(headers.problem());
      if (MessageSplitter.firstByte(bytes, bytes.length) == bytes.length) {
        throw new Refused(ProblemCode.EMPTY_BATCH.problem("the payload is empty"));
      }
      return new MessageBody(headers, bytes, 0, bytes.length, null, MediaTypes.JSON);
    }
    MessageBody body = read(contentType, null, headers, bytes, bytes.length, config);
    if (body.items != null) {
      throw new Refused(
          ProblemCode.BAD_ENVELOPE.problem(
              "a SendRequest must contain one message, not a list; send several with SendStream"));
    }
    return body;
  }

  /** Returns whether each line is a message. */
  public boolean lines() {
    return type == MediaTypes.NDJSON;
  }

  /** Returns the number of messages. */
  public int size() {
    return items == null ? 1 : items.size();
  }

  /** Sends the messages to the evaluator. */
  public void send(MessageBatcher batcher, PendingTable.Answer answer, Origin origin) {
    if (items == null) {
      batcher.take(answer, origin, headers, bytes, offset, length);
    } else if (items.size() == 0) {
      answer.replyToNone();
    } else if (type == MediaTypes.CLOUD_EVENTS) {
      sendEvents(items, batcher, answer, origin);
    } else {
      batcher.take(answer, origin, headers, bytes, items);
    }
  }

  /**
   * Sends CloudEvents, which each have their own headers. An invalid event gets its error, and the
   * others are processed.
   */
  private void sendEvents(
      MessageSplitter events, MessageBatcher batcher, PendingTable.Answer answer, Origin origin) {
    for (int item = 0; item < events.size(); item++) {
      try {
        EnvelopedMessage event = CloudEvent.read(bytes, events.offset(item), events.length(item));
        Refused.ifPresent(event.headers().problem());
        MessageHeaders own = event.headers().withDefaultTrace(headers.trace());
        var traced = new EnvelopedMessage(own, event.bytes(), event.offset(), event.length());
        batcher.takePart(answer, item, origin, traced);
      } catch (Refused e) {
        answer.reply(item, e.problem());
      } catch (IOException e) {
        answer.reply(
            item,
            ProblemCode.MALFORMED_JSON.problem(
                "the event is not valid JSON: " + Envelope.fault(e)));
      }
    }
    batcher.endRequest();
  }

  private static MessageBody several(
      MessageHeaders headers, MediaTypes type, byte[] bytes, int length, IngestConfig config)
      throws Refused {
    MessageSplitter items = type.split(bytes, length, config.batchItemsMax());
    if (items.size() == 0 && type != MediaTypes.CLOUD_EVENTS) {
      throw new Refused(ProblemCode.EMPTY_BATCH.problem("the body contains no message"));
    }
    if (items.size() > config.inflightMax()) {
      throw new Refused(
          ProblemCode.BATCH_TOO_LONG.problem(
              "the body contains "
                  + items.size()
                  + " messages, but ingest.inflightMax allows "
                  + config.inflightMax()
                  + " in flight at once; send batches of at most "
                  + Math.min(config.inflightMax(), config.batchItemsMax())));
    }
    return new MessageBody(headers, bytes, 0, length, items, type);
  }

  private static MessageBody envelope(
      MessageHeaders outer, MediaTypes type, byte[] bytes, int length) throws Refused {
    try {
      EnvelopedMessage envelope =
          type == MediaTypes.ENVELOPE
              ? Envelope.read(bytes, length)
              : CloudEvent.read(bytes, 0, length);
      MessageHeaders headers =
          envelope.headers().starting(outer.start()).withDefaultTrace(outer.trace());
      Refused.ifPresent(headers.problem());
      return new MessageBody(
          headers, envelope.bytes(), envelope.offset(), envelope.length(), null, type);
    } catch (IOException e) {
      throw new Refused(
          ProblemCode.MALFORMED_JSON.problem(
              "the message envelope is not valid JSON: " + Envelope.fault(e)));
    }
  }
}

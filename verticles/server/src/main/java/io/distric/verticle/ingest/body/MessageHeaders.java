package io.distric.verticle.ingest.body;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.MessageContext;
import io.distric.command.TaggedFields;
import io.distric.command.TraceContext;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.InboundMessage.Format;
import io.distric.tracing.Tracing;
import io.distric.verticle.http.Refused;
import io.distric.verticle.http.Warnings;
import io.netty.util.AsciiString;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a request that apply to its messages.
 *
 * @param idempotencyKey id for a message without one
 * @param idSource whether that id or the field {@code message_id} of the payload counts
 * @param type declared type
 * @param key partition key
 * @param source name of the sender, to check its length
 * @param start workflow that the request starts without a rule, or null
 * @param format format of the messages
 * @param context source, time and headers that rules can read, or null
 * @param trace the {@link TraceContext} of the client, or null
 */
public record MessageHeaders(
    @Nullable String idempotencyKey,
    IdSource idSource,
    @Nullable String type,
    @Nullable String key,
    @Nullable String source,
    @Nullable Start start,
    Format format,
    @Nullable MessageContext context,
    @Nullable String trace) {

  /** Maximum length of a value. */
  public static final int LENGTH_MAX = 128;

  private static final MessageHeaders NONE =
      new MessageHeaders(null, IdSource.PAYLOAD, null, null, null, null, Format.JSON, null, null);

  private static final String OTHER = "message-header-";
  private static final CharSequence MESSAGE_TIME = HttpHeaders.createOptimized("message-time");
  private static final CharSequence IDEMPOTENCY_KEY =
      HttpHeaders.createOptimized("idempotency-key");
  private static final CharSequence MESSAGE_TYPE = HttpHeaders.createOptimized("message-type");
  private static final CharSequence MESSAGE_KEY = HttpHeaders.createOptimized("message-key");
  private static final CharSequence MESSAGE_SOURCE = HttpHeaders.createOptimized("message-source");

  /**
   * A workflow that starts without a rule.
   *
   * @param businessKey business key of the instance, or null
   */
  public record Start(String workflow, @Nullable String businessKey) {}

  /** Where the id of a message comes from. */
  public enum IdSource {
    /** The field {@code message_id}, if the payload has it. */
    PAYLOAD,
    /** The headers. A field {@code message_id} is ordinary data. */
    HEADERS,
    /** The attributes of a CloudEvent, whose data is the payload. */
    EVENT
  }

  /**
   * Reads the headers of a POST request. Leaves out a time in another format and the attributes of
   * other versions of CloudEvents, because clients can have headers of their own with these names.
   *
   * @throws Refused if they contain an invalid CloudEvent
   */
  public static MessageHeaders of(MultiMap headers, Warnings warnings) throws Refused {
    MultiMap valid = headers;
    String version = headers.get(CloudEvent.VERSION_HEADER);
    if (version != null && !PercentText.decode(version).equals(CloudEvent.VERSION)) {
      warnings.add(
          "the headers that begin with ce- were ignored, because ce-specversion is '%s', not %s"
              .formatted(version, CloudEvent.VERSION));
      valid = HttpHeaders.headers().addAll(valid).remove(CloudEvent.VERSION_HEADER);
    }
    String time = headers.get(MESSAGE_TIME);
    if (time != null && !Envelope.isTime(time)) {
      warnings.add(
          "Message-Time was ignored, because '%s' is not a time with an offset such as 2026-01-31T08:00:00Z"
              .formatted(time));
      valid = HttpHeaders.headers().addAll(valid).remove(MESSAGE_TIME);
    }
    return of(valid);
  }

  /**
   * Reads the headers of a WebSocket, or of a frame over TCP.
   *
   * @throws Refused if they contain an invalid time or CloudEvent
   */
  public static MessageHeaders of(MultiMap headers) throws Refused {
    if (headers.contains(CloudEvent.VERSION_HEADER)) {
      return CloudEvent.ofBinary(headers);
    }
    String source = headers.get(MESSAGE_SOURCE);
    String time = headers.get(MESSAGE_TIME);
    if (time != null) {
      Envelope.checkTime(time, "/message_time");
    }
    return of(
            headers.get(IDEMPOTENCY_KEY),
            headers.get(MESSAGE_TYPE),
            headers.get(MESSAGE_KEY),
            source)
        .with(MessageContext.of(source, time, others(headers)))
        .traced(traceOf(headers));
  }

  /** Returns the {@link TraceContext} of a request, or null. */
  public static @Nullable String traceOf(MultiMap headers) {
    String parent = headers.get(Tracing.HEADER);
    return parent == null
        ? null
        : TraceContext.of(parent, String.join(",", headers.getAll(Tracing.STATE_HEADER)));
  }

  /** Returns the {@link TraceContext} in the headers or attributes of a message, or null. */
  public static @Nullable String traceOf(Map<String, String> headers) {
    return TraceContext.of(headers.get(Tracing.HEADER), headers.get(Tracing.STATE_HEADER));
  }

  /** Returns the headers that only rules and tasks read, with the rest of their names. */
  private static Map<String, String> others(MultiMap headers) {
    Map<String, String> others = new TreeMap<>();
    for (Map.Entry<String, String> header : headers) {
      if (isOther(header.getKey())) {
        String name = header.getKey().substring(OTHER.length()).toLowerCase(Locale.ROOT);
        others.merge(name, PercentText.decode(header.getValue()), (a, b) -> a + ", " + b);
      }
    }
    return others;
  }

  /** Returns whether a header is for rules and tasks, as in {@code Message-Header-Region}. */
  public static boolean isOther(CharSequence name) {
    return name.length() > OTHER.length()
        && AsciiString.regionMatches(name, true, 0, OTHER, 0, OTHER.length());
  }

  public static MessageHeaders of(
      @Nullable String idempotencyKey,
      @Nullable String type,
      @Nullable String key,
      @Nullable String source) {
    return idempotencyKey == null && type == null && key == null && source == null
        ? NONE
        : new MessageHeaders(
            idempotencyKey,
            IdSource.PAYLOAD,
            type,
            key,
            source,
            null,
            Format.JSON,
            MessageContext.of(source, null, Map.of()),
            null);
  }

  /** Returns a copy that starts a workflow without a rule, unless it is null. */
  public MessageHeaders starting(@Nullable Start other) {
    return other == null
        ? this
        : new MessageHeaders(
            idempotencyKey, idSource, type, key, source, other, format, context, trace);
  }

  /** Returns whether the request has none of these headers. */
  public boolean isEmpty() {
    return equals(NONE);
  }

  /** Returns the id of the workflow that starts without a rule, or null. */
  public @Nullable String workflow() {
    return start == null ? null : start.workflow();
  }

  /** Returns the fields of the instance that starts without a rule. */
  public TaggedFields fields() {
    return start == null
        ? TaggedFields.NONE
        : TaggedFields.NONE.with(TaggedFields.Field.BUSINESS_KEY, start.businessKey());
  }

  /** Returns a copy for several messages, which cannot have the same id. */
  public MessageHeaders withoutId() {
    return new MessageHeaders(
        null, IdSource.PAYLOAD, type, key, source, start, format, context, trace);
  }

  /** Returns a copy with another {@link #idempotencyKey}. */
  public MessageHeaders withId(@Nullable String id) {
    return new MessageHeaders(id, idSource, type, key, source, start, format, context, trace);
  }

  /** Returns a copy whose id comes from another place. */
  public MessageHeaders identifiedBy(IdSource other) {
    return new MessageHeaders(
        idempotencyKey, other, type, key, source, start, format, context, trace);
  }

  /** Returns whether a field {@code message_id} of the payload is ordinary data, not the id. */
  public boolean fixedId() {
    return idSource != IdSource.PAYLOAD;
  }

  /** Returns a copy with another context. */
  public MessageHeaders with(@Nullable MessageContext other) {
    return new MessageHeaders(
        idempotencyKey, idSource, type, key, source, start, format, other, trace);
  }

  /** Returns a copy with a reference to the span of the client, unless it is null. */
  public MessageHeaders traced(@Nullable String client) {
    return client == null
        ? this
        : new MessageHeaders(
            idempotencyKey, idSource, type, key, source, start, format, context, client);
  }

  /** Returns a copy with the span that the request refers to, unless the message has its own. */
  public MessageHeaders withDefaultTrace(@Nullable String request) {
    return trace == null ? traced(request) : this;
  }

  /**
   * Returns a copy for another format than JSON. Rules can read the content type, except that of
   * MessagePack.
   */
  public MessageHeaders in(Format other, @Nullable String contentType) {
    MessageContext complete = context;
    if (other != Format.MESSAGE_PACK) {
      complete =
          context == null
              ? new MessageContext(null, null, Map.of(), contentType)
              : new MessageContext(
                  context.source(), context.time(), context.headers(), contentType);
    }
    return new MessageHeaders(
        idempotencyKey, idSource, type, key, source, start, other, complete, trace);
  }

  /** Returns a message with these headers that has no client. */
  public InboundMessage message(byte[] bytes) {
    return new InboundMessage(
        0,
        "",
        idempotencyKey,
        type,
        key,
        null,
        bytes,
        0,
        bytes.length,
        workflow(),
        fields(),
        format,
        context,
        fixedId(),
        null,
        null,
        false,
        InboundMessage.ALONE,
        false,
        null);
  }

  /** Returns the error if a header is empty or too long. */
  public @Nullable Problem problem() {
    String name = fault();
    return name == null
        ? null
        : ProblemCode.BAD_ENVELOPE.problem(name + " must have 1 to " + LENGTH_MAX + " characters");
  }

  /** Returns the name of the first header that is empty or too long, or null. */
  private @Nullable String fault() {
    if (bad(idempotencyKey)) {
      return "the message id (Idempotency-Key)";
    }
    if (bad(type)) {
      return "the message type (Message-Type)";
    }
    if (bad(key)) {
      return "the message key (Message-Key)";
    }
    return bad(source) ? "the message source (Message-Source)" : null;
  }

  private static boolean bad(@Nullable String value) {
    return value != null && (value.isEmpty() || value.length() > LENGTH_MAX);
  }
}

package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.model.Receipt;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message or a batch, with the options for sending it. Immutable: each option returns a copy.
 * Options of a batch apply to all its messages.
 */
public final class Message {

  /**
   * The body of a request.
   *
   * @param items JSON of each message of a {@link Message#batch}; otherwise empty
   */
  record Content(String type, byte[] bytes, List<String> items) {

    static Content json(String text, List<String> items) {
      return new Content(Request.JSON, text.getBytes(StandardCharsets.UTF_8), items);
    }
  }

  private final Content content;
  private final Parameters headers;
  private final Parameters query;
  private final Request.@Nullable ResultWait wait;

  private Message(
      Content content, Parameters headers, Parameters query, Request.@Nullable ResultWait wait) {
    this.content = content;
    this.headers = headers;
    this.query = query;
    this.wait = wait;
  }

  private static Message with(Content content) {
    return new Message(content, Parameters.NONE, Parameters.NONE, null);
  }

  /**
   * Creates a message.
   *
   * @param payload a map, a record, or {@link Json#raw} with a JSON object
   */
  public static Message of(Object payload) {
    return with(Content.json(object(payload), List.of()));
  }

  /** Creates a batch, for {@link Messages#sendAll}. */
  public static Message batch(List<?> payloads) {
    List<String> items = payloads.stream().map(Message::object).toList();
    return with(Content.json("[" + String.join(",", items) + "]", items));
  }

  /**
   * Creates a message or a batch in any format that nodes read.
   *
   * @param contentType such as {@code application/x-ndjson} or {@code application/x-protobuf;
   *     messageType=shop.v1.Order}
   */
  public static Message encoded(String contentType, byte[] bytes) {
    Parameters.printable("the content type", contentType);
    return with(new Content(contentType, bytes.clone(), List.of()));
  }

  private static String object(@Nullable Object payload) {
    String text = Request.jsonText(payload);
    if (!text.stripLeading().startsWith("{")) {
      throw new InvalidRequestException(
          "the payload %.100s is not a JSON object; use a map, a record or Json.raw"
              .formatted(text),
          null);
    }
    return text;
  }

  /**
   * Sets the id, by which nodes process a message only once. A field {@code message_id} of the
   * payload overrules it. The messages of a batch get the ids {@code ID#0}, {@code ID#1} and so on.
   * Default: a new id for each call.
   */
  public Message id(String id) {
    return withHeader(Request.ID_HEADER, Parameters.printable("the id of the message", id));
  }

  /** Sets the declared type, which rules can name. */
  public Message type(String type) {
    return withHeader("Message-Type", Parameters.printable("the type of the message", type));
  }

  /** Sets the partition key: messages with the same key are processed in the same partition. */
  public Message key(String key) {
    return withHeader("Message-Key", Parameters.printable("the key of the message", key));
  }

  /** Sets the sender, which rules read as {@code message_source}. */
  public Message source(String source) {
    return withHeader("Message-Source", Parameters.printable("the source of the message", source));
  }

  /** Sets the time, which rules read as {@code message_time}. */
  public Message time(Instant time) {
    return withHeader("Message-Time", time);
  }

  /** Adds a text, which rules read as {@code message_headers.name}. */
  public Message header(String name, String value) {
    if (!name.matches("[\\w.-]+")) {
      throw new InvalidRequestException(
          "the header name '" + name + "' must consist of letters, digits, '_', '.' and '-'", null);
    }
    return withHeader("Message-Header-" + name, Parameters.encode(value));
  }

  /** Continues a trace: sets the header {@code traceparent} of W3C Trace Context. */
  public Message traceParent(String value) {
    return withHeader("traceparent", Parameters.printable("the trace parent", value));
  }

  /** Sets the header {@code tracestate}, which belongs to {@link #traceParent}. */
  public Message traceState(String value) {
    return withHeader("tracestate", Parameters.printable("the trace state", value));
  }

  /** Asks why rules matched or did not. Only for a single message. */
  public Message explained() {
    return new Message(content, headers, query.with("explain", true), wait);
  }

  /** Waits up to 30 s for the {@linkplain Receipt#results results} of the started workflows. */
  public Message awaitingResults() {
    return new Message(content, headers, query, new Request.ResultWait(null));
  }

  /**
   * Waits for the {@linkplain Receipt#results results} of the started workflows.
   *
   * @param timeout at most 5 minutes
   */
  public Message awaitingResults(Duration timeout) {
    return new Message(content, headers, query, new Request.ResultWait(timeout));
  }

  /**
   * Waits until an instance has used the signal that a rule sends for a single message. The receipt
   * then has its {@linkplain Receipt#state state} and the {@linkplain Receipt#waitOutcome outcome}.
   *
   * @param timeout at most 5 minutes
   */
  public Message awaitingState(Duration timeout) {
    return new Message(content, headers, query, Request.ResultWait.forState(timeout));
  }

  private Message withHeader(String name, @Nullable Object value) {
    return new Message(content, headers.with(name, value), query, wait);
  }

  @Nullable String givenId() {
    return headers.values().get(Request.ID_HEADER);
  }

  boolean awaitsResults() {
    return wait != null && wait.target().equals("result");
  }

  int batchSize() {
    return content.items().size();
  }

  /** Returns one message of a batch, with the options of the batch. */
  Message item(int index) {
    return new Message(Content.json(content.items().get(index), List.of()), headers, query, wait);
  }

  Request request(@Nullable String id) {
    return new Request("POST", Messages.PATH)
        .query(query)
        .awaiting(wait)
        .headers(headers)
        .id(id)
        .body(content.type(), content.bytes());
  }
}

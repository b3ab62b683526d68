package io.distric.verticle.ingest.body;

import io.distric.api.ProblemCode;
import io.distric.dsl.source.TextDecoder;
import io.distric.protocol.InboundMessage.Format;
import io.distric.verticle.http.Refused;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats of request bodies with messages. */
public enum MediaTypes {
  /** An object with one message, or an array of messages. */
  JSON,
  /** One message per line. */
  NDJSON,
  /** One message with its envelope. */
  ENVELOPE,
  /** A CloudEvent in structured mode. */
  CLOUD_EVENT,
  /** An array of CloudEvents. */
  CLOUD_EVENTS,
  /** One MessagePack map, several of them, or an array of maps. */
  MESSAGE_PACK,
  PROTOBUF,
  /** Several Protobuf messages, each with its length before it. */
  PROTOBUF_STREAM,
  /** One message of any other type. */
  BYTES;

  /** Advice for requests with another type. */
  public static final String ADVICE =
      "send JSON in UTF-8: curl -H 'Content-Type: application/json' -d '{\"amount\": 5}' URL, or"
          + " for a file with one message on each line: curl -H 'Content-Type:"
          + " application/x-ndjson' --data-binary @FILE URL";

  private static final byte[] NOTHING = {};
  private static final String PLAIN = "application/json";
  private static final String EVENTS = "application/cloudevents";
  private static final String ENVELOPE_TYPE = "application/vnd.distric.message+json";
  private static final Set<String> MESSAGE_PACKS =
      Set.of("application/vnd.msgpack", "application/msgpack", "application/x-msgpack");
  private static final Set<String> LINES =
      Set.of(
          "application/x-ndjson",
          "application/ndjson",
          "application/jsonl",
          "application/x-jsonlines",
          "application/jsonlines");
  private static final Set<String> PROTOBUFS =
      Set.of(
          "application/x-protobuf",
          "application/protobuf",
          "application/vnd.google.protobuf",
          "application/x-google-protobuf",
          "application/proto");

  /**
   * Default types of programs, which do not describe the body. {@code curl -d} sends the last one.
   */
  private static final Set<String> UNSPECIFIC =
      Set.of("text/plain", "application/x-www-form-urlencoded");

  private static final Pattern NAME = Pattern.compile("[^/\\s]+/[^/\\s]+");

  /**
   * Returns the format of a body.
   *
   * @param contentType header of the request; null: JSON
   * @return null for unsupported formats
   */
  public static @Nullable MediaTypes of(@Nullable String contentType, byte[] bytes, int length) {
    if (contentType == null || contentType.equals(PLAIN)) {
      return JSON;
    }
    String[] parts = contentType.toLowerCase(Locale.ROOT).split(";", -1);
    String type = parts[0].trim();
    List<String> parameters =
        Stream.of(parts).skip(1).map(part -> part.replace("\"", "").replace(" ", "")).toList();
    if (MESSAGE_PACKS.contains(type)) {
      return MESSAGE_PACK;
    }
    if (PROTOBUFS.contains(type)) {
      return parameters.contains("encoding=delimited") ? PROTOBUF_STREAM : PROTOBUF;
    }
    if (!isText(type)) {
      // A form with files has several parts, which nobody expects as one message.
      return NAME.matcher(type).matches() && !type.startsWith("multipart/") ? BYTES : null;
    }
    if (type.equals(ENVELOPE_TYPE)) {
      return ENVELOPE;
    }
    if (LINES.contains(type)) {
      return NDJSON;
    }
    if (type.startsWith(EVENTS)) {
      return ofEvents(type);
    }
    if (UNSPECIFIC.contains(type)) {
      return guess(bytes, length);
    }
    return JSON;
  }

  private static boolean isText(String type) {
    return type.endsWith("json")
        || LINES.contains(type)
        || UNSPECIFIC.contains(type)
        || type.startsWith(EVENTS);
  }

  /** Returns the type of a binary body, or null if the body is text. */
  public static @Nullable MediaTypes binary(@Nullable String contentType) {
    if (contentType == null || contentType.equals(PLAIN) || contentType.startsWith(PLAIN + ";")) {
      return null;
    }
    MediaTypes type = of(contentType, NOTHING, 0);
    return type != null && type.format() != Format.JSON ? type : null;
  }

  /** Converts a text body to UTF-8, in which messages are parsed and stored. */
  public static byte[] toUtf8(@Nullable String contentType, byte[] bytes, int length)
      throws Refused {
    try {
      return TextDecoder.document(Arrays.copyOf(bytes, length), contentType)
          .getBytes(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new Refused(ProblemCode.NOT_UTF8.problem(String.valueOf(e.getMessage())));
    }
  }

  /** Returns the format of each message. */
  public Format format() {
    return switch (this) {
      case JSON, NDJSON, ENVELOPE, CLOUD_EVENT, CLOUD_EVENTS -> Format.JSON;
      case MESSAGE_PACK -> Format.MESSAGE_PACK;
      case PROTOBUF, PROTOBUF_STREAM -> Format.PROTOBUF;
      case BYTES -> Format.BYTES;
    };
  }

  /** Finds the messages in a body that contains several. */
  public MessageSplitter split(byte[] bytes, int length, int itemsMax) throws Refused {
    try {
      return switch (this) {
        case NDJSON -> MessageSplitter.lines(bytes, length, itemsMax);
        case MESSAGE_PACK -> MessageSplitter.packed(bytes, length, itemsMax);
        case PROTOBUF_STREAM -> MessageSplitter.delimited(bytes, length, itemsMax);
        case JSON, ENVELOPE, CLOUD_EVENT, CLOUD_EVENTS, PROTOBUF, BYTES ->
            MessageSplitter.array(bytes, length, itemsMax);
      };
    } catch (MessageSplitter.Malformed e) {
      ProblemCode code =
          switch (format()) {
            case JSON, BYTES -> ProblemCode.MALFORMED_JSON;
            case MESSAGE_PACK -> ProblemCode.MALFORMED_MESSAGE_PACK;
            case PROTOBUF -> ProblemCode.MALFORMED_PROTOBUF;
          };
      throw new Refused(code.problem(e.getMessage() + ", at byte " + e.position()));
    }
  }

  private static @Nullable MediaTypes ofEvents(String type) {
    return switch (type) {
      case CloudEvent.MEDIA_TYPE -> CLOUD_EVENT;
      case "application/cloudevents-batch+json" -> CLOUD_EVENTS;
      default -> null;
    };
  }

  private static @Nullable MediaTypes guess(byte[] bytes, int length) {
    int first = MessageSplitter.firstByte(bytes, length);
    if (first == length || bytes[first] == '[') {
      return JSON;
    }
    if (bytes[first] != '{') {
      return null;
    }
    int end = MessageSplitter.firstEnd(bytes, length);
    int next = end;
    while (next < length && Character.isWhitespace(bytes[next])) {
      next++;
    }
    if (next >= length) {
      return JSON;
    }
    // Probably curl -d has removed the line breaks of a file. The error shows the correct option.
    return new String(bytes, end, next - end, StandardCharsets.US_ASCII).contains("\n")
        ? NDJSON
        : null;
  }
}

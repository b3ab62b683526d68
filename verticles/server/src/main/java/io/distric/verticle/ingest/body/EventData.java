package io.distric.verticle.ingest.body;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.distric.api.ProblemCode;
import io.distric.dsl.source.TextDecoder;
import io.distric.protocol.InboundMessage.Format;
import io.distric.verticle.http.Refused;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the data of a CloudEvent to the payload of one message, by its declared type. */
public final class EventData {

  private static final byte[] NO_DATA = {'{', '}'};
  private static final byte[] FIELD = "{\"message_data\":".getBytes(StandardCharsets.US_ASCII);
  private static final String ANY_BYTES = "application/octet-stream";

  /** {@code curl -d} sends this type for any body. */
  private static final String FORM = "application/x-www-form-urlencoded";

  private static final JsonFactory JSON = new JsonFactory();

  private EventData() {}

  /**
   * Returns whether the body of an event in binary mode is the data of one message. Otherwise its
   * type says that it contains an envelope, or can contain several messages.
   */
  public static boolean isWholeBody(@Nullable String contentType, int length) {
    return switch (MediaTypes.of(contentType, NO_DATA, 0)) {
      case null -> true;
      case JSON, PROTOBUF, BYTES -> true;
      case NDJSON, MESSAGE_PACK, PROTOBUF_STREAM -> length == 0;
      case ENVELOPE, CLOUD_EVENT, CLOUD_EVENTS -> false;
    };
  }

  /** Returns whether the field {@code data} of an event with this type is a JSON value. */
  static boolean isJson(@Nullable String contentType) {
    String type = contentType == null ? "/json" : mediaType(contentType);
    return type.endsWith("/json") || type.endsWith("+json");
  }

  /**
   * Reads data that is given as bytes.
   *
   * @param contentType declared type; null: the data is JSON if it looks so
   */
  public static EnvelopedMessage read(
      MessageHeaders headers, @Nullable String contentType, byte[] bytes, int length)
      throws Refused {
    MediaTypes binary = MediaTypes.binary(contentType);
    boolean undeclared = contentType == null || mediaType(contentType).equals(FORM);
    if (length == 0
        && (undeclared
            || binary == MediaTypes.MESSAGE_PACK
            || binary == MediaTypes.PROTOBUF_STREAM)) {
      return json(headers, bytes, 0, 0);
    }
    if (undeclared ? looksLikeJson(bytes, length) : isJson(contentType)) {
      return jsonText(headers, contentType, bytes, length);
    }
    Format format = binary == null ? Format.BYTES : binary.format();
    String type = Objects.requireNonNullElse(contentType, ANY_BYTES);
    return new EnvelopedMessage(headers.in(format, type), bytes, 0, length);
  }

  /**
   * Reads a valid JSON value. Another value than an object becomes the field {@code message_data}.
   *
   * @param to position after the value; equal to {@code from} if the event has no data
   */
  static EnvelopedMessage json(MessageHeaders headers, byte[] bytes, int from, int to) {
    if (from == to) {
      return new EnvelopedMessage(headers, NO_DATA, 0, NO_DATA.length);
    }
    if (bytes[from] == '{') {
      return new EnvelopedMessage(headers, bytes, from, to - from);
    }
    byte[] object = Arrays.copyOf(FIELD, FIELD.length + to - from + 1);
    System.arraycopy(bytes, from, object, FIELD.length, to - from);
    object[object.length - 1] = '}';
    return new EnvelopedMessage(headers, object, 0, object.length);
  }

  private static EnvelopedMessage jsonText(
      MessageHeaders headers, @Nullable String contentType, byte[] bytes, int length)
      throws Refused {
    boolean isUtf8 = TextDecoder.isUtf8(bytes, length, contentType);
    byte[] text = isUtf8 ? bytes : MediaTypes.toUtf8(contentType, bytes, length);
    int end = isUtf8 ? length : text.length;
    MessageSplitter.blankByteOrderMark(text, end);
    int first = MessageSplitter.firstByte(text, end);
    // The evaluator checks objects.
    if (first < end && text[first] != '{' && !isValue(text, end)) {
      throw new Refused(
          ProblemCode.MALFORMED_JSON.problem(
              "the data of the CloudEvent is not valid JSON; correct it, or declare its content"
                  + " type, such as text/plain"));
    }
    return first < end && text[first] == '{'
        ? new EnvelopedMessage(headers, text, 0, end)
        : json(headers, text, first, end);
  }

  /** A damaged object counts as JSON too, so that its sender gets an error. */
  private static boolean looksLikeJson(byte[] bytes, int length) {
    return (length > 1 && bytes[0] == '{' && bytes[1] == '"') || isValue(bytes, length);
  }

  private static boolean isValue(byte[] bytes, int length) {
    try (JsonParser parser = JSON.createParser(bytes, 0, length)) {
      return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
    } catch (IOException invalid) {
      return false;
    }
  }

  private static String mediaType(String contentType) {
    return contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
  }
}

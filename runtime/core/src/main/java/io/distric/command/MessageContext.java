package io.distric.command;

import io.distric.codec.JsonText;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Describes a message in addition to its payload. Rules, explanations and tasks read it in the
 * fields {@code message_source}, {@code message_time}, {@code message_headers} and {@code
 * message_content_type} of the message.
 *
 * @param source sender of the message, or null
 * @param time time of the message as ISO 8601, or null
 * @param headers names and values; can be empty
 * @param contentType content type of a Protobuf message or of bytes; null for other formats
 */
public record MessageContext(
    @Nullable String source,
    @Nullable String time,
    Map<String, String> headers,
    @Nullable String contentType) {

  /** Copies the headers, sorted by their names. */
  public MessageContext {
    headers = Collections.unmodifiableMap(new TreeMap<>(headers));
  }

  /** Creates the context of a message in JSON or MessagePack. */
  public MessageContext(
      @Nullable String source, @Nullable String time, Map<String, String> headers) {
    this(source, time, headers, null);
  }

  /** Returns the context, or null if it would be empty. */
  public static @Nullable MessageContext of(
      @Nullable String source, @Nullable String time, Map<String, String> headers) {
    return source == null && time == null && headers.isEmpty()
        ? null
        : new MessageContext(source, time, headers);
  }

  /**
   * Returns a copy of a JSON object with the fields of this context at its end. Invalid JSON stays
   * invalid.
   */
  public byte[] addTo(byte[] bytes, int offset, int length) {
    int last = beforeBlanks(bytes, offset, offset + length) - 1;
    if (last < offset || bytes[last] != '}') {
      return Arrays.copyOfRange(bytes, offset, offset + length);
    }
    int content = beforeBlanks(bytes, offset, last);
    boolean empty = content > offset && bytes[content - 1] == '{';
    byte[] fields = fields();
    int kept = content - offset;
    // The fields begin with a brace, which becomes a comma unless the object is empty.
    int from = empty ? 1 : 0;
    byte[] joined = Arrays.copyOfRange(bytes, offset, content + fields.length - from);
    System.arraycopy(fields, from, joined, kept, fields.length - from);
    if (!empty) {
      joined[kept] = ',';
    }
    return joined;
  }

  /** Returns by how many bytes {@link #addTo} lengthens a message, at most. */
  public int addedBytes() {
    return fields().length;
  }

  private static int beforeBlanks(byte[] bytes, int from, int to) {
    int end = to;
    while (end > from && bytes[end - 1] <= ' ' && bytes[end - 1] >= 0) {
      end--;
    }
    return end;
  }

  private byte[] fields() {
    JsonText out = new JsonText(256).object();
    out.optional("message_source", source);
    out.optional("message_time", time);
    out.optional("message_content_type", contentType);
    if (!headers.isEmpty()) {
      out.name("message_headers").object();
      headers.forEach((name, value) -> out.name(name).text(value));
      out.endObject();
    }
    return out.endObject().toBytes();
  }
}

package io.distric.task.http;

import io.distric.access.Sha256;
import io.distric.task.PlainJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Encodes a map as {@code multipart/form-data}. Confined to one thread. */
final class HttpMultipart {
  /** A list repeats its name, so that a body can be far larger than its input. */
  private static final int BYTES_MAX = 16 << 20;

  private static final int BOUNDARY_BYTES = 16;
  private static final Set<String> KEYS = Set.of("body", "bytes", "filename", "content_type");
  private static final String BINARY = "application/octet-stream";

  /** The headers and the content of all parts, without boundaries. */
  private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

  private final List<Integer> ends = new ArrayList<>();

  /** The body of a request, and the text that separates its parts. */
  record Encoded(byte[] body, String boundary) {}

  private record Content(byte[] bytes, String type) {}

  private HttpMultipart() {}

  /**
   * Encodes the parameter {@code multipart}.
   *
   * @throws IllegalArgumentException if it is invalid. The message quotes no value
   */
  static Encoded encode(Object given) {
    if (!(given instanceof Map<?, ?> map)) {
      throw new IllegalArgumentException(
          "multipart must be a map of names and values, such as { name: \"value\" }");
    }
    HttpMultipart form = new HttpMultipart();
    map.forEach(
        (name, value) -> {
          if (value instanceof List<?> list) {
            list.forEach(element -> form.add(name.toString(), element));
          } else {
            form.add(name.toString(), value);
          }
        });
    return form.join();
  }

  private void add(String name, @Nullable Object value) {
    if (value == null) {
      return;
    }
    if (value instanceof List) {
      throw invalid(name, "has a list in a list; to send JSON, write { body: […] }");
    }
    Map<?, ?> part = value instanceof Map<?, ?> map && !isBinary(map) ? map : Map.of("body", value);
    if (!KEYS.containsAll(part.keySet())
        || (part.get("body") == null) == (part.get("bytes") == null)) {
      throw invalid(
          name, "needs either body or bytes, and can have only filename and content_type besides");
    }
    Content content = content(name, part);
    byte[] head = utf8(head(name, part, content.type));
    if ((long) parts.size() + head.length + content.bytes.length > BYTES_MAX) {
      throw new IllegalArgumentException(
          "the parts of multipart can have at most " + BYTES_MAX + " bytes");
    }
    parts.writeBytes(head);
    parts.writeBytes(content.bytes);
    ends.add(parts.size());
  }

  private static boolean isBinary(Map<?, ?> body) {
    return body.size() == 1 && body.containsKey(HttpBody.BYTES);
  }

  private static Content content(String name, Map<?, ?> part) {
    Object body = part.get("body");
    return switch (body) {
      case null -> binary(name, part.get("bytes"));
      case Map<?, ?> map when isBinary(map) -> binary(name, map.get(HttpBody.BYTES));
      case Map<?, ?> _, List<?> _ -> new Content(PlainJson.write(body), "application/json");
      default ->
          new Content(
              utf8(text(name, body)),
              part.get("filename") == null ? "" : "text/plain; charset=UTF-8");
    };
  }

  private static Content binary(String name, @Nullable Object given) {
    String fault = "has bytes that are no text in Base64; send other text as body";
    if (!(given instanceof String base64)) {
      throw invalid(name, fault);
    }
    try {
      return new Content(Base64.getDecoder().decode(base64), BINARY);
    } catch (IllegalArgumentException _) {
      throw invalid(name, fault);
    }
  }

  private static String head(String name, Map<?, ?> part, String usualType) {
    Object file = part.get("filename");
    Object given = part.get("content_type");
    String type = given == null ? usualType : text(name, given);
    if (!type.chars().allMatch(c -> c >= ' ' && c <= '~')) {
      throw invalid(name, "can have only printable ASCII characters in content_type");
    }
    return "Content-Disposition: form-data; name="
        + quoted(name)
        + (file == null ? "" : "; filename=" + quoted(text(name, file)))
        + (type.isEmpty() ? "" : "\r\nContent-Type: " + type)
        + "\r\n\r\n";
  }

  /** Servers disagree about backslashes, so these are encoded too. */
  private static String quoted(String text) {
    return '"'
        + text.replace("\"", "%22").replace("\\", "%5C").replace("\r", "%0D").replace("\n", "%0A")
        + '"';
  }

  /** No part can contain the hash of all parts, and each attempt sends the same bytes. */
  private Encoded join() {
    byte[] all = parts.toByteArray();
    String boundary = HexFormat.of().formatHex(Sha256.digest().digest(all), 0, BOUNDARY_BYTES);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    int start = 0;
    for (int end : ends) {
      body.writeBytes(utf8("--" + boundary + "\r\n"));
      body.write(all, start, end - start);
      body.writeBytes(utf8("\r\n"));
      start = end;
    }
    body.writeBytes(utf8("--" + boundary + "--\r\n"));
    return new Encoded(body.toByteArray(), boundary);
  }

  private static String text(String name, Object value) {
    return HttpValues.text("'" + name + "' in multipart", value);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static IllegalArgumentException invalid(String name, String predicate) {
    return new IllegalArgumentException("'" + name + "' in multipart " + predicate);
  }
}

package io.distric.task.http;

import io.distric.command.Command.FailTask;
import io.distric.task.PlainJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/**
 * The body of an HTTP response.
 *
 * @param contentType header {@code Content-Type} in lower case; empty if there is none
 * @param bytes the unpacked content; of one that is too large, only a byte more than the limit
 * @param fault why the content cannot be unpacked; empty if it can
 */
public record HttpBody(String contentType, byte[] bytes, String fault) {

  /** The only key of a body that is no text. Its value is the content in Base64. */
  static final String BYTES = "response_bytes";

  private static final Pattern CHARSET = Pattern.compile("charset\\s*=\\s*\"?([^\\s;\"]+)");

  private static final Pattern CODING = Pattern.compile("[^\\s,]+");
  private static final int CODINGS_MAX = 4;
  private static final int EXCERPT_CHARS = 500;
  private static final int DETAIL_CHARS = 8192;

  /** Unpacks a body, but stops soon after {@code bytesMax} bytes. */
  static HttpBody read(HttpTransport.Response response, int bytesMax) {
    byte[] bytes = response.body();
    String type = header(response, "content-type");
    String codings = header(response, "content-encoding");
    try {
      return new HttpBody(type, codings.isEmpty() ? bytes : unpack(bytes, codings, bytesMax), "");
    } catch (IOException e) {
      String fault = "its body cannot be unpacked: " + e.getMessage();
      return new HttpBody(type, new byte[0], fault);
    }
  }

  private static String header(HttpTransport.Response response, String name) {
    return String.join(", ", response.headers().allValues(name)).toLowerCase(Locale.ROOT);
  }

  private static byte[] unpack(byte[] packed, String codings, int bytesMax) throws IOException {
    List<String> names = CODING.matcher(codings).results().map(found -> found.group()).toList();
    if (names.size() > CODINGS_MAX) {
      throw new IOException("it has more than " + CODINGS_MAX + " content encodings");
    }
    byte[] bytes = packed;
    for (String name : names.reversed()) {
      if (bytes.length == 0 || bytes.length > bytesMax) {
        break;
      }
      try (InputStream in = unpacking(name, new ByteArrayInputStream(bytes))) {
        bytes = in.readNBytes(bytesMax + 1);
      }
    }
    return bytes;
  }

  private static InputStream unpacking(String coding, InputStream packed) throws IOException {
    return switch (coding) {
      case "gzip", "x-gzip" -> new GZIPInputStream(packed);
      case "deflate" -> new InflaterInputStream(packed);
      case "br", "zstd", "compress", "x-compress", "dcb", "dcz" ->
          throw new IOException(
              "it is packed with '" + coding + "'; ask for gzip with the header Accept-Encoding");
      // Some servers write a charset or "none" into the header.
      default -> packed;
    };
  }

  /** Returns the result of a task, with the body as JSON value, as text, or as bytes. */
  Map<String, Object> result(int status) {
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("status", status);
    if (bytes.length == 0 || (contentType.contains("json") && addJson(result))) {
      return result;
    }
    try {
      result.put("body", charset().newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      result.put("body", Map.of(BYTES, bytes));
      String cause = "the body contains bytes that are not " + charset();
      if (contentType.contains("json")) {
        boolean isDeclared = CHARSET.matcher(contentType).find();
        result.put("body_error", cause + (isDeclared ? "" : ", and no charset is declared"));
      } else if (contentType.startsWith("text/")) {
        result.put("body_error", cause);
      }
    }
    return result;
  }

  /** Adds the parsed body, or the reason why it is no JSON. Returns whether it is JSON. */
  private boolean addJson(Map<String, Object> result) {
    try {
      Object value = HttpJson.read(bytes, charset());
      if (value != null) {
        result.put("body", value);
      }
      return true;
    } catch (IOException | NumberFormatException e) {
      result.put("body_error", String.valueOf(e.getMessage()));
      return false;
    }
  }

  /**
   * Returns a colon and the beginning of the body for an error message; empty without a body.
   *
   * @param hide removes credentials, because error pages often repeat the request
   */
  String excerpt(UnaryOperator<String> hide) {
    String text = hide.apply(new String(bytes, charset())).strip();
    return text.isEmpty() ? "" : ": " + beginning(text, EXCERPT_CHARS);
  }

  /**
   * Returns the fields {@code status} and {@code body} of an error, as JSON. The body is the parsed
   * value of a short JSON text, or else the beginning of the text.
   *
   * @param hide removes credentials, because error pages often repeat the request
   */
  String details(int status, UnaryOperator<String> hide) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("status", status);
    String text = hide.apply(new String(bytes, charset()));
    boolean json = contentType.contains("json") && text.length() <= DETAIL_CHARS;
    if (!text.isEmpty()) {
      details.put("body", json ? parsed(text) : beginning(text, DETAIL_CHARS));
    }
    byte[] written = PlainJson.write(details);
    return written.length > FailTask.DETAILS_MAX
        ? details(status)
        : new String(written, StandardCharsets.UTF_8);
  }

  /** Returns the field {@code status} of an error, as JSON. */
  public static String details(int status) {
    return "{\"status\":" + status + "}";
  }

  private static Object parsed(String text) {
    try {
      Object value = HttpJson.read(text.getBytes(StandardCharsets.UTF_8));
      return value == null ? text : value;
    } catch (IOException | NumberFormatException e) {
      return text;
    }
  }

  private static String beginning(String text, int charsMax) {
    int end = Math.min(text.length(), charsMax);
    if (end < text.length() && Character.isHighSurrogate(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(0, end) + (end < text.length() ? "…" : "");
  }

  private Charset charset() {
    Matcher named = CHARSET.matcher(contentType);
    return named.find()
        ? Charset.forName(named.group(1), StandardCharsets.UTF_8)
        : StandardCharsets.UTF_8;
  }
}

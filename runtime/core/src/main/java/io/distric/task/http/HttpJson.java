package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.task.PlainJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses the JSON in the body of a response into values that workflows can read. */
final class HttpJson {

  private static final int REPLACEMENT = 0xFFFD;

  private HttpJson() {}

  /**
   * Parses a body. Valid UTF-8 comes before the declared charset, because many servers declare
   * ISO-8859-1 whatever they send.
   */
  static @Nullable Object read(byte[] body, Charset declared) throws IOException {
    String text = declared.equals(UTF_8) ? null : decode(body, declared);
    if (text == null) {
      return read(body);
    }
    byte[] converted = text.getBytes(UTF_8);
    boolean isUtf8 = decode(body, UTF_8) != null;
    try {
      return read(isUtf8 ? body : converted);
    } catch (IOException e) {
      return read(isUtf8 ? converted : body);
    }
  }

  /** Parses JSON in UTF-8, UTF-16 or UTF-32. Half a surrogate pair becomes U+FFFD. */
  static @Nullable Object read(byte[] json) throws IOException {
    Object value = PlainJson.readValue(json);
    return mayHaveSurrogates(json) && hasHalfPair(value) ? mended(value) : value;
  }

  private static @Nullable String decode(byte[] bytes, Charset charset) {
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return null;
    }
  }

  /** Finds an escape from D000 on, such a character in UTF-8, or a zero of UTF-16 or UTF-32. */
  private static boolean mayHaveSurrogates(byte[] json) {
    for (int i = 0; i + 2 < json.length; i++) {
      byte next = json[i];
      if (next == 0
          || next == (byte) 0xED
          || (next == '\\' && json[i + 1] == 'u' && (json[i + 2] | 0x20) == 'd')) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasHalfPair(@Nullable Object value) {
    if (value instanceof Map<?, ?> fields) {
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        if (hasHalfPair(field.getKey()) || hasHalfPair(field.getValue())) {
          return true;
        }
      }
    } else if (value instanceof List<?> elements) {
      for (Object element : elements) {
        if (hasHalfPair(element)) {
          return true;
        }
      }
    }
    return value instanceof String text && text.codePoints().anyMatch(HttpJson::isHalf);
  }

  private static @Nullable Object mended(@Nullable Object value) {
    if (value instanceof Map<?, ?> fields) {
      Map<String, @Nullable Object> copy = new LinkedHashMap<>();
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        copy.put(mendedText(String.valueOf(field.getKey())), mended(field.getValue()));
      }
      return copy;
    }
    if (value instanceof List<?> elements) {
      List<@Nullable Object> copy = new ArrayList<>();
      for (Object element : elements) {
        copy.add(mended(element));
      }
      return copy;
    }
    return value instanceof String text ? mendedText(text) : value;
  }

  private static String mendedText(String text) {
    int[] points = text.codePoints().map(it -> isHalf(it) ? REPLACEMENT : it).toArray();
    return new String(points, 0, points.length);
  }

  private static boolean isHalf(int codePoint) {
    return Character.getType(codePoint) == Character.SURROGATE;
  }
}

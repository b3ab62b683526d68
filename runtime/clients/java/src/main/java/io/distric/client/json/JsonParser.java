package io.distric.client.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads values from a JSON text (RFC 8259). Used by one thread. */
final class JsonParser {

  private static final Pattern NUMBER =
      Pattern.compile("-?(?:0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
  private static final String ESCAPES = "\"\\/bfnrt";
  private static final String ESCAPED = "\"\\/\b\f\n\r\t";

  /** Each number with so many digits fits into a long. */
  private static final int LONG_DIGITS = 18;

  private final String source;
  private final Matcher number;
  private int at;

  JsonParser(String source) {
    this.source = source;
    number = NUMBER.matcher(source);
  }

  @Nullable Object value(int depth) {
    if (depth > Json.DEPTH_MAX) {
      throw expected("at most " + Json.DEPTH_MAX + " levels");
    }
    if (!hasMore()) {
      throw expected("a value");
    }
    return switch (source.charAt(at)) {
      case '{' -> object(depth);
      case '[' -> array(depth);
      case '"' -> text();
      case 't' -> word("true", true);
      case 'f' -> word("false", false);
      case 'n' -> word("null", null);
      default -> number();
    };
  }

  /** Skips white space, and returns whether something follows. */
  boolean hasMore() {
    while (at < source.length() && " \n\r\t".indexOf(source.charAt(at)) >= 0) {
      at++;
    }
    return at < source.length();
  }

  void requireEnd() {
    if (hasMore()) {
      throw expected("the end");
    }
  }

  private JsonMap object(int depth) {
    int start = at++;
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    if (!take('}')) {
      do {
        String name = text();
        require(':');
        fields.put(name, value(depth + 1));
      } while (take(','));
      require('}');
    }
    return new JsonMap(fields, source, start, at);
  }

  private List<@Nullable Object> array(int depth) {
    at++;
    List<@Nullable Object> items = new ArrayList<>();
    if (!take(']')) {
      do {
        items.add(value(depth + 1));
      } while (take(','));
      require(']');
    }
    return Collections.<@Nullable Object>unmodifiableList(items);
  }

  private String text() {
    require('"');
    int start = at;
    while (at < source.length() && isPlain(source.charAt(at))) {
      at++;
    }
    if (source.startsWith("\"", at)) {
      return source.substring(start, at++);
    }
    StringBuilder text = new StringBuilder().append(source, start, at);
    for (char c = next(); c != '"'; c = next()) {
      if (c < ' ') {
        throw expected("an escape for the control character");
      }
      text.append(c == '\\' ? escaped() : c);
    }
    return text.toString();
  }

  private static boolean isPlain(char c) {
    return c >= ' ' && c != '"' && c != '\\';
  }

  private char escaped() {
    char kind = next();
    if (kind != 'u') {
      int index = ESCAPES.indexOf(kind);
      if (index < 0) {
        throw expected("an escape");
      }
      return ESCAPED.charAt(index);
    }
    int code = 0;
    for (int i = 0; i < 4; i++) {
      char digit = next();
      if (!HexFormat.isHexDigit(digit)) {
        throw expected("a hexadecimal digit");
      }
      code = code * 16 + Character.digit(digit, 16);
    }
    return (char) code;
  }

  private @Nullable Boolean word(String word, @Nullable Boolean value) {
    if (!source.startsWith(word, at)) {
      throw expected("a value");
    }
    at += word.length();
    return value;
  }

  private Number number() {
    if (!number.region(at, source.length()).lookingAt()) {
      throw expected("a value");
    }
    at = number.end();
    if (number.start(1) >= 0 || number.start(2) >= 0) {
      return new BigDecimal(number.group());
    }
    if (at - number.start() <= LONG_DIGITS) {
      return Long.parseLong(source, number.start(), at, 10);
    }
    BigInteger whole = new BigInteger(number.group());
    if (whole.bitLength() < Long.SIZE) {
      return whole.longValue();
    }
    return whole;
  }

  private char next() {
    if (at == source.length()) {
      throw expected("the rest of a text");
    }
    return source.charAt(at++);
  }

  private boolean take(char wanted) {
    boolean found = hasMore() && source.charAt(at) == wanted;
    at += found ? 1 : 0;
    return found;
  }

  private void require(char wanted) {
    if (!take(wanted)) {
      throw expected("'" + wanted + "'");
    }
  }

  private IllegalArgumentException expected(String what) {
    return new IllegalArgumentException("invalid JSON: expected " + what + " at position " + at);
  }
}

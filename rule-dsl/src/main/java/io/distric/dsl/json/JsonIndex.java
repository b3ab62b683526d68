package io.distric.dsl.json;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonScanner;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Immutable. The positions of all keys and values in a valid JSON text. A <i>token</i> is the
 * number of a key or value. Tokens are in the order of the text, so a value follows its key.
 */
public final class JsonIndex {

  /** The token of the whole value. */
  public static final int ROOT = 0;

  /** The token of a field that does not exist. */
  public static final int NONE = -1;

  /** For a shorter text, a tree costs no more than an index with its views. */
  public static final int USEFUL_BYTES_MIN = 256;

  /** Marks a number whose last decimal place is 0. The lower bits are {@link JsonScanner#marks}. */
  static final int FINAL_ZERO = 16;

  /** Marks a number that has an exponent, is very long or very small, or is a negative zero. */
  static final int RARE_NUMBER = 32;

  /** Marks an object or list with white space. They also have the marks of all their members. */
  static final int SPACED = 64;

  static final int CONTAINER = 128;

  private static final int POSITION_BITS = 28;
  private static final int POSITION_MAX = (1 << POSITION_BITS) - 1;

  private final byte[] bytes;

  /**
   * An {@link #entry} for each token. That of an object or list is followed by an {@link #extent}.
   */
  private final long[] entries;

  private JsonIndex(byte[] bytes, long[] entries) {
    this.bytes = bytes;
    this.entries = entries;
  }

  /**
   * Indexes a text, which must not change afterwards. Returns null if {@link Json#parse(byte[])}
   * refuses it, and for a few valid texts, such as those with huge keys. The caller then uses its
   * parser, which has its own limits and error messages.
   */
  public static @Nullable JsonIndex of(byte[] json) {
    long[] entries = json.length > POSITION_MAX ? null : Indexer.entries(json);
    return entries == null ? null : new JsonIndex(json, entries);
  }

  static long entry(int from, int to, int marks) {
    return (long) marks << (2 * POSITION_BITS) | (long) to << POSITION_BITS | from;
  }

  static long extent(int size, int next) {
    return (long) size << Integer.SIZE | next;
  }

  /** Returns the whole text. Callers must not change it. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the position of the first byte of a token. */
  public int from(int token) {
    return (int) entries[token] & POSITION_MAX;
  }

  /** Returns the position after the last byte of a token. */
  public int to(int token) {
    return (int) (entries[token] >>> POSITION_BITS) & POSITION_MAX;
  }

  /** Returns the first character of a token, which tells its type. */
  public char kind(int token) {
    return (char) bytes[from(token)];
  }

  boolean has(int token, int marks) {
    return (entries[token] >>> (2 * POSITION_BITS) & marks) != 0;
  }

  /** Returns whether a key or text has escapes. */
  public boolean isEscaped(int token) {
    return has(token, JsonScanner.ESCAPE);
  }

  /** Returns whether each byte between the quotes of a key or text is one character. */
  boolean isPlain(int token) {
    return !has(token, JsonScanner.ESCAPE | JsonScanner.NOT_ASCII);
  }

  /** Returns the first key of an object or element of a list; {@link #next} if it is empty. */
  public int first(int container) {
    return container + 2;
  }

  /** Returns the token after a key, or after a value with all its members. */
  public int next(int token) {
    return has(token, CONTAINER) ? (int) entries[token + 1] : token + 1;
  }

  /** Returns the number of fields or elements. */
  public int size(int container) {
    return (int) (entries[container + 1] >>> Integer.SIZE);
  }

  /** Returns the value of a field, or {@link #NONE}. */
  public int field(int object, String name) {
    for (int key = first(object), end = next(object); key < end; key = next(key + 1)) {
      if (isText(key, name)) {
        return key + 1;
      }
    }
    return NONE;
  }

  /** Compares a key or text. */
  public boolean isText(int token, String text) {
    if (!isPlain(token)) {
      return text(token).equals(text);
    }
    int start = from(token) + 1;
    boolean same = to(token) - 1 - start == text.length();
    for (int i = 0; same && i < text.length(); i++) {
      same = bytes[start + i] == text.charAt(i);
    }
    return same;
  }

  /** Decodes a key or text. */
  public String text(int token) {
    int start = from(token) + 1;
    int end = to(token) - 1;
    return isEscaped(token)
        ? JsonScanner.resolve(bytes, start, end)
        : new String(bytes, start, end - start, StandardCharsets.UTF_8);
  }

  /** Decodes a number, with all decimal places that it is written with. */
  public BigDecimal number(int token) {
    int start = from(token);
    int end = to(token);
    if (has(token, RARE_NUMBER)) {
      return new BigDecimal(new String(bytes, start, end - start, StandardCharsets.US_ASCII));
    }
    long digits = 0;
    int scale = 0;
    for (int at = start; at < end; at++) {
      if (bytes[at] == '.') {
        scale = end - at - 1;
      } else if (bytes[at] != '-') {
        digits = digits * 10 + (bytes[at] - '0');
      }
    }
    return BigDecimal.valueOf(bytes[start] == '-' ? -digits : digits, scale);
  }
}

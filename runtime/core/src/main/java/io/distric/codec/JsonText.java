package io.distric.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON to a byte array. Adds commas, but does not check that the caller closes all objects
 * and lists. Not thread-safe.
 */
public final class JsonText {

  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.ISO_8859_1);
  private static final int MILLIS_PER_DAY = 86_400_000;

  private byte[] bytes;
  private int size;
  private boolean comma;

  /** The name of a field that is written often. Immutable. */
  public static final class Name {
    private final byte[] json;

    public Name(String name) {
      json = new JsonText(0).name(name).toBytes();
    }
  }

  /**
   * Creates an empty text.
   *
   * @param capacity initial size of the buffer in bytes
   */
  public JsonText(int capacity) {
    bytes = new byte[Math.max(capacity, 16)];
  }

  /** Opens an object. */
  public JsonText object() {
    return begin('{');
  }

  /** Closes an object. */
  public JsonText endObject() {
    return end('}');
  }

  /** Opens a list. */
  public JsonText list() {
    return begin('[');
  }

  /** Closes a list. */
  public JsonText endList() {
    return end(']');
  }

  /** Writes the name of a field. The next call must write its value. */
  public JsonText name(String name) {
    text(name);
    reserve(1);
    bytes[size++] = ':';
    comma = false;
    return this;
  }

  /** Like {@link #name(String)}, but faster. */
  public JsonText name(Name name) {
    raw(name.json);
    comma = false;
    return this;
  }

  /** Writes a field with a text, unless the text is null. */
  public JsonText optional(String name, @Nullable String value) {
    return value == null ? this : name(name).text(value);
  }

  /** Writes a text, or null. */
  public JsonText text(@Nullable String value) {
    if (value == null) {
      return nothing();
    }
    int length = value.length();
    separate(length + 2);
    bytes[size++] = '"';
    for (int i = plainStart(value); i < length; i++) {
      char c = value.charAt(i);
      if (c >= ' ' && c < 0x7f && c != '"' && c != '\\') {
        // separate() has reserved one byte for each character, and special() reserves more.
        bytes[size++] = (byte) c;
      } else {
        i += special(value, i, length - i + 1);
      }
    }
    bytes[size++] = '"';
    comma = true;
    return this;
  }

  /** Writes the characters before the first one that is escaped or not ASCII, and counts them. */
  private int plainStart(String value) {
    byte[] target = bytes;
    int start = size;
    int count = 0;
    for (; count < value.length(); count++) {
      char c = value.charAt(count);
      if (c < ' ' || c >= 0x7f || c == '"' || c == '\\') {
        break;
      }
      target[start + count] = (byte) c;
    }
    size = start + count;
    return count;
  }

  /** Writes a whole number. */
  public JsonText number(long value) {
    separate(20);
    if (value < 0) {
      return raw(Long.toString(value).getBytes(StandardCharsets.ISO_8859_1));
    }
    int digits = 1;
    for (long rest = value; rest >= 10; rest /= 10) {
      digits++;
    }
    long rest = value;
    for (int i = size + digits - 1; i >= size; i--) {
      bytes[i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    size += digits;
    comma = true;
    return this;
  }

  /** Writes true or false. */
  public JsonText bool(boolean value) {
    return plain(value ? "true" : "false");
  }

  /** Writes null. */
  public JsonText nothing() {
    return plain("null");
  }

  /** Writes a value that is already JSON, or null. */
  public JsonText raw(byte @Nullable [] json) {
    if (json == null) {
      return nothing();
    }
    separate(json.length);
    System.arraycopy(json, 0, bytes, size, json.length);
    size += json.length;
    comma = true;
    return this;
  }

  public JsonText id(UUID id) {
    separate(38);
    bytes[size++] = '"';
    hex(id.getMostSignificantBits(), 60, 8);
    bytes[size++] = '-';
    hex(id.getMostSignificantBits(), 28, 4);
    bytes[size++] = '-';
    hex(id.getMostSignificantBits(), 12, 4);
    bytes[size++] = '-';
    hex(id.getLeastSignificantBits(), 60, 4);
    bytes[size++] = '-';
    hex(id.getLeastSignificantBits(), 44, 12);
    bytes[size++] = '"';
    comma = true;
    return this;
  }

  /** Writes a time in ISO 8601 with milliseconds, in UTC. */
  public JsonText time(long epochMillis) {
    separate(40);
    long day = Math.floorDiv(epochMillis, (long) MILLIS_PER_DAY);
    int millis = Math.floorMod(epochMillis, MILLIS_PER_DAY);
    java.time.LocalDate date = java.time.LocalDate.ofEpochDay(day);
    bytes[size++] = '"';
    digits(date.getYear(), 4);
    bytes[size++] = '-';
    digits(date.getMonthValue(), 2);
    bytes[size++] = '-';
    digits(date.getDayOfMonth(), 2);
    bytes[size++] = 'T';
    digits(millis / 3_600_000, 2);
    bytes[size++] = ':';
    digits(millis / 60_000 % 60, 2);
    bytes[size++] = ':';
    digits(millis / 1000 % 60, 2);
    bytes[size++] = '.';
    digits(millis % 1000, 3);
    bytes[size++] = 'Z';
    bytes[size++] = '"';
    comma = true;
    return this;
  }

  /** Writes a time, or null for 0. */
  public JsonText timeOrNothing(long epochMillis) {
    return epochMillis == 0 ? nothing() : time(epochMillis);
  }

  public JsonText texts(List<String> values) {
    list();
    for (String value : values) {
      text(value);
    }
    return endList();
  }

  public JsonText ids(List<UUID> values) {
    list();
    for (UUID value : values) {
      id(value);
    }
    return endList();
  }

  /** Writes a line break, which separates the values of NDJSON. */
  public JsonText newline() {
    reserve(1);
    bytes[size++] = '\n';
    comma = false;
    return this;
  }

  /** Returns the number of bytes that were written. */
  public int size() {
    return size;
  }

  /** Returns the buffer. Its first {@link #size} bytes are valid. */
  public byte[] array() {
    return bytes;
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  /** Removes all bytes and keeps the buffer. */
  public void clear() {
    size = 0;
    comma = false;
  }

  @Override
  public String toString() {
    return new String(bytes, 0, size, StandardCharsets.UTF_8);
  }

  private JsonText begin(char bracket) {
    separate(1);
    bytes[size++] = (byte) bracket;
    return this;
  }

  private JsonText end(char bracket) {
    reserve(1);
    bytes[size++] = (byte) bracket;
    comma = true;
    return this;
  }

  private JsonText plain(String word) {
    separate(word.length());
    for (int i = 0; i < word.length(); i++) {
      bytes[size++] = (byte) word.charAt(i);
    }
    comma = true;
    return this;
  }

  /**
   * Writes a character that is escaped or not ASCII.
   *
   * @param rest number of characters until the end of the text, with this one and the quote
   * @return 1 if the character consists of two {@code char}s, else 0
   */
  private int special(String value, int at, int rest) {
    reserve(rest + 6);
    char c = value.charAt(at);
    if (c == '"' || c == '\\') {
      bytes[size++] = '\\';
      bytes[size++] = (byte) c;
      return 0;
    }
    if (c < ' ' || c == 0x7f) {
      bytes[size++] = '\\';
      bytes[size++] = 'u';
      hex(c, 12, 4);
      return 0;
    }
    int point = value.codePointAt(at);
    if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
      point = 0xfffd;
    }
    return utf8(point);
  }

  private int utf8(int point) {
    if (point < 0x800) {
      bytes[size++] = (byte) (0xc0 | point >> 6);
      bytes[size++] = (byte) (0x80 | point & 0x3f);
      return 0;
    }
    if (point < 0x10000) {
      bytes[size++] = (byte) (0xe0 | point >> 12);
      bytes[size++] = (byte) (0x80 | point >> 6 & 0x3f);
      bytes[size++] = (byte) (0x80 | point & 0x3f);
      return 0;
    }
    bytes[size++] = (byte) (0xf0 | point >> 18);
    bytes[size++] = (byte) (0x80 | point >> 12 & 0x3f);
    bytes[size++] = (byte) (0x80 | point >> 6 & 0x3f);
    bytes[size++] = (byte) (0x80 | point & 0x3f);
    return 1;
  }

  /** Writes hexadecimal digits. The first one has the four bits from {@code shift} on. */
  private void hex(long value, int shift, int count) {
    int at = shift;
    for (int i = 0; i < count; i++) {
      bytes[size++] = HEX[(int) (value >>> at) & 0xf];
      at -= 4;
    }
  }

  private void digits(int value, int count) {
    int rest = value;
    for (int i = size + count - 1; i >= size; i--) {
      bytes[i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    size += count;
  }

  private void separate(int more) {
    reserve(more + 1);
    if (comma) {
      bytes[size++] = ',';
      comma = false;
    }
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
    }
  }
}

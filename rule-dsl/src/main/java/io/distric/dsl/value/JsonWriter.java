package io.distric.dsl.value;

import io.distric.dsl.value.Value.Bool;
import io.distric.dsl.value.Value.Fields;
import io.distric.dsl.value.Value.Items;
import io.distric.dsl.value.Value.Length;
import io.distric.dsl.value.Value.Missing;
import io.distric.dsl.value.Value.Null;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import io.distric.dsl.value.Value.Time;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

/** Writes JSON into a reusable buffer. Confined to one thread. */
public final class JsonWriter {

  /** A longer buffer is not kept. */
  private static final int KEPT_BYTES_MAX = 4 << 20;

  private static final int BYTES = 256;

  /** A long text is written in parts, because each byte needs room for an escape of six. */
  private static final int CHUNK_BYTES = 8 << 10;

  private static final int PLAIN_ZEROS_MAX = 30;
  private static final int PLAIN_SCALE_MAX = 20;
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private byte[] buffer = new byte[BYTES];
  private int length;

  /** Whether a value that is {@link Json.Encoded} is written from its text. */
  private final boolean copies;

  /** Creates an empty writer. */
  public JsonWriter() {
    this(true);
  }

  JsonWriter(boolean copies) {
    this.copies = copies;
  }

  /** Makes room for a value of this number of bytes, and for a few short ones after it. */
  public void reserve(int bytes) {
    if (buffer.length - length <= bytes) {
      ensure(bytes + BYTES + bytes / 16);
    }
  }

  /** Clears the buffer. */
  public void reset() {
    if (buffer.length > KEPT_BYTES_MAX) {
      buffer = new byte[BYTES];
    }
    length = 0;
  }

  public byte[] toByteArray() {
    return Arrays.copyOf(buffer, length);
  }

  /**
   * Returns the buffer, which later texts overwrite. Its first {@link #size} bytes are valid. It is
   * always longer than that: callers keep an array without a copy if a message fills it, but this
   * one is used again.
   */
  public byte[] array() {
    return buffer;
  }

  /** Returns the number of bytes that were written. */
  public int size() {
    return length;
  }

  /** Writes any value. */
  public void value(Value value) {
    switch (value) {
      case Missing _, Null _ -> ascii("null");
      case Bool bool -> ascii(bool.value() ? "true" : "false");
      case Num number -> ascii(spell(number.value()));
      case Text text -> text(text.value());
      case Time time -> text(time.value().toString());
      case Length span -> text(Times.spell(span.value()));
      case Items items -> items(items);
      case Fields fields -> fields(fields);
    }
  }

  /** Writes a string with quotes. */
  public void text(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    text(utf8, 0, utf8.length);
  }

  /** Writes a string in UTF-8 with quotes and the necessary escapes. */
  public void text(byte[] utf8, int from, int to) {
    int start = from;
    ensure(Math.min(to - from, CHUNK_BYTES) * 6 + 2);
    buffer[length++] = '"';
    for (; to - start > CHUNK_BYTES; start += CHUNK_BYTES) {
      escaped(utf8, start, start + CHUNK_BYTES);
      ensure(CHUNK_BYTES * 6 + 1);
    }
    escaped(utf8, start, to);
    buffer[length++] = '"';
  }

  private void escaped(byte[] utf8, int from, int to) {
    int copied = from;
    int at = from;
    while (at < to) {
      byte b = utf8[at];
      if (b >= 0 && at + Long.BYTES <= to && JsonWords.notPlain(JsonWords.at(utf8, at)) == 0) {
        at += Long.BYTES;
      } else if ((b >= ' ' || b < 0) && b != '"' && b != '\\') {
        at++;
      } else {
        append(utf8, copied, at);
        escape(b);
        copied = ++at;
      }
    }
    append(utf8, copied, to);
  }

  /** Writes bytes as a text in Base64. */
  public void base64(byte[] bytes, int from, int to) {
    raw('"');
    raw(Base64.getEncoder().encode(ByteBuffer.wrap(bytes, from, to - from)).array());
    raw('"');
  }

  /**
   * Writes the number {@code digits / 10^scale}, which must not have trailing zeros after the
   * point.
   */
  public void number(long digits, int scale) {
    if (scale > PLAIN_SCALE_MAX || digits == Long.MIN_VALUE) {
      ascii(spell(BigDecimal.valueOf(digits, scale)));
      return;
    }
    ensure(PLAIN_SCALE_MAX + 24);
    if (digits < 0) {
      buffer[length++] = '-';
    }
    long rest = Math.abs(digits);
    int places = Math.max(scale + 1, decimalLength(rest));
    int end = length + places + (scale > 0 ? 1 : 0);
    int at = end;
    for (int i = 0; i < places; i++) {
      if (i == scale && scale > 0) {
        buffer[--at] = '.';
      }
      buffer[--at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    length = end;
  }

  /** Writes a whole number with 64 bits and without a sign. */
  public void unsigned(long bits) {
    if (bits >= 0) {
      number(bits, 0);
    } else {
      ascii(Long.toUnsignedString(bits));
    }
  }

  private static int decimalLength(long number) {
    int count = 1;
    for (long rest = number; rest >= 10; rest /= 10) {
      count++;
    }
    return count;
  }

  /** Writes one ASCII character. */
  public void raw(char c) {
    ensure(1);
    buffer[length++] = (byte) c;
  }

  /** Writes bytes without changes. */
  public void raw(byte[] bytes) {
    raw(bytes, 0, bytes.length);
  }

  /** Writes a range of bytes without changes. */
  public void raw(byte[] bytes, int from, int to) {
    ensure(to - from);
    append(bytes, from, to);
  }

  private void append(byte[] bytes, int from, int to) {
    System.arraycopy(bytes, from, buffer, length, to - from);
    length += to - from;
  }

  /** Formats a number, without an exponent unless that needs many zeros. */
  public static String spell(BigDecimal number) {
    int zeros = number.scale() < 0 ? -number.scale() : number.scale() - number.precision();
    return zeros > PLAIN_ZEROS_MAX ? number.toString() : number.toPlainString();
  }

  private void items(Items items) {
    if (copies && items.elements() instanceof Json.Encoded encoded) {
      encoded.writeTo(this);
      return;
    }
    raw('[');
    for (Value element : items.elements()) {
      value(element);
      raw(',');
    }
    close(']');
  }

  private void fields(Fields fields) {
    if (copies && fields.fields() instanceof Json.Encoded encoded) {
      encoded.writeTo(this);
      return;
    }
    raw('{');
    for (Map.Entry<String, Value> field : fields.fields().entrySet()) {
      if (!(field.getValue() instanceof Missing)) {
        text(field.getKey());
        raw(':');
        value(field.getValue());
        raw(',');
      }
    }
    close('}');
  }

  /** Closes a list or object, and removes the comma after its last element. */
  public void close(char bracket) {
    if (buffer[length - 1] == ',') {
      length--;
    }
    raw(bracket);
  }

  private void escape(byte b) {
    buffer[length++] = '\\';
    switch (b) {
      case '"', '\\' -> buffer[length++] = b;
      case '\n' -> buffer[length++] = 'n';
      case '\r' -> buffer[length++] = 'r';
      case '\t' -> buffer[length++] = 't';
      default -> {
        buffer[length++] = 'u';
        buffer[length++] = '0';
        buffer[length++] = '0';
        buffer[length++] = HEX[b >> 4];
        buffer[length++] = HEX[b & 15];
      }
    }
  }

  private void ascii(String text) {
    ensure(text.length());
    for (int i = 0; i < text.length(); i++) {
      buffer[length++] = (byte) text.charAt(i);
    }
  }

  private void ensure(int more) {
    if (buffer.length - length <= more) {
      ValueBudget.require(length);
      buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, length + more + 1));
    }
  }
}

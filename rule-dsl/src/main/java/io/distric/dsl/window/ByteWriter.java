package io.distric.dsl.window;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Confined to one thread. Writes the compact formats of windows; see {@link ByteReader}. */
final class ByteWriter {

  /** The first number of a decimal: there is none. */
  static final int NO_DECIMAL = 0;

  /** The first number of a decimal: its scale and its digits as bytes follow. */
  static final int LONG_DECIMAL = 1;

  /** The first number of a decimal is this plus its scale, and its digits follow as a number. */
  static final int SHORT_DECIMAL = 2;

  /** A decimal with more digits is long. */
  static final int SHORT_DIGITS_MAX = 18;

  private static final int NUMBER_BYTES_MAX = 10;

  private byte[] bytes;
  private int length;

  ByteWriter() {
    this(64);
  }

  ByteWriter(int capacity) {
    bytes = new byte[capacity];
  }

  int length() {
    return length;
  }

  void reset() {
    length = 0;
  }

  /** Returns the buffer. Its first {@link #length} bytes are valid until the next write. */
  byte[] buffer() {
    return bytes;
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  /** Writes the lowest eight bits. */
  void octet(long value) {
    reserve(1);
    bytes[length++] = (byte) value;
  }

  /** Replaces a byte that was written. */
  void octetAt(int position, int value) {
    bytes[position] = (byte) value;
  }

  /** Writes eight bytes. */
  void word(long value) {
    reserve(Long.BYTES);
    ByteReader.WORDS.set(bytes, length, value);
    length += Long.BYTES;
  }

  /** Writes an unsigned number with seven bits in each byte. */
  void number(long value) {
    reserve(NUMBER_BYTES_MAX);
    byte[] target = bytes;
    int end = length;
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      target[end++] = (byte) (rest | 0x80);
    }
    target[end] = (byte) rest;
    length = end + 1;
  }

  void signed(long value) {
    number(unsigned(value));
  }

  void decimal(@Nullable BigDecimal value) {
    if (value == null) {
      number(NO_DECIMAL);
    } else if (value.precision() <= SHORT_DIGITS_MAX) {
      BigDecimal digits = value.scale() == 0 ? value : value.scaleByPowerOfTen(value.scale());
      decimal(digits.longValue(), value.scale());
    } else {
      number(LONG_DECIMAL);
      signed(value.scale());
      sized(value.unscaledValue().toByteArray());
    }
  }

  /** Writes a decimal with at most {@link #SHORT_DIGITS_MAX} digits. */
  void decimal(long digits, int scale) {
    number(SHORT_DECIMAL + unsigned(scale));
    signed(digits);
  }

  /** Writes a text in UTF-8 with its length. */
  void text(String text) {
    int start = length;
    number(text.length());
    reserve(text.length());
    int end = length;
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next >= 0x80) {
        length = start;
        sized(text.getBytes(StandardCharsets.UTF_8));
        return;
      }
      bytes[end++] = (byte) next;
    }
    length = end;
  }

  /** Writes bytes with their length. */
  void sized(byte[] content) {
    number(content.length);
    raw(content, 0, content.length);
  }

  void raw(byte[] source, int from, int to) {
    reserve(to - from);
    System.arraycopy(source, from, bytes, length, to - from);
    length += to - from;
  }

  private static long unsigned(long value) {
    return value << 1 ^ value >> 63;
  }

  private void reserve(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
  }
}

package io.distric.dsl.window;

import java.math.BigDecimal;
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

  private static final int SHORT_DIGITS_MAX = 18;

  private byte[] bytes = new byte[64];
  private int length;

  int length() {
    return length;
  }

  void reset() {
    length = 0;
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
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      octet(rest | 0x80);
    }
    octet(rest);
  }

  void signed(long value) {
    number(unsigned(value));
  }

  void decimal(@Nullable BigDecimal value) {
    if (value == null) {
      number(NO_DECIMAL);
    } else if (value.precision() <= SHORT_DIGITS_MAX) {
      number(SHORT_DECIMAL + unsigned(value.scale()));
      signed(value.scaleByPowerOfTen(value.scale()).longValue());
    } else {
      number(LONG_DECIMAL);
      signed(value.scale());
      sized(value.unscaledValue().toByteArray());
    }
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

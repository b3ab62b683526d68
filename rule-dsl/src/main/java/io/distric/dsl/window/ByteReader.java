package io.distric.dsl.window;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Confined to one thread. Reads the output of a {@link ByteWriter}. */
final class ByteReader {

  static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] bytes;
  private int position;

  ByteReader(byte[] bytes, int position) {
    this.bytes = bytes;
    this.position = position;
  }

  static long word(byte[] bytes, int position) {
    return (long) WORDS.get(bytes, position);
  }

  int position() {
    return position;
  }

  void skip(int count) {
    position += count;
  }

  int octet() {
    return bytes[position++] & 0xff;
  }

  long word() {
    position += Long.BYTES;
    return word(bytes, position - Long.BYTES);
  }

  long number() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[position++];
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  long signed() {
    return signed(number());
  }

  private static long signed(long unsigned) {
    return unsigned >>> 1 ^ -(unsigned & 1);
  }

  @Nullable BigDecimal decimal() {
    long first = number();
    if (first == ByteWriter.NO_DECIMAL) {
      return null;
    }
    if (first == ByteWriter.LONG_DECIMAL) {
      int scale = (int) signed();
      return new BigDecimal(new BigInteger(sized()), scale);
    }
    return BigDecimal.valueOf(signed(), scale(first));
  }

  /** Returns the scale of a short decimal from its first number. */
  static int scale(long first) {
    return (int) signed(first - ByteWriter.SHORT_DECIMAL);
  }

  void skipDecimal() {
    long first = number();
    if (first != ByteWriter.NO_DECIMAL) {
      number();
    }
    if (first == ByteWriter.LONG_DECIMAL) {
      skip((int) number());
    }
  }

  /** Skips a text, and returns whether it is the wanted one. */
  boolean isText(String wanted) {
    int length = (int) number();
    int start = position;
    position += length;
    for (int i = 0; i < Math.min(length, wanted.length()); i++) {
      if (bytes[start + i] != wanted.charAt(i)) {
        return bytes[start + i] < 0
            && new String(bytes, start, length, StandardCharsets.UTF_8).equals(wanted);
      }
    }
    return length == wanted.length();
  }

  String text() {
    int length = (int) number();
    position += length;
    return new String(bytes, position - length, length, StandardCharsets.UTF_8);
  }

  byte[] sized() {
    int length = (int) number();
    position += length;
    return Arrays.copyOfRange(bytes, position - length, position);
  }
}

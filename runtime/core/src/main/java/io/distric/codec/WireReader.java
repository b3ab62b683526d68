package io.distric.codec;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values that {@link WireWriter} writes. Invalid bytes cause a {@link
 * DamagedBytesException}. Lengths are checked before memory is allocated. Not thread-safe.
 */
public final class WireReader {

  private final byte[] bytes;
  private final int limit;
  private int position;

  /** Reads all of an array. */
  public WireReader(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  /** Reads a part of an array. */
  public WireReader(byte[] bytes, int offset, int length) {
    if (offset < 0 || length < 0 || length > bytes.length - offset) {
      throw new IndexOutOfBoundsException(offset + "+" + length + " of " + bytes.length);
    }
    this.bytes = bytes;
    this.position = offset;
    this.limit = offset + length;
  }

  /** Returns the number of bytes that are left. */
  public int remaining() {
    return limit - position;
  }

  /** Throws an exception if bytes are left. */
  public void expectEnd() {
    if (position != limit) {
      throw damaged("expected the end of the data, but " + remaining() + " bytes follow");
    }
  }

  /** Reads a byte as a number from 0 to 255. */
  public int u8() {
    require(1);
    return bytes[position++] & 0xFF;
  }

  public boolean flag() {
    int value = u8();
    if (value > 1) {
      throw damaged("expected 0 or 1, but found " + value);
    }
    return value == 1;
  }

  /** Reads a number of four bytes. */
  public int i32() {
    require(4);
    int value = (int) WireWriter.I32.get(bytes, position);
    position += 4;
    return value;
  }

  /** Reads a number of eight bytes. */
  public long i64() {
    require(8);
    long value = (long) WireWriter.I64.get(bytes, position);
    position += 8;
    return value;
  }

  /** Reads a number of {@link WireWriter#varint}. */
  public long varint() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = u8();
      value |= (long) (next & 0x7F) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw damaged("a number has more than 10 bytes");
  }

  /** Reads a number of {@link WireWriter#signed}. */
  public long signed() {
    long value = varint();
    return (value >>> 1) ^ -(value & 1);
  }

  /** Reads a number that must be in a range. */
  public int varintIn(int min, int max) {
    long value = varint();
    if (value < min || value > max) {
      throw damaged("expected a number in " + min + ".." + max + ", but found " + value);
    }
    return (int) value;
  }

  /** Reads the length of a list whose elements have at least {@code bytesEach} bytes. */
  public int count(int bytesEach) {
    long value = varint();
    if (value < 0 || value > remaining() / Math.max(bytesEach, 1)) {
      throw damaged(value + " elements do not fit in the remaining " + remaining() + " bytes");
    }
    return (int) value;
  }

  /**
   * Reads a list.
   *
   * @param bytesEach minimum number of bytes of an element
   * @param element reads one element
   */
  public <T> List<T> list(int bytesEach, Supplier<T> element) {
    int count = count(bytesEach);
    if (count < 2) {
      return count == 0 ? List.of() : Collections.singletonList(element.get());
    }
    List<T> elements = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      elements.add(element.get());
    }
    return elements;
  }

  public UUID uuid() {
    return new UUID(i64(), i64());
  }

  /** Reads an array of bytes. */
  public byte[] bytes() {
    return take(count(1));
  }

  /** Reads an array of bytes without copying it. */
  public Slice slice() {
    int length = count(1);
    position += length;
    return new Slice(bytes, position - length, length);
  }

  /** Skips an array of bytes or a text. */
  public void skipBytes() {
    int length = count(1);
    position += length;
  }

  /** Reads an array of bytes or null. */
  public byte @Nullable [] bytesOrNull() {
    long value = varint();
    if (value < 0 || value > remaining() + 1L) {
      throw damaged("expected at most " + remaining() + " bytes, but found " + (value - 1));
    }
    return value == 0 ? null : take((int) value - 1);
  }

  /** Reads a given number of bytes. */
  public byte[] take(int length) {
    require(length);
    byte[] value = Arrays.copyOfRange(bytes, position, position + length);
    position += length;
    return value;
  }

  public String text() {
    int length = count(1);
    String value = new String(bytes, position, length, StandardCharsets.UTF_8);
    position += length;
    return value;
  }

  public @Nullable String textOrNull() {
    return flag() ? text() : null;
  }

  /** Creates an exception for damaged data, with the current position. */
  public DamagedBytesException damaged(String fault) {
    return new DamagedBytesException(
        "the data is damaged at byte " + position + " of " + limit + ": " + fault);
  }

  /** Creates an exception for data that only a newer release can read. */
  public DamagedBytesException unknown(String part) {
    return new DamagedBytesException(
        "this release does not know "
            + part
            + " in the data, at byte "
            + position
            + "; use the newer release that wrote it. If there is none, the data is damaged");
  }

  private void require(int length) {
    if (length < 0 || length > limit - position) {
      throw damaged("expected " + length + " more bytes, but " + remaining() + " are left");
    }
  }
}

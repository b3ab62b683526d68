package io.distric.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes numbers, texts and arrays in the binary format of logs, snapshots and the event journal.
 * {@link WireReader} reads them. Can be used again after {@link #clear}. Not thread-safe.
 */
public final class WireWriter {

  static final VarHandle I32 =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  static final VarHandle I64 =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private static final int SIZE_MAX = Integer.MAX_VALUE - 16;
  private static final int VARINT_BYTES_MAX = 10;

  private byte[] bytes;
  private int size;

  /**
   * Creates an empty buffer.
   *
   * @param capacity initial size of the buffer in bytes
   */
  public WireWriter(int capacity) {
    bytes = new byte[Math.max(capacity, 64)];
  }

  /** Returns the number of bytes that were written. */
  public int size() {
    return size;
  }

  /** Removes all bytes after a position, which an earlier call of {@link #size} has returned. */
  public void truncate(int position) {
    size = position;
  }

  /** Removes all bytes. */
  public void clear() {
    size = 0;
  }

  public byte[] toByteArray() {
    return Arrays.copyOf(bytes, size);
  }

  /** Returns the buffer. Its first {@link #size} bytes are valid until the next write. */
  public byte[] buffer() {
    return bytes;
  }

  /** Writes one byte. */
  public void u8(int value) {
    reserve(1);
    bytes[size++] = (byte) value;
  }

  public void flag(boolean value) {
    u8(value ? 1 : 0);
  }

  /** Writes a number as four bytes, most significant first. */
  public void i32(int value) {
    reserve(4);
    I32.set(bytes, size, value);
    size += 4;
  }

  /** Writes a number as eight bytes, most significant first. */
  public void i64(long value) {
    reserve(8);
    I64.set(bytes, size, value);
    size += 8;
  }

  /** Replaces four bytes that were already written. */
  public void patchI32(int position, int value) {
    I32.set(bytes, position, value);
  }

  /** Replaces eight bytes that were already written. */
  public void patchI64(int position, long value) {
    I64.set(bytes, position, value);
  }

  /** Writes a number that is not negative. Small numbers need fewer bytes, from 1 to 10. */
  public void varint(long value) {
    reserve(VARINT_BYTES_MAX);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  /** Writes a number that can be negative. Numbers near 0 need fewer bytes, from 1 to 10. */
  public void signed(long value) {
    varint((value << 1) ^ (value >> 63));
  }

  public void uuid(UUID value) {
    i64(value.getMostSignificantBits());
    i64(value.getLeastSignificantBits());
  }

  /** Writes an array of bytes and its length. */
  public void bytes(byte[] value) {
    varint(value.length);
    raw(value, 0, value.length);
  }

  /** Writes an array of bytes and its length, or null. */
  public void bytesOrNull(byte @Nullable [] value) {
    if (value == null) {
      u8(0);
      return;
    }
    varint(value.length + 1L);
    raw(value, 0, value.length);
  }

  /** Writes bytes without their length. */
  public void raw(byte[] value, int offset, int length) {
    reserve(length);
    System.arraycopy(value, offset, bytes, size, length);
    size += length;
  }

  /** Writes a text in UTF-8 and its length. */
  public void text(String value) {
    int length = value.length();
    // Most texts are short and ASCII. Their length needs one byte, and they need no array.
    if (length < 0x80) {
      reserve(length + 1);
      if (putAscii(value, size + 1)) {
        bytes[size] = (byte) length;
        size += length + 1;
        return;
      }
    }
    bytes(value.getBytes(StandardCharsets.UTF_8));
  }

  public void textOrNull(@Nullable String value) {
    flag(value != null);
    if (value != null) {
      text(value);
    }
  }

  private boolean putAscii(String value, int from) {
    byte[] target = bytes;
    int position = from;
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c >= 0x80) {
        return false;
      }
      target[position++] = (byte) c;
    }
    return true;
  }

  private void reserve(int length) {
    if (length > bytes.length - size) {
      grow(length);
    }
  }

  private void grow(int length) {
    long wanted = Math.max((long) size + length, bytes.length * 2L);
    if ((long) size + length > SIZE_MAX) {
      throw new IllegalStateException(
          "cannot add %d bytes to a buffer of %d bytes: the limit is %d"
              .formatted(length, size, SIZE_MAX));
    }
    bytes = Arrays.copyOf(bytes, (int) Math.min(wanted, SIZE_MAX));
  }
}

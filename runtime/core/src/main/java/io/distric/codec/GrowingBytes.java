package io.distric.codec;

import java.util.Arrays;

/**
 * A buffer for the body of a request. It grows with the received bytes and does not reserve memory
 * for the announced length, which could be wrong. Not thread-safe.
 */
public final class GrowingBytes {

  /** The length of the body is unknown. */
  public static final int UNKNOWN = -1;

  /** Initial capacity in bytes. */
  static final int FIRST_BYTES = 1 << 10;

  private static final byte[] NONE = {};

  private final int expected;
  private byte[] bytes = NONE;
  private int size;

  /**
   * Creates an empty buffer.
   *
   * @param expected announced length of the body, or {@link #UNKNOWN}. The buffer becomes larger
   *     only if more bytes arrive.
   */
  public GrowingBytes(int expected) {
    this.expected = expected;
  }

  /** Returns the number of received bytes. */
  public int size() {
    return size;
  }

  /** Returns the buffer. Its first {@link #size} bytes are valid. */
  public byte[] array() {
    return bytes;
  }

  /** Returns by how many bytes {@link #roomFor} would enlarge the buffer. */
  public int roomTakenFor(int more) {
    int needed = Math.addExact(size, more);
    return needed <= bytes.length ? 0 : grown(bytes.length, needed, expected) - bytes.length;
  }

  /**
   * Returns the new length of an array that is too short. The length is doubled, but is not larger
   * than expected unless more bytes are needed.
   *
   * @param length current length
   * @param needed required length, larger than the current one
   * @param expected expected final length, or {@link #UNKNOWN}
   */
  public static int grown(int length, int needed, int expected) {
    long doubled = Math.max(2L * length, FIRST_BYTES);
    long wanted = Math.min(expected < 0 ? Integer.MAX_VALUE - 8 : expected, doubled);
    return (int) Math.max(needed, wanted);
  }

  /** Returns the buffer with space for {@code more} bytes after {@link #size}. */
  public byte[] roomFor(int more) {
    int taken = roomTakenFor(more);
    if (taken > 0) {
      bytes = Arrays.copyOf(bytes, bytes.length + taken);
    }
    return bytes;
  }

  /** Increases {@link #size} after bytes were written to the buffer. */
  public void added(int count) {
    size += count;
  }

  /** Removes all bytes and frees the memory. */
  public void clear() {
    bytes = NONE;
    size = 0;
  }
}

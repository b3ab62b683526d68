package io.distric.message;

import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A log of serialized records of message ids. A record begins with the hash of its key and a time,
 * with eight bytes each, and the key. So the garbage collector has no objects to copy for it. Not
 * thread-safe.
 *
 * <p>New records are appended to the last chunk, and old ones are removed from the first chunk.
 * Because shared bytes are never overwritten, a view only copies the list of chunks. The position
 * of a record never changes: the number of its chunk, and the offset in the chunk.
 */
public final class DedupLog {

  /** The offset in a chunk has so many bits. A larger record has a chunk of its own. */
  public static final int CHUNK_BITS = 18;

  private static final int CHUNK_BYTES_MAX = 1 << CHUNK_BITS;
  private static final int KEY_OFFSET = 2 * Long.BYTES;
  private static final int LENGTH_BYTES = 4;

  private static final VarHandle I32 =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle I64 =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** Chunk numbers start again at 0 after this many chunks. Far fewer exist at the same time. */
  private static final int CHUNKS = 1 << 21;

  private final List<Chunk> chunks = new ArrayList<>();
  private int firstChunk;
  private int headOffset;

  /** The bytes of all records with their lengths. */
  private long size;

  private static final class Chunk {
    byte[] bytes;
    int used;

    /** Whether a view may have the bytes. */
    boolean shared;

    Chunk(int capacity) {
      bytes = new byte[capacity];
    }
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /** Adds a record and returns its position, a number from 0 to 2^39 - 1. */
  public long append(byte[] packed, int length) {
    return append(new Slice(packed, 0, length));
  }

  /** Does the same with a part of an array. */
  public long append(Slice packed) {
    int length = packed.length();
    int needed = LENGTH_BYTES + length;
    Chunk chunk = chunks.isEmpty() ? null : chunks.getLast();
    if (chunk == null || needed > chunk.bytes.length - chunk.used) {
      // Chunks grow with the log, so that a small log wastes little memory.
      chunk = new Chunk(Math.max(needed, (int) Math.min(size / 4, CHUNK_BYTES_MAX)));
      chunks.add(chunk);
    }
    int offset = chunk.used;
    I32.set(chunk.bytes, offset, length);
    System.arraycopy(packed.array(), packed.offset(), chunk.bytes, offset + LENGTH_BYTES, length);
    chunk.used += needed;
    size += needed;
    int number = (firstChunk + chunks.size() - 1) % CHUNKS;
    return (long) number << CHUNK_BITS | offset;
  }

  /**
   * Replaces a record by one that is not longer, and fills the rest with zeros. Copies the chunk,
   * because views share it.
   */
  public void replace(long position, byte[] packed) {
    Chunk chunk = chunk(position);
    int length = length(position);
    byte[] copy = chunk.bytes.clone();
    System.arraycopy(
        Arrays.copyOf(packed, length), 0, copy, offset(position) + LENGTH_BYTES, length);
    chunk.bytes = copy;
  }

  /** Replaces a record by one of the same length. Open readers of the record can see the change. */
  public void overwrite(long position, byte[] packed) {
    Chunk chunk = chunk(position);
    if (chunk.shared) {
      chunk.bytes = chunk.bytes.clone();
      chunk.shared = false;
    }
    System.arraycopy(packed, 0, chunk.bytes, offset(position) + LENGTH_BYTES, length(position));
  }

  /** Returns the position of the oldest record. */
  public long head() {
    return (long) firstChunk << CHUNK_BITS | headOffset;
  }

  /** Returns a number that is higher for a record that was added later. */
  long rank(long position) {
    return Math.floorMod(position - head(), (long) CHUNKS << CHUNK_BITS);
  }

  /** Returns the position of the record after one. It is invalid if there is none. */
  public long next(long position) {
    Chunk chunk = chunk(position);
    int bytes = LENGTH_BYTES + length(chunk.bytes, offset(position));
    return offset(position) + bytes < chunk.used
        ? position + bytes
        : (((position >>> CHUNK_BITS) + 1) % CHUNKS) << CHUNK_BITS;
  }

  public void dropHead() {
    Chunk chunk = chunks.getFirst();
    int freed = LENGTH_BYTES + length(chunk.bytes, headOffset);
    headOffset += freed;
    size -= freed;
    if (headOffset >= chunk.used) {
      chunks.removeFirst();
      firstChunk = (firstChunk + 1) % CHUNKS;
      headOffset = 0;
    }
  }

  public int length(long position) {
    return length(chunk(position).bytes, offset(position));
  }

  public long hash(long position) {
    return i64(position, 0);
  }

  public long time(long position) {
    return i64(position, 8);
  }

  public WireReader reader(long position) {
    return new WireReader(chunk(position).bytes, offset(position) + LENGTH_BYTES, length(position));
  }

  /** Returns whether a record has this hash, and this key or an erased one: two zeros. */
  boolean matches(long position, long hash, byte[] key, int keyLength) {
    byte[] bytes = chunk(position).bytes;
    int from = offset(position) + LENGTH_BYTES + KEY_OFFSET;
    int to = from + keyLength;
    return hash(position) == hash
        && ((to <= bytes.length && Arrays.equals(bytes, from, to, key, 0, keyLength))
            || (from + 1 < bytes.length && bytes[from] == 0 && bytes[from + 1] == 0));
  }

  public Records records() {
    List<byte[]> bytes = new ArrayList<>(chunks.size());
    int[] used = new int[chunks.size()];
    for (Chunk chunk : chunks) {
      used[bytes.size()] = chunk.used;
      bytes.add(chunk.bytes);
      chunk.shared = true;
    }
    return new Records(bytes, used, headOffset);
  }

  /**
   * A view of the records at one time. Immutable.
   *
   * @param used number of valid bytes in each chunk
   * @param head offset of the oldest record in the first chunk
   */
  public record Records(List<byte[]> chunks, int[] used, int head) {

    /** Takes a copy of a record. */
    public interface Visitor {
      void visit(byte[] record) throws IOException;
    }

    /** Passes a copy of each record to a function, the oldest first. */
    public void forEach(Visitor visitor) throws IOException {
      forEach(0, visitor);
    }

    /** Does the same without a number of the oldest records. */
    public void forEach(long skipped, Visitor visitor) throws IOException {
      long number = 0;
      int offset = head;
      for (int i = 0; i < used.length; i++) {
        byte[] bytes = chunks.get(i);
        while (offset < used[i]) {
          int from = offset + LENGTH_BYTES;
          offset = from + length(bytes, offset);
          if (number++ >= skipped) {
            visitor.visit(Arrays.copyOfRange(bytes, from, offset));
          }
        }
        offset = 0;
      }
    }
  }

  private Chunk chunk(long position) {
    int number = (int) (position >>> CHUNK_BITS);
    return chunks.get((number - firstChunk + CHUNKS) % CHUNKS);
  }

  private static int offset(long position) {
    return (int) (position & (CHUNK_BYTES_MAX - 1));
  }

  private long i64(long position, int at) {
    return (long) I64.get(chunk(position).bytes, offset(position) + LENGTH_BYTES + at);
  }

  private static int length(byte[] bytes, int at) {
    return (int) I32.get(bytes, at);
  }
}

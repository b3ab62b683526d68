package io.distric.verticle.cli.evaluate;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Keeps records, and returns them in the order of their keys. Records beyond a limit go to a
 * temporary file that only its owner can read. Confined to one thread.
 */
final class Spool implements Closeable {

  private static final int MEMORY_BYTES = 16 << 20;

  private final int memoryBytes;
  private byte[] buffer = new byte[0];
  private @Nullable FileChannel file;
  private long fileBytes;
  private long[] keys = new long[16];

  /** A record ends where the next one begins. */
  private long[] starts = new long[16];

  private int size;

  Spool() {
    this(MEMORY_BYTES);
  }

  Spool(int memoryBytes) {
    this.memoryBytes = memoryBytes;
  }

  void add(long key, byte[] record) throws IOException {
    if (starts[size] - fileBytes + record.length > memoryBytes) {
      flush();
    }
    int at = (int) (starts[size] - fileBytes);
    if (at + record.length > buffer.length) {
      buffer = Arrays.copyOf(buffer, Math.max(at + record.length, Math.min(2 * at, memoryBytes)));
    }
    System.arraycopy(record, 0, buffer, at, record.length);
    if (size + 1 == starts.length) {
      keys = Arrays.copyOf(keys, size + size / 2);
      starts = Arrays.copyOf(starts, keys.length);
    }
    keys[size] = key;
    starts[size + 1] = starts[size] + record.length;
    size++;
  }

  private void flush() throws IOException {
    try {
      if (file == null) {
        file =
            FileChannel.open(Files.createTempFile("distric", null), READ, WRITE, DELETE_ON_CLOSE);
      }
      ByteBuffer bytes = ByteBuffer.wrap(buffer, 0, (int) (starts[size] - fileBytes));
      while (bytes.hasRemaining()) {
        fileBytes += file.write(bytes, fileBytes);
      }
    } catch (IOException e) {
      throw new IOException(
          "the messages cannot be sorted in %s: %s; make room there, or give a sorted file with --keep-order"
              .formatted(System.getProperty("java.io.tmpdir"), e.getMessage()),
          e);
    }
  }

  int size() {
    return size;
  }

  /** Returns the positions of the records, sorted by their keys. Equal keys keep their order. */
  int[] sorted() {
    long[] ascending = Arrays.copyOf(keys, size);
    Arrays.sort(ascending);
    long[] ranked = new long[size];
    // The search finds the same position for equal keys.
    Arrays.setAll(ranked, i -> (long) Arrays.binarySearch(ascending, keys[i]) << Integer.SIZE | i);
    Arrays.sort(ranked);
    return Arrays.stream(ranked).mapToInt(it -> (int) it).toArray();
  }

  long key(int position) {
    return keys[position];
  }

  byte[] get(int position) throws IOException {
    long start = starts[position];
    ByteBuffer record = ByteBuffer.allocate((int) (starts[position + 1] - start));
    if (file == null || start >= fileBytes) {
      return record.put(buffer, (int) (start - fileBytes), record.capacity()).array();
    }
    while (record.hasRemaining()) {
      if (file.read(record, start + record.position()) < 0) {
        throw new EOFException("the temporary file with the messages is incomplete");
      }
    }
    return record.array();
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}

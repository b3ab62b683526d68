package io.distric.replica.damage;

import io.distric.replica.files.LogSegment;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A segment of a running log. Ratis can append to the file, rename it or delete it at any time, but
 * it never changes a committed entry.
 *
 * @param committed index of the last entry of the log that is committed and on this disk
 */
public record LiveSegment(Path file, long firstIndex, long committed) {

  private static final int CHUNK_BYTES = 1 << 16;

  /** Returns the segments with committed entries in the folder of a log. */
  public static List<LiveSegment> in(Path group, long committed) throws IOException {
    return LogSegment.files(group.resolve("current")).headMap(committed, true).entrySet().stream()
        .map(it -> new LiveSegment(it.getValue(), it.getKey(), committed))
        .toList();
  }

  /** Whether the log still has this segment, with any name. True if the folder is unreadable. */
  public boolean exists() {
    try {
      return LogSegment.files(file.resolveSibling("")).containsKey(firstIndex);
    } catch (IOException unreadable) {
      return true;
    }
  }

  /** Compares the checksums of the committed entries. {@link SegmentWatch} finds missing ones. */
  public boolean isDamaged() {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return !isIntact(in);
    } catch (FileSystemException notOpened) {
      // Ratis has renamed or deleted the file, or the process has too many open files.
      return false;
    } catch (IOException unreadable) {
      return !Thread.currentThread().isInterrupted();
    }
  }

  private boolean isIntact(InputStream in) throws IOException {
    if (!Arrays.equals(in.readNBytes(LogSegment.HEADER_BYTES), LogSegment.header())) {
      return false;
    }
    for (long index = firstIndex; index <= committed; index++) {
      in.mark(EntryHead.BYTES_MAX);
      byte[] start = in.readNBytes(EntryHead.BYTES_MAX);
      in.reset();
      EntryHead head = EntryHead.at(ByteBuffer.wrap(start), 0);
      if (head == null) {
        return hasOnlyZeros(in);
      }
      if (!hasChecksum(in, head.bytes())) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasOnlyZeros(InputStream in) throws IOException {
    int next = in.read();
    while (next == 0) {
      next = in.read();
    }
    return next < 0;
  }

  private static boolean hasChecksum(InputStream in, int entryBytes) throws IOException {
    CRC32C checksum = new CRC32C();
    for (int left = entryBytes - Integer.BYTES; left > 0; left -= CHUNK_BYTES) {
      checksum.update(in.readNBytes(Math.min(left, CHUNK_BYTES)));
    }
    ByteBuffer stored = ByteBuffer.wrap(in.readNBytes(Integer.BYTES));
    return stored.limit() == Integer.BYTES && stored.getInt() == (int) checksum.getValue();
  }
}

package io.distric.storage.journal;

import io.distric.storage.EventJournal.Gap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Thread-safe. The file {@code synced}, which says what a journal must have.
 *
 * <p>It begins with two indexes, each with a checksum. The <i>inventory</i> follows: the partition,
 * the first log entry, and the gaps that are no damage. Older releases overwrite only the indexes.
 * The checksum of the inventory covers them, so that an outdated inventory is invalid. The file
 * fits into one sector and is overwritten in place, which also works on a full disk.
 */
final class JournalMarks {

  /** Older releases did not store up to which index the journal is complete. */
  static final long UNKNOWN = Long.MAX_VALUE;

  private static final Logger LOG = LoggerFactory.getLogger(JournalMarks.class);
  private static final int MARK_BYTES = 12;
  private static final int GAPS_MAX = 24;
  private static final int CHECKSUM_AT = 2 * MARK_BYTES + 16 + GAPS_MAX * 2 * Long.BYTES;

  private final Path file;

  /** Held during writes, for which the other methods must not wait. */
  private final Object writing = new Object();

  /** Negative if the mark is missing or damaged. */
  private volatile long index;

  private volatile long complete;
  private volatile @Nullable Inventory inventory;

  /**
   * The partition of the journal, its start and its expected gaps.
   *
   * @param first base of the oldest segment
   * @param expected the gaps that are no damage, oldest first
   */
  record Inventory(int partition, long first, List<Gap> expected) {}

  JournalMarks(Path dir) throws IOException {
    file = dir.resolve("synced");
    ByteBuffer in = ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
    index = readMark(in);
    complete = in.limit() == MARK_BYTES ? UNKNOWN : readMark(in);
    if (in.limit() == CHECKSUM_AT + Integer.BYTES && in.getInt(CHECKSUM_AT) == checksum(in)) {
      inventory = new Inventory(in.getInt(), in.getLong(), readGaps(in));
    }
  }

  private static long readMark(ByteBuffer in) {
    if (in.remaining() < MARK_BYTES) {
      return -1;
    }
    long mark = in.getLong();
    return in.getInt() == crc(mark) ? mark : -1;
  }

  private static List<Gap> readGaps(ByteBuffer in) {
    List<Gap> gaps = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      gaps.add(new Gap(in.getLong(), in.getLong()));
    }
    return gaps;
  }

  /** Whether both indexes are known. */
  boolean areIntact() {
    return index >= 0 && complete >= 0;
  }

  /** Last log index whose events were certainly on disk; 0 if unknown. */
  long index() {
    return Math.max(0, index);
  }

  /** Returns the index up to which a journal that has just been opened has all log entries. */
  long completeTo(long lastIndex) {
    return lastIndex < index ? lastIndex : Math.max(lastIndex, complete);
  }

  Optional<Inventory> inventory() {
    return Optional.ofNullable(inventory);
  }

  /** Replaces the inventory in memory. If it has too many gaps, the oldest ones are joined. */
  void keep(int partition, long first, List<Gap> expected) {
    List<Gap> gaps = new ArrayList<>(expected);
    while (gaps.size() > GAPS_MAX) {
      gaps.addFirst(new Gap(gaps.removeFirst().from(), gaps.removeFirst().to()));
    }
    inventory = new Inventory(partition, first, List.copyOf(gaps));
  }

  /** Notes that the segments before a base are about to leave a journal that is not open. */
  void beginAt(long first) {
    inventory().ifPresent(it -> keep(it.partition(), first, it.expected()));
    storeInventory();
  }

  /** Call it before the oldest segment is deleted. A failure must not keep a disk full. */
  void storeInventory() {
    synchronized (writing) {
      try {
        if (areIntact() && inventory != null) {
          store(index, complete);
        }
      } catch (IOException failed) {
        LOG.warn("Writing '{}' failed: {}. Check the disk", file, failed.toString());
      }
    }
  }

  /**
   * Stores up to which index the journal is complete on disk.
   *
   * @param lastIndex last index with events
   * @param completeTo all log entries up to this index were appended
   */
  void store(long lastIndex, long completeTo) throws IOException {
    synchronized (writing) {
      ByteBuffer out = ByteBuffer.allocate(CHECKSUM_AT + Integer.BYTES);
      out.putLong(lastIndex).putInt(crc(lastIndex)).putLong(completeTo).putInt(crc(completeTo));
      inventory().ifPresent(it -> write(it, out));
      try (FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        channel.write(out.flip(), 0);
        channel.force(true);
      }
      index = lastIndex;
      complete = completeTo;
    }
  }

  private static void write(Inventory inventory, ByteBuffer out) {
    out.putInt(inventory.partition())
        .putLong(inventory.first())
        .putInt(inventory.expected().size());
    inventory.expected().forEach(gap -> out.putLong(gap.from()).putLong(gap.to()));
    out.position(CHECKSUM_AT).putInt(checksum(out));
  }

  /** Uses another polynomial than the marks, whose own checksums could cancel their changes. */
  private static int checksum(ByteBuffer content) {
    CRC32 crc = new CRC32();
    crc.update(content.slice(0, CHECKSUM_AT));
    return (int) crc.getValue();
  }

  private static int crc(long mark) {
    return SegmentIndexFile.crc(ByteBuffer.allocate(Long.BYTES).putLong(mark).flip());
  }
}

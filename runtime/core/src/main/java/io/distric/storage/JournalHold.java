package io.distric.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The log entries of a journal that the history database still lacks. A file has a lower bound for
 * them, because the journal also has to be cut before the database answers. Thread-safe.
 */
public final class JournalHold {

  private static final String FILE = "held";

  private final Path file;
  private volatile long lackedFrom;
  private volatile long givenUpBefore;

  /** The first lacked entry as far as it is known, also from before the start. */
  private volatile long known;

  private long stored = -1;

  private JournalHold(Path dir, long lackedFrom, long known) {
    this.file = dir.resolve(FILE);
    this.lackedFrom = lackedFrom;
    this.known = known;
  }

  /**
   * Opens the hold of a journal.
   *
   * @param copied whether a database copies the journal; otherwise nothing is held
   */
  public static JournalHold open(Path dir, boolean copied) {
    return copied
        ? new JournalHold(dir, 0, read(dir.resolve(FILE)))
        : new JournalHold(dir, Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /** Returns whether a database copied the journal when it was last open. */
  public static boolean isIn(Path dir) {
    return Files.exists(dir.resolve(FILE));
  }

  /** The file has the index and its complement. Without an intact file, all entries are held. */
  private static long read(Path file) {
    try {
      ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file));
      boolean intact = in.limit() == 2 * Long.BYTES && in.getLong(0) == ~in.getLong(Long.BYTES);
      return intact ? in.getLong(0) : 0;
    } catch (IOException _) {
      return 0;
    }
  }

  /** Returns the first entry that does not expire; 0 until the database has answered. */
  public long againstAge() {
    return lackedFrom;
  }

  /** Returns the first entry that must not be deleted for room. */
  public long againstSize() {
    return Math.max(known, givenUpBefore);
  }

  /** Notes that the database has all entries before an index, and no others. */
  public void moveTo(long index) {
    lackedFrom = index;
    known = index;
  }

  /** Lets the entries before an index be deleted for room, also if the database lacks them. */
  public void giveUpBefore(long index) {
    givenUpBefore = index;
  }

  /** Returns whether an operator has given up entries. */
  public boolean hasGivenUp() {
    return givenUpBefore > 0;
  }

  /**
   * Stores a bound, unless the file has it already. Without a database, deletes the file.
   *
   * @param index at most {@link #againstSize}; it should change rarely
   */
  public synchronized void store(long index) throws IOException {
    if (index == stored) {
      return;
    }
    if (lackedFrom == Long.MAX_VALUE) {
      Files.deleteIfExists(file);
    } else {
      DurableFile.replace(
          file, ByteBuffer.allocate(2 * Long.BYTES).putLong(index).putLong(~index).array());
    }
    stored = index;
  }
}

package io.distric.storage.journal;

import io.distric.config.JournalConfig;
import io.distric.storage.JournalHold;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** The files of a journal, which are deleted one by one on a full disk. The methods block. */
public sealed interface JournalFiles {

  /** Returns the size on disk, when all earlier deletions are done. */
  long bytes() throws IOException;

  /** Deletes the oldest file, unless it is held or the last one. Returns the freed bytes. */
  long deleteOldest() throws IOException;

  /** The files of an open journal. */
  record Open(FileJournal journal) implements JournalFiles {

    @Override
    public long bytes() throws IOException {
      journal.segments.awaitFiles();
      return journal.bytes();
    }

    @Override
    public long deleteOldest() throws IOException {
      Segment oldest = journal.segments().getFirst();
      long bytes = oldest.bytes();
      journal.segments.removeOldest(
          all ->
              Retention.unheld(all, journal.hold()) > 0 && all.getFirst().base() == oldest.base()
                  ? 1
                  : 0);
      journal.segments.awaitFiles();
      return journal.segments().contains(oldest) ? 0 : bytes;
    }
  }

  /**
   * The files of a journal that is not open, and need not exist.
   *
   * @param copied whether the history database copies the journal
   */
  record Closed(Path dir, boolean copied) implements JournalFiles {

    /** Deletes files by age and size. Ages are relative to the newest record of the journal. */
    public void retain(JournalConfig config) throws IOException {
      retain(config.retentionBytes(), config.retention());
    }

    private void retain(long bytesMax, Duration age) throws IOException {
      new SegmentFolder(dir, 0).retain(bytesMax, age, JournalHold.open(dir, copied));
    }

    @Override
    public long bytes() throws IOException {
      return new SegmentFolder(dir, 0).bytes();
    }

    @Override
    public long deleteOldest() throws IOException {
      long before = bytes();
      retain(before - 1, ChronoUnit.MILLENNIA.getDuration());
      return before - bytes();
    }
  }
}

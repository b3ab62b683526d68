package io.distric.storage.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;

/** The files of a journal, which are deleted one by one on a full disk. The methods block. */
public sealed interface JournalFiles {

  /** Returns the size on disk, when all earlier deletions are done. */
  long bytes() throws IOException;

  /** Deletes the oldest file, unless it is the last one. Returns the freed bytes. */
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
          all -> all.size() > 1 && all.getFirst().base() == oldest.base() ? 1 : 0);
      journal.segments.awaitFiles();
      return journal.segments().contains(oldest) ? 0 : bytes;
    }
  }

  /** The files of a journal that is not open, and need not exist. */
  record Closed(Path dir) implements JournalFiles {

    @Override
    public long bytes() throws IOException {
      return new SegmentFolder(dir, 0).bytes();
    }

    @Override
    public long deleteOldest() throws IOException {
      long before = bytes();
      new SegmentFolder(dir, 0).retain(before - 1, ChronoUnit.MILLENNIA.getDuration());
      return before - bytes();
    }
  }
}

package io.distric.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.JournalConfig;
import io.distric.storage.TestRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GapFillerTest {

  private static final int LAST = 50;

  @TempDir private Path root;

  @Test
  void shouldKeepItsIndexIfTheEmptySegmentThatItReplacesIsNotSealedYet() throws IOException {
    try (FileJournal other = open("other");
        FileJournal journal = open("own")) {
      // given
      other.append(TestRecords.batch(LAST, 0, 10), TestRecords.finished(0, 10));
      var part = other.part(LAST, LAST);
      // Each snapshot leaves an empty segment, so the thread that seals them falls behind.
      for (int index = 1; index <= LAST; index++) {
        journal.restored(index);
      }

      // when
      try (GapFiller filler = journal.fill(LAST)) {
        filler.add(part);
        filler.finish();
      }
      journal.sync();

      // then
      Segment stored = new SegmentFolder(root.resolve("own"), 0).indexed(SegmentName.of(LAST));
      assertEquals(LAST, stored.extent().lastIndex());
      assertEquals(
          List.of(LAST), journal.read(LAST, 10).stream().map(it -> (int) it.index()).toList());
    }
  }

  private FileJournal open(String name) throws IOException {
    JournalConfig config = new JournalConfig(64 << 10, 1L << 40, Duration.ofDays(7), true, 1000);
    return FileJournal.open(root.resolve(name), 0, config, InstantSource.system());
  }
}

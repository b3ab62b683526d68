package io.distric.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.JournalConfig;
import io.distric.storage.JournalHold;
import io.distric.storage.TestRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The size limit of a journal whose history database is behind. */
final class HeldJournalTest {

  private static final long SEGMENT = 64 << 10;
  private static final JournalConfig CONFIG =
      new JournalConfig(SEGMENT, 2 * SEGMENT, Duration.ofDays(7), true, 1000);

  @TempDir private Path dir;

  @Test
  void shouldKeepWhatTheDatabaseLacksUntilItHasCaughtUp() throws IOException {
    try (FileJournal journal = filled()) {
      // given
      assertEquals(0, new JournalFiles.Open(journal).deleteOldest());
      assertEquals(1, journal.firstIndex());
      assertTrue(journal.isOverfull());

      // when
      journal.hold().moveTo(201);
      journal.retain(Long.MAX_VALUE);

      // then
      assertFalse(journal.isOverfull());
      assertTrue(journal.bytes() <= CONFIG.retentionBytes());
    }
  }

  @Test
  void shouldDeleteOnlyTheEntriesThatWereGivenUp() throws IOException {
    try (FileJournal journal = filled()) {
      // when
      journal.hold().giveUpBefore(201);
      journal.retain(Long.MAX_VALUE);

      // then
      assertFalse(journal.isOverfull());
      append(journal, 201, 400);
      assertTrue(journal.firstIndex() > 150 && journal.firstIndex() <= 201);
      assertTrue(journal.isOverfull());
    }
  }

  @Test
  void shouldKnowTheHoldAfterARestartBeforeTheDatabaseAnswers() throws IOException {
    // given
    try (FileJournal journal = filled()) {
      journal.hold().moveTo(100);
      journal.storeHold();
    }

    // when
    new JournalFiles.Closed(dir, true).retain(CONFIG);

    // then
    try (FileJournal journal = open()) {
      assertTrue(journal.firstIndex() > 50 && journal.firstIndex() <= 100);
      assertEquals(journal.firstIndex(), journal.hold().againstSize());
    }
  }

  @Test
  void shouldHoldAllEntriesIfTheFileIsDamaged() throws IOException {
    // given
    JournalHold.open(dir, true).store(100);
    Files.writeString(dir.resolve("held"), "sixteen letters.");

    // when
    JournalHold hold = JournalHold.open(dir, true);

    // then
    assertEquals(0, hold.againstSize());
  }

  private FileJournal open() throws IOException {
    return FileJournal.openHeld(dir, 0, CONFIG, InstantSource.system());
  }

  private FileJournal filled() throws IOException {
    FileJournal journal = open();
    journal.hold().moveTo(1);
    append(journal, 1, 200);
    return journal;
  }

  private static void append(FileJournal journal, int from, int to) {
    for (int index = from; index <= to; index++) {
      journal.append(
          TestRecords.batch(index, index * 10L, 10), TestRecords.finished(index * 10L, 10));
    }
  }
}

package io.distric.storage.journal;

import static io.distric.storage.TestRecords.batch;
import static io.distric.storage.TestRecords.finished;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.JournalConfig;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.RetentionLimit;
import io.distric.storage.TestRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention of files whose times are wrong, and of those before a gap. */
final class RecordTimesTest {

  private static final Instant START = Instant.ofEpochMilli(TestRecords.START);
  private static final Instant ZIP_EPOCH = Instant.parse("1980-01-01T00:00:00Z");
  private static final JournalConfig CONFIG =
      new JournalConfig(64 << 10, 1L << 40, Duration.ofDays(7), true, 1000);

  @TempDir private Path root;

  private final AtomicReference<Instant> now = new AtomicReference<>(START);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldKeepTheRecordsOfFilesWithAnOldTimeUntilTheyExpire(boolean upper) throws IOException {
    // given
    write(100);
    setTimes(ZIP_EPOCH);
    setDay(6);

    // when
    new JournalFiles.Closed(root.resolve("own"), false).retain(CONFIG);
    try (FileJournal journal = open("own")) {
      journal.limit(new RetentionLimit(CONFIG.retention(), CONFIG.retentionBytes()), upper);
      journal.rewrite();

      // then
      assertEquals(100, journal.read(1, 10_000).size());
      setDay(8);
      journal.sync();
      assertEquals(1, journal.segments().size());
    }
  }

  @Test
  void shouldDeleteOnlyExpiredFilesOfAClosedJournal() throws IOException {
    // given
    write(100);
    try (FileJournal journal = open("own")) {
      append(journal, 101, 200, 8);
    }
    setTimes(ZIP_EPOCH);

    // when
    new JournalFiles.Closed(root.resolve("own"), false).retain(CONFIG);

    // then
    try (FileJournal journal = open("own")) {
      assertTrue(journal.firstIndex() > 50, () -> "begins at " + journal.firstIndex());
      assertEquals(100, journal.read(101, 10_000).size());
    }
  }

  @Test
  void shouldKeepAFileForItsOwnTimeIfItIsLaterThanItsRecords() throws IOException {
    // given
    write(100);
    setTimes(START.plus(Duration.ofDays(5)));
    setDay(8);

    // when
    try (FileJournal journal = open("own")) {

      // then
      assertEquals(100, journal.read(1, 10_000).size());
    }
  }

  @Test
  void shouldKeepAFileThatWasClosedWhileTheClockWasBehind() throws IOException {
    // given
    now.set(Instant.EPOCH);
    try (FileJournal journal = open("own")) {
      append(journal, 1, 100, 0);

      // when
      setDay(1);
      journal.sync();

      // then
      assertEquals(100, journal.read(1, 10_000).size());
    }
  }

  @Test
  void shouldKeepCopiedRecordsWhoseSourceHasSentAnOldTime() throws IOException {
    now.set(Instant.EPOCH);
    try (FileJournal other = open("other");
        FileJournal journal = open("own")) {
      // given
      append(other, 1, 5, 0);
      journal.restored(5);
      try (GapFiller filler = journal.fill(1)) {
        filler.add(other.part(1, 5));
        filler.finish();
      }

      // when
      setDay(1);
      journal.sync();

      // then
      assertEquals(5, journal.read(1, 10_000).size());
    }
  }

  @Test
  void shouldKeepAGapUntilTheRecordAfterItHasExpired() throws IOException {
    try (FileJournal journal = open("own")) {
      // given
      append(journal, 1, 5, 0);
      journal.restored(50);
      append(journal, 51, 52, 6);

      // when
      setDay(8);
      journal.sync();

      // then
      assertEquals(List.of(new Gap(6, 50)), journal.gaps());
      setDay(14);
      journal.sync();
      assertEquals(List.of(), journal.gaps());
    }
  }

  @Test
  void shouldNotDeleteTheFileThatACopyIsFilling() throws IOException {
    try (FileJournal other = open("other");
        FileJournal journal = open("own")) {
      // given
      append(other, 1, 10, 0);
      journal.restored(10);
      append(journal, 11, 12, 0);

      // when
      try (GapFiller filler = journal.fill(1)) {
        filler.add(other.part(1, 5));
        journal.retain(0);
        assertEquals(List.of(new Gap(1, 10)), journal.gaps());
        filler.finish();
      }

      // then
      assertEquals(List.of(new Gap(6, 10)), journal.gaps());
      assertTrue(journal.find(TestRecords.id(55)).isPresent());
      journal.retain(0);
      assertEquals(11, journal.firstIndex());
    }
  }

  private void write(int entries) throws IOException {
    try (FileJournal journal = open("own")) {
      append(journal, 1, entries, 0);
      assertTrue(journal.segments().size() > 3);
    }
  }

  private void setTimes(Instant time) throws IOException {
    try (Stream<Path> files = Files.list(root.resolve("own"))) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.from(time));
      }
    }
  }

  private void setDay(int day) {
    now.set(START.plus(Duration.ofDays(day)));
  }

  private FileJournal open(String name) throws IOException {
    return FileJournal.open(root.resolve(name), 0, CONFIG, now::get);
  }

  private static void append(FileJournal journal, int from, int to, int day) {
    for (int index = from; index <= to; index++) {
      long first = Duration.ofDays(day).toMillis() + index * 10L;
      journal.append(batch(index, first, 10), finished(first, 10));
    }
  }
}

package io.distric.storage.journal;

import static io.distric.storage.TestRecords.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.JournalConfig;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.storage.DurableFile;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.TestRecords;
import io.distric.storage.damage.Damage;
import io.distric.storage.format.Encodings;
import io.distric.storage.format.Expiries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class JournalRepairTest {

  private static final int ENTRIES = 60;

  /** Each second log entry has no events. */
  private static final int LAST = 2 * ENTRIES;

  private final Random random = new Random(Seed.get());

  @TempDir private Path root;

  enum Harm {
    MISSING,
    EMPTY,
    SHORT,
    BIT,
    HEADER_BIT,
    SECTOR
  }

  @ParameterizedTest
  @EnumSource
  void shouldNameAndHealWhatEachFileLoses(Harm harm) throws IOException {
    try (FileJournal other = filled(root.resolve("other"))) {
      for (int round = 0; round < Cases.of(2, 20); round++) {
        for (String name : JournalModel.files(root.resolve("other"))) {
          // given
          DurableFile.deleteAll(dir());
          try (FileJournal journal = harmed(name, harm, round % 2 == 0)) {
            // when
            int found = count(journal);
            journal.repair().checkAll();

            // then
            int lost = assertOnlyGapsAreMissing(journal);
            assertEquals(10 * (ENTRIES - lost), found, name);
            assertEquals(lost > 0, hasProblem(journal), name);
            assertTrue(lost <= lossMax(name, harm), name + " lost " + lost);
            heal(journal, other);
            append(journal, LAST + 1, LAST + 2);
          }
          assertEquals(List.of(), JournalCheck.inspect(dir()), name);
          try (FileJournal journal = open(dir())) {
            assertEquals(ENTRIES + 1, journal.read(1, Integer.MAX_VALUE).size(), name);
            assertEquals(List.of(), journal.repair().damage(), name);
          }
        }
      }
    }
  }

  private static int lossMax(String name, Harm harm) {
    return !name.endsWith(".journal")
        ? 0
        : switch (harm) {
          case BIT, HEADER_BIT -> 1;
          case SECTOR -> 2;
          case MISSING, EMPTY, SHORT -> ENTRIES / 2;
        };
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void shouldReportAFileThatVanishedWithItsIndexAfterEachStart(int number) throws IOException {
    // given
    Segment lost = closed().get(number);

    // when
    lost.delete();

    // then
    assertTrue(JournalCheck.inspect(dir()).getFirst().problem());
    for (int start = 0; start < 2; start++) {
      try (FileJournal journal = open(dir())) {
        journal.restored(LAST);
        assertEquals(
            List.of(new Gap(Math.max(1, lost.base()), lost.extent().lastIndex())), journal.gaps());
        assertTrue(hasProblem(journal));
      }
    }
  }

  @Test
  void shouldReportADamagedListOfErasedIdsUntilTheNextStart() throws IOException {
    // given
    filled(dir()).close();
    Files.write(dir().resolve("erased"), new byte[28]);

    // when
    try (FileJournal journal = open(dir())) {
      // then
      Damage damage = journal.repair().damage().getFirst();
      assertTrue(damage.what().contains("erased' was damaged"), damage.what());
      assertFalse(hasProblem(journal));
    }
    try (FileJournal journal = open(dir())) {
      assertEquals(List.of(), journal.repair().damage());
    }
  }

  @Test
  void shouldTakeNeitherRetentionNorASnapshotForDamage() throws IOException {
    // given
    try (FileJournal journal = filled(dir())) {
      journal.restored(500);
      append(journal, 501, 502);
    }

    // when
    assertTrue(new JournalFiles.Closed(dir(), false).deleteOldest() > 0);

    // then
    assertEquals(List.of(), JournalCheck.inspect(dir()));
    try (FileJournal journal = open(dir())) {
      assertTrue(journal.firstIndex() > 1);
      assertEquals(
          List.of(false), journal.repair().damage().stream().map(Damage::problem).toList());
    }
    Path marks = dir().resolve("synced");
    Files.write(marks, Arrays.copyOf(Files.readAllBytes(marks), 24));
    assertEquals(List.of(), JournalCheck.inspect(dir()), "without an inventory");
  }

  @Test
  void shouldIgnoreTheInventoryAfterAnOlderReleaseHasRun() throws IOException {
    // given
    closed().getFirst().delete();
    new JournalMarks(root).store(LAST, LAST + 1);

    // when: it overwrites only the indexes
    Files.write(
        dir().resolve("synced"),
        Files.readAllBytes(root.resolve("synced")),
        StandardOpenOption.WRITE);

    // then
    try (FileJournal journal = open(dir())) {
      assertEquals(List.of(), journal.repair().damage());
    }
  }

  @Test
  void shouldLoseOnlyTheDamagedFramesWithoutMarksAndIndex() throws IOException {
    // given: a wrong length, a wrong checksum, and a wrong payload
    Segment first = closed().getFirst();
    List<Integer> offsets = offsets(first);
    flip(first.file(), offsets.get(2) + 3, offsets.get(5) + 6, offsets.get(8) + 100);
    Files.delete(first.index());
    Files.delete(dir().resolve("synced"));

    // when
    try (FileJournal journal = open(dir())) {
      // then
      assertEquals(List.of(new Gap(5, 7), new Gap(11, 13), new Gap(17, 19)), journal.gaps());
      assertEquals(3, assertOnlyGapsAreMissing(journal));
    }
  }

  @Test
  void shouldNotTakeThePayloadOfADamagedFrameForAFrame() throws IOException {
    // given
    Segment first = closed().getFirst();
    byte[] bytes = Files.readAllBytes(first.file());
    byte[] forged = Encodings.encode(TestRecords.batch(5, 9000, 1), TestRecords.finished(9000, 1));
    System.arraycopy(forged, 0, bytes, offsets(first).get(2) + 100, forged.length);
    Files.write(first.file(), bytes);

    try (FileJournal journal = open(dir())) {
      // when
      journal.repair().checkAll();

      // then
      assertEquals(List.of(new Gap(5, 7)), journal.gaps());
      assertEquals(Optional.empty(), journal.find(id(9000)));
    }
  }

  @Test
  void shouldFinishARepairThatACrashHasInterrupted() throws IOException {
    // given: all new files but the first have their names
    Segment first = closed().getFirst();
    flip(first.file(), 10_000, 30_000);
    byte[] damaged = Files.readAllBytes(first.file());
    try (FileJournal journal = open(dir())) {
      journal.repair().checkAll();
    }
    first.delete();
    Files.write(first.file(), damaged);

    // when
    try (FileJournal journal = open(dir())) {
      // then
      assertEquals(2, assertOnlyGapsAreMissing(journal));
      assertEquals(10 * (ENTRIES - 2), count(journal));
    }
  }

  @Test
  void shouldFillFromTheLogOnlyWhatFollowsTheSnapshot() throws IOException {
    // given
    closed().getFirst().delete();
    try (FileJournal journal = open(dir())) {
      journal.restored(10);
      assertTrue(journal.replay.awaits(1));

      // when
      append(journal, 11, LAST);

      // then
      assertEquals(List.of(new Gap(1, 10)), journal.gaps());
      assertEquals(10 * (ENTRIES - 5), count(journal));
      assertFalse(journal.replay.awaits(1));
    }
  }

  @Test
  void shouldHealWithoutErasedAndExpiredRecords() throws IOException {
    JournalModel model = new JournalModel();
    try (FileJournal other = model.open(root.resolve("other"));
        FileJournal journal = model.open(dir())) {
      // given: only this journal knows the erasure, whose record it cannot read
      model.fill(1, journal, other);
      model.append(List.of(1000L, Expiries.NEVER, Expiries.NEVER), journal, other);
      model.fill(20, journal, other);
      Segment first = journal.segments().getFirst();
      flip(first.file(), offsets(first).get(1) + 5);
      journal.repair().checkAll();
      assertTrue(JournalModel.marks(dir()).contains("instance#4#"), "the cut bytes are kept");
      model.erase(4, journal);
      model.advance(2000);
      journal.rewrite();

      // when
      heal(journal, other);

      // then
      model.assertShown(journal);
      model.assertStored(dir());
    }
  }

  @Test
  void shouldHoldErasuresWhileAFileCannotBeRead() throws IOException {
    try (FileJournal journal = filled(dir())) {
      // given: each read of the file fails
      Path file = journal.segments().getFirst().file();
      Files.delete(file);
      Files.createDirectory(file);

      // when
      journal.repair().checkAll();

      // then
      assertTrue(hasProblem(journal));
      assertThrows(IOException.class, journal.repair()::requireReadable);
      Files.delete(file);
      journal.repair().requireReadable();
      assertEquals(1, journal.gaps().size());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void shouldOpenAndRepairLaterIfTheCopyCannotBeWritten(int number) throws IOException {
    // given
    Segment segment = closed().get(number);
    flip(segment.file(), 4000);
    Files.deleteIfExists(segment.index());
    Path obstacle = dir().resolve(segment.name().leftoverFile("copy"));
    Files.createDirectories(obstacle.resolve("folder"));

    // when
    try (FileJournal journal = open(dir())) {
      append(journal, LAST + 1, LAST + 2);

      // then
      assertTrue(hasProblem(journal));
      assertThrows(IOException.class, () -> count(journal));
      DurableFile.deleteAll(obstacle);
      journal.repair().requireReadable();
      assertEquals(1, assertOnlyGapsAreMissing(journal));
      assertEquals(10 * ENTRIES, count(journal));
    }
  }

  @Test
  void shouldGiveAllConcurrentReadersTheRest() throws Exception {
    try (FileJournal journal = filled(dir());
        ExecutorService threads = Executors.newFixedThreadPool(4)) {
      // given
      int files = journal.segments().size();
      for (Segment segment : journal.segments()) {
        flip(segment.file(), 4000);
      }
      Callable<Integer> reader = () -> count(journal);

      // when
      List<Future<Integer>> counts = threads.invokeAll(Collections.nCopies(4, reader));

      // then
      for (Future<Integer> count : counts) {
        assertEquals(10 * (ENTRIES - files), count.get());
      }
    }
  }

  private Path dir() {
    return root.resolve("tasks-0");
  }

  private static FileJournal open(Path dir) throws IOException {
    JournalConfig config = new JournalConfig(64 << 10, 1L << 40, Duration.ofDays(7), true, 1000);
    return FileJournal.open(dir, 0, config, InstantSource.system());
  }

  private static FileJournal filled(Path dir) throws IOException {
    FileJournal journal = open(dir);
    append(journal, 1, LAST);
    journal.sync();
    return journal;
  }

  private List<Segment> closed() throws IOException {
    try (FileJournal journal = filled(dir())) {
      return journal.segments();
    }
  }

  private static void append(FileJournal journal, int from, int to) {
    for (long index = from; index <= to; index++) {
      int count = index % 2 == 0 ? 10 : 0;
      journal.append(
          TestRecords.batch(index, index * 10, count), TestRecords.finished(index * 10, count));
    }
  }

  private FileJournal harmed(String name, Harm harm, boolean running) throws IOException {
    FileJournal journal = filled(dir());
    if (!running) {
      journal.close();
    }
    Path file = dir().resolve(name);
    byte[] bytes = Files.readAllBytes(file);
    int at = random.nextInt(bytes.length);
    switch (harm) {
      case MISSING -> Files.delete(file);
      case EMPTY -> Files.write(file, new byte[0]);
      case SHORT -> Files.write(file, Arrays.copyOf(bytes, at));
      case BIT -> flip(file, at);
      case HEADER_BIT -> flip(file, at % 32);
      case SECTOR -> {
        Arrays.fill(bytes, at, Math.min(bytes.length, at + 512), (byte) 0);
        Files.write(file, bytes);
      }
    }
    if (!running) {
      journal = open(dir());
      journal.restored(LAST);
    }
    return journal;
  }

  private void flip(Path file, int... offsets) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    for (int at : offsets) {
      bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    }
    Files.write(file, bytes);
  }

  private static List<Integer> offsets(Segment segment) throws IOException {
    List<Integer> offsets = new ArrayList<>();
    try (FrameReader frames = segment.framesFrom(0)) {
      while (frames.next()) {
        offsets.add((int) frames.offset());
      }
    }
    return offsets;
  }

  /** Counts the listed instances that a search finds too. */
  private static int count(FileJournal journal) throws IOException {
    int count = 0;
    for (var at = new FinishedInstances(journal, FinishedInstances.Position.END); at.next(); ) {
      count += count % 10 != 0 || journal.find(at.id()).isPresent() ? 1 : 0;
    }
    return count;
  }

  /** Returns the number of lost frames. */
  private static int assertOnlyGapsAreMissing(FileJournal journal) throws IOException {
    int lost = 0;
    for (long index = 2; index <= LAST; index += 2) {
      boolean missing = journal.find(id(index * 10)).isEmpty();
      assertEquals(journal.gaps().stream().anyMatch(new Gap(index, index)::overlaps), missing);
      lost += missing ? 1 : 0;
    }
    return lost;
  }

  private static boolean hasProblem(FileJournal journal) {
    return journal.repair().damage().stream().anyMatch(Damage::problem);
  }

  private static void heal(FileJournal journal, FileJournal other) throws IOException {
    for (Gap gap : journal.gaps()) {
      try (GapFiller filler = journal.fill(gap.from())) {
        while (filler.next() <= gap.to()) {
          filler.add(other.part(filler.next(), gap.to()));
        }
        filler.finish();
      }
    }
    assertFalse(hasProblem(journal));
  }
}

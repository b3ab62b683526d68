package io.distric.storage.journal;

import static io.distric.storage.TestRecords.id;
import static io.distric.storage.journal.JournalModel.AGE;
import static io.distric.storage.journal.JournalModel.files;
import static io.distric.storage.journal.JournalModel.marks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ErasedIds;
import io.distric.protocol.JournalPart;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.storage.EventJournal;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.EventJournal.GapException;
import io.distric.storage.RetentionLimit;
import io.distric.storage.TestRecords;
import io.distric.storage.format.Expiries;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Erased and expired records leave the reads of a journal at once, and its files by a rewrite. */
final class JournalRewriteTest {

  private final JournalModel model = new JournalModel();

  @TempDir private Path root;

  private Path dir() {
    return root.resolve("journal");
  }

  @Test
  void shouldAgreeWithTheModelAndWithAReplicaThatNeverRewrites() throws IOException {
    SplittableRandom random = Seed.random();
    FileJournal journal = model.open(dir());
    try (FileJournal replica = model.open(root.resolve("replica"))) {
      model.fill(1, journal, replica);
      for (int step = 0; step < Cases.of(60, 400); step++) {
        // when
        switch (random.nextInt(8)) {
          case 0, 1, 2 -> appendSome(random, journal, replica);
          case 3 -> model.advance(1000L * random.nextInt(random.nextInt(8) == 0 ? 1500 : 200));
          case 4 -> model.erase(random.nextInt(model.size()), journal, replica);
          case 5 -> {
            journal.rewrite();
            model.assertStored(dir());
          }
          case 6 -> assertBackup(journal, root.resolve("backup-" + step));
          default -> {
            journal.close();
            journal = model.open(dir());
          }
        }

        // then
        model.assertShown(journal);
        assertEquals(JournalModel.events(journal), JournalModel.events(replica));
        assertEquals(replica.lastIndex(), journal.lastIndex());
        assertEquals(List.of(), journal.gaps());
      }
    } finally {
      journal.close();
    }
  }

  @Test
  void shouldBeCompleteAfterTheLastExpiredEntryAndBeginAfterIt() throws IOException {
    try (FileJournal journal = model.open(dir())) {
      // given
      model.fill(1, journal);
      long first = model.millis();
      model.advance(AGE.toMillis() / 2);
      model.fill(2, journal);
      assertEquals(0, journal.completeSince());

      // when
      model.advance(AGE.toMillis() / 2);

      // then
      assertEquals(2, journal.readAt(EventJournal.START, 1).getFirst().index());
      assertEquals(first + 1, journal.completeSince());
      journal.rewrite();
      assertEquals(first + 1, journal.completeSince());
      assertTrue(journal.isDeleted(assertThrows(GapException.class, () -> journal.readAt(1, 1))));
    }
  }

  private void appendSome(SplittableRandom random, FileJournal... journals) {
    for (int i = random.nextInt(12); i >= 0; i--) {
      model.advance(1000L * random.nextInt(5));
      model.append(
          Stream.generate(
                  () -> random.nextInt(3) == 0 ? 1000L * random.nextInt(1, 300) : Expiries.NEVER)
              .limit(random.nextInt(1, 5))
              .toList(),
          journals);
    }
  }

  private JournalCopy copy(FileJournal journal) throws IOException {
    JournalCopy copy = new JournalCopy(journal);
    copy.open(model.index);
    return copy;
  }

  private void write(JournalCopy copy, Path backup) throws IOException {
    copy.writeTo(
        (name, _, content) -> {
          try (OutputStream out =
              Files.newOutputStream(Files.createDirectories(backup).resolve(name))) {
            content.writeTo(out);
          }
        });
    assertEquals(List.of(), JournalCopy.complete(backup, 0, model.index, Map.of()));
  }

  @Test
  void shouldCopyTheRecordsThatAreErasedDuringABackup() throws IOException {
    try (FileJournal journal = model.open(dir())) {
      // given
      model.fill(50, journal);
      write(copy(journal), root.resolve("before"));
      JournalCopy running = copy(journal);

      // when
      model.erase(70, journal);
      journal.rewrite();
      write(running, root.resolve("during"));

      // then
      try (FileJournal before = model.open(root.resolve("before"));
          FileJournal during = model.open(root.resolve("during"))) {
        assertEquals(JournalModel.events(before), JournalModel.events(during));
      }
    }
  }

  private void assertBackup(FileJournal journal, Path backup) throws IOException {
    write(copy(journal), backup);
    model.assertStored(backup);
    try (FileJournal restored = model.open(backup)) {
      model.assertShown(restored);
      assertEquals(List.of(), restored.gaps());
    }
  }

  @Test
  void shouldRewriteOnlyTheFileWithTheErasedRecords() throws IOException {
    try (FileJournal journal = model.open(dir())) {
      // given
      model.fill(50, journal);
      model.erase(70, journal);
      journal.sync();
      Set<String> gone = files(dir());

      // when
      journal.rewrite();
      Set<String> after = files(dir());
      journal.rewrite();

      // then
      gone.removeAll(after);
      assertEquals(Set.of("0000000000000000021.index", "0000000000000000021.journal"), gone);
      assertEquals(after, files(dir()));
      model.hide(ErasedIds.NONE, journal);
      model.assertShown(journal);
    }
  }

  /**
   * The stages: a part of the copy, the new index, the new file, and the deletion of the old index.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void shouldFinishARewriteAfterAKill(int stage) throws IOException {
    // given: one file loses its beginning, and two files a customer
    Path killed = Files.createDirectories(root.resolve("killed"));
    try (FileJournal journal = model.open(dir())) {
      model.fill(50, journal);
      model.erase(70, journal);
      model.erase(100, journal);
      model.advance(AGE.toMillis() - 45_000);
      journal.sync();
      copy(dir(), killed, files(dir()));
      journal.rewrite();
    }
    Set<String> added = files(dir());
    added.removeAll(files(killed));
    Set<String> gone = files(killed);
    gone.removeAll(files(dir()));
    assertEquals(6, added.size());
    Files.writeString(killed.resolve("copy"), "instance#70#");
    copy(
        dir(),
        killed,
        added.stream().filter(it -> stage > (it.endsWith(".index") ? 1 : 2)).toList());
    for (String file : gone) {
      if (stage == 4 && file.endsWith(".index")) {
        Files.delete(killed.resolve(file));
      }
    }

    // when
    try (FileJournal journal = model.open(killed)) {
      model.assertShown(journal);
      journal.rewrite();

      // then
      model.assertShown(journal);
      model.assertStored(killed);
      assertEquals(files(dir()), files(killed));
    }
  }

  private static void copy(Path from, Path to, Iterable<String> files) throws IOException {
    for (String file : files) {
      Files.copy(from.resolve(file), to.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  @Test
  void shouldHideErasedRecordsWhileTheLogIsReplayed() throws IOException {
    // given
    try (FileJournal journal = model.open(dir())) {
      model.fill(5, journal);
      model.erase(7, journal);
    }

    try (FileJournal journal = model.open(dir())) {
      // when
      journal.hide(ErasedIds.NONE, 1);

      // then
      model.assertShown(journal);
    }
  }

  @Test
  void shouldEmptyAnIdleJournalAndReportTheGap() throws IOException {
    // given
    try (FileJournal journal = model.open(dir())) {
      model.fill(3, journal);
      model.advance(AGE.toMillis() + 1000);

      // when
      GapException gap = assertThrows(GapException.class, () -> journal.read(2, 10));
      journal.rewrite();

      // then
      assertEquals(4, gap.to());
      assertEquals(Set.of(), marks(dir()));
    }
    try (FileJournal journal = model.open(dir())) {
      journal.append(TestRecords.batch(3, 0, 1), TestRecords.finished(0, 1));
      assertEquals(List.of(), JournalModel.events(journal));
    }
  }

  @Test
  void shouldKeepOldRecordsWithoutAnUpperLimit() throws IOException {
    try (FileJournal journal = model.open(dir())) {
      // given
      journal.limit(new RetentionLimit(AGE, 1L << 40), false);
      model.fill(3, journal);
      model.advance(2 * AGE.toMillis());

      // when
      journal.rewrite();

      // then
      assertEquals(18, JournalModel.events(journal).size());
    }
  }

  @Test
  void shouldKeepOnlyTheInstancesForADatabaseThatLacksThem() throws IOException {
    try (FileJournal journal = model.openHeld(dir())) {
      // given
      model.fill(2, journal);
      model.erase(4, journal);
      journal.hold().moveTo(2);
      model.advance(2 * AGE.toMillis());

      // when
      journal.rewrite();

      // then
      assertEquals(Set.of("instance#3#", "instance#5#"), marks(dir()));
      assertEquals(2, BatchReader.read(journal, 0, 1, 100, 1 << 20).instances().size());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFillAGapWithoutWhatEitherSideHasErased(boolean senderKnows) throws IOException {
    try (FileJournal sender = model.open(root.resolve("sender"));
        FileJournal journal = model.open(dir())) {
      // given: the journal's own records have expired
      model.fill(2, sender, journal);
      model.advance(2 * AGE.toMillis());
      model.fill(5, sender);
      journal.restored(model.index);
      model.erase(10, senderKnows ? sender : journal);
      journal.rewrite();
      assertEquals(List.of(new Gap(3, 7)), journal.gaps());

      // when
      JournalPart part = sender.part(3, 7);
      try (GapFiller filler = journal.fill(part.from())) {
        filler.add(part);
        filler.finish();
      }

      // then
      model.assertShown(journal);
      model.assertStored(dir());
    }
  }

  @Test
  void shouldAppendAndReadDuringRewrites() throws Exception {
    try (FileJournal journal = model.open(dir());
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      // given
      model.fill(60, journal);
      for (int customer = 1; customer < 180; customer += 15) {
        model.erase(customer, journal);
        model.erase(model.size() - 1, journal);

        // when
        Future<?> rewrite =
            threads.submit(
                () -> {
                  journal.rewrite();
                  return null;
                });

        // then
        do {
          model.fill(1, journal);
          model.assertShown(journal);
        } while (!rewrite.isDone());
        rewrite.get();
      }
      model.assertStored(dir());
    }
  }

  @Test
  void shouldContinueAListInARewrittenFile() throws IOException {
    try (FileJournal journal = model.open(dir())) {
      // given
      model.fill(50, journal);
      model.erase(70, journal);
      FinishedInstances list = new FinishedInstances(journal, FinishedInstances.Position.END);
      assertTrue(list.next());

      // when
      journal.rewrite();

      // then
      Set<Object> rest = new TreeSet<>();
      while (list.next()) {
        assertTrue(rest.add(list.id()));
      }
      assertEquals(148, rest.size());
      assertFalse(rest.contains(id(70)));
    }
  }

  @Test
  void shouldLeaveNoErasedRecordInADamagedFile() throws IOException {
    // given
    Path first = dir().resolve("0000000000000000000.journal");
    try (FileJournal journal = model.open(dir())) {
      model.fill(50, journal);
      model.erase(28, journal);
      model.erase(70, journal);
      journal.sync();
      byte[] bytes = Files.readAllBytes(first);
      bytes[10_000] ^= 1;
      Files.write(first, bytes);

      // when
      journal.rewrite();

      // then
      assertFalse(marks(dir()).contains("instance#70#"));
      assertFalse(marks(dir()).contains("instance#28#"));
      assertFalse(marks(dir()).contains("instance#4#"), "a record of the damaged frame");
      assertEquals(List.of(new Gap(2, 2)), journal.gaps());
    }
  }
}

package io.distric.replica.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.replica.GroupSpec;
import io.distric.replica.LedgerMachine;
import io.distric.replica.LocalMember;
import io.distric.replica.LogDamage;
import io.distric.replica.LogDamage.Outcome;
import io.distric.replica.LostStateException;
import io.distric.replica.TestReplicas;
import io.distric.replica.Waiting;
import io.distric.replica.correction.SnapshotLeftovers;
import io.distric.replica.correction.TermFile;
import io.distric.replica.damage.LogFiles.Harm;
import io.distric.replica.files.LogSegment;
import io.distric.replica.folder.LogCheck;
import io.distric.replica.supervision.Replicas;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage and crashes on a node without other members. */
@Tag("slow")
class LogInspectionTest {

  private static final int ENTRIES = 5;
  private static final int ENTRY_BYTES = 5000;
  private static final int ZEROS_AHEAD = 1 << 16;

  @TempDir private Path dir;

  private final LedgerMachine machine = new LedgerMachine();
  private LogFiles files;

  @BeforeEach
  void write() throws IOException {
    files = new LogFiles(LocalMember.in(dir, "test", "n1", LocalMember.Start.ALONE, null));
    try (Replicas replicas = open()) {
      for (int i = 0; i < ENTRIES; i++) {
        TestReplicas.apply(replicas, Integer.toString(i).repeat(ENTRY_BYTES));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EMPTY", "HALF", "BIT", "LENGTH_BIT"})
  void shouldFindDamageInTheCommittedEntriesOfASegment(Harm harm) throws IOException {
    // given
    LiveSegment segment = LiveSegment.in(files.group(), ENTRIES).getLast();
    assertFalse(segment.isDamaged());

    // when
    harm.to(segment.file());

    // then
    assertTrue(segment.isDamaged());
  }

  @Test
  void shouldNotTakeZerosBeforeOtherEntriesForTheEnd() throws IOException {
    // when
    byte[] bytes = Files.readAllBytes(files.lastSegment());
    Arrays.fill(bytes, LogSegment.HEADER_BYTES, ENTRY_BYTES, (byte) 0);
    Files.write(files.lastSegment(), bytes);

    // then
    assertTrue(LiveSegment.in(files.group(), ENTRIES).getLast().isDamaged());
  }

  @Test
  void shouldNotTakeAnUnfinishedWriteForDamage() throws IOException {
    // when
    Harm.HALF.to(files.lastSegment());

    // then
    assertFalse(LiveSegment.in(files.group(), 1).getLast().isDamaged());
  }

  @ParameterizedTest
  @EnumSource(Harm.class)
  void shouldRefuseWithoutAChangeUntilTheLossIsAccepted(Harm harm) throws IOException {
    // given
    harm.to(files.lastSegment());
    var before = LogFiles.content(dir);
    LogDamage damage = assertThrows(LostStateException.class, this::open).damages().getFirst();
    assertEquals(ENTRIES, damage.requiredIndex());
    assertEquals(before, LogFiles.content(dir));
    LedgerMachine kept = new LedgerMachine();
    LogCheck.replay(files.member(), "ledger", kept);

    // when
    var commands = Map.of("ledger", List.of("accepted".getBytes(StandardCharsets.UTF_8)));
    assertEquals(List.of(damage), LogCheck.accept(files.member(), Map.of(), commands));

    // then
    assertEquals(Math.max(0, damage.lastIndex()), kept.texts().size());
    assertContinuesWith(kept.texts().size() + 1);
    assertEquals("accepted", machine.texts().get(kept.texts().size()));
    assertTrue(files.mark().committed().getIndex() > 2 * ENTRIES, "no index is used again");
  }

  @Test
  void shouldSeeEachChangedBitOfALengthWithoutAMark() throws IOException {
    // given
    DurableFile.deleteAll(files.member().marks());
    zero(0, 0);
    int second = LogSegment.of(files.group()).getFirst().end(LogSegment.HEADER_BYTES);

    for (int bit = 0; bit < Short.SIZE; bit++) {
      // when
      LogFiles.flip(files.lastSegment(), second + bit / 8, 1 << (bit % 8));

      // then
      assertEquals(List.of(Outcome.REFUSES), files.outcomes(), "bit " + bit);
      LogFiles.flip(files.lastSegment(), second + bit / 8, 1 << (bit % 8));
    }
  }

  @Test
  void shouldRefuseAnOlderOrMissingFolderOfTheLogs() throws IOException {
    // given
    var older = LogFiles.content(files.member().dir());
    assertContinuesWith(ENTRIES);

    for (var content : List.of(older, Map.<Path, ByteBuffer>of())) {
      // when
      LogFiles.putBack(files.member().dir(), content);

      // then
      assertEquals(List.of(Outcome.REFUSES), files.outcomes());
      assertThrows(LostStateException.class, this::open);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldCutAnInterruptedWrite(boolean hasMark) throws IOException {
    // given
    files.crash(1);
    if (!hasMark) {
      DurableFile.deleteAll(files.member().marks());
    }

    // when
    zero(ENTRY_BYTES / 2, 0);

    // then
    assertEquals(List.of(), files.outcomes());
    assertContinuesWith(ENTRIES - 1);
  }

  @Test
  void shouldContinueAfterAPowerFailureAndKeepTheCutBytesUntilTheNextSweep() throws Exception {
    // given
    files.crash(2);

    // when
    zero(2 * ENTRY_BYTES, 3 * ENTRY_BYTES / 2);

    // then
    assertContinuesWith(ENTRIES - 2);
    Path cut = files.group().resolve("cut");
    ByteBuffer kept = LogFiles.content(cut).values().iterator().next();
    assertTrue(
        StandardCharsets.ISO_8859_1.decode(kept).toString().contains("4".repeat(ENTRY_BYTES)));
    assertTrue(SnapshotLeftovers.delete(files.group(), ENTRIES, ENTRIES));
    assertEquals(Map.of(), LogFiles.content(cut));
  }

  @Test
  void shouldNotTakeAChangedBitAfterTheMarkForACrash() throws IOException {
    // given
    files.crash(2);

    // when
    LogFiles.flip(files.lastSegment(), (int) Files.size(files.lastSegment()) - 100, 1);
    zero(0, 0);

    // then
    assertEquals(List.of(Outcome.REFUSES), files.outcomes());
  }

  @Test
  void shouldContinueAfterACrashBetweenATruncationAndItsRenaming() throws IOException {
    // given
    files.crash(0);

    // when
    Files.move(files.lastSegment(), files.lastSegment().resolveSibling("log_0-9"));

    // then
    assertContinuesWith(ENTRIES);
  }

  @Test
  void shouldRepairDamageThatASnapshotCovers() throws IOException {
    // given
    Path closed = files.lastSegment().resolveSibling("log_0-" + ENTRIES);
    try (Replicas replicas = open()) {
      TestReplicas.apply(replicas, "x".repeat(ENTRY_BYTES));
      replicas.group("ledger").takeSnapshot().join();
      TestReplicas.apply(replicas, "after the snapshot");
    }

    // when
    Harm.BIT.to(closed);
    Harm.BIT.to(files.lastSegment());

    // then
    assertEquals(List.of(Outcome.REPAIRS, Outcome.REPAIRS), files.outcomes());
    assertContinuesWith(ENTRIES + 2);
  }

  @ParameterizedTest
  @EnumSource(names = {"MISSING", "EMPTY", "HALF", "BIT"})
  void shouldRepairEachFileWithoutEntries(Harm harm) throws IOException {
    // given
    var intact = LogFiles.content(dir);
    Path segment = files.lastSegment();

    for (Path file : intact.keySet()) {
      LogFiles.putBack(dir, intact);
      if (!file.equals(segment) && Files.size(file) > 0) {
        // when
        harm.to(file);

        // then
        assertContinuesWith(ENTRIES);
      }
    }
  }

  @Test
  void shouldOnlyReportALossWithWhichAReleaseWithoutMarksHasRun() throws IOException {
    // given
    var marks = LogFiles.content(files.member().marks());
    DurableFile.deleteAll(files.member().marks());
    Harm.HALF.to(files.lastSegment());
    open().close();

    // when
    LogFiles.putBack(files.member().marks(), marks);

    // then
    assertEquals(List.of(Outcome.REPORTED), files.outcomes());
    assertContinuesWith(2);
  }

  @ParameterizedTest
  @EnumSource(names = {"MISSING", "EMPTY"})
  void shouldLoseNothingWithASegmentThatVanishesWhileTheLogRuns(Harm harm) throws IOException {
    // given
    try (Replicas replicas = open()) {
      TestReplicas.apply(replicas, "before");

      // when
      harm.to(files.lastSegment());
      TestReplicas.apply(replicas, "after");

      // then
      Waiting.until("it notices", () -> replicas.recentFault().contains("have vanished"));
      Waiting.until("it runs again", () -> replicas.group("ledger").status().term() > 2);
    }
    assertContinuesWith(ENTRIES + 2);
  }

  @Test
  void shouldNotBelieveAnOlderVoteWithoutAMark() throws IOException {
    // given
    DurableFile.deleteAll(files.member().marks());

    // when
    Files.writeString(files.group().resolve("term"), "000000000000000002\n");

    // then
    assertEquals(TermFile.file(files.group()), LogCheck.inspect(files.member()).getFirst().file());
  }

  @Test
  void shouldCreateALogAgainWhoseCreationAFullDiskHasInterrupted() throws IOException {
    // given
    Path term = TermFile.file(files.group());

    // when
    LogFiles.putBack(dir, Map.of(term, ByteBuffer.allocate(0)));

    // then
    assertContinuesWith(0);
  }

  /** Clears the bytes between two distances from the end, and appends zeros as Ratis does. */
  private void zero(int from, int to) throws IOException {
    byte[] log = Files.readAllBytes(files.lastSegment());
    Arrays.fill(log, log.length - from, log.length - to, (byte) 0);
    Files.write(files.lastSegment(), Arrays.copyOf(log, log.length + ZEROS_AHEAD));
  }

  private void assertContinuesWith(int entries) throws IOException {
    try (Replicas replicas = open()) {
      TestReplicas.apply(replicas, "next");
    }
    assertEquals(entries + 1, machine.texts().size());
    assertEquals(List.of(), LogCheck.inspect(files.member()));
  }

  private Replicas open() throws IOException {
    Replicas replicas =
        Replicas.open(
            TestReplicas.config(1L << 40, 1 << 20, 0),
            files.member(),
            List.of(new GroupSpec("ledger", machine)),
            TestReplicas.PROPOSAL_TIMEOUT,
            () -> "",
            TestReplicas.NO_RELAY);
    Waiting.untilLeads(replicas.group("ledger"));
    return replicas;
  }
}

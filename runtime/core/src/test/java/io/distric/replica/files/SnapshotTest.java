package io.distric.replica.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ReplicaConfig;
import io.distric.replica.GroupSpec;
import io.distric.replica.LedgerMachine;
import io.distric.replica.LocalMember;
import io.distric.replica.TestReplicas;
import io.distric.replica.Waiting;
import io.distric.replica.supervision.Replicas;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the snapshots of replicated logs. */
@Tag("slow")
class SnapshotTest {

  private static final String PADDING = "x".repeat(4000);

  @TempDir Path dir;

  private final ReplicaConfig byHand = TestReplicas.config(1L << 40, 64 << 10, 0);

  private void fill(Replicas replicas, int from, int to) {
    List<CompletableFuture<Object>> results =
        IntStream.range(from, to)
            .mapToObj(n -> TestReplicas.submit(replicas, n + PADDING))
            .toList();
    results.forEach(CompletableFuture::join);
  }

  private static void assertHas(LedgerMachine machine, int entries) {
    assertEquals(IntStream.range(0, entries).mapToObj(n -> n + PADDING).toList(), machine.texts());
  }

  private long snapshot(Replicas replicas) {
    return replicas.group("ledger").takeSnapshot().join();
  }

  /** Files of the group, newest last. */
  private List<Path> files(String folder, String pattern) throws IOException {
    try (Stream<Path> files = Files.walk(dir)) {
      return files
          .filter(file -> file.getParent().endsWith(folder))
          .filter(file -> file.getFileName().toString().matches(pattern))
          .sorted()
          .toList();
    }
  }

  private List<Path> snapshots() throws IOException {
    return files("sm", "snapshot\\.\\d+_\\d+");
  }

  private static void damage(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[] {42}), Files.size(file) / 2);
    }
  }

  /** Two snapshots with entries before, between and after them. */
  private void twoSnapshots() throws IOException {
    try (Replicas replicas = TestReplicas.alone(dir, new LedgerMachine(), byHand)) {
      fill(replicas, 0, 100);
      snapshot(replicas);
      fill(replicas, 100, 200);
      snapshot(replicas);
      fill(replicas, 200, 250);
    }
  }

  @Test
  void shouldRestoreTheNewestSnapshotAndApplyTheRestOfTheLog() throws IOException {
    // given
    twoSnapshots();

    // when
    LedgerMachine machine = new LedgerMachine();
    try (Replicas replicas = TestReplicas.alone(dir, machine, byHand)) {

      // then
      assertEquals(200, machine.restored());
      assertHas(machine, 250);
      assertEquals(2, snapshots().size());
      assertTrue(replicas.group("ledger").status().applied() > 250);
    }
  }

  @Test
  void shouldWriteASnapshotBeforeItClosesIfTheNextStartWouldApplyManyEntries() throws IOException {
    // given
    try (Replicas replicas = TestReplicas.alone(dir, new LedgerMachine(), byHand)) {
      fill(replicas, 0, 300);
    }

    // when
    LedgerMachine machine = new LedgerMachine();
    try (Replicas replicas = TestReplicas.alone(dir, machine, byHand)) {

      // then
      assertEquals(300, machine.restored());
      assertHas(machine, 300);
      assertTrue(replicas.group("ledger").status().running());
    }
  }

  @Test
  void shouldUseTheOldSnapshotsIfACrashInterruptedAnInstallation() throws IOException {
    // given
    twoSnapshots();
    Path folder = snapshots().getFirst().getParent();
    Path renamed = folder.resolveSibling("sm.tmp20261223-140000.000");
    Files.move(folder, renamed);

    // when
    LedgerMachine machine = new LedgerMachine();
    try (Replicas replicas = TestReplicas.alone(dir, machine, byHand)) {

      // then
      assertEquals(200, machine.restored());
      assertHas(machine, 250);
      assertTrue(replicas.group("ledger").status().running());
    }
  }

  @Test
  void shouldDeleteOldSnapshotsAfterAnInstallation() throws IOException {
    // given
    twoSnapshots();
    Path old = snapshots().getFirst().getParent().resolveSibling("sm.tmp20261223-140000.000");
    Files.createDirectories(old);
    Files.writeString(old.resolve("snapshot.1_10"), "old");

    // when
    LedgerMachine machine = new LedgerMachine();
    try (Replicas replicas = TestReplicas.alone(dir, machine, byHand)) {

      // then
      assertEquals(200, machine.restored());
      assertFalse(Files.exists(old));
      assertTrue(replicas.group("ledger").status().running());
    }
  }

  @Test
  void shouldWriteSnapshotsAutomaticallyAndDeleteOlderEntries() throws IOException {
    // given
    ReplicaConfig often = TestReplicas.config(200_000, 64 << 10, 0);
    try (Replicas replicas = TestReplicas.alone(dir, new LedgerMachine(), often)) {

      // when
      for (int n = 0; n < 400; n += 50) {
        fill(replicas, n, n + 50);
      }
      Waiting.until("the log is purged", () -> firstSegmentGone());
    }

    // then
    LedgerMachine machine = new LedgerMachine();
    try (Replicas replicas = TestReplicas.alone(dir, machine, often)) {
      assertTrue(machine.restored() > 0);
      assertHas(machine, 400);
      assertTrue(replicas.group("ledger").status().running());
    }
  }

  @Test
  void shouldShortenTheReplayOfManySmallEntriesButNotTheLog() throws IOException {
    // given
    LedgerMachine machine = new LedgerMachine();
    try (Replicas replicas = TestReplicas.alone(dir, machine, byHand)) {
      fill(replicas, 0, 100);

      // when: far fewer bytes than the limit of the log
      awaitExtraSnapshot(replicas);
      awaitExtraSnapshot(replicas);
      snapshot(replicas);
      awaitExtraSnapshot(replicas);
      boolean goneEarly = firstSegmentGone();
      snapshot(replicas);
      fill(replicas, 100, 101);

      // then
      assertFalse(goneEarly);
      Waiting.until("the second regular snapshot purges the log", this::firstSegmentGone);
    }
  }

  private void awaitExtraSnapshot(Replicas replicas) throws IOException {
    long before = replicas.group("ledger").status().applied();
    for (int batch = 0; batch < 8; batch++) {
      IntStream.range(0, 500)
          .mapToObj(_ -> TestReplicas.submit(replicas, "small"))
          .toList()
          .forEach(CompletableFuture::join);
    }
    Path folder = files("current", "log_.*").getFirst().getParent().resolveSibling("sm");
    Waiting.until("a snapshot has the small entries", () -> newestIndex(folder) > before);
  }

  private static long newestIndex(Path folder) {
    try {
      TermIndex newest = SnapshotFiles.newest(folder);
      return newest == null ? -1 : newest.getIndex();
    } catch (IOException changing) {
      return -1;
    }
  }

  private boolean firstSegmentGone() {
    try {
      return files("current", "log_0-\\d+").isEmpty()
          && files("current", "log_inprogress_0").isEmpty();
    } catch (IOException | RuntimeException changing) {
      return false;
    }
  }

  @Test
  void shouldUseTheOlderSnapshotIfTheNewestIsDamaged() throws IOException {
    // given
    twoSnapshots();
    damage(snapshots().getLast());

    // when
    LedgerMachine machine = new LedgerMachine();
    try (Replicas replicas = TestReplicas.alone(dir, machine, byHand)) {

      // then
      assertEquals(100, machine.restored());
      assertHas(machine, 250);
      assertEquals(1, files("sm", ".*\\.damaged").size());
      assertTrue(replicas.group("ledger").status().running());
    }
  }

  @Test
  void shouldRefuseToStartIfAllSnapshotsAreDamagedAndEntriesAreMissing() throws IOException {
    // given
    twoSnapshots();
    try (Replicas replicas = TestReplicas.alone(dir, new LedgerMachine(), byHand)) {
      snapshot(replicas);
      fill(replicas, 250, 251);
      Waiting.until("the log is purged", this::firstSegmentGone);
    }
    List<Path> damaged = snapshots();
    for (Path file : damaged) {
      damage(file);
    }

    // when
    IOException refusal =
        assertThrows(
            IOException.class, () -> TestReplicas.alone(dir, new LedgerMachine(), byHand).close());

    // then
    assertTrue(refusal.getMessage().contains("the entries 0 to "), refusal.getMessage());
    assertEquals(damaged, snapshots(), "the damaged files stay in the folder");
  }

  @Test
  void shouldReturnTheSameIndexIfNoEntryFollowed() throws IOException {
    // given
    try (Replicas replicas = TestReplicas.alone(dir, new LedgerMachine(), byHand)) {
      fill(replicas, 0, 10);

      // when
      long first = snapshot(replicas);
      long second = snapshot(replicas);

      // then
      assertEquals(10, first);
      assertEquals(first, second);
      assertEquals(1, snapshots().size());
    }
  }

  @Test
  void shouldLeaveNoFileWhenWritingASnapshotFails() throws IOException {
    // given
    LedgerMachine machine = new LedgerMachine();
    try (Replicas replicas = TestReplicas.alone(dir, machine, byHand)) {
      fill(replicas, 0, 10);
      machine.failSnapshots(true);

      // when
      CompletableFuture<Long> failed = replicas.group("ledger").takeSnapshot();

      // then
      assertThrows(CompletionException.class, failed::join);
      assertEquals(List.of(), snapshots());
      machine.failSnapshots(false);
      assertEquals(10, snapshot(replicas));
    }
    assertFalse(snapshots().isEmpty());
  }

  @Test
  void shouldNotCreateAGroupAgainIfItsFolderIsMissing() throws IOException {
    // given
    TestReplicas.alone(dir, new LedgerMachine(), byHand).close();
    Path meta = files("current", "raft-meta").getFirst();
    DurableFile.deleteAll(meta.getParent().getParent());

    // when
    IOException refusal =
        assertThrows(
            IOException.class, () -> TestReplicas.alone(dir, new LedgerMachine(), byHand).close());

    // then
    assertTrue(
        refusal.getMessage().contains("replicated log 'ledger' is damaged in"),
        refusal.getMessage());
  }

  @Test
  void shouldRefuseOtherGroupsOrAnotherClusterInTheSameFolder() throws IOException {
    // given
    TestReplicas.alone(dir, new LedgerMachine(), byHand).close();
    LocalMember local = new LocalMember(dir, "test", "n1", LocalMember.Start.ALONE, null);
    LocalMember other = new LocalMember(dir, "other", "n1", LocalMember.Start.ALONE, null);
    GroupSpec ledger = new GroupSpec("ledger", new LedgerMachine());
    GroupSpec more = new GroupSpec("more", new LedgerMachine());

    // when
    IOException grown = refusal(local, List.of(ledger, more));
    IOException shrunk = refusal(local, List.of(more));
    IOException renamed = refusal(other, List.of(ledger));

    // then
    assertTrue(grown.getMessage().contains("coordinate.partitions"), grown.getMessage());
    assertTrue(shrunk.getMessage().contains("contains the replicated logs"), shrunk.getMessage());
    assertTrue(renamed.getMessage().contains("identity"), renamed.getMessage());
  }

  private IOException refusal(LocalMember local, List<GroupSpec> groups) {
    return assertThrows(
        IOException.class,
        () ->
            Replicas.open(
                    byHand,
                    local,
                    groups,
                    TestReplicas.PROPOSAL_TIMEOUT,
                    () -> "",
                    TestReplicas.NO_RELAY)
                .close());
  }
}

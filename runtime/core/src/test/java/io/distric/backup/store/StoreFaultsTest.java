package io.distric.backup.store;

import static io.distric.backup.store.TargetRig.EVERY;
import static io.distric.backup.store.TargetRig.at;
import static io.distric.backup.store.TargetRig.check;
import static io.distric.backup.store.TargetRig.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.store.BackupList.Damage;
import io.distric.backup.store.BackupList.Row;
import io.distric.backup.store.BackupList.State;
import io.distric.backup.store.ObjectStore.NoAnswerException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores with bad sectors, time-outs and locks. */
final class StoreFaultsTest {

  @TempDir private Path dir;
  private TargetRig rig;

  @BeforeEach
  void createTarget() throws IOException {
    rig = new TargetRig(dir);
  }

  @Test
  void shouldGoOnIfTheNewestManifestHasABadSector() throws IOException {
    for (int count : List.of(1, 3)) {
      // given
      rig.objects.clear();
      for (int minute = 0; minute < count; minute++) {
        rig.write(minute, "shared", "" + minute);
      }
      String bad = rig.names("backups/").getLast();
      ClusterBackups node = rig.failing("get " + bad, new IOException("input/output error"));

      // when, then
      assertEquals(Damage.MANIFEST, BackupList.of(node.target()).rows().getFirst().damage());
      assertTrue(check(node, 3).hitsNewest());
      assertEquals(List.of(bad), ReadBack.damaged(node));
      write(node, 20, "shared", "new");
      node.deleteOld(at(20), EVERY);
      assertEquals(List.of(List.of("shared", "new")), rig.all());
    }
  }

  @Test
  void shouldKeepTheLastGoodBackupIfTheNewestManifestHasABadSector() throws IOException {
    rig.write(0, "old");
    rig.write(1, "good");
    rig.write(2, "bad");
    String bad = rig.names("backups/").getLast();

    rig.failing("get " + bad, new IOException("input/output error")).deleteOld(at(20), EVERY);

    assertEquals(List.of(List.of("good"), List.of("bad")), rig.all());
  }

  @Test
  void shouldNeverCountATimeOutAsDamage() throws IOException {
    // given
    BackupName name = rig.write(0, "a", "b").name();
    IOException timeOut = new NoAnswerException("time-out", new SocketTimeoutException());
    ClusterBackups slow = rig.failing("get " + rig.names("objects/").getFirst(), timeOut);

    // when
    IOException failed =
        assertThrows(IOException.class, new StoredBackup(slow.target(), name)::verify);
    ReadBack.Result result = check(slow, 1);

    // then
    assertFalse(failed instanceof UnusableObjectException);
    assertTrue(result.failure().endsWith("time-out"), result.failure());
    assertEquals(List.of(State.GOOD), rig.states());
    assertInstanceOf(
        NoAnswerException.class, FolderStore.explained(new IOException("Connection timed out")));
  }

  @Test
  void shouldNotBlameAnObjectIfTheStoreGoesDownAfterItsFirstError() throws IOException {
    // given: the store returns one other object
    rig.write(0, "a");
    String piece = rig.names("objects/").getFirst();
    AtomicInteger reads = new AtomicInteger();
    ClusterBackups node =
        rig.node(
            (call, _) -> {
              if (call.equals("get") && reads.incrementAndGet() != 2) {
                throw new IOException("it is down");
              }
            });

    // when
    IOException failed = assertThrows(IOException.class, () -> node.target().get(piece));

    // then
    assertFalse(failed instanceof UnusableObjectException);
  }

  @Test
  void shouldReadEverythingBackInAStoreThatReplacesAndDeletesNothing() throws IOException {
    // given
    rig.write(0, IntStream.range(0, 500).mapToObj(String::valueOf).toArray(String[]::new));
    Set<String> read = new HashSet<>();
    ClusterBackups locked =
        rig.node(
            (call, name) -> {
              if (call.equals("delete") || (call.equals("put") && rig.objects.containsKey(name))) {
                throw new IOException("it is locked");
              }
              read.add(name);
            });

    // when
    for (int minute = 0; minute < TargetRig.WITHIN_MINUTES; minute++) {
      assertEquals("", check(locked, minute).failure());
    }

    // then
    assertTrue(read.containsAll(rig.names("objects/")));
    check(rig.backups, TargetRig.WITHIN_MINUTES);
    assertEquals(1, rig.names("checks/").size());
  }

  @Test
  void shouldReportDamageAlthoughTheProgressCannotBeStored() throws IOException {
    rig.write(0, "a");
    rig.flip(rig.names("objects/").getFirst());

    ReadBack.Result result =
        check(rig.failing("put checks/a/progress", new IOException("refused")), 0);

    assertTrue(result.hitsNewest());
    assertTrue(result.failure().endsWith("refused"), result.failure());
  }

  @Test
  void shouldDeleteOldBackupsIfAllShareADamagedPieceOfHistory() throws Exception {
    // given: the state of the newest backup is damaged too
    for (int minute = 0; minute < 6; minute++) {
      int now = minute;
      rig.backups.write(
          at(now),
          () -> {},
          upload -> {
            upload
                .part(TargetRig.info(at(now), ""))
                .add("journal/tasks-0/0", at(0), out -> out.write(1));
            TargetRig.files(at(now), "state " + now).writeTo(upload);
          });
    }
    rig.flip(rig.names("objects/").getFirst());
    rig.flip(rig.names("objects/").getLast());
    check(rig.backups, 6);
    List<String> calls = new ArrayList<>();

    // when
    rig.node((call, name) -> calls.add(call + " " + name)).deleteOld(at(100), EVERY);

    // then
    assertEquals(
        List.of(Damage.STATE, Damage.HISTORY),
        BackupList.of(rig.target).rows().stream().map(Row::damage).toList());
    assertEquals(3, Collections.frequency(calls, "list objects/a/"));
  }
}

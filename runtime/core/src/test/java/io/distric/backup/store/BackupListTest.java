package io.distric.backup.store;

import static io.distric.backup.store.TargetRig.at;
import static io.distric.backup.store.TargetRig.read;
import static io.distric.backup.store.TargetRig.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.store.BackupList.Row;
import io.distric.backup.store.BackupList.State;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupListTest {

  @TempDir private Path dir;
  private TargetRig rig;

  @BeforeEach
  void createTarget() throws IOException {
    rig = new TargetRig(dir);
  }

  @Test
  void shouldChooseABackupThatHasNothingFromATimeOn() throws Exception {
    // given: the second backup copies its last namespace at minute 7
    rig.write(0, "first");
    rig.backups.write(
        at(5),
        () -> {},
        upload -> {
          TargetRig.files(at(5), "second").writeTo(upload);
          var _ = upload.part(TargetRig.info(at(7), "pay"));
        });

    // when
    BackupList list = BackupList.of(rig.target);

    // then
    assertEquals(List.of("first"), read(list.newestBefore(at(6)).orElseThrow()));
    assertEquals(List.of("second"), read(list.newestBefore(at(8)).orElseThrow()));
    assertTrue(list.newestBefore(at(0)).isEmpty());
  }

  @Test
  void shouldAskForTheClusterOnlyIfTwoWroteAtTheSameTime() throws IOException {
    // given
    ClusterBackups restored = new ClusterBackups(rig.target, "b");
    rig.write(0, "origin");
    write(restored, 1, "restored");
    assertEquals(List.of("restored"), rig.newest());

    // when
    rig.write(2, "origin goes on");

    // then
    String message = assertThrows(IOException.class, rig::newest).getMessage();
    assertTrue(message.contains("a and b") && message.contains("--cluster"), message);
    BackupList chosen = BackupList.of(rig.target).only(it -> it.cluster().equals("b"));
    assertEquals(List.of("restored"), read(chosen.newestBefore(Instant.MAX).orElseThrow()));
  }

  @Test
  void shouldAskForTheClusterIfOneHasStartedEmpty() throws Exception {
    // given
    rig.write(0, "lost");

    // when
    new ClusterBackups(rig.target, "b")
        .write(at(1), () -> {}, upload -> upload.part(TargetRig.info(at(1), "").withOrigin("new")));

    // then
    String message = assertThrows(IOException.class, rig::newest).getMessage();
    assertTrue(message.matches(".*b \\(0 bytes at .*, a \\(.*--cluster"), message);
    BackupList earlier = BackupList.of(rig.target).before(at(1), at(2));
    assertEquals(List.of("lost"), read(earlier.newestBefore(at(1)).orElseThrow()));
  }

  @Test
  void shouldChooseByTimeAfterTheClockWasAhead() throws IOException {
    rig.write(0, "0");
    rig.write(500_000, "ahead");
    rig.write(2, "2");
    rig.write(4, "4");

    BackupList earlier = BackupList.of(rig.target).before(at(3), at(5));

    assertEquals(List.of("2"), read(earlier.newestBefore(at(3)).orElseThrow()));
  }

  @Test
  void shouldShowWhichBackupsCannotBeUsed() throws IOException {
    // given
    rig.write(0, "a");
    rig.write(1, "b");
    rig.write(2, "c");
    rig.objects.remove(rig.names("objects/").getFirst());
    rig.objects.put(rig.names("backups/").getLast(), new byte[0]);
    rig.objects.put("backups/a/README", new byte[1]);

    // when
    List<Row> rows = BackupList.of(rig.target).rows();

    // then
    assertEquals(
        List.of(State.DAMAGED, State.GOOD, State.DAMAGED), rows.stream().map(Row::state).toList());
    assertTrue(assertThrows(IOException.class, rig::newest).getMessage().contains("--before"));
  }
}

package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.views.DeadLetter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeadLettersOnDiskTest {

  private static final long HEAP_BYTES = 64 << 20;

  @Test
  void shouldListCompactAndRestoreDeadLettersOutsideOfTheHeap(@TempDir Path folder)
      throws IOException {
    try (DiskRig disk = failing(folder)) {
      // given
      disk.inputBytes = 4000;
      List<UUID> ids = disk.start(300);
      long written = disk.files.bytes();

      // when
      for (int i = 0; i < ids.size(); i++) {
        if (i % 6 != 0) {
          disk.rig.apply(new Command.DiscardDeadLetter(ids.get(i)));
        }
      }
      while (disk.rig.engine.moveWaiting(disk.rig.now)) {
        assertEquals(0, disk.heapBytes());
      }
      byte[] snapshot = EngineRig.snapshot(disk.rig.engine);
      PartitionEngine restored = EngineRig.newEngine(disk.rig.language(), disk.disk);
      long compacted = disk.files.bytes();
      restored.restore(new ByteArrayInputStream(snapshot));
      var _ = restored.moveWaiting(disk.rig.now);

      // then
      assertTrue(written > 300 * 4000 && compacted < written / 3, written + ", " + compacted);
      assertEquals(0, restored.memory().heapBytes());
      assertArrayEquals(snapshot, EngineRig.snapshot(restored));
      List<DeadLetter> listed = restored.lists().oldestDeadLetters(DeadLetter.Creation.START, 2);
      assertEquals(List.of("k0", "k6"), listed.stream().map(DeadLetter::businessKey).toList());
    }
  }

  @Test
  void shouldCountDeadLettersAsOpenInstancesWhileTheDiskFails(@TempDir Path folder)
      throws IOException {
    Path blocked = Files.createFile(folder.resolve("instances"));
    try (DiskRig disk = failing(blocked)) {
      // given
      List<UUID> ids = disk.start(10);
      disk.rig.apply(new Command.DiscardDeadLetter(ids.getFirst()));
      assertTrue(disk.heapBytes() > 9L * disk.inputBytes);

      // when
      Files.delete(blocked);
      disk.rig.advance(WaitingInstances.RETRY_MILLIS);

      // then
      assertEquals(0, disk.heapBytes());
      assertTrue(disk.rig.engine.find(ids.getLast()).isPresent());
    }
  }

  private static DiskRig failing(Path folder) throws IOException {
    DiskRig disk = new DiskRig(folder, HEAP_BYTES);
    disk.rig.workflows.put("main", TestWorld.read("workflow main { fail no: \"no\" }").getFirst());
    return disk;
  }
}

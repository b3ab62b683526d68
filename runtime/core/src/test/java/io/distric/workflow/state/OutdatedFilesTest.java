package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.EngineRig;
import io.distric.workflow.state.tables.InstanceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The records of ended instances leave the files of waiting instances. */
final class OutdatedFilesTest {

  @TempDir private Path dir;

  @Test
  void shouldReplaceOnlyFilesWithUnneededRecordsAndWaitForTheirReaders() throws IOException {
    try (DiskRig it = new DiskRig(dir, 0)) {
      // given: the first and the last file each have one unneeded record
      UUID first = it.start("marked-first");
      it.start(50);
      UUID last = it.start("marked-last");
      it.start(1);
      Path untouched = dir.resolve("1.instances");
      List.of(first, last).forEach(id -> it.rig.apply(DiskRig.answer(id)));
      settle(it);
      assertEquals(2, filesWithMarker(it));
      InstanceFiles.Hold backup = it.files.hold();

      // when
      it.rig.engine.outdateFiles();
      settle(it);

      // then
      assertTrue(it.files.hasOutdated());
      backup.close();
      assertFalse(it.files.hasOutdated());
      assertEquals(0, filesWithMarker(it));
      assertTrue(Files.exists(untouched));
      assertArrayEquals(EngineRig.snapshot(it.rig.replayed()), EngineRig.snapshot(it.rig.engine));
    }
  }

  private static void settle(DiskRig it) {
    for (int calls = 0; it.rig.engine.moveWaiting(it.rig.now); calls++) {
      assertTrue(calls < 1000, "the compaction does not end");
    }
  }

  private static int filesWithMarker(DiskRig it) throws IOException {
    int count = 0;
    for (Path file : it.segments()) {
      count += Files.readString(file, StandardCharsets.ISO_8859_1).contains("marked-") ? 1 : 0;
    }
    return count;
  }
}

package io.distric.verticle.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskWatchTest {

  @Test
  void shouldCloseOpenFilesBeforeItDeletesOnlyIfSpaceIsMissing(@TempDir Path dir) throws Exception {
    assertEquals(List.of("close", "delete", "delete"), twoChecks(new DiskWatch(dir, 1L << 60)));
    assertEquals(List.of("delete", "delete"), twoChecks(new DiskWatch(dir, 0)));
  }

  /** Only the first check has open files. */
  private static List<String> twoChecks(DiskWatch disk) throws Exception {
    List<String> steps = new ArrayList<>();
    try (var _ = disk.add(_ -> steps.add("delete"))) {
      try (var _ = disk.closeWhenFull(() -> steps.add("close"))) {
        var _ = disk.checkAndRetain();
      }
      var _ = disk.checkAndRetain();
    }
    return steps;
  }
}

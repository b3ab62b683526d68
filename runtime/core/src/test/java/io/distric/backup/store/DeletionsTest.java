package io.distric.backup.store;

import static io.distric.backup.store.TargetRig.at;
import static io.distric.backup.store.TargetRig.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeletionsTest {

  private static final Duration KEEP = Duration.ofMinutes(10);

  @TempDir private Path dir;
  private TargetRig rig;

  @BeforeEach
  void createTarget() throws IOException {
    rig = new TargetRig(dir);
  }

  @Test
  void shouldDeleteTheRestWhicheverObjectStays() throws IOException {
    // given
    for (int minute = 0; minute < 4; minute++) {
      rig.write(minute, "shared", "pair " + minute / 2, "own " + minute);
    }
    rig.write(20, "shared", "new");
    Map<String, byte[]> before = new TreeMap<>(rig.objects);
    rig.backups.deleteOld(at(20), KEEP);
    List<String> needed = rig.names("");

    for (String stuck : before.keySet().stream().filter(it -> !needed.contains(it)).toList()) {
      rig.objects.putAll(before);

      // when
      IOException failed =
          assertThrows(IOException.class, () -> refusing(stuck).deleteOld(at(20), KEEP));

      // then: a manifest keeps its two objects that the newest backup lacks
      boolean manifest = stuck.startsWith("backups/");
      assertTrue(failed.getMessage().contains(stuck), failed.getMessage());
      assertEquals(manifest ? 2 : 1, rig.all().size());
      assertEquals(needed.size() + (manifest ? 3 : 1), rig.objects.size(), stuck);
      rig.backups.deleteOld(at(20), KEEP);
      assertEquals(needed, rig.names(""));
    }
  }

  @Test
  void shouldKeepTheObjectsOfAnAbandonedBackupWhileItsMarkerStays() throws IOException {
    // given
    rig.write(0, "old");
    ClusterBackups crashing =
        rig.node(
            (call, name) -> {
              if (call.equals("put") && name.startsWith("backups/")) {
                throw new IOException("killed");
              }
            });
    assertThrows(IOException.class, () -> write(crashing, 1, "abandoned"));
    rig.write(2, "expired");
    rig.write(2000, "new");

    // when
    assertThrows(IOException.class, () -> refusing("running/").deleteOld(at(2000), KEEP));

    // then
    assertEquals(List.of(List.of("new")), rig.all());
    assertEquals(3, rig.names("objects/").size());
  }

  @Test
  void shouldCountTheObjectsThatStay() throws IOException {
    rig.write(0, "a", "b", "c", "d");
    rig.write(20, "e");

    IOException failed =
        assertThrows(IOException.class, () -> refusing("objects/").deleteOld(at(20), KEEP));

    assertTrue(failed.getMessage().endsWith("4 objects could not be deleted"), failed.getMessage());
  }

  @Test
  void shouldGiveUpIfEachDeletionTimesOut() throws IOException {
    // given
    AtomicLong nanos = new AtomicLong();
    ClusterBackups hanging =
        rig.node(
            (_, name) -> {
              if (name.startsWith("slow")) {
                nanos.addAndGet(Duration.ofMinutes(5).toNanos());
                throw new IOException("time-out");
              }
            });
    Deletions deletions = new Deletions(hanging.target(), nanos::get);

    // when, then
    assertFalse(deletions.delete("slow"));
    assertTrue(deletions.delete("other"));
    assertFalse(deletions.delete("slow"));
    assertFalse(deletions.delete("slow"));
    assertThrows(IOException.class, () -> deletions.delete("slow"));
  }

  @Test
  void shouldNotCountTheTimeBetweenRefusedDeletions() throws IOException {
    AtomicLong nanos = new AtomicLong();
    Deletions deletions = new Deletions(refusing("locked").target(), nanos::get);

    for (int i = 0; i < 5; i++) {
      nanos.addAndGet(Duration.ofMinutes(5).toNanos());
      assertFalse(deletions.delete("locked"));
    }
  }

  private ClusterBackups refusing(String prefix) {
    return rig.node(
        (call, name) -> {
          if (call.equals("delete") && name.startsWith(prefix)) {
            throw new IOException("it is locked");
          }
        });
  }
}

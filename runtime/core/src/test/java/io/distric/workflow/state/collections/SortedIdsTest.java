package io.distric.workflow.state.collections;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Compares {@link SortedIds} with a {@link TreeSet} while both grow and shrink. */
final class SortedIdsTest {

  private static final int CHANGES = 5000;

  private final long seed = Seed.get();
  private final Random random = new Random(seed);
  private final SortedIds ids = new SortedIds();
  private final TreeSet<UUID> expected = new TreeSet<>();

  @Test
  void shouldListTheSameIdsAsATreeSet() {
    for (int percentAdded : new int[] {90, 50, 5, 70, 0}) {
      for (int i = 0; i < CHANGES; i++) {
        // when
        change(random.nextInt(100) < percentAdded);

        // then
        assertEquals(expected.size(), ids.size(), () -> "distric.seed=" + seed);
        if (i % 50 == 0) {
          assertSameBefore(any());
          assertSameBefore(expected.isEmpty() ? any() : present());
        }
      }
    }
    assertEquals(0, ids.size(), () -> "distric.seed=" + seed);
  }

  private void change(boolean adds) {
    if (adds) {
      UUID id = any();
      if (expected.add(id)) {
        ids.add(id.getMostSignificantBits(), id.getLeastSignificantBits());
      }
    } else if (!expected.isEmpty()) {
      UUID id = present();
      expected.remove(id);
      ids.remove(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
  }

  private void assertSameBefore(UUID id) {
    List<UUID> found = new ArrayList<>();
    ids.before(id).forEachRemaining(found::add);
    assertEquals(
        List.copyOf(expected.headSet(id, false).descendingSet()), found, "distric.seed=" + seed);
  }

  private UUID any() {
    return new UUID(random.nextInt(-100, 100), random.nextLong());
  }

  private UUID present() {
    UUID id = expected.ceiling(any());
    return id == null ? expected.first() : id;
  }
}

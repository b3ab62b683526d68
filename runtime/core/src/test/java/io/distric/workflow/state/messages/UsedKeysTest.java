package io.distric.workflow.state.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UsedKeysTest {

  private static final long START = 1_800_000_000_000L;

  private final Random random = new Random(Seed.get());
  private final UsedKeys keys = new UsedKeys();

  /** Has the order of the table. */
  private final SortedMap<String, UsedKey> model = new TreeMap<>();

  @Test
  void shouldAgreeWithASortedMap() {
    for (int round = 0; round < Cases.of(60, 600); round++) {
      long now = START + round;
      List<UsedKey> before = List.copyOf(model.values());
      var copy = keys.current();

      for (int i = random.nextInt(round % 30 < 15 ? 400 : 2); i > 0; i--) {
        add(now);
      }
      sweep(now, random.nextInt(400));
      erase();

      assertEquals(before, copy.get().toList());
      assertEquals(List.copyOf(model.values()), keys.current().get().toList());
      assertEquals(model.size(), keys.copy().size());
    }
    sweep(Long.MAX_VALUE, Integer.MAX_VALUE);
    assertEquals(0, keys.bytes());
    assertEquals(Long.MAX_VALUE, keys.nextExpiry());
  }

  @ParameterizedTest
  @CsvSource({"false, 48", "true, 72"})
  @Tag("all")
  void shouldTakeLittleHeap(boolean isUuid, int bytesMax) {
    int count = 250_000;
    long before = heap();

    for (int i = 0; i < count; i++) {
      UUID id = new UUID(random.nextLong(), random.nextLong());
      String key = isUuid ? id.toString() : "order-" + (1_000_000 + i);
      keys.put(new UsedKey("order", key, START + i, id, i));
    }

    long taken = heap() - before;
    assertTrue(taken <= (long) bytesMax * count, taken + " bytes");
    assertEquals(1, (double) keys.bytes() / taken, 0.1);
  }

  /** The serial collector removes all garbage only in each fourth collection. */
  private static long heap() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      ManagementFactory.getMemoryMXBean().gc();
      least = Math.min(least, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return least;
  }

  private void add(long now) {
    String workflow = "w" + random.nextInt(3);
    String key =
        switch (random.nextInt(50)) {
          case 0 -> "";
          case 1 -> "5".repeat(253 + random.nextInt(4));
          case 2 -> random.nextInt(99) + "ä".repeat(random.nextInt(3000));
          default -> Integer.toString(random.nextInt(2000));
        };
    UUID id = new UUID(random.nextLong(), random.nextLong());
    UsedKey used = new UsedKey(workflow, key, now + random.nextInt(20), id, random.nextInt());
    UsedKey old = model.put(workflow + key, used);
    assertEquals(old == null || old.until() <= now ? null : old, keys.find(workflow, key, now));
    keys.put(used);
  }

  private void sweep(long now, int max) {
    keys.apply(new UsedKeys.Swept(now, max));
    List.copyOf(model.values()).stream()
        .filter(it -> it.until() <= now)
        .sorted(Comparator.comparingLong(UsedKey::until))
        .limit(max)
        .forEach(it -> model.remove(it.workflow() + it.key()));
  }

  private void erase() {
    List<UsedKey> erased = model.values().stream().filter(_ -> random.nextInt(30) == 0).toList();
    keys.apply(new UsedKeys.Erased(erased.stream().map(UsedKey::instance).toList()));
    erased.forEach(it -> model.remove(it.workflow() + it.key()));
  }
}

package io.distric.verticle.erasure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.NamePatterns;
import io.distric.command.Command.SetValue;
import io.distric.command.Erasure;
import io.distric.erasure.FoundIds;
import io.distric.verticle.bulk.BulkSender;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class StoredIdsTest {

  private static final int IDS_MAX = (int) (StoredIds.BYTES_MAX / Long.BYTES);

  private final SortedMap<String, byte[]> values = new TreeMap<>();
  private final StoredIds stored = new StoredIds(values);

  @Test
  void shouldAddOnlyTheRestAfterAnInterruption() {
    // given
    Erasure erasure = erasure(1);
    FoundIds all = ids(erasure, 20_000);
    put(stored.commandsToAdd(erasure, all).subList(0, 1));
    String partial = stored.all().getFirst().name();

    // when
    put(stored.commandsToAdd(erasure, all));

    // then
    StoredIds.Pages pages = stored.of(erasure).orElseThrow();
    assertEquals(all.toBytes().length, pages.bytes());
    assertArrayEquals(all.toBytes(), FoundIds.read(erasure, List.of(pages.joined())).toBytes());
    assertNotEquals(partial, pages.name());
    assertEquals(List.of(), stored.commandsToAdd(erasure, all));
  }

  @Test
  void shouldDropTheOldestOfManyErasures() {
    // given: they have found nothing
    for (int i = 0; i < StoredIds.PAGES_MAX + 2; i++) {
      put(stored.commandsToAdd(erasure(i), ids(erasure(i), 0)));
    }

    // when
    List<StoredIds.Pages> surplus = stored.surplus();

    // then
    assertEquals(List.of("e0", "e1"), surplus.stream().map(StoredIds.Pages::erasure).toList());
  }

  @Test
  void shouldKeepTheIdsOfARunningErasureAndLetOthersWait() {
    // given
    BulkSender sender = new BulkSender("a", "a", List.of(), NamePatterns.ALL, "", "");
    ErasureOrder order = new ErasureOrder(erasure(1), false, false, sender, 1);
    values.put(order.key(), order.toBytes());

    // when
    put(stored.commandsToAdd(erasure(1), ids(erasure(1), IDS_MAX)));
    put(stored.commandsToAdd(erasure(2), ids(erasure(2), 1)));

    // then
    assertFalse(stored.hasRoom());
    assertEquals(List.of(), stored.surplus());
    values.remove(order.key());
    assertTrue(stored.hasRoom());
    assertEquals(List.of("e1"), stored.surplus().stream().map(StoredIds.Pages::erasure).toList());
  }

  private void put(List<SetValue> pages) {
    pages.forEach(page -> values.put(page.key(), page.value()));
  }

  private static Erasure erasure(int time) {
    return Erasure.of("e" + time, Erasure.Kind.LABEL, "customer", "c-7", "key", time);
  }

  private static FoundIds ids(Erasure erasure, int count) {
    ByteBuffer hashes = ByteBuffer.allocate(count * Long.BYTES);
    for (int i = 0; i < count; i++) {
      hashes.putLong(i);
    }
    return FoundIds.read(erasure, List.of(hashes.array()));
  }
}

package io.distric.verticle.bulk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.NamePatterns;
import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.erasure.FoundIds;
import io.distric.erasure.copies.Erased;
import io.distric.erasure.copies.Mentions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which bulk actions an erasure covers, although they do not name its value. */
final class StoredBulkActionsTest {

  private static final Erasure ERASURE =
      Erasure.of("e", Erasure.Kind.LABEL, "customer", "c-7", "key", 0);
  private static final UUID ONE = new UUID(1, 1);
  private static final UUID TWO = new UUID(2, 2);

  private final SortedMap<String, byte[]> values = new TreeMap<>();
  private final StoredBulkActions actions = new StoredBulkActions(values);

  @Test
  void shouldCoverAnActionWithItsLastInstance() throws Exception {
    // given
    storeRunning("a", ONE, TWO);

    // then
    assertEquals(Set.of("a"), actions.concernedBy(erasing(ONE), ids -> ids.contains(ONE)));
    assertEquals(Set.of(), actions.concernedBy(erasing(ONE), ids -> ids.contains(TWO)));
    assertEquals(Set.of(), actions.concernedBy(erasing(new UUID(4, 4)), _ -> false));
  }

  @Test
  void shouldStopAndEraseInARestoreWhatTheOriginalHasCovered() throws Exception {
    // given: the backup is older than the first selection
    BulkOrder covered = storeRunning("a");
    BulkOrder other = storeRunning("b");
    FoundIds.Builder ids = new FoundIds.Builder(ERASURE);
    ids.add(FoundIds.Kind.BULK_ACTION, List.of("a"));
    Mentions mentions = new Mentions(ERASURE, Erased.NOTHING.with(ids.build()));
    List<String> stopped = new ArrayList<>();

    // when
    Set<String> concerned = actions.concernedBy(mentions, _ -> true);
    for (Command command : actions.commandsForRestore(mentions, concerned, stopped::add)) {
      values.put(((Command.SetValue) command).key(), ((Command.SetValue) command).value());
    }

    // then
    assertEquals(List.of("a"), stopped);
    assertTrue(values.containsKey(covered.stopKey()));
    assertFalse(BulkOrder.find(values, "a").orElseThrow().body().contains("IBAN"));
    assertEquals(other.body(), BulkOrder.find(values, "b").orElseThrow().body());
  }

  private BulkOrder storeRunning(String id, UUID... selected) {
    String body = "{\"action\":\"discard\",\"filter\":{\"error_text\":\"IBAN\"}}";
    BulkSender sender = new BulkSender("ops", "ops", List.of(), NamePatterns.ALL, "", "");
    BulkOrder order = new BulkOrder(id, body, sender, 0, new UUID(3, 3), "", BulkLimit.NONE);
    BulkProgress progress = order.progress(values);
    progress.counted(10, progress.reached());
    progress.matched(List.of(selected));
    values.put(order.key(), order.toBytes());
    values.put(order.progressKey(), progress.toBytes());
    return order;
  }

  private static Mentions erasing(UUID instance) {
    return new Mentions(ERASURE, new Erased(Set.of(instance), Set.of(), Set.of()));
  }
}

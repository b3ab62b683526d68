package io.distric.verticle.authoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the order and the memory of the messages of a replay. */
final class CountingOrderTest {

  private final List<String> passed = new ArrayList<>();
  private final CountingOrder<String> order = new CountingOrder<>(100_000, passed::add);

  @Test
  void shouldSwapCountedMessagesAndDropRepetitions() {
    // given
    order.addCounted("second", 8, 1);
    order.addUncounted("plain", "a", 1);
    order.addCounted("first", 7, 1);
    order.addCounted("second again", 8, 1);
    order.addUncounted("plain again", "a", 1);
    order.addCounted("last", 11, 1);

    // when
    String note = order.finish().orElseThrow();

    // then
    assertEquals(List.of("first", "plain", "second", "last"), passed);
    assertTrue(note.startsWith("2 messages"), note);
  }

  @Test
  void shouldNotWaitForMissingMessagesBeyondItsMemory() {
    for (int n = 1; n <= 100; n++) {
      order.addCounted("m", 2L * n, 10_000);

      assertTrue(passed.size() > n - 10, passed::toString);
    }
  }
}

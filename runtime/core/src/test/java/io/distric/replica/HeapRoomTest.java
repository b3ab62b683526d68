package io.distric.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

final class HeapRoomTest {

  private static final int MIB = 1 << 20;

  private long live;
  private long garbage;
  private final HeapRoom room = new HeapRoom(128 * MIB, () -> live + garbage, () -> garbage = 0);

  @Test
  void shouldNotTakeGarbageForData() throws IOException {
    live = 100 * MIB;
    garbage = 27 * MIB;

    assertEquals(MIB, snapshot().readAllBytes().length);
  }

  @Test
  void shouldStopReadingWhenTheHeapIsFull() {
    live = 120 * MIB;

    IOException lack = assertThrows(IOException.class, () -> snapshot().readAllBytes());

    assertTrue(
        Fault.ofEnvironment("stopped", new IllegalStateException("other words", lack)).lacksHeap());
    assertFalse(HeapRoom.isLack(new IOException(lack.getMessage())));
  }

  @Test
  void shouldNameAHeapForTheDataThatIsLeft() {
    live = 120 * MIB;

    IOException lack =
        assertThrows(IOException.class, () -> room.require("facts", 32 * MIB, 64 * MIB, 0));

    assertEquals(
        "the heap is too small for the stored data: its 128 MiB were full while replicated log"
            + " 'facts' was loaded. Nothing was deleted. Start the node with"
            + " DISTRIC_JAVA_OPTS=-Xmx576m or more",
        lack.getMessage());
  }

  private InputStream snapshot() {
    return room.watch("facts", MIB).apply(new ByteArrayInputStream(new byte[MIB]));
  }
}

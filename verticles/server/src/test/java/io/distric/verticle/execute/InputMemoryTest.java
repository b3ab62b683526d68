package io.distric.verticle.execute;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class InputMemoryTest {

  private static final byte[] LIST = "[1,2,3]".getBytes(UTF_8);

  private final InputMemory<String> memory = new InputMemory<>();

  @Test
  void shouldDecideByTheMeasuredSizes() {
    // when
    memory.add("list", LIST);
    memory.add("text", "\"1,2,3\"".getBytes(UTF_8));

    // then
    assertSize(3 * 16 + 7);
  }

  @Test
  void shouldForgetMeasuredAndEstimatedInputs() {
    // given
    memory.add("measured", LIST);
    assertSize(3 * 16);
    memory.add("estimated", LIST);

    // when
    memory.remove("measured");
    memory.remove("estimated");
    memory.remove("unknown");

    // then
    assertSize(0);
  }

  private void assertSize(long bytes) {
    assertTrue(memory.isBelow(bytes + 1));
    assertFalse(memory.isBelow(bytes));
  }
}

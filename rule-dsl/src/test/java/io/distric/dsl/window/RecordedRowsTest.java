package io.distric.dsl.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.value.Value;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class RecordedRowsTest {

  @Test
  void shouldRepeatTheFirstRowOfEachTableAndKey() {
    AtomicInteger lookups = new AtomicInteger();
    RecordedRows rows = new RecordedRows((_, _) -> Value.Num.of(lookups.getAndIncrement()));

    for (int i = 0; i < 60; i++) {
      int read = i % 30;
      assertEquals(Value.Num.of(read), rows.row("table" + read % 2, "key" + read / 2));
    }

    assertEquals(30, rows.reads().size());
  }
}

package io.distric.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.distric.codec.WireWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TableVersionTest {

  private static final FactsLimits LIMITS = new FactsLimits(9999, 9999, 0, 0, 0, 0, 9999);

  private final FactsMachine machine = new FactsMachine();
  private long index;

  @Test
  void shouldChangeWithTheRowsAndBeEqualOnARestoredReplica() throws IOException {
    // given
    apply(new FactsCommand.Maintain(1, new byte[] {1}, LIMITS, 1, List.of(), 7, 1));
    put("a", "{\"n\":1}");
    put("b", "{\"n\":2}");
    long before = machine.tableVersion().number();

    // when
    put("a", "{\"n\":2}");
    put("b", "{\"n\":1}");
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    machine.snapshot().writeTo(snapshot);
    FactsMachine restored = new FactsMachine();
    restored.restore(index, new ByteArrayInputStream(snapshot.toByteArray()));

    // then
    assertEquals(2, restored.tables().rows("t").size());
    assertNotEquals(before, machine.tableVersion().number());
    assertEquals(machine.tableVersion().number(), restored.tableVersion().number());
  }

  private void put(String key, String json) {
    apply(new TableCommand.Put("t", new LiveRow(key, json.getBytes(UTF_8), LiveRow.NEVER)));
  }

  private void apply(FactsCommand command) {
    machine.apply(
        ++index, ByteBuffer.wrap(FactsCodec.encode(List.of(command), new WireWriter(1024))));
  }
}

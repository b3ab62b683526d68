package io.distric.dsl.window;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;

final class FewFieldsTest {

  @Test
  void shouldBehaveLikeALinkedHashMap() {
    SequencedMap<String, Value> few = FewFields.withRoomFor(2);
    SequencedMap<String, Value> expected = new LinkedHashMap<>();
    for (String name : List.of("b", "a", "b", "größe", "c", "a")) {
      Value value = Value.Num.of(expected.size());
      assertEquals(expected.get(name), few.get(name));
      assertEquals(expected.containsKey(name), few.containsKey(name));
      assertEquals(expected.put(name, value), few.put(name, value));
    }

    assertEquals(expected, few);
    assertEquals(expected.hashCode(), few.hashCode());
    assertEquals(expected.reversed().toString(), few.reversed().toString());
    byte[] stored = ValueBytes.write(new Value.Fields(few));
    assertArrayEquals(ValueBytes.write(new Value.Fields(expected)), stored);
    assertEquals(new Value.Fields(few), ValueBytes.read(stored));
  }
}

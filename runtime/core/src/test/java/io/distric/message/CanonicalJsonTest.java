package io.distric.message;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.distric.codec.WireWriter;
import io.distric.dsl.json.JsonIndex;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class CanonicalJsonTest {

  @Test
  void shouldWriteTheFormOfTheParsedValue() {
    for (byte[] json : RandomJson.texts()) {
      if (JsonIndex.of(json) != null) {
        // given
        WireWriter out = new WireWriter(0);

        // when
        CanonicalJson.write(out, json, 0, json.length);

        // then
        assertArrayEquals(form(Json.trusted(json)), out.toByteArray());
      }
    }
  }

  private static byte[] form(Value... values) {
    WireWriter out = new WireWriter(0);
    for (Value value : values) {
      write(value, out);
    }
    return out.toByteArray();
  }

  private static void write(Value value, WireWriter out) {
    out.u8(value instanceof Value.Num ? '#' : Json.write(value)[0]);
    if (value instanceof Value.Text(String text)) {
      out.text(text);
    } else if (value instanceof Value.Num(var number)) {
      out.signed(number.scale());
      out.bytes(number.unscaledValue().toByteArray());
    } else if (value instanceof Value.Items(var elements)) {
      elements.forEach(element -> write(element, out));
      out.u8(']');
    } else if (value instanceof Value.Fields(var fields)) {
      fields.entrySet().stream()
          .map(field -> form(new Value.Text(field.getKey()), field.getValue()))
          .sorted(Arrays::compareUnsigned)
          .forEach(field -> out.raw(field, 0, field.length));
      out.u8('}');
    }
  }
}

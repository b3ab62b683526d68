package io.distric.task;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.dsl.json.JsonIndex;
import io.distric.dsl.json.JsonView;
import io.distric.message.RandomJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class PlainJsonViewsTest {

  @Test
  void shouldReadAndWriteEachIndexedTextAsJacksonDoes() throws IOException {
    for (byte[] json : RandomJson.texts()) {
      if (JsonIndex.of(json) != null) {
        // given
        Object tree = PlainJson.readTree(json);

        // when
        Object view = PlainJson.readValue(json);

        // then
        assertEquals(written(tree), written(view));
        assertEquals(written(embedded(tree)), written(embedded(view)));
        assertEquals(tree, PlainJson.readValue(json));
        assertEquals(view, tree);
      }
    }
  }

  @Test
  void shouldGivePluginsUnmodifiableAndSerializableViews() throws Exception {
    // given
    Map<String, Object> input =
        PlainJson.readObject(("{\"a\":[" + "null,".repeat(99) + "{}]}").getBytes(UTF_8));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    // when
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(input);
    }

    // then
    assertInstanceOf(JsonView.class, input);
    assertEquals(
        input, new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject());
    assertThrows(UnsupportedOperationException.class, () -> input.remove("a"));
    List<?> list = assertInstanceOf(List.class, input.get("a"));
    assertThrows(UnsupportedOperationException.class, list::clear);
  }

  private static List<@Nullable Object> embedded(@Nullable Object value) {
    return Arrays.asList(
        value, value instanceof Map<?, ?> map ? new LinkedHashMap<>(map) : 1, value);
  }

  private static String written(@Nullable Object value) {
    return new String(PlainJson.write(value), ISO_8859_1);
  }
}

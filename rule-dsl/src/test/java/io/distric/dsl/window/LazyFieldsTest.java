package io.distric.dsl.window;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LazyFieldsTest {

  @Test
  void shouldFindEachStoredField() {
    // given
    String json =
        """
        {"ab": {"a": 1.234567890123456789012345678901, "aä": [1, {"a": null}], "b": {}},
         "a": "text", "aä": {"ab": true, "b": -7}, "aö": 3, "": null}
        """;
    Value eager = Json.trusted(json.getBytes(UTF_8));
    List<String> names = List.of("", "a", "ab", "abc", "aä", "aö", "aü", "b");

    // when
    Value lazy = ValueBytes.readLazily(ValueBytes.write(eager));

    // then
    assertArrayEquals(ValueBytes.write(eager), ValueBytes.write(lazy));
    for (String outer : names) {
      Value expected = Paths.field(eager, outer);
      Value found = Paths.field(lazy, outer);
      assertEquals(expected, found, outer);
      names.forEach(it -> assertEquals(Paths.field(expected, it), Paths.field(found, it), it));
    }
  }
}

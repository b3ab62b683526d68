package io.distric.verticle.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.facts.LiveRow;
import io.distric.verticle.refusal.RefusedException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RowFormatTest {

  private static final String TABLE =
      "table t key id live { id: int, zip: string, on?: timestamp }";

  @Test
  void shouldGiveTheKeyOfAUrlItsDeclaredType() {
    // when
    LiveRow row = put("7", "{\"zip\":\"01067\",\"other\":1}");

    // then
    assertEquals("7", row.key());
    assertEquals(
        "{\"id\":7,\"zip\":\"01067\",\"other\":1}", new String(row.json(), StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          7 | {"zip":1067} | zip: string
          7 | {"zip":null} | zip: string
          7 | {"zip":"1","on":"25.11.2026"} | on?: timestamp
          x | {"zip":"1"} | id: int
          """)
  void shouldRefuseARowThatDoesNotFit(String key, String cells, String column) {
    // when
    String detail = assertThrows(RefusedException.class, () -> put(key, cells)).problem().detail();

    // then
    assertTrue(detail.contains("the column `" + column + "`"), detail);
  }

  private static LiveRow put(String key, String cells) {
    var read = new SourceReader().read(new SourceText("a.distric", TABLE, Map.of()));
    var row = (Value.Fields) Json.trusted(cells.getBytes(StandardCharsets.UTF_8));
    return new RowFormat(read.model().tables().getFirst())
        .row(new Value.Text(key), row, LiveRow.NEVER);
  }
}

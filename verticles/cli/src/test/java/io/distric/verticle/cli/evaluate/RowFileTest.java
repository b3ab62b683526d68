package io.distric.verticle.cli.evaluate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Table;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RowFileTest {

  @Test
  void shouldSortManyRowsByTheirKeys(@TempDir Path folder) throws IOException {
    // given
    List<String> starts = List.of("id-", "id-ü", "id-é", "id-z", "id-0000");
    List<String> keys =
        IntStream.range(0, 12_000).mapToObj(i -> starts.get(i % 5) + i * 7919 % 12_007).toList();
    Path lines = Files.write(folder.resolve("a.ndjson"), rows(keys.stream()));
    Path csv = Files.writeString(folder.resolve("a.csv"), "card\n" + String.join("\n", keys));

    // when
    List<String> fromLines = forLoad(lines);
    List<String> fromCsv = forLoad(csv);

    // then
    assertEquals(rows(keys.stream().sorted()), fromLines);
    assertEquals(fromLines, fromCsv);
  }

  @Test
  void shouldKeepTheOrderOfFewRows(@TempDir Path folder) throws IOException {
    // given
    List<String> rows = rows(Stream.of("b", "ab", "a"));
    Path file = Files.write(folder.resolve("a.ndjson"), rows);

    // when
    List<String> read = forLoad(file);

    // then
    assertEquals(rows, read);
  }

  @Test
  void shouldNameTheLineThatRepeatsAKey(@TempDir Path folder) throws IOException {
    // given
    Path file = Files.write(folder.resolve("a.ndjson"), rows(Stream.of("b", "a", "b", "c")));
    assertEquals(rows(Stream.of("b", "a", "c")), forLoad(file));
    Files.writeString(file, "{\"card\":\"b\",\"n\":1}", StandardOpenOption.APPEND);

    // when
    IOException error = assertThrows(IOException.class, () -> forLoad(file));

    // then
    assertEquals(file + ":5: line 1 has the key 'b' too, but different cells", error.getMessage());
  }

  @Test
  void shouldLeaveOutRowsThatHaveExpired(@TempDir Path folder) throws IOException {
    // given
    String csv = "card,$expires_at\na,2020-01-01T00:00:00Z\nb,2999-01-01T00:00:00Z\nc,\n";
    Path file = Files.writeString(folder.resolve("a.csv"), csv);
    List<String> warnings = new ArrayList<>();

    // when
    List<String> read = RowFile.forLoad(table(""), file, warnings::add);

    // then
    assertEquals(
        List.of("{\"card\":\"b\",\"$expires_at\":\"2999-01-01T00:00:00Z\"}", "{\"card\":\"c\"}"),
        read);
    assertEquals(List.of("warning: 1 rows have expired, and are left out"), warnings);
  }

  @Test
  void shouldRefuseAnAmbiguousCellUntilItsColumnIsDeclared(@TempDir Path folder)
      throws IOException {
    // given
    Path file = Files.writeString(folder.resolve("a.csv"), "card;limit\n007;1.500\n");

    // when
    String error = assertThrows(IOException.class, () -> forLoad(file)).getMessage();

    // then
    assertTrue(error.contains("line 2 of the file 'a.csv'"), error);
    assertTrue(error.contains("`limit: decimal(\"1.234,56\")` if it means 1500"), error);
    assertEquals(
        List.of("{\"card\":\"007\",\"limit\":1500}"),
        RowFile.forLoad(table("{ limit: decimal(\"1.234,56\") }"), file, _ -> {}));
  }

  @Test
  void shouldNameTheJsonLineThatDoesNotFit(@TempDir Path folder) throws IOException {
    // given
    List<String> lines = List.of("{\"card\":\"a\",\"zip\":\"1\"}", "{\"card\":\"b\",\"zip\":1}");
    Path file = Files.write(folder.resolve("a.ndjson"), lines);

    // when
    IOException error =
        assertThrows(
            IOException.class, () -> RowFile.forLoad(table("{ zip: string }"), file, _ -> {}));

    // then
    assertEquals(
        file + ":2: 1 does not fit the column `zip: string`; write a text, in quotes",
        error.getMessage());
  }

  private static List<String> rows(Stream<String> keys) {
    return keys.map(key -> "{\"card\":\"" + key + "\"}").toList();
  }

  private static List<String> forLoad(Path file) throws IOException {
    return RowFile.forLoad(table(""), file, _ -> {});
  }

  private static Table table(String columns) {
    String text = "table blocked key card live " + columns;
    return new SourceReader()
        .read(new SourceText("a.distric", text, Map.of()))
        .model()
        .tables()
        .getFirst();
  }
}

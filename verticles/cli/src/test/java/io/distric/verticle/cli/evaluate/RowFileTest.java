package io.distric.verticle.cli.evaluate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.dsl.ast.KeyMatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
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
    List<String> read =
        RowFile.forLoad("blocked", List.of("card"), KeyMatch.EXACT, file, warnings::add);

    // then
    assertEquals(
        List.of("{\"card\":\"b\",\"$expires_at\":\"2999-01-01T00:00:00Z\"}", "{\"card\":\"c\"}"),
        read);
    assertEquals(List.of("warning: 1 rows have expired, and are left out"), warnings);
  }

  private static List<String> rows(Stream<String> keys) {
    return keys.map(key -> "{\"card\":\"" + key + "\"}").toList();
  }

  private static List<String> forLoad(Path file) throws IOException {
    return RowFile.forLoad("blocked", List.of("card"), KeyMatch.EXACT, file, _ -> {});
  }
}

package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests windows and live tables in the commands that need no node. */
final class OfflineWindowsTest {

  private static final String RULES =
      """
      macro large(x) = x > 10
      window w { key card  where large(n)  over 1h }
      table blocked key card, shop live
      rule stolen { when blocked[[card, shop]].level == 2  emit "e" }
      """;

  private final Console console = new Console();
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"20260115", "202601151200", "20260115120000"})
  void shouldNotReadTheDigitsOfADateAsSeconds(String digits) throws IOException {
    // when
    int code = eval("{\"card\": 1, \"at\": " + digits + "}", "--time-field", "at", "-o", "json");

    // then
    assertEquals(1, code);
    assertTrue(console.out().contains("is " + digits + ", but must be a time"), console::out);
  }

  @Test
  void shouldTakeTimesInEveryNotationAndSkipMessagesWithoutOne() throws IOException {
    // given
    String messages =
        """
        {"card": 1, "n": 11, "t": {"at": "2026-01-15T12:00:00Z"}}
        {"card": 1, "n": 11, "t": {"at": 1768478401.5}}
        {"card": 1, "n": 11}
        {"card": 1, "n": 11, "t": {"at": 1768481999999}}
        {"card": 1, "n": 11, "t": {"at": "2026-01-15T14:01:00+01:00"}}
        """;

    // when
    int code = eval(messages, "--time-field", "t.at", "-o", "json");

    // then
    assertEquals(1, code);
    assertEquals(
        List.of(1, 2, 0, 3, 2), console.out().lines().map(OfflineWindowsTest::count).toList());
    assertTrue(console.out().contains("'t.at' of --time-field is missing"), console::out);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a.csv|card,shop,level~007,5,2",
        "a.csv|CARD,Shop,Level~007,5,2~007,5,2",
        "a.jsonl|{\"card\":\"007\",\"shop\":5,\"level\":2}"
      })
  void shouldReadLiveRowsFromAFile(String name, String rows) throws IOException {
    String messages = "{\"card\":\"007\",\"shop\":5}\n{\"card\":\"7\",\"shop\":5}";
    assertEquals(0, eval(messages, "--rows", "blocked", write(name, rows)), console::err);
    assertEquals(
        List.of("1  -  stolen", "2  -"), console.out().lines().map(String::strip).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "blockd|a.csv|card,shop~1,2|did you mean",
        "blocked|a.csv|pan,shop~1,2|card",
        "blocked|a.csv|card,shop,level~1,2,3~1,2,4|line 2 and line 3 have the key",
        "blocked|a.xlsx|card,shop|it is not an xlsx file",
        "blocked|a.ods|card,shop|save it as xlsx or CSV",
        "blocked|a.jsonl|{\"card\":1}|a.jsonl:1: the row needs a text or a number in card and shop",
        "blocked|a.txt|card,shop|must end with .csv"
      })
  void shouldRefuseRowsThatCannotBeUsed(String table, String name, String rows, String error)
      throws IOException {
    assertNotEquals(0, eval("{}", "--rows", table, write(name, rows)));
    assertTrue(console.err().contains(error), console::err);
  }

  @Test
  void shouldRefuseDamagedKeysOfLiveRows() throws IOException {
    assertEquals(1, eval("{}", "--rows", "blocked", write("a.csv", "card,shop~4111.0,5")));
    assertTrue(console.err().contains("line 2 of the file 'a.csv' has the cell"), console::err);
  }

  @Test
  void shouldShowInADiffThatAMacroEmptiesAWindow() throws IOException {
    // when
    console.run(
        List.of("diff", write("a.distric", RULES), write("b.distric", RULES.replace("10", "20"))));

    // then
    assertTrue(
        console.out().contains("window 'w' starts empty, because its 'where' changed"),
        console::out);
  }

  private int eval(String messages, String... options) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of("eval", "-f", write("a.distric", RULES), "-m", write("m", messages)));
    words.addAll(List.of(options));
    return console.run(words);
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text.replace('~', '\n')).toString();
  }

  private static int count(String line) {
    JsonObject windows = new JsonObject(line).getJsonObject("windows");
    return windows == null ? 0 : windows.getJsonObject("w").getInteger("count");
  }
}

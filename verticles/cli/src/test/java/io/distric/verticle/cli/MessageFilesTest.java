package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how replay, eval and explain read a file of messages. */
final class MessageFilesTest {

  private static final String RULES =
      """
      window w { key card  over 1h }
      rule many { when w.count > 2  reply { seen: w.count } }
      """;

  private static final List<String> NEXT_YEAR_FIRST =
      Stream.of("2027-01-15T12:00Z", "2026-01-15T12:02Z", "2026-01-15T12:00Z", "2026-01-15T12:01Z")
          .map(time -> "{\"card\":1,\"at\":\"" + time + "\"}")
          .toList();

  private final Console console = new Console();
  @TempDir private Path folder;

  @Test
  void shouldReplayInTheOrderOfTime() throws IOException {
    assertEquals(1, replay(NEXT_YEAR_FIRST, "--time-field at"));
    assertPrints("1 of 4 results change");
    assertPrints("line 2 at 2026-01-15T12:02:00Z");
    assertPrints("sorted by time; the first one out of order is line 2");
  }

  @Test
  void shouldEvaluateInTheOrderOfTimeAndPrintInTheOrderOfTheFile() throws IOException {
    assertEquals(0, run("eval", NEXT_YEAR_FIRST, "--time-field at"));
    assertEquals(List.of("1  -", "2  -  many  {\"seen\":3}", "3  -", "4  -"), lines());
  }

  @Test
  void shouldWarnIfAnExplainedMessageIsOlderThanItsWindow() throws IOException {
    // given
    Path earlier = Files.write(folder.resolve("earlier"), NEXT_YEAR_FIRST.subList(0, 3));

    // when
    run("explain", NEXT_YEAR_FIRST.subList(3, 4), "--time-field at --earlier " + earlier);

    // then
    assertPrints("1 messages were older than their whole window and were not counted;");
    assertPrints("the first is the given message");
  }

  @Test
  void shouldFailIfMessagesInTheOrderOfTheFileAreTooLate() throws IOException {
    String note = "3 messages were older than their whole window and were not counted;";
    assertEquals(1, replay(NEXT_YEAR_FIRST, "--time-field at --keep-order"));
    assertPrints("note: " + note + " the first is line 2");
    assertEquals(1, run("eval", NEXT_YEAR_FIRST, "--time-field at --keep-order"));
    assertPrints("warning: " + note + " the first is line 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--time-field time", "--time-field at"})
  void shouldReplayAnExport(String options) throws IOException {
    assertEquals(1, replay(List.of(stored(1, 1), stored(2, 2), stored(3, 3)), options));
    assertPrints("1 of 3 results change");
    assertPrints("m3 at 2026-01-15T12:00:03Z");
    assertFalse(console.out().contains("the same time"), console::out);
  }

  @Test
  void shouldKeepTheOrderInWhichTheNodeCounted() throws IOException {
    run("eval", List.of(stored(1, 1), stored(2, 3), stored(3, 2)), "");
    assertEquals(List.of("1  m1", "2  m2", "3  m3  many  {\"seen\":3}"), lines());
  }

  @Test
  void shouldSortAnExportThatWasReordered() throws IOException {
    run("eval", List.of(stored(3, 3), stored(2, 2), stored(1, 1)), "");
    assertEquals(List.of("1  m3  many  {\"seen\":3}", "2  m2", "3  m1"), lines());
  }

  @Test
  void shouldExplainAnExportedMessage() throws IOException {
    run("explain", List.of(stored(1, 1)), "");
    assertPrints("w.count is 1, needs > 2");
  }

  @Test
  void shouldRefuseADamagedLineOfAnExport() throws IOException {
    assertEquals(1, replay(List.of(stored(1, 1).replace("\"lost\":[]", "\"lost\":7")), ""));
    assertPrints("1 messages could not be read; the first is line 1");
  }

  @Test
  void shouldReportMessagesWithoutAKey() throws IOException {
    // given
    List<String> messages = List.of("{\"card\":1}", "{\"pan\":1}", "{}");
    String note = "2 messages had no key for window 'w'; the first is line 2";

    // then
    assertEquals(0, replay(messages, ""));
    assertPrints("note: " + note);
    assertPrints("note: no rule matched any message");
    assertEquals(0, run("eval", messages, ""));
    assertPrints("warning: " + note);
  }

  @Test
  void shouldFailIfThereIsNothingToCompare() throws IOException {
    assertEquals(1, replay(List.of(), ""));
    assertPrints("note: no message was compared");
  }

  /** Returns a line of {@code message export}. */
  private static String stored(int sequence, int second) {
    return """
    {"message_id":"m%1$d","client":"anonymous","type":null,"received_at":"%2$s","time":"%2$s",\
    "store":"facts","sequence":%1$d,"catalog_version":1,"matched":[],"lost":[],\
    "message":{"card":"c1","at":"%2$s"}}\
    """
        .formatted(sequence, "2026-01-15T12:00:0" + second + "Z");
  }

  private void assertPrints(String part) {
    String all = console.out() + console.err();
    assertTrue(all.contains(part), all);
  }

  private List<String> lines() {
    return console.out().lines().map(String::strip).toList();
  }

  private int replay(List<String> messages, String options) throws IOException {
    Path old = Files.writeString(folder.resolve("old.distric"), RULES.replace("> 2", "> 5"));
    return run("replay --against " + old, messages, options);
  }

  private int run(String command, List<String> messages, String options) throws IOException {
    Path rules = Files.writeString(folder.resolve("new.distric"), RULES);
    Path file = Files.write(folder.resolve("messages"), messages);
    return console.run("%s -f %s -m %s %s".formatted(command, rules, file, options).strip());
  }
}

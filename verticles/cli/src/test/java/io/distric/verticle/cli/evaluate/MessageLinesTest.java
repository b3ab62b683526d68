package io.distric.verticle.cli.evaluate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MessageLinesTest {

  private static final List<String> MESSAGES = List.of("{\"a\":\"x, ]\\\"\"}", "{\"b\":[1,{}]}");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s\n%s\n",
        "[%s,%s]",
        "[ %s , %s ]\n",
        "[%s,\n %s]",
        "[\n%s,\n%s\n]\n",
        "\n[ %s, %s\n]",
      })
  void shouldReadListsInAnyLayout(String layout) throws IOException {
    // given
    String file = layout.formatted(MESSAGES.getFirst(), MESSAGES.getLast());

    // then
    assertEquals(MESSAGES, read(file));
    assertEquals(MESSAGES, read("\uFEFF" + file));
    assertEquals(MESSAGES, read(file.replace("\n", "\r\n")));
    assertEquals(MESSAGES, read(file.replace("\n", "\r")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void shouldCountLinesWithAnyLineEndInAnyChunks(String end) throws IOException {
    byte[] file = String.join(end, "{}", "", "{", "}", "x", "").getBytes(UTF_8);
    for (int cut = 1; cut < file.length; cut++) {
      // given
      MessageLines lines =
          new MessageLines(
              new SequenceInputStream(
                  new ByteArrayInputStream(file, 0, cut),
                  new ByteArrayInputStream(file, cut, file.length - cut)));

      // when
      List<String> read = new ArrayList<>();
      while (lines.next()) {
        read.add(lines.number() + " " + new String(lines.copy(), UTF_8));
      }

      // then
      assertEquals(List.of("1 {}", "3 {\n}", "5 x"), read);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1,2]\n{}\n", "[{},{}\n{}\n"})
  void shouldReadLinesThatOnlyBeginLikeAList(String file) throws IOException {
    // then
    assertEquals(file.lines().toList(), read(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void shouldKeepAMessageWithAReturnAsWhiteSpace(String end) throws IOException {
    // when
    List<String> read = read(("{\"a\":\r{}\r}" + end).repeat(2));

    // then
    assertEquals(
        List.of("{\"a\":{}}", "{\"a\":{}}"),
        read.stream().map(it -> it.replaceAll("\\s", "")).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void shouldEndAnIncompleteMessageAtALineFeed(String end) throws IOException {
    assertEquals(List.of("{\"a\":", "{}"), read("{\"a\":" + end + "{}"));
  }

  private static List<String> read(String file) throws IOException {
    MessageLines lines = new MessageLines(new ByteArrayInputStream(file.getBytes(UTF_8)));
    List<String> read = new ArrayList<>();
    while (lines.next()) {
      read.add(new String(lines.copy(), UTF_8));
    }
    return read;
  }
}

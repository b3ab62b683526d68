package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A test that passes names its lost signals, and the values that a node would refuse. */
final class PassingTestWarningsTest {

  private final Console console = new Console();
  @TempDir Path folder;

  private String passing(String source) throws IOException {
    Path file = Files.writeString(folder.resolve("a.distric"), source);
    assertEquals(0, console.run("test -f " + file), () -> console.out() + console.err());
    return console.out();
  }

  @Test
  void shouldCountTheLostSignalsOfTheWorkflowsThatRun() throws IOException {
    String out =
        passing(
            """
            rule begin { when n == 0  run chat with { key: "all" }  run other with { key: "all" } } // intended: R490
            rule said { signal chat.said with { key: "all" }  signal other.said with { key: "all" } }
            workflow chat { wait user: signal("said")  task answer: bot.answer after user }
            workflow other { wait user: signal("said") }
            test "it" {
              given { n: 0 }
              repeat 2 after 1s given { n: 1 }
              after 1m given { n: 2 }
              mock bot.answer => {} with { takes: 10s }
              expect workflow chat completed
            }
            """);

    assertTrue(out.contains("'chat.said' was lost 2 times: the instance has ended"), out);
    assertTrue(out.contains("'chat.said' was lost: it found no open instance"), out);
    assertFalse(out.contains("other.said"), out);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http.get { url: "http://a.example", headers: { n: input.name } } | header 'n'
          http.get { connection: "c", path: "/", headers: { n: input.name } } | header 'n'
          http.get { url: input.name }                      | url must begin
          message.send { message: { text: large() } }       | messageBytesMax
          http.get { url: secret("u"), headers: { n: secret("s") }, query: { n: input.name } } |
          """)
  void shouldNameOnlyTheValuesThatANodeRefuses(String task, String warning) throws IOException {
    String out =
        passing(
            """
            const LINE = "%s"
            connection c { url "http://a.example" }
            workflow w { task t: %s }
            test "it" {
              given workflow w { name: "Jürgen" }
              mock w.t => {}
              expect workflow w completed
            }
            """
                .formatted("x".repeat(1200), task)
                .replace("large()", "replace(LINE, \"x\", LINE)"));

    assertEquals(warning != null, out.contains("on a node, task 't' would fail"), out);
    assertTrue(warning == null || out.contains(warning), out);
  }
}

package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A test that passes names the values that a node would refuse. */
final class PassingTestWarningsTest {

  private final Console console = new Console();
  @TempDir Path folder;

  private String passing(String source) throws IOException {
    Path file = Files.writeString(folder.resolve("a.distric"), source);
    assertEquals(0, console.run("test -f " + file), () -> console.out() + console.err());
    return console.out();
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

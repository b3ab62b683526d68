package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a workflow lets no input pass that it cannot judge. */
final class UnjudgedInputsTest {

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} with { refused: true }  expect no task w.t
          { id: "a", by: null }  expect workflow w completed with { output: { checked: false } }
          { id: "a", by: "b" }  expect workflow w completed with { output: { checked: true } }
          { id: "a", at: "2027-03-05T23:30:00Z" }  expect workflow w completed
          { id: "a", at: "2027-03-05T23:30:00" }  expect workflow w failed  expect no task w.t
          { id: "a", n: 99.5 }  expect workflow w failed with { error: "bad_input" }
          """)
  void shouldRefuseOrFail(String story) throws IOException {
    // given
    String rules =
        """
        decision fee { when { n: int } then { points: int } hit first  row < 100 => 1  row any => 2 }
        // intended: R254
        workflow w {
          input { id?: string  by?: string  at?: timestamp  n?: decimal }
          key input.id with { on_running: "skip" }
          steps { task t: decision.evaluate { decision: "fee", inputs: { n: input.n ?? 1 } } }
          output { checked: input.by is present }
        }
        test "it" { given workflow w %s }
        """
            .formatted(story);
    Console console = new Console();
    Path file = Files.writeString(dir.resolve("rules.distric"), rules);

    // then
    assertEquals(0, console.run("test -f " + file), () -> console.out() + console.err());
    assertTrue(console.out().contains("1 test, 0 failed"), console.out());
  }
}

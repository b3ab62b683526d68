package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the examples of the pages on secrets, and runs tests without any secret. */
final class SecretGuideTest {

  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^```(distric|yaml(?=\\nconnections))(?: \\S+)?\\n(.*?)^```$");

  @TempDir private Path dir;

  @Test
  void shouldAcceptTheExamplesOfTheGuide() throws IOException {
    // given
    String pages =
        Files.readString(Path.of("../../docs/workflows/secrets.md"))
            + Files.readString(Path.of("../../docs/reference/secrets.md"));
    List<MatchResult> blocks = BLOCK.matcher(pages).results().toList();

    // then
    assertEquals(3, blocks.size());
    for (MatchResult block : blocks) {
      String output = run("check", "a." + block.group(1), block.group(2));
      assertTrue(output.strip().endsWith("0 errors") && !output.contains("warning"), output);
    }
    assertTrue(run("test", "a.distric", blocks.getFirst().group(2)).contains("1 test, 0 failed"));
  }

  @Test
  void shouldRunCoreTasksWithHiddenSecretsAndCountConstantsAsUsed() throws IOException {
    // given
    String text =
        """
        const BASE = "https://pay.example"
        connection pay { url BASE auth bearer(secret("a")) }
        rule r { when a == 1 run w }
        workflow w {
          task echo: core.echo { text: "key ${secret("b")}" }
          task get: http.get { connection: "pay", path: "/" }
          output { text: echo.result.text, status: get.result.status }
        }
        test "t" {
          given { a: 1 }
          mock http.get => { status: 200 }
          expect workflow w completed with { output: { text: "key ***", status: 200 } }
        }
        """;

    // then
    assertTrue(run("test", "a.distric", text).contains("1 test, 0 failed"));
    assertEquals(-1, run("lint", "a.distric", text).indexOf("BASE"));
  }

  private String run(String command, String name, String text) throws IOException {
    Console console = new Console();
    int exit = console.run(command + " -f " + Files.writeString(dir.resolve(name), text));
    assertEquals(0, exit, console.out() + console.err());
    return console.out() + console.err();
  }
}

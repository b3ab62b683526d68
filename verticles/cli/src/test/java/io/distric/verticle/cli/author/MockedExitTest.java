package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests stories in which a command with an undo fails. */
final class MockedExitTest {

  private static final String STORY =
      """
      workflow patch {
        task apply: host.patch undo { task back: host.revert }
        on failure { compensate }
      }

      test "it fails" {
        given workflow patch {}
        mock host.patch => error "CODE" OPTIONS
        mock host.revert => {}
        expect workflow patch compensated
      }
      """;

  private final Console console = new Console();
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({"exit_1,''", "exit_1,with { takes: 1m }", "effect_unknown,''"})
  void shouldUndoTheTaskAsANodeWould(String code, String options) throws IOException {
    // given
    Path file =
        Files.writeString(
            dir.resolve("a.distric"), STORY.replace("CODE", code).replace("OPTIONS", options));

    // when
    int exit = console.run("test -f " + file);

    // then
    String printed = console.out() + console.err();
    assertEquals(0, exit, printed);
  }
}

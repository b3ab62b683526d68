package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Coding assistants learn the language from one page, and copy its examples. {@link RuleGuideTest}
 * compares the output that the page shows.
 */
final class LanguagePageTest {

  private static final Path PAGE = Path.of("../../docs/reference/by-example.md");
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```distric ?(\\S*)\n(.*?)^```$");
  private static final int WORDS_MAX = 3000;
  private static final int EXAMPLES_MIN = 5;

  private final Console console = new Console();

  @TempDir private Path folder;

  @Test
  void shouldStayShortEnoughForAPrompt() throws IOException {
    // when
    long words = Pattern.compile("\\S+").matcher(Files.readString(PAGE)).results().count();

    // then
    assertTrue(words <= WORDS_MAX, "the page has " + words + " words, including its code");
  }

  @Test
  @Tag("slow")
  void shouldHaveNeitherWarningsNorFindingsInAnExample() throws IOException {
    // given
    List<MatchResult> examples = EXAMPLE.matcher(Files.readString(PAGE)).results().toList();
    assertTrue(examples.size() >= EXAMPLES_MIN, examples.size() + " examples were found");

    for (MatchResult example : examples) {
      Path file = Files.writeString(folder.resolve(example.group(1)), example.group(2));

      // then
      assertPasses("check --pedantic -f " + file);
      assertPasses("lint -f " + file);
      assertPasses("test --explore --disturbances 1 -f " + file);
    }
  }

  @Test
  @Tag("slow")
  void shouldCureTheWrongEndingWithAnEscalation() throws IOException {
    // given
    String rental =
        EXAMPLE
            .matcher(Files.readString(PAGE))
            .results()
            .filter(it -> it.group(1).equals("rental.distric"))
            .findFirst()
            .orElseThrow()
            .group(2);
    String cured = rental.replace("fail lost:", "escalate lost:");

    // when
    assertPasses("test --explore -f " + Files.writeString(folder.resolve("a.distric"), cured));

    // then
    assertTrue(console.out().contains("rental | failed | escalated at lost"), console::out);
    assertFalse(console.out().contains("rental | compensated | at lost"), console::out);
  }

  private void assertPasses(String command) {
    assertEquals(0, console.run(command), () -> command + "\n" + console.out() + console.err());
  }
}

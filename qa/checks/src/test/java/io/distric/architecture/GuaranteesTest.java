package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each guarantee of the manual has its exceptions, and a test that exists. */
final class GuaranteesTest {

  private static final Repository REPOSITORY = Repository.here();
  private static final String TESTS = "docs/internals/guarantees.md";
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (?!topic )(.+?) \\|(.*)\\|$");
  private static final Pattern METHOD = Pattern.compile("`(\\w+)\\.(should\\w+)`");

  @Test
  void shouldNameExceptionsAndATestForEachGuarantee() throws IOException {
    // given
    String concepts = text("docs/start/concepts.md");
    String guarantees = concepts.substring(concepts.indexOf("## Guarantees"));

    // when
    List<String> tested = topics(text(TESTS), METHOD);

    // then
    assertFalse(tested.isEmpty());
    assertEquals(tested, topics(guarantees, Pattern.compile("")), "topics with a test");
    assertEquals(tested, topics(guarantees, Pattern.compile("\\| \\S")), "topics with exceptions");
  }

  @Test
  void shouldNameOnlyTestsThatExist() throws IOException {
    // given
    Map<String, String> sources = REPOSITORY.texts(".java");

    // when
    List<String> missing =
        METHOD
            .matcher(text(TESTS))
            .results()
            .filter(method -> !exists(method, sources))
            .map(MatchResult::group)
            .toList();

    // then
    assertEquals(List.of(), missing, "correct these names in " + TESTS);
  }

  /** Returns the first cells of the rows whose other cells contain a pattern. */
  private static List<String> topics(String page, Pattern content) {
    return ROW.matcher(page)
        .results()
        .filter(row -> content.matcher(row.group(2)).find())
        .map(row -> row.group(1))
        .toList();
  }

  private static boolean exists(MatchResult method, Map<String, String> sources) {
    return sources.entrySet().stream()
        .filter(source -> source.getKey().endsWith("/" + method.group(1) + ".java"))
        .anyMatch(source -> source.getValue().contains("void " + method.group(2) + "("));
  }

  private static String text(String path) throws IOException {
    return Files.readString(REPOSITORY.root().resolve(path));
  }
}

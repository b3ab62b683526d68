package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each guarantee of the manual has its exceptions, and a test that exists. */
final class GuaranteesTest {

  private static final Repository REPOSITORY = Repository.here();
  private static final String TESTS = "docs/internals/guarantees.md";
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (?!topic )(.+?) \\|(.*)\\|$");

  @Test
  void shouldNameExceptionsAndATestForEachGuarantee() throws IOException {
    // given
    String concepts = text("docs/start/concepts.md");
    String guarantees = concepts.substring(concepts.indexOf("## Guarantees"));

    // when
    List<String> tested = topics(text(TESTS), NamedTests.METHOD);

    // then
    assertFalse(tested.isEmpty());
    assertEquals(tested, topics(guarantees, Pattern.compile("")), "topics with a test");
    assertEquals(tested, topics(guarantees, Pattern.compile("\\| \\S")), "topics with exceptions");
  }

  @Test
  void shouldNameOnlyTestsThatExist() throws IOException {
    // when
    List<String> missing = NamedTests.missing(text(TESTS), REPOSITORY.texts(".java"));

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

  private static String text(String path) throws IOException {
    return Files.readString(REPOSITORY.root().resolve(path));
  }
}

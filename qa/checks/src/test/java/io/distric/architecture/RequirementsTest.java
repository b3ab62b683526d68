package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each requirement has a test, shard or page that exists. {@link DocLinks} checks the pages. */
final class RequirementsTest {

  private static final Repository REPOSITORY = Repository.here();
  private static final String PAGE = "docs/internals/requirements.md";
  private static final int REQUIREMENTS = 102;
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (REQ-\\S+) \\| .+ \\| [`\\[].+ \\| (yes|\\*\\*).* \\|$");
  private static final Pattern SHARD = Pattern.compile("`scripts/check ([^`]+)`");

  @Test
  void shouldHaveEvidenceAndAResultForEachRequirement() throws IOException {
    // when
    long rows = ROW.matcher(text(PAGE)).results().map(row -> row.group(1)).distinct().count();

    // then
    assertEquals(REQUIREMENTS, rows);
  }

  @Test
  void shouldNameOnlyTestsAndShardsThatExist() throws IOException {
    // when
    List<String> tests = NamedTests.missing(text(PAGE), REPOSITORY.texts(".java"));
    List<String> shards = missingShards(text(PAGE));

    // then
    assertEquals(List.of(), tests, "correct these tests in " + PAGE);
    assertEquals(List.of(), shards, "correct these shards in " + PAGE);
  }

  @Test
  void shouldFindAMissingTestAndAMissingShard() throws IOException {
    // given
    String page = "`ATest.shouldRun` `BTest.shouldRun` `scripts/check none` `scripts/check static`";

    // when
    List<String> tests = NamedTests.missing(page, Map.of("a/ATest.java", "void shouldRun() {}"));

    // then
    assertEquals(List.of("`BTest.shouldRun`"), tests);
    assertEquals(List.of("none"), missingShards(page));
  }

  private static List<String> missingShards(String page) throws IOException {
    // The table derives the name of a shard for coverage from its lane.
    String table =
        text("scripts/checks/table.py").replaceAll("coverage\\(\"(\\w+)", "(\"$1-coverage");
    return SHARD
        .matcher(page)
        .results()
        .map(shard -> shard.group(1))
        .filter(name -> !table.contains("(\"" + name + "\","))
        .toList();
  }

  private static String text(String path) throws IOException {
    return Files.readString(REPOSITORY.root().resolve(path));
  }
}

package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual calls releases by their names. Only the table of the previews has their commits. */
final class ReleaseNamesTest {

  private static final Pattern MANUAL = Pattern.compile("[^/]+|(docs|examples|deploy)/.+");
  private static final Pattern GUIDE =
      Pattern.compile("[^/]+|docs/(?!reference/|lists/|internals/).+");

  /** Each measurement records its commit there. */
  private static final String BENCHMARKS = "docs/internals/benchmarks.md";

  /** Examples can have ids that look like commits. */
  private static final Pattern EXAMPLE_OR_PREVIEW =
      Pattern.compile(
          "(?ms:^ *```.*?^ *```)|`distric [^`\\n]*`|\\d\\+\\w+|-preview\\.\\d \\| \\w+ \\|");

  private static final Pattern COMMIT =
      Pattern.compile(
          "(?<![\\w-])(?=\\d*[a-f])(?=[a-f]*\\d)([0-9a-f]{7,12}|[0-9a-f]{40})(?![\\w-])");
  private static final Pattern LEVEL = Pattern.compile("(?i)engine\\s+levels?\\s+\\d+");

  @Test
  void shouldNameNoCommitInTheManualAndNoEngineLevelInAGuide() throws IOException {
    // given
    Map<String, String> pages = Repository.here().texts(".md");

    // then
    assertEquals(List.of(), find(COMMIT, MANUAL, pages), "write the name of the release");
    assertEquals(List.of(), find(LEVEL, GUIDE, pages), "write the name of the release");
  }

  @Test
  void shouldFindACommitAndAnEngineLevel() {
    // given
    Map<String, String> pages =
        Map.of(
            "docs/operate/a.md", "Skip `c7aca5c92` at engine level 8. 1000000 are defaced.",
            "docs/reference/a.md", "`distric gossip keys use 3fa1c29b`, `2.0.0+0a1b2c3d4`",
            "docs/reference/b.md", "| 2.0.0-preview.1 | 6c95112 | engine level 2 |");

    // then
    assertEquals(List.of("docs/operate/a.md: c7aca5c92"), find(COMMIT, MANUAL, pages));
    assertEquals(List.of("docs/operate/a.md: engine level 8"), find(LEVEL, GUIDE, pages));
  }

  private static List<String> find(Pattern banned, Pattern paths, Map<String, String> pages) {
    return pages.keySet().stream()
        .filter(path -> paths.matcher(path).matches() && !path.equals(BENCHMARKS))
        .flatMap(
            path ->
                banned
                    .matcher(EXAMPLE_OR_PREVIEW.matcher(pages.get(path)).replaceAll(""))
                    .results()
                    .map(found -> path + ": " + found.group()))
        .toList();
  }
}

package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The alert rules and the dashboard fit the metrics and the documentation. */
final class MonitoringTest {

  private static final Repository REPOSITORY = Repository.here();

  @Test
  void shouldUseOnlyMetricsThatExist() throws IOException {
    // given
    String reference = text("docs/lists/metrics.md");

    // when
    Set<String> used =
        find(
            "\\bdistric_\\w+",
            text("deploy/monitoring/alerts.yaml") + text("deploy/monitoring/dashboard.json"));
    used.removeIf(
        name -> reference.contains("`" + name.replaceAll("_(sum|count|max|bucket)$", "") + "`"));

    // then
    assertEquals(Set.of(), used);
  }

  @Test
  void shouldSayWhatToDoAboutEachAlert() throws IOException {
    // when
    Set<String> alerts = find("(?<=alert: )\\w+", text("deploy/monitoring/alerts.yaml"));
    Set<String> described = find("(?<=\\| `)Distric\\w+(?=` \\|)", text("docs/operate/alerts.md"));

    // then
    assertFalse(alerts.isEmpty());
    assertEquals(alerts, described);
  }

  private static String text(String path) throws IOException {
    return Files.readString(REPOSITORY.root().resolve(path));
  }

  private static Set<String> find(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(result -> result.group())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}

package io.distric.verticle.cli;

import static io.distric.verticle.cli.GeneratedPage.escape;
import static io.distric.verticle.cli.GeneratedPage.row;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ProblemCode;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/lists/errors.md} from {@link ProblemCode}. */
final class ErrorReferenceTest {

  private static final String HEAD =
      """
      # Error codes

      Each error of the API or of a command has a code, whose meaning never changes. `distric help CODE` prints
      the same text. [The HTTP API](../connect/http-api.md#errors) shows the form of an error, and says which requests to repeat.
      Mistakes in rule files have codes such as `R204`, which `distric help` also explains. The errors of tasks are in
      [built-in tasks](../reference/tasks.md).

      `ErrorReferenceTest` generates this page.
      """;

  /** Headings by the first digit of the number. */
  private static final Map<String, String> HEADINGS =
      Map.of(
          "DC-1", "Messages",
          "DC-2", "Catalog",
          "DC-3", "Instances and tasks",
          "DC-4", "Streams and webhooks",
          "DC-5", "Requests, nodes and clusters",
          "DC-7", "Command line",
          "DC-9", "Internal errors");

  private final List<ProblemCode> problems =
      Arrays.stream(ProblemCode.values()).sorted(Comparator.comparing(ProblemCode::code)).toList();

  @Test
  void shouldKeepTheReferenceUpToDate() throws IOException {
    // given
    StringBuilder page = new StringBuilder(HEAD);
    String section = "";

    // when
    for (ProblemCode problem : problems) {
      if (!heading(problem).equals(section)) {
        section = heading(problem);
        page.append("\n## ").append(section).append("\n\n");
        page.append("| code | HTTP status | title | meaning |\n|---|---|---|---|\n");
      }
      page.append(
          row(
              "`" + problem.code() + "`",
              String.valueOf(problem.status()),
              escape(problem.title()),
              escape(problem.help())));
    }

    // then
    GeneratedPage.assertUpToDate("errors.md", page.toString());
  }

  @Test
  void shouldUseEachCodeOnce() {
    // when
    List<String> codes = problems.stream().map(ProblemCode::code).toList();

    // then
    assertEquals(codes.stream().distinct().toList(), codes);
  }

  private static String heading(ProblemCode problem) {
    return Objects.requireNonNull(
        HEADINGS.get(problem.code().substring(0, 4)), "no heading for " + problem.code());
  }
}

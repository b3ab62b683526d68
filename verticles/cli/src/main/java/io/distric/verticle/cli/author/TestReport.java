package io.distric.verticle.cli.author;

import io.distric.codec.JsonText;
import io.distric.dsl.ast.Test;
import io.distric.dsl.source.Span;
import io.distric.dsl.testing.Coverage;
import io.distric.dsl.testing.Failure;
import io.distric.dsl.testing.TestOutcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Results of a test run.
 *
 * @param cases the cases, in the order of their files
 * @param coverage their coverage, if requested
 * @param coverageMin required percentage
 * @param outcomes the table of outcomes, if requested
 * @param explored the result of {@code --explore}
 */
record TestReport(
    List<Case> cases,
    Optional<Coverage> coverage,
    int coverageMin,
    Optional<OutcomeReport> outcomes,
    Optional<ExplorationReport> explored) {

  private static final int GAPS_MAX = 20;

  TestReport {
    cases = List.copyOf(cases);
  }

  /**
   * Result of one test.
   *
   * @param file file of the test
   * @param outcome passed or failed
   * @param nanos duration
   */
  record Case(String file, TestOutcome outcome, long nanos) {
    Test test() {
      return outcome.test();
    }

    String place(Span span) {
      return file + ":" + span.line() + ":" + span.column();
    }
  }

  /** Returns true if all tests passed, nothing was found, and the coverage is sufficient. */
  boolean passed() {
    return failed() == 0 && findings().isEmpty() && isCoverageSufficient();
  }

  /** Returns a failed case for each finding, and for each difference from the file of outcomes. */
  List<Case> findings() {
    return Stream.concat(
            outcomes.stream().flatMap(it -> it.cases().stream()),
            explored.stream().flatMap(it -> it.cases().stream()))
        .toList();
  }

  /** Returns a number with its noun. */
  static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  long failed() {
    return cases.stream().filter(one -> !one.outcome().passed()).count();
  }

  private boolean isCoverageSufficient() {
    return coverage
        .map(c -> Math.min(c.rulePercent(), c.conditionPercent()) >= coverageMin)
        .orElse(true);
  }

  String text() {
    StringBuilder text = new StringBuilder();
    for (Case one : cases) {
      boolean passed = one.outcome().passed();
      text.append(passed ? "ok    " : "FAIL  ").append(one.test().name());
      text.append(passed ? "\n" : "  (" + one.place(one.test().span()) + ")\n");
      one.outcome().failures().forEach(failure -> append(text, one, failure));
      for (String warning : one.outcome().warnings()) {
        text.append("      ").append(one.place(one.test().span()));
        text.append(": warning: ").append(warning).append('\n');
      }
    }
    text.append("%s, %d failed".formatted(count(cases.size(), "test"), failed()));
    coverage.ifPresent(found -> append(text, found));

    return text.toString();
  }

  private static void append(StringBuilder text, Case one, Failure failure) {
    text.append("      ").append(one.place(failure.span())).append(": ");
    text.append(failure.sentence()).append('\n');
    failure.details().forEach(line -> text.append("        ").append(line).append('\n'));
  }

  private void append(StringBuilder text, Coverage found) {
    text.append(
        "\ncoverage: %d %% of the rules (%d of %d), %d %% of the conditions' outcomes (%d of %d)"
            .formatted(
                found.rulePercent(),
                found.rulesMatched(),
                found.rules(),
                found.conditionPercent(),
                found.outcomesSeen(),
                found.outcomes()));
    text.append(isCoverageSufficient() ? "" : "; required: " + coverageMin + " %");
    found.gaps().stream()
        .limit(GAPS_MAX)
        .forEach(gap -> text.append("\n  ").append(gap.rule()).append(": ").append(gap.sentence()));
    int more = found.gaps().size() - GAPS_MAX;
    text.append(more > 0 ? "\n  and " + more + " more; -o json shows all" : "");
  }

  String json() {
    JsonText json = new JsonText(1 << 10);
    json.object().name("tests").list();
    for (Case one : cases) {
      json.object().name("name").text(one.test().name()).name("file").text(one.file());
      json.name("line").number(one.test().span().line());
      json.name("status").text(one.outcome().passed() ? "passed" : "failed");
      json.name("failures").list();
      for (Failure failure : one.outcome().failures()) {
        json.object().name("line").number(failure.span().line());
        json.name("column").number(failure.span().column());
        json.name("message").text(failure.sentence());
        json.name("details").texts(failure.details()).endObject();
      }
      json.endList();
      if (!one.outcome().warnings().isEmpty()) {
        json.name("warnings").texts(one.outcome().warnings());
      }
      json.endObject();
    }
    json.endList().name("passed").number(cases.size() - failed());
    json.name("failed").number(failed());
    coverage.ifPresent(found -> append(json, found));
    outcomes.ifPresent(it -> it.addTo(json));
    explored.ifPresent(it -> it.addTo(json));
    return json.endObject().toString();
  }

  private void append(JsonText json, Coverage found) {
    json.name("coverage").object().name("due_percent").number(coverageMin);
    json.name("rules").object().name("total").number(found.rules());
    json.name("matched").number(found.rulesMatched());
    json.name("percent").number(found.rulePercent()).endObject();
    json.name("conditions").object().name("outcomes").number(found.outcomes());
    json.name("seen").number(found.outcomesSeen());
    json.name("percent").number(found.conditionPercent()).endObject();
    json.name("gaps").list();
    for (Coverage.Gap gap : found.gaps()) {
      json.object().name("rule_id").text(gap.rule());
      json.name("message").text(gap.sentence()).endObject();
    }
    json.endList().endObject();
  }
}

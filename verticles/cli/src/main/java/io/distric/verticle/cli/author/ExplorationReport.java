package io.distric.verticle.cli.author;

import io.distric.codec.JsonText;
import io.distric.dsl.ast.Test;
import io.distric.dsl.check.Sources;
import io.distric.dsl.explore.Exploration;
import io.distric.dsl.explore.Exploration.Finding;
import io.distric.dsl.source.Span;
import io.distric.dsl.testing.Failure;
import io.distric.dsl.testing.TestOutcome;
import java.util.List;
import java.util.Optional;

/** Prints the result of {@code distric test --explore}. */
record ExplorationReport(Exploration result, Sources files) {

  /** Returns each finding as a failed test at the line to change. */
  List<TestReport.Case> cases() {
    return result.findings().stream().map(this::asCase).toList();
  }

  private TestReport.Case asCase(Finding finding) {
    Span span = finding.place().span();
    Test test =
        new Test(finding.test().name(), Optional.empty(), List.of(), List.of(), List.of(), span);
    return new TestReport.Case(
        file(finding),
        new TestOutcome(test, List.of(new Failure(span, finding.story(), finding.details()))),
        0);
  }

  private String file(Finding finding) {
    return files.file(finding.place().part(), finding.place().id()).orElse("");
  }

  /** Returns the lines behind those of the tests. */
  String text() {
    StringBuilder text = new StringBuilder();
    for (Finding finding : result.findings()) {
      text.append(
          "\nFOUND %s  (%s)"
              .formatted(finding.test().name(), asCase(finding).place(finding.place().span())));
      text.append("\n      ").append(finding.story());
      finding.details().forEach(line -> text.append("\n      ").append(line));
    }
    result.summary().forEach(line -> text.append('\n').append(line));
    return text.toString().strip();
  }

  void addTo(JsonText json) {
    json.name("exploration").object().name("findings").list();
    for (Finding finding : result.findings()) {
      json.object().name("check").text(finding.check()).name("subjects").texts(finding.subjects());
      json.name("file").text(file(finding)).name("line").number(finding.place().span().line());
      json.name("column").number(finding.place().span().column());
      json.name("origin").text(finding.origin()).name("message").text(finding.story());
      json.name("cure").text(finding.cure()).name("test").text(finding.testText()).endObject();
    }
    json.endList().name("tests").number(result.tests());
    json.name("stories")
        .number(result.singles() + result.pairs())
        .name("pairs")
        .number(result.pairs());
    json.name("accepted").texts(result.accepted()).name("not_reached").texts(result.unreached());
    json.name("without_mock")
        .texts(result.unmocked())
        .name("limits")
        .texts(result.limits())
        .endObject();
  }
}

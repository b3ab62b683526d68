package io.distric.dsl.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TestMessagesTest {

  private static final String RULES =
      """
      table blocked key card live
      window w { key card  over 5s  previous sent: at }
      rule many { when w.count > 5  emit "e" }
      rule stolen { when blocked[card] is present  emit "e" }
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "repeat 20 after 1100ms given { card: 1 }  expect no match  expect w.count == 5",
        "given { card: 1 }  after 5s given { card: 1 }  expect w.count == 2",
        "given { card: 1 }  after 5084ms given { card: 1 }  expect w.count == 1",
        "repeat 6 given { card: 1 }  given { card: 2 }  expect match many  expect w[1].count == 6",
        "repeat 2 after 2s given { card: 1, at: now() }  expect w.sent == now() - 2s",
        "rows blocked [{ card: 1, n: 2 }]  given { card: 1 }  expect match stolen"
            + "  expect blocked[card].n == 2",
        "given { card: 1 }  expect no match stolen"
      })
  void shouldPassInEachRunBecauseWindowsStartEmpty(String body) {
    Model model = model(body);
    TestRunner runner = runner(model);
    assertEquals(List.of(), runner.run(model.tests().getFirst(), Instant.EPOCH).failures());
    assertEquals(List.of(), runner.run(model.tests().getFirst(), Instant.EPOCH).failures());
  }

  @Test
  void shouldShowTheValuesInAFailureAndMeasureCoverageWithThem() {
    // given
    Model model = model("repeat 6 given { card: 1 }  expect no match many");
    TestRunner runner = runner(model);

    // when
    TestOutcome outcome = runner.run(model.tests().getFirst(), Instant.EPOCH);

    // then
    assertEquals(
        List.of("all conditions hold (w.count is 6)", "w.count is 6"),
        outcome.failures().getFirst().details());
    assertEquals(3, runner.coverage().orElseThrow().outcomesSeen());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.distric", "a.yaml", "a.json"})
  void shouldKeepTheClausesAndTheirCommentsInEveryFormat(String file) {
    String text =
        """
        test "t" {
          // stolen
          rows blocked [{ card: "1" }, { card: "2" }]
          repeat 3 given { card: "1" }
          // later
          after 2d given Payment { card: "1" }
          repeat 2 after 1m given { card: "2" }
        }
        """;
    String converted = FileFormat.ofFile(file).orElseThrow().print(read("a.distric", text));
    assertEquals(text, LanguagePrinter.print(read(file, converted)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "repeat 0 given {}|'repeat' needs a whole number from 1 to 10000",
        "after 5 given {}|'after' needs a duration above 0, of at most 3660d",
        "rows blocked [1]|'rows' needs a list of maps"
      })
  void shouldRefuseInvalidClauses(String body, String message) {
    ReadResult read =
        new SourceReader().read(new SourceText("a.distric", "test \"t\" { " + body + " }"));
    assertEquals(List.of(message), read.diagnostics().stream().map(Diagnostic::message).toList());
  }

  @Test
  void shouldReportOnlyTheClauseWithASyntaxError() {
    String text = "test \"t\" {\n  repeat 2 after 1m given { a: 1 }\n  after 1m given { a: }\n}";
    List<Diagnostic> found =
        new SourceReader().read(new SourceText("a.distric", text)).diagnostics();
    assertEquals(List.of(3), found.stream().map(it -> it.span().line()).toList());
  }

  private static Model model(String body) {
    Model model = read("a.distric", RULES + "test \"t\" { " + body + " }");
    assertEquals(List.of(), Checker.check(model, Sources.of("a.distric")));
    return model;
  }

  private static Model read(String file, String text) {
    ReadResult read = new SourceReader().read(new SourceText(file, text));
    assertEquals(List.of(), read.diagnostics(), text);
    return read.model();
  }

  private static TestRunner runner(Model model) {
    WorkflowTrials none = _ -> new WorkflowTrials.Story(List.of(), List.of());
    MatcherCompiler compiler = new MatcherCompiler(DecoderLimits.STANDARD);
    return new TestRunner(model, compiler, Dialects.NONE, none, /* coverage= */ true);
  }
}

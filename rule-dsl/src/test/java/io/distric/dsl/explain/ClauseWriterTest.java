package io.distric.dsl.explain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.window.Facts;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClauseWriterTest {

  private static final byte[] MESSAGE = "{\"a\":5,\"c\":\"DE\",\"l\":[{\"n\":1}]}".getBytes(UTF_8);
  private static final String DECLARATIONS =
      """
      const LIMIT = 3
      macro is_even(n) = n % 2 == 0
      table blocked key c live
      table fees key c rows [{ c: "DE", fee: 2 }]
      decision level { when { a: int }  then { points: int }  hit first  row any => 20 }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "when a > LIMIT | when a{5} > LIMIT{3}",
        "when a > 9 and (b or a in 1..7) | !when a{5} > 9; and (b{missing} or a{5} in 1..7)",
        "when not (a > 9 or c in [\"FR\"]) | when not (a{5} > 9 or c{\"DE\"} in [\"FR\"])",
        "when (b ?? 1) == 1 | when (b ?? 1){1} == 1",
        "when a > 9 or a > 1 and a < 7 | when a{5} > 9 or (a{5} > 1 and a{5} < 7)",
        "when is_even(a) | !when (a % 2){1} == 0",
        "let a = a * 2  when a > 9 | let a = (a * 2){10}; when a{10} > 9",
        "when a > 1  except \"home\" c is present | when a{5} > 1; !except c{\"DE\"} is present",
        "when l[*].n == 1 | when l[*].n{[1]} == 1",
        "when any(l, x => x.n > 0) | when any(l, x => x.n > 0){true}",
        "when blocked[c] is missing | when blocked[c]{missing} is missing",
        "when fees[c].fee < level.points | when fees[c].fee{2} < level.points{20}",
      })
  void shouldPutEachValueBehindItsOperand(String body, String expected) throws MalformedMessage {
    assertEquals(expected, clauses(DECLARATIONS + "rule r { " + body + "  emit \"x\" }"));
  }

  @Test
  void shouldShowTheChangesOfEarlierRulesOnly() throws MalformedMessage {
    assertEquals(
        "when a{7} > 6",
        clauses("rule e { priority 9  set a = 7 } rule r { priority 1  when a > 6  set a = 0 }"));
  }

  @Test
  void shouldShowNoValuesForARuleThatWasNotEvaluated() throws MalformedMessage {
    assertEquals(
        "when a > 6",
        clauses("rule e { priority 9  stop } rule r { priority 1  when a > 6  stop }"));
  }

  @Test
  void shouldMarkWhereALongConditionIsShortened() throws MalformedMessage {
    assertEquals(
        "when " + "a{5} > 1 or ".repeat(19) + "…",
        clauses("rule r { when a > 1" + " or a > 1".repeat(29) + "  stop }"));
    assertEquals(
        "when a{5} > 1; " + "and a{5} > 1; ".repeat(19) + "… and 10 more",
        clauses("rule r { when a > 1" + " and a > 1".repeat(29) + "  stop }"));
  }

  /** Returns the clauses of the rule {@code r}. An exclamation mark means that one prevents it. */
  private static String clauses(String source) throws MalformedMessage {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", source));
    assertEquals(List.of(), read.diagnostics());
    Model model = read.model();
    Explainer explainer =
        new Explainer(
            model, new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1), Dialects.NONE);
    List<Explanation> explained = List.of(explainer.one("r", MESSAGE, 0, null));
    return explainer.details(explained, MESSAGE, 0, null, Facts.NONE).values().stream()
        .flatMap(it -> Objects.requireNonNull(it.clauses()).stream())
        .map(ClauseWriterTest::line)
        .collect(Collectors.joining("; "));
  }

  private static String line(RuleDetails.Clause clause) {
    return clause.parts().stream()
        .map(it -> it.value() == null ? it.text() : it.text() + "{" + it.value() + "}")
        .collect(Collectors.joining("", clause.prevents() ? "!" : "", ""));
  }
}

package io.distric.dsl.compile;

import static io.distric.dsl.compile.DecisionTest.checked;
import static io.distric.dsl.compile.DecisionTest.read;
import static io.distric.dsl.compile.DecisionTest.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ComputedCellsTest {
  private static final MatcherCompiler COMPILER = new MatcherCompiler(DecoderLimits.STANDARD);
  private static final Sources SOURCES = Sources.of("a.distric");
  private static final String RULE = "\nrule r { let limit = 0  reply { p: d.p, l: limit } }";
  private static final String TABLE =
      """
      const K = 2
      decision d {
        when { n: int = order.n, c: string } then { p: decimal } hit first
        row < (limit / K),   (home)     => (-n ** 2)
        row 1.5..<(limit),   not (home) => (sqrt(n))
        row >= (limit),      "DE"       => 7
        row any,             any        => (K)
      }\
      """
          + RULE;

  @ParameterizedTest
  @CsvSource({
    "4, DE, 9, -16",
    "5, DE, 9, 2",
    "4, AT, 9, 2",
    "9, AT, 10, 3",
    "9, DE, 9, 7",
    "1, AT, 9, 2",
    "9, DE, null, 2",
    "9, DE, true,"
  })
  void shouldTakeTheFirstRowWhoseComparisonsHold(int n, String c, String limit, String expected)
      throws MalformedMessage {
    String message =
        "{\"order\":{\"n\":%s},\"c\":\"%s\",\"home\":\"DE\",\"limit\":%s}".formatted(n, c, limit);

    assertEquals(
        expected == null ? "refused /limit" : "{\"p\":" + expected + ",\"l\":0}",
        reply(COMPILER.compile(checked(TABLE), 1), message));
  }

  @Test
  void shouldReadWindowsMacrosTimesAndDecisionsInCells() throws MalformedMessage {
    Model model =
        checked(
            """
            window w { key card  over 1h }
            macro twice(x) = 2 * x
            decision e { when { a: int } then { q: int } hit sum row any => (a) row any => 1 }
            decision d { when { at: timestamp } then { p: int } hit all
              row > (timestamp(since) + 1h) => (twice(w.count))
              row < (since) => 0
              row > (since) => (e.q)
            }\
            """
                + RULE);

    assertEquals(
        "{\"p\":[2,6],\"l\":0}",
        reply(
            COMPILER.compile(model, 1),
            "{\"card\":\"a\",\"a\":5,\"at\":\"2026-01-02\",\"since\":\"2026-01-01\"}"));
  }

  @Test
  void shouldRecompileAfterAChangeOfAConstantInACell() throws MalformedMessage {
    Model before = checked(TABLE);
    Model after = checked(TABLE.replace("K = 2", "K = 3"));

    var next =
        COMPILER.compile(after, 2, RuleChange.between(before, after), COMPILER.compile(before, 1));

    assertEquals("{\"p\":3,\"l\":0}", reply(next, "{}"));
  }

  @ParameterizedTest
  @EnumSource(FileFormat.class)
  void shouldReadWhatItPrints(FileFormat format) {
    Model model = read(TABLE);

    ReadResult again =
        new SourceReader().read(new SourceText("b" + format.ending(), format.print(model)));

    assertEquals(List.of(), again.diagnostics());
    assertEquals(model, again.model());
  }

  @Test
  void shouldReadAFileAndKeepItsTexts() {
    String head = "decision d %s { when { n: int, c: string } then { p: decimal } hit first %s }";
    String csv = "n,c,p\n>= 1 and < ${a + 1},== ${b},${n * 2}\n!= ${a},${b},1";
    String rows = "row 1..<(a + 1), (b) => (n * 2)  row not (a), '${b}' => 1";

    ReadResult file =
        new SourceReader()
            .read(
                new SourceText(
                    "a.distric", head.formatted("from \"d.csv\"", ""), Map.of("d.csv", csv)));

    assertEquals(
        read(head.formatted("", rows)).decisions().getFirst().rows(),
        file.model().decisions().getFirst().rows());
    assertEquals(1, file.diagnostics().size());
    assertTrue(file.diagnostics().getFirst().message().endsWith("not as an expression"));
  }

  @Test
  void shouldExplainTheValuesOfExpressions() throws MalformedMessage {
    Model model =
        checked(
            "decision d { when { n: int } then { p: int } hit first row > (a) => 1 row any => (n /"
                + " 2) }"
                + RULE);

    String reason =
        new Explainer(model, COMPILER.beforeUpgrade().compile(model, 1), Dialects.NONE)
            .one("r", "{\"n\":3,\"a\":4}".getBytes(UTF_8), 0, null)
            .reason();

    assertTrue(
        reason.contains(
            "uses row 2 (n is 3, n / 2 is 1.5, which does not have the type of"
                + " the result p, a is 4)"),
        reason);
  }

  @Test
  void shouldLintOnlyWhatHoldsForAllValuesOfTheExpressions() {
    Model model =
        checked(
            """
            const K = 1
            decision d { when { n?: int } then { p: int } hit first
              row < (K) => 1  row > (a) => 2  row not missing => 3  row (b) => 4 }
            rule r { reply { p: d.p } }\
            """);

    assertEquals(
        List.of(
            "decision table 'd' has no row for messages in which n is missing",
            "decision table 'd' never uses row 4, because earlier rows take all its messages"),
        Linter.lint(model, SOURCES, LintBudget.standard()).stream()
            .map(Diagnostic::message)
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          int    | < (a) => 1  row >= (a) => 2 | []
          int    | < (a) => 1  row >= (b) => 2 | can both match
          int    | <= (a) => 1 row >= (a) => 2 | can both match
          int    | (a > 1) => 1                | does not have the type
          int    | 1 => (lower(a))             | does not have the type
          int    | 1 => (1.5)                  | does not have the type
          int    | 1 => (d.p)                  | read the decision itself
          int    | 1 => (nothing(a))           | nothing
          int    | 1 => < (a)                  | a single value
          int    | [1, (a)] => 1               | a list or a negated range
          int    | > (a) and > (b) => 1        | a lower and an upper bound
          string | < (a) => 1                  | have no order
          ip     | (a) => 1                    | an ip column
          """)
  void shouldCheckCells(String type, String rows, String expected) {
    String found = problems(type, "unique", "row " + rows).toString();

    assertTrue(found.contains(expected), found);
  }

  @Test
  void shouldCompileUpToTheLimitOfExpressions() throws MalformedMessage {
    String text =
        table("int", "sum", rows(Decision.EXPRESSIONS_MAX))
            + "\nrule r { when d.p > 0 and d.p != 1  reply { p: d.p, q: d.p, r: d.p } }";

    assertTrue(reply(COMPILER.compile(checked(text), 1), "{\"n\":1}").startsWith("{\"p\":20100,"));
    assertTrue(
        problems("int", "sum", rows(Decision.EXPRESSIONS_MAX + 1))
            .getFirst()
            .endsWith("but 200 are allowed"));
  }

  private static String rows(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "row any => (n * n * n * n + " + i + ")\n")
        .collect(Collectors.joining());
  }

  private static String table(String type, String hit, String rows) {
    return "decision d { when { n: %s } then { p: int } hit %s\n%s }".formatted(type, hit, rows);
  }

  private static List<String> problems(String type, String hit, String rows) {
    ReadResult result =
        new SourceReader().read(new SourceText("a.distric", table(type, hit, rows)));
    return (result.hasErrors() ? result.diagnostics() : Checker.check(result.model(), SOURCES))
        .stream().map(Diagnostic::message).toList();
  }
}

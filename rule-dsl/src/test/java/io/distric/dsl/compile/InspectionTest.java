package io.distric.dsl.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.Inspection;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InspectionTest {

  private static final Scope SCOPE =
      scope(
          """
          {"n": 5, "t": "9000.00", "nul": null, "yes": true, "when_at": "2026-01-14T00:00:00Z",
           "m": {"a": 1}, "none": [], "xs": [{"q": 2}, {"q": 7}, {}]}
          """);

  /** Conditions and their faults. */
  private static final String CASES =
      """
      m.b > 80                            | m.b is missing
      x.y.z == 1                          | x.y.z is missing
      nul != 1                            | nul is null
      nul is present and nul > 1          | nul is null
      not x                               | x is missing
      x > 1 or yes                        | x is missing
      x > 1 or y is missing               | x is missing
      x > 1 or y > 1                      | x is missing; y is missing
      (x ?? y) > 1                        | y is missing
      m[x].c == 1                         | x is missing
      m[t].c == 1                         | m[t].c is missing
      lower(x) == "a"                     | x is missing
      "a-${x}" == t                       | x is missing
      (x ? 1 : 2) == 2                    | x is missing
      t * 2 > 1                           | t * 2 has no value
      max(none) > 1                       | max(none) has no value
      any(xs, i => i.q > 9)               | i.q is missing
      sum(xs, i => i.price) > 9           | i.price is missing
      any(xs, i => i.q > x)               | x is missing; i.q is missing
      xs[*].q > 9                         | xs[*].q is missing or null in an element
      x[*].q > 9                          | x is missing
      t > 1000                            | t > 1000 compares a text with a number
      t != 9000                           | t != 9000 compares a text with a number
      (t == 1) ?? false                   | t == 1 compares a text with a number
      yes == "true"                       | yes == "true" compares a boolean with a text
      n in ["5", "6"]                     | n in ["5", "6"] compares a number with a text
      t in 1..9                           | t in 1..9 compares a text with a number
      n in m                              | n in m searches a map, which is no list
      n starts_with "5"                   | n starts_with "5" compares a number with a text
      t < @2026-01-01T00:00:00Z           | t < @2026-01-01T00:00:00Z compares a text with a timestamp
      n                                   | n is a number, and not true or false
      any(m, i => i > 1)                  | m is a map, and not a list
      n > 9                               | ''
      xs[-2].q > 1 and xs[n - 4].q > 1    | ''
      (x ?? 0) > 1                        | ''
      (nul ?? 0) > 1                      | ''
      (x > 1) ?? true                     | ''
      (t > 1) ?? true                     | ''
      x is present and x > 1              | ''
      x.y > 1 or x is missing             | ''
      x > 1 and not (x is missing)        | ''
      nul is not null and nul > 1         | ''
      n > 9 and x > 1                     | ''
      (x is present ? x : 0) > 1          | ''
      any(xs, i => i.q > 5)               | ''
      all(xs, i => (i.q ?? 1) > 0)        | ''
      any(none, i => i > x)               | ''
      xs[*].q is present                  | ''
      n in ["a", 6] or n in none          | ''
      when_at < @2026-01-01T00:00:00Z     | ''
      """;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = CASES)
  void shouldFindTheFaultsThatTheExpressionDoesNotHandle(String condition, String faults) {
    // given
    Expr expr = parsed(condition);

    // when
    Inspection.Result result = inspect(expr, SCOPE);

    // then
    assertEquals(
        faults,
        result.faults().stream()
            .map(it -> it.expression() + " " + it.predicate())
            .collect(Collectors.joining("; ")));
    assertEquals(ExpressionCompiler.compile(expr).evaluate(SCOPE), result.value());
  }

  @Test
  void shouldFinishEachListFunctionThatTheCompiledCodeFinishes() {
    // given
    String numbers =
        IntStream.range(0, 50_000).mapToObj(Integer::toString).collect(Collectors.joining(","));
    Scope large = scope("{\"xs\": [" + numbers + "]}");

    // when
    Inspection.Result linear = inspect(parsed("all(xs, i => i in xs and i <= max(xs))"), large);
    Inspection.Result square = inspect(parsed("any(xs, i => any(xs, k => i + k < 0))"), large);

    // then
    assertEquals(new Inspection.Result(Value.Bool.TRUE, List.of()), linear);
    assertEquals("has no value", square.faults().getFirst().predicate());
  }

  @Test
  void shouldAgreeWithTheCompiledCodeAndExplainEachUnknownResult() {
    // given
    Random random = new Random(Seed.get());
    RandomRules rules = new RandomRules(random, false);
    RandomMessages messages = new RandomMessages(random);
    List<Expr> conditions =
        IntStream.range(0, Cases.of(300, 5000))
            .mapToObj(rules::next)
            .flatMap(rule -> rule.when().stream())
            .toList();
    List<CompiledExpression> compiled = ExpressionCompiler.compile(conditions);

    for (int i = 0; i < conditions.size(); i++) {
      for (int k = 0; k < 10; k++) {
        // when
        String message = messages.next();
        Inspection.Result result = inspect(conditions.get(i), scope(message));

        // then
        String text = ExpressionPrinter.print(conditions.get(i));
        assertEquals(compiled.get(i).evaluate(scope(message)), result.value(), text + message);
        assertFalse(
            !(result.value() instanceof Value.Bool) && result.faults().isEmpty(), text + message);
      }
    }
  }

  private static Inspection.Result inspect(Expr expr, Scope scope) {
    return new Inspection(expr, Inspection.Use.CONDITION, ExpressionPrinter::print).evaluate(scope);
  }

  private static Expr parsed(String condition) {
    String rule = "rule r { when " + condition + "\n stop }";
    ReadResult read = new SourceReader().read(new SourceText("test.distric", rule));
    assertEquals(List.of(), read.diagnostics());
    return read.model().rules().getFirst().when().orElseThrow();
  }

  private static Scope scope(String json) {
    Value fields = Json.trusted(json.getBytes(StandardCharsets.UTF_8));
    return name -> Paths.field(fields, name);
  }
}

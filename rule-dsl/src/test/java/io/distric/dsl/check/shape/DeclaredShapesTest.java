package io.distric.dsl.check.shape;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slips that the declarations of schemas, tables, inputs and payloads show. */
final class DeclaredShapesTest {
  private static final String CATALOG =
      """
      schema C match type == "c" {
        type: string, n: int, x: string, day: timestamp, a: duration, b: duration
        buyer: { name: string }
        lines: list<{ sku: string, price: decimal }>
      }
      table fx key code rows [{ code: "EUR", rate: 1 }]
      decision tier {
        when { n: int }
        then { level: enum("low", "high"), points: int }
        hit first
        row any => "low", 1
      }
      workflow typed {
        input { items: list<{ sku: string, count?: int }> }
        key "all" with { on_running: "wait" }
        wait answer: signal("paid") with { payload: { amount: "decimal", "note?": "string" } }
      }
      workflow orders { task t: core.noop if input.p > input.q }
      workflow sums { task t: core.noop if input.items[0].p > input.items[1].p }
      workflow adds { task t: core.echo { v: input.p + 1h } }
      workflow converts { task t: core.noop if duration(input.p) > input.q and input.p > 1h }
      workflow forwards { task t: core.echo { v: input.p, text: "after " + input.p } }
      workflow parent { workflow child: orders { p: input.p, q: input.q } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R320 | when lines[-1].prise > 1              | when lines[-1].price > 1
          R320 | let l = lines[n]  when l.prise > 1    | let l = lines[n]  when l.price > 1
          R320 | let p = buyer  when p.nmae == "a"     | let p = buyer  when p.name == "a"
          R251 | when tier.level == "hihg"             | when tier.level == "high"
          R251 | when tier.points == "1"               | when tier.points == 1
          R250 | when fx["EUR"].rat > 1                | when fx["EUR"].rate > 1
          R250 | let r = fx[x]  when r.rat > 1         | let r = fx[x]  when r.rate > 1
          R251 | when type == "cc"                     | when type == "c"
          R251 | when lower(x) == "Ann"                | when lower(x) == "ann"
          R251 | when upper(x) in ["DE", "fr"]         | when upper(x) in ["DE", "FR"]
          R251 | when lower(x) contains "Ann"          | when trim(x) contains " Ann"
          R251 | when trim(x) == "a "                  | when trim(x) == "a b"
          R251 | when n == 1.5                         | when n == 2.0 or n > 1.5 or n / 2 == 1.5
          R251 | when hour(day) == 1.5                 | when n > 5000000000
          R251 | when length(x) < 0                    | when length(x) <= 0
          R251 | when count(lines, l => l.price > 1) < 0 | when count(lines, l => l.price > 1) < 1
          """)
  void shouldWarnOfConditionsThatNeverHold(String code, String wrong, String right) {
    assertEquals(List.of(code), codes("rule r { on C  %s  emit \"e\" }".formatted(wrong)));
    assertEquals(List.of(), codes("rule r { on C  %s  emit \"e\" }".formatted(right)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R409 | run typed { items: map(lines, l => { id: l.sku }) }    | run typed { items: lines }
          R409 | run typed { items: map(lines, l => { sku: l.price }) } | run typed { items: map(lines, l => { sku: l.sku }) }
          R409 | run typed { items: [{ sku: n }] }                      | run typed { items: [{ sku: x }] }
          R409 | run typed { items: [{ sku: x, cuont: 1 }] }            | run typed { items: [{ sku: x, other: 1 }] }
          R409 | run typed { items: [{ sku: 1 }] }                      | run typed { items: [{ sku: day }] }
          R471 | signal typed.paid { amonut: 1 } with { key: x }        | signal typed.paid { amount: 1 } with { key: x }
          R471 | signal typed.paid { amount: x } with { key: x }        | signal typed.paid { amount: n, more: x } with { key: x }
          R252 | run orders { p: a, q: b }                              | run converts { p: a, q: b }
          R252 | run orders { p: 12h, q: 8h }                           | run orders { p: n, q: 8 }
          R252 | run adds { p: a }                                      | run adds { p: day }  run forwards { p: a }
          R252 | run parent { p: a, q: b }                              | run parent { p: x, q: x }
          """)
  void shouldWarnOfValuesThatTheReceiverCannotUse(String code, String wrong, String right) {
    assertEquals(List.of(code), codes("rule r { on C  %s }".formatted(wrong)));
    assertEquals(List.of(), codes("rule r { on C  %s }".formatted(right)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R252 | orders { p: input.a, q: input.a } | converts { p: input.a, q: input.a }
          R409 | typed { items: input.rows }       | typed { items: map(input.rows, r => { sku: r.id }) }
          """)
  void shouldWarnOfValuesThatAChildCannotUse(String code, String wrong, String right) {
    String text =
        "workflow w { input { a: duration, rows: list<{ id: string }> }  workflow c: %s }";
    assertEquals(List.of(code), codes(text.formatted(wrong)));
    assertEquals(List.of(), codes(text.formatted(right)));
  }

  @Test
  void shouldPassTheParametersOfABatchAsAnItem() {
    String rule = "rule r { on C  run %s with { key: x, batch: { quiet: 1m } } }";
    assertEquals(List.of("R252"), codes(rule.formatted("sums { p: a }")));
    assertEquals(List.of(), codes(rule.formatted("orders { p: a, q: b }")));
    assertEquals(List.of(), codes(rule.formatted("typed { sku: \"a\" }")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"length(day) == 10", "day + \":\" + x == \"a\"", "day + 1h > now()"})
  void shouldAcceptADateThatStaysAText(String condition) {
    assertEquals(List.of(), codes("rule r { on C  when %s  emit \"e\" }".formatted(condition)));
  }

  private static List<String> codes(String item) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", CATALOG + item));
    assertEquals(List.of(), read.diagnostics());
    List<Diagnostic> found = Checker.check(read.model(), Sources.of("a.distric"));
    found.forEach(it -> assertEquals(Severity.WARNING, it.severity(), it::toString));
    return found.stream().map(Diagnostic::code).toList();
  }
}

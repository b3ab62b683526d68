package io.distric.dsl.check.shape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values that must differ or must exist. Each case has a slip, and the text that was meant. */
final class SilentValuesTest {

  private static final String CATALOG =
      """
      const ONE = "one"
      const LAST = -1
      table loans key loan live
      table fx key code rows [{ code: "EUR", rate: 1 }]
      workflow plain { labels { customer: input.customer }  wait w: signal("paid") }
      workflow invoice { key "inv-${input.id}" with { on_running: "wait" }  wait w: signal("paid") }
      workflow dunning { key input.id with { once: 1d }  wait w: signal("paid") while { task mail: mail.send } }
      """;

  private static final String DMN =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" name="d" namespace="d">
        <decision id="d" name="D"><decisionTable>
          <input><inputExpression typeRef="number"><text>n</text></inputExpression></input>
          <output name="verdict" typeRef="string"/><output name="rate" typeRef="number"/>
          <rule><inputEntry><text>-</text></inputEntry>
            <outputEntry><text>"ok"</text></outputEntry><outputEntry><text>1</text></outputEntry>
          </rule>
        </decisionTable></decision>
      </definitions>
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          R378 | run plain with { on_running: "skip", key: %s }                       | "id"          | id
          R378 | run plain with { on_running: "skip", key: %s }                       | "nightly"     | "all"
          R378 | run plain with { on_running: "skip", key: %s }                       | 7             | ONE
          R378 | run plain with { on_running: "skip", key: %s }                       | "hot-{id}"    | "hot-${id}"
          R378 | run plain with { on_running: "skip", key: "${a}-%s" }                | $id           | ${id}
          R378 | run plain with { on_running: "skip", key: "hot-" + %s }              | "id"          | id
          R378 | run plain with { idempotency_key: %s }           | "all"         | id
          R378 | signal plain.paid with { key: %s }               | "id"          | id
          R378 | cancel plain with { labels: { customer: %s } }   | "customer"    | "c-7"
          R864 | cancel plain with { labels: { customer: %s } }   | "customer_id" | customer_id
          R378 | cancel plain with { labels: { customer: %s } }   | "{{who}}"     | who
          R345 | signal invoice.paid with { key: %s }             | id            | "inv-${id}"
          R345 | cancel invoice with { key: "%s${id}" }           | inv_          | inv-
          R344 | signal dunning.paid with { key: id%s }           | , drop: true  | ~~
          R344 | signal dunning.paid with { key: id, drop: true%s } | ~~          | , keep: 1d
          R250 | reply { v: list[%s] }                            | 1.5           | 1
          R250 | reply { v: list[%s] }                            | true          | name
          R250 | let n = -1  reply { v: list[%s] }                | n             | LAST
          R250 | reply { v: %s[1.5] }                             | [1, 2]        | loans
          """)
  void shouldWarnOfASlipInARule(String code, String action, String wrong, String right) {
    assertSlip(code, "rule r { " + action + " }", wrong, right);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          R378 | key %s with { once: 1d }  task a: t.a | "input.id" | input.id
          R864 | input { customer: string }  labels { who: %s }  task a: t.a | "customer" | "cards"
          R864 | labels { who: %s }  task a: t.a { c: input.customer } | "customer" | ONE
          R378 | labels { who: %s }  task a: t.a | "who" | "customer"
          R378 | labels { who: %s }  task a: t.a | "input.customer" | 7
          R378 | labels { who: %s }  task a: t.a | "c-{id}" | "c-7"
          R378 | task a: t.a with { idempotency_key: %s } | "input.id" | input.id
          R408 | defaults { %s }  task a: t.a | idempotency_key: input.id | affinity: input.id
          R379 | foreach f: x in input.xs { task a: t.a with { idempotency_key: %s } } | input.id | x.id
          R379 | foreach f: x in input.xs { foreach g: y in %s { task a: t.a with { idempotency_key: y } } } | input.ys | x.ys
          R379 | repeat r: until a.result.ok with { every: 1d, max: 3 } { task a: t.a with { idempotency_key: %s } } | input.id | r.round
          R379 | task a: t.a with { idempotency_key: input.id } undo { task u: t.u with { idempotency_key: %s } } on failure { compensate } | input.id | "u-${input.id}"
          R379 | task a: t.a with { idempotency_key: input.id }  task b: %s with { idempotency_key: input.id } | t.a | t.b
          R379 | task a: http.post { url: "https://a.example/x" } with { idempotency_key: input.id }  task b: http.post { url: "https://%s.example/y" } with { idempotency_key: input.id } | a | b
          R410 | task a: http.get { url: input.u } with { optional: true }  task b: t.b after a if a.error.code == %s | "http_404" | "http_4xx"
          R410 | task a: http.get { url: input.u } with { optional: true }  task b: t.b after a if a.error.code in [%s] | "not_found" | "timeout"
          R410 | task a: t.a with { optional: true, read_only: true }  task b: t.b after a if %s != a.error.code | "timeuot" | "http_404"
          R410 | task a: t.a  fail f: "refused" after a if a.result.no  on failure { task b: t.b if error.code == %s } | "refusde" | "sold_out"
          R251 | task charge: t.a  on failure { task b: t.b if error.task == %s } | "chrage" | "charge"
          R251 | foreach f: x in input.xs { task a: t.a }  on failure { task b: t.b if error.task == %s } | "a" | "f"
          R320 | task a: http.get { url: input.u }  on failure { task b: t.b { v: error.%s } } | step | status
          R320 | task a: t.a  on failure { task b: t.b { v: error.%s } } | mesage | reason
          R320 | task a: http.get { url: input.u } with { optional: true }  task b: t.b { v: a.error.%s } after a | reason | body.reason
          R320 | foreach f: x in [1] { task a: t.a }  output { v: sum(f.result, e => e.a.%s ?? 0) } | result.cents | cents
          R320 | foreach f: x in [1] { task a: t.a }  output { v: f.result[0].a.%s } | result | cents
          R250 | foreach f: x in [1] { task a: http.get { url: input.u } }  output { v: f.result[0].a.%s } | result.body | body
          R250 | repeat r: until s.result.n > 3 with { every: 1s, max: 9 } { task s: core.echo { n: r.result.s.%s ?? 0 } } | result.n | n
          R449 | wait p: signal("p")  state { due: %s } | now() > input.due | input.due
          R356 | task a: table.put { table: %s, key: "a" } | "laons" | "loans"
          R356 | task a: table.delete { table: %s, key: "a" } | "fx" | input.table
          """)
  void shouldWarnOfASlipInAWorkflow(String code, String steps, String wrong, String right) {
    assertSlip(code, "workflow w { " + steps + " }", wrong, right);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R329 | schedule s "%s" run plain                           | 0 6 31 feb *  | 0 6 29 feb *
          R329 | schedule s "%s" run plain                           | 0 6 31 4,6 *  | 0 6 L 4,6 *
          R329 | schedule s "%s" run plain                           | */90 * * * *  | */60 * * * *
          R329 | schedule s "%s" run plain                           | 0 1,*/36 * * * | 30 1/3 * * *
          R361 | window v { key card  over 10m  time at  late %s }   | 6h            | 10m
          R361 | window v { key card  over %s  time at  late 2d }    | 1d            | day
          """)
  void shouldWarnOfASlipInATime(String code, String item, String wrong, String right) {
    assertSlip(code, item, wrong, right);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          input.to                            | input.items[0].to
          map(input.items, it => it.address)  | map(input.items, it => it.to)
          """)
  void shouldKnowTheInputOfABatch(String wrong, String right) {
    String batch = "rule r { run w { to: to } with { key: to, batch: { quiet: 5m } } }\n";
    String workflow = "workflow w { output { v: %s } }";
    assertEquals(List.of("R320"), codes(batch + workflow.formatted(wrong)));
    assertEquals(List.of(), codes(batch + workflow.formatted(right)));
    assertEquals(List.of(), codes(batch + "rule s { run w }\n" + workflow.formatted(wrong)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          task b: core.echo { n: OLD + %s | p.result.n } after p if p.result.n > 0 | (p.result.n > 0 ? p.result.n : 0) } after p
          task b: t.b { n: OLD + 1 } after p %s | with { optional: true } | ~~
          task b: core.echo { n: OLD - 2 * %s } after p | p.result.fee | (p.result.fee ?? 0)
          task b: core.echo { n: OLD + %s } after p | p.result.fee | (p.result.fee is present ? p.result.fee : 0)
          task b: core.echo { n: OLD + %s } after p | p.result.fee | 1, fee: p.result.fee * 2
          switch s: p.result.n after p { case 1 { task b: core.echo { n: %s + 1 } } else { task c: core.echo { n: 1 } } } | OLD | (r.result.b.n ?? r.result.c.n ?? 0)
          """)
  void shouldWarnOfAValueThatARoundCanLose(String steps, String wrong, String right) {
    String loop =
        """
        workflow w {
          repeat r: until p.result.n == 9 with { max: 9 } {
            wait p: signal("p") with { payload: { n: "int", "fee?": "int" } }
            STEPS
          }
        }
        """;
    String old = "(r.result.b.n ?? 0)";
    assertSlip(
        "R448", loop.replace("STEPS", steps).replace("OLD", old), wrong.replace("OLD", old), right);
  }

  @Test
  void shouldKnowTheOutputsOfADmnDecision() {
    String text =
        """
        workflow w {
          task p: decision.evaluate { decision: "d", inputs: { n: 1 } }
          output { v: p.result.value.%s }
        }
        decision d from "d.dmn" {}
        """;
    assertSlip("R250", text, "verdikt", "verdict");
  }

  @Test
  void shouldTakeAnIntentionFromAYamlComment() {
    String yaml =
        """
        workflows:
          # intended: %s
          - {id: w, key: fixed, once: 1d, tasks: [{id: a, task: t.a}]}
        """;
    assertEquals(1, check(new SourceText("a.yaml", yaml.formatted("R344"))).size());
    assertEquals(0, check(new SourceText("a.yaml", yaml.formatted("R344, R378"))).size());
  }

  @ParameterizedTest
  @CsvSource({"1.5", "true"})
  void shouldSayHowToMarkAPositionAsIntended(String position) {
    String rule = "rule r { when t == 1 reply { v: [1, 2][%s] } }".formatted(position);
    String hint = check(new SourceText("a.distric", CATALOG + rule, Map.of())).getFirst().hint();
    assertTrue(hint.contains("'intended: R250'"), hint);
  }

  private static void assertSlip(String code, String item, String wrong, String right) {
    assertEquals(List.of(code), codes(item.formatted(wrong)));
    assertEquals(List.of(), codes(item.formatted(right)));
    assertEquals(List.of(), codes("// intended: " + code + "\n" + item.formatted(wrong)));
  }

  private static List<String> codes(String item) {
    List<Diagnostic> found =
        check(new SourceText("a.distric", CATALOG + item, Map.of("d.dmn", DMN)));
    found.forEach(it -> assertTrue(!it.hint().isEmpty(), it::toString));
    return found.stream().map(Diagnostic::code).toList();
  }

  private static List<Diagnostic> check(SourceText source) {
    ReadResult read = new SourceReader().read(source);
    assertEquals(List.of(), read.diagnostics());
    List<Diagnostic> found = Checker.check(read.model(), Sources.of(source.name()));
    found.forEach(it -> assertEquals(Severity.WARNING, it.severity(), it::toString));
    return found;
  }
}

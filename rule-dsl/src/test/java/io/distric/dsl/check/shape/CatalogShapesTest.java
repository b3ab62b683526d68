package io.distric.dsl.check.shape;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The corpus has the texts of the warnings. */
class CatalogShapesTest {

  private static final String WORKFLOW =
      """
      workflow w {
        input { at: timestamp, due: timestamp, pause: duration, items: list<{ n: int }>, free: any }
        // intended: R529
        wait answer: signal("yes", "no") with { payload: { ok: "boolean" } }
        task get: http.get { url: "https://example.com" }
        task put: http.put { url: "https://example.com" }
        task own: acme.own
        repeat pages: until page.result.body.last with { every: 1s, max: 3 } {
          task page: http.get { url: "https://example.com/${pages.result.page.body.next}" }
        }
        output { value: %s }
      }
      """;

  private static final String RULE =
      """
      schema Login match type == "login" { type: string, user: string }
      window logins { on Login  key user  over 10m  distinct names: user }
      table fx key code live
      rule r { when %s  emit "seen" }
      """;

  private static final String SHADOW =
      """
      rule large { priority 10  shadow true  when amount > 1000  add risk 60 }
      rule allow { when risk < 50  reply { decision: "allow" } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R256 | own.result.sent_at > own.result.at | input.at > own.result.since
          R252 | own.result.pause > "8h"           | input.pause > "8h"
          R252 | map([input.at], t => t + t)       | input.at + input.pause
          R251 | any([input.at], t => t > 1h)      | input.at > input.due
          R251 | input.free.a - input.free.b > 1h  | input.due - input.at > 1h
          R251 | own.result.a - own.result.b > 1h  | (own.result.a ?? input.at) - own.result.b > 1h
          R250 | map([input.at], t => t * 2)       | -input.pause * 2 + 1h
          R250 | sum([input.at])                   | sum([input.pause])
          R250 | duration("P1M")                   | duration("PT1M")
          R250 | input.items[-1].n.x               | input.items[-1].n
          R250 | map(input.items, i => i.n.x)      | map(input.items, i => i.n)
          R250 | instance.sender                   | instance.id
          R250 | get.sender                        | answer.sender
          R250 | get.round                         | pages.round
          R250 | get.result.name                   | get.result.body.name
          R250 | pages.result.pgae                 | pages.result.page
          R250 | lower(get.result.status)          | text(get.result.status)
          R320 | put.result.staus                  | put.result.etag
          R320 | get.error.mesage                  | get.error.body
          R320 | answer.result.note                | input.free.note
          R251 | answer.signal == "maybe"          | answer.signal == "no"
          R251 | get.status in ["ok", "failed"]    | get.status in ["completed", "failed"]
          R251 | get.status == 200                 | get.result.status == 200
          R251 | answer.result ? 1 : 2             | answer.result.ok ? 1 : 2
          R251 | clock() > "tomorrow"              | clock() > "2026-01-15"
          """)
  void shouldWarnOnlyOfTheWrongSpellingInAWorkflow(String code, String wrong, String right) {
    assertEquals(List.of(code), codes(WORKFLOW.formatted(wrong)));
    assertEquals(List.of(), codes(WORKFLOW.formatted(right)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R250 | msg[key] == 1                         | msg.inner[key] == 1
          R250 | lower(user)[-1] == "a"                | items[-1] == fx[-1].rate
          R251 | hour(at) > 23                         | hour(at) >= 23
          R251 | logins[user].names > 1000             | logins[user].names >= 1000
          R251 | b - a > 5m                            | timestamp(b) - timestamp(a) > 5m
          R256 | sent_at > paid_at                     | number(sent_at) > number(paid_at)
          R256 | at < "2026-01-15T12:00:00Z"           | at < "2026-01-15"
          R360 | type == "pay" and logins.count > 1    | type == "pay" and logins[user].count > 1
          R360 | type in ["pay"] and logins.count > 1  | type in ["pay", "login"] and logins.count > 1
          """)
  void shouldWarnOnlyOfTheWrongSpellingInARule(String code, String wrong, String right) {
    assertEquals(List.of(code), codes(RULE.formatted(wrong)));
    assertEquals(List.of(), codes(RULE.formatted(right)));
  }

  @Test
  void shouldWarnAtTheShadowRuleIfTheReaderIsInTheCatalog() {
    // given
    Sources sources = (_, id) -> Optional.of("large.distric").filter(_ -> id.equals("large"));

    // when
    List<Diagnostic> found = Checker.check(read(SHADOW), sources);

    // then
    assertEquals(
        List.of("R339 large.distric:1"),
        found.stream().map(it -> it.code() + " " + it.file() + ":" + it.span().line()).toList());
  }

  @Test
  void shouldAcceptAScoreThatADisabledRuleKeeps() {
    assertEquals(List.of("R339"), codes(SHADOW));
    assertEquals(List.of(), codes(SHADOW + "rule keep { enabled false  add risk 0 }"));
  }

  @Test
  void shouldCheckResultsThatDoubleInEachStep() {
    // given
    StringBuilder text = new StringBuilder("workflow w {\ntask t0: core.echo { a: 1 }\n");
    for (int i = 1; i <= 100; i++) {
      text.append(
          "task t%1$d: core.echo { a: t%2$d.result, b: [t%2$d.result, t%2$d.result] } after t%2$d\n"
              .formatted(i, i - 1));
    }

    // when
    List<String> codes = codes(text + "output { x: t100.result.a.a.c } }");

    // then
    assertEquals(List.of("R250"), codes);
  }

  private static List<String> codes(String text) {
    List<Diagnostic> found = Checker.check(read(text), Sources.of("a.distric"));
    found.forEach(it -> assertEquals(Severity.WARNING, it.severity(), it::toString));
    return found.stream().map(Diagnostic::code).toList();
  }

  private static Model read(String text) {
    ReadResult result = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), result.diagnostics());
    return result.model();
  }
}

package io.distric.dsl.check.workflow.paths;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.FlowText;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case has a mistake in a workflow with {@code steps}, and its correction. */
final class PathErrorsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R480 | MAYBE %s USE | '' | else { STOP }
          R480 | MAYBE if input.n > %s { USE } | 4 | 5
          R480 | MAYBE if input.n >= %s { USE } | 5 | 10
          R480 | MAYBE if input.n %s 5 { STOP } USE | < | <=
          R480 | MAYBE if a.status != "%s" { USE } | failed | skipped
          R480 | MAYBE %s task u: x.y { v: a.result.v ?? b.result.v } | else if input.n > 1 { task b: x.y } | else { task b: x.y }
          R480 | switch s: input.k { case "a" { task a: x.y } %s } USE | '' | case "b" { STOP }
          R480 | if input.o is %s { task a: x.y } task u: x.y { v: input.o ?? a.result.v } | present | missing
          R480 | GET %s USE | '' | if a.status == "failed" { STOP }
          R480 | GET if a.error is %s { USE } | present | missing
          R480 | GET if a.status == "completed" %s input.n > 1 { USE } | or | and
          R480 | GET if (a.result.status ?? 0) %s 200 { USE } | != | ==
          R480 | TRY if %s { USE } | a.effect_stands | a.status == "completed"
          R480 | WAIT on timeout { AGAIN } task u: x.y { v: w.result.v %s } | '' | ?? v.result.v
          R480 | WAIT on timeout { %s } task u: x.y { v: w.sender } | continue | STOP
          R480 | MAYBE } output { v: %s | a.result | input.n > 5 ? a.result : null
          R480 | task a: x.y task b: x.y } on failure { if error.task == "%s" { USE } | a | b
          R480 | task a: x.y task b: x.y } on failure { %s | USE | if b.status == "completed" { USE }
          R480 | task a: x.y STOP } on failure { if error.code %s "no" { USE } | != | ==
          R480 | parallel { MAYBE task b: x.y } task u: x.y { v: %s.result } | a | b
          R480 | wait w: signal("x") with { ends_with_steps: true } while { task a: x.y } if w.signal is %s { USE } | present | missing
          R480 | repeat l: until %s with { max: 3, every: 1s } { GET } USE | l.round == 2 | a.status == "completed"
          R480 | repeat l: until a.result.done with { max: 3, every: 1s } { task a: x.y { v: l.round > %s ? l.result.a.v : 0 } } | 0 | 1
          R480 | if clock() > now() { task a: x.y } wait p: 1h if %s { USE } | clock() > now() | a.result is present
          R480 | MAYBE task b: x.y } on failure { if %s.status == "completed" { USE } | b | a
          R480 | MAYBE repeat l: until b.result.done with { max: 3, every: 1s } { carry c: null then b.result.next ~ if l.c is null %s { USE } task b: x.y } | '' | and input.n > 5
          R530 | if input.n > 5 { ASK } if %s not r.result.ok { STOP } task t: x.y | '' | input.n > 5 and
          R530 | WAIT on timeout { continue } if %s { task t: x.y } | w.signal != "paid" | w.status == "failed"
          R530 | GET if a.result.status == 200 %s { task t: x.y } | '' | and a.result is present
          R530 | GET if %s a.error.status == 404 { STOP } | '' | a.status == "failed" and
          R530 | if %s input.o > 1 { STOP } | '' | input.o is missing or
          R530 | repeat l: until l.round == 2 with { max: 3, every: 1s } { GET } } on failure { if %s { USE } | a.status == "completed" | a.result is present
          R480 | wait w: signal("x") with { ends_with_steps: true } while { task a: x.y } if w.%s is present { task u: x.y { v: w.result.v } } | result | signal
          R412 | task a: x.y task b: x.y undo { task c: x.y { v: %s.result.id } } | b | a
          R412 | task b: x.y undo { task c: x.y { v: %s } } task a: x.y | a.result.id | b.result.id ?? input.n
          R480 | task a: x.y task b: x.y } on failure { if b.status == "%s" { USE } | cancelled | completed
          R480 | task a: x.y on refusal { %s } USE | continue | STOP
          R480 | task a: x.y on refusal { task u: x.y { v: a.%s.code } STOP } | result | error
          R480 | task a: x.y on refusal { task b: x.y continue } task u: x.y { v: a.result.v %s } | '' | ?? b.result.v
          R480 | task a: x.y on refusal { continue } %s | USE | if a.status == "completed" { USE } else { task b: x.y { v: a.error.code } }
          R405 | %s | USE task a: x.y | task a: x.y USE
          R405 | %s { task a: x.y USE } | parallel | steps
          """)
  void shouldRefuseAReadThatCanLackItsValue(String code, String steps, String wrong, String right) {
    assertMended(code, steps, wrong, right);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R481 | WAIT on timeout { task t: x.y %s } | '' | continue
          R481 | WAIT on timeout { if input.n > 1 { STOP } %s } | '' | else { AGAIN }
          R481 | WAIT on timeout { wait v: signal("%s") task t: x.y } | other | paid
          R481 | WAIT on timeout { %s } | wait v: signal("paid") with { timeout: 1d, optional: true } | AGAIN on timeout { continue }
          R481 | WAIT on timeout { if input.n > 1 { continue } %s } | '' | STOP
          R481 | %s on timeout { STOP } | wait w: signal("x") | WAIT
          R481 | foreach l: x in input.xs { if x > 1 { %s } task t: x.y } | continue | STOP
          R481 | task a: x.y on refusal { task t: x.y %s } | '' | continue
          R481 | task a: x.y on refusal { if input.n > 1 { continue } %s } | '' | STOP
          R481 | task a: x.y on refusal { %s } | '' | continue
          R481 | %s on refusal { continue } | TRY | task a: x.y
          R481 | task a: x.y on refusal { foreach l: x in input.xs { task t: x.y %s } STOP } | continue | ''
          R482 | %s | TRY if a.status == "failed" { task b: x.y } | task a: x.y on refusal { task b: x.y continue }
          R481 | UNDOABLE %s | } on failure { commit | commit
          R482 | TRY if a.status == "failed" %s { task b: x.y } | '' | and not a.effect_stands
          R482 | TRY if a.status == "failed" { %s task b: x.y } | '' | if a.effect_stands { STOP }
          R482 | TRY %s if a.error is present { task b: x.y } | '' | if a.status == "failed" and a.effect_stands { STOP }
          R482 | %s if a.status == "completed" { finish done: {} } task b: x.y | TRY | GET
          R482 | repeat l: until %s with { max: 3, every: 1s } { TRY } | a.status == "completed" | a.effect_stands
          R482 | task a: x.y with { optional: true %s } if a.result is missing { task b: x.y } | '' | , strict_effects: false
          R482 | TRY %s if a.status == "failed" { task b: x.y } | '' | undo {}
          R482 | TRY undo { task u: x.y } if a.status == "failed" { task b: x.y } %s | } defaults { auto_undo: false | ''
          R110 | task a: x.y with { refusals: [%s] } on refusal { continue } | 402 | 404, 415
          R331 | task a: x.y } on failure { %s stop: "no" | escalate | fail
          R483 | repeat l: until l.n > 3 with { max: 9, every: 1s } { carry n: 0 then l.n + 1 ~ UNDOABLE } %s | '' | } defaults { auto_undo: false
          R483 | wait w: signal("x") with { undo_on: ["x"] } while { UNDOABLE } %s | '' | } on failure { compensate
          R406 | if input.n > 1 { STOP } else if input.%s > 0 { task t: x.y } | m | n
          """)
  void shouldRefuseAnUnsafeBlock(String code, String steps, String wrong, String right) {
    assertMended(code, steps, wrong, right);
  }

  @Test
  void shouldDemandATestOfTheEffectInAGraphThatAsksForIt() {
    String text =
        "workflow f { defaults { strict_effects: %s } TRY task b: x.y after a if a.status == %s }";

    Checked.only("R482", Severity.ERROR, text.formatted(true, "\"failed\""));
    assertEquals(List.of(), Checked.diagnostics(text.formatted(false, "\"failed\"")));
    assertEquals(List.of(), Checked.diagnostics(text.formatted(true, "\"completed\"")));
    assertEquals(
        List.of(), Checked.diagnostics(text.formatted(true, "\"failed\" and not a.effect_stands")));
  }

  private static void assertMended(String code, String steps, String wrong, String right) {
    List<Diagnostic> ofYaml = Checked.asYaml(Checked.workflow(steps.formatted(wrong)));
    assertEquals(
        List.of(code),
        ofYaml.stream().map(it -> String.valueOf(it.code())).toList(),
        ofYaml::toString);
    assertTrue(ofYaml.getFirst().span().line() > 2, ofYaml::toString);
    assertEquals(List.of(), Checked.asYaml(Checked.workflow(steps.formatted(right))));
    Checked.only(code, Severity.ERROR, Checked.workflow(steps.formatted(wrong)));
    assertEquals(List.of(), Checked.diagnostics(Checked.workflow(steps.formatted(right))), steps);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R528 | ASK if not r.result.ok { task tell: x.y %s } task t: x.y | '' | STOP
          R528 | ASK if not r.result.ok { task tell: x.y } %s task t: x.y | '' | else { task pay: x.y }
          R528 | wait w: signal("cancel") with { timeout: 1h } on timeout { continue } %s task t: x.y | '' | if w.status == "completed" { STOP }
          R528 | if input.n > 1 { wait w: signal("approved", "rejected") ~ %s ~ task t: x.y } | '' | // intended: R528
          R528 | %s task t: x.y | wait w: signal("x") with { timeout: 1d, optional: true } | WAIT on timeout { continue }
          R527 | ASK %s task t: x.y | '' | if not r.result.ok { STOP }
          R526 | %s { wait r: approval("ok") with { roles: ["a"] } task t: x.y } | parallel | steps
          R529 | %s { if input.n > 1 { STOP } task t: x.y } | parallel | steps
          R531 | %s task t: x.y | STOP | if input.n > 1 { STOP }
          R531 | if input.n > 1 { STOP } %s task t: x.y | else { finish done: {} } | ''
          R531 | %s if a.status == "failed" { STOP } | task a: x.y | GET
          R803 | UNDOABLE %s WAIT on timeout { finish done: {} } | '' | commit
          R803 | UNDOABLE %s WAIT on timeout { finish done: {} } | TRY | task ship: x.y
          R804 | foreach l: x in input.xs { if x > 1 { %s } task t: x.y } | finish done: {} | STOP
          R408 | if input.n > 1 { %s } task t: x.y | '' | STOP
          """)
  void shouldWarnWithAdviceThatFitsTheForm(String code, String steps, String wrong, String right) {
    Checked.only(code, Severity.WARNING, Checked.workflow(steps.formatted(wrong)));
    assertEquals(List.of(), Checked.diagnostics(Checked.workflow(steps.formatted(right))), steps);
  }

  @Test
  void shouldPointAtTheReadAndNameThePathWithoutAResult() {
    Diagnostic found =
        Checked.only(
            "R530",
            Severity.ERROR,
            Checked.workflow("if input.n > 5 { ASK }~if not r.result.ok { STOP }"));

    assertEquals(List.of(2, 8), List.of(found.span().line(), found.span().column()));
    assertEquals(
        "the condition reads r.result.ok, which is missing if 'r' has not run", found.message());
  }

  @Test
  void shouldLeadFromAGuessedOptionToTheBlock() {
    String text = Checked.workflow("wait w: signal(\"x\") with { on_timeout: \"continue\" }");

    String hint =
        new SourceReader().read(new SourceText("a.distric", text)).diagnostics().getFirst().hint();

    assertTrue(hint.contains("write on timeout { … } behind the wait"), hint);
  }

  @Test
  void shouldWarnIfItCannotFollowAllPaths() {
    // The second condition pairs choices that lie far apart, so its diagram grows exponentially.
    String all =
        IntStream.range(0, 60).mapToObj(i -> "message.a" + i).collect(Collectors.joining(" and "));
    String pairs =
        IntStream.range(0, 30)
            .mapToObj(i -> "message.a%d and message.a%d".formatted(i, i + 30))
            .collect(Collectors.joining(" or "));

    Checked.only(
        "R480",
        Severity.WARNING,
        Checked.workflow("if %s { task a: x.y } if %s { task b: x.y }".formatted(all, pairs)));
  }

  @Test
  void shouldFollowThePathsOfManyBranches() {
    String branches =
        IntStream.range(0, 100)
            .mapToObj(
                "task s%1$d: x.y if s%1$d.result.ok and input.n > %1$d { task t%1$d: x.y }~"
                    ::formatted)
            .collect(Collectors.joining());

    Checked.only("R480", Severity.ERROR, Checked.workflow("MAYBE " + branches + " USE"));
  }

  @Test
  void shouldDescribeStepsByTheirWrittenConditions() {
    String steps =
        "if input.n > 5 { ASK if not r.result.ok { STOP } } else { task small: x.y } commit WAIT on"
            + " timeout { AGAIN }";

    FlowText text =
        new FlowText(new Flow(Checked.model(Checked.workflow(steps)).workflows().getFirst()), 12);

    assertEquals(List.of("only if input.n > 5"), text.conditions("r"));
    assertEquals(List.of("only if not (input.n > 5)"), text.conditions("small"));
    assertEquals(
        List.of(
            "only if w times out",
            "only if no does not end the workflow",
            "only if r.result.ok is true, or if r is skipped"),
        text.conditions("v"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          if message.c# { task s#: x.y } | ''
          if message.c# { task s#: x.y } | if message.c# { task t#: x.y { v: s#.result } }
          if message.c# { task s#: x.y undo { task r#: x.z } } | if message.c# { task t#: x.y with { optional: true } }
          task s#: x.y with { optional: true } | if s#.status == "completed" { task t#: x.y { v: s#.result } }
          """)
  void shouldFollowThirtyIndependentConditions(String first, String second) {
    String steps =
        IntStream.range(0, 60)
            .mapToObj(i -> (i < 30 ? first : second).replace("#", String.valueOf(i % 30)))
            .collect(Collectors.joining("~"));

    Checked.only("R480", Severity.ERROR, Checked.workflow("MAYBE " + steps + " USE"));
  }

  @ParameterizedTest
  @CsvSource({"'', true", "carry n: 0 then l.n + 1, false"})
  void shouldNotChooseUndosForAnAccountWithAChild(String carry, boolean undoes) {
    String steps =
        "repeat l: until false with { max: 9, every: 1s } { " + carry + " ~ workflow c: c {} }";

    Workflow graph = GraphForm.of(Checked.model(Checked.workflow(steps)).workflows().getFirst());

    assertEquals(undoes, graph.taskDefaults().isSet(Options.AUTO_UNDO));
  }

  @Test
  void shouldLetARuleAnswerTheApprovalBeforeItsTimeout() {
    String ask = "approval(\"ok\") with { roles: [\"a\"], timeout: 1d }";
    String text =
        Checked.workflow(
                "wait r: %1$s on timeout { wait late: %1$s } task t: x.y } key input.n with { once: 1d"
                    .formatted(ask))
            + " message Ok match type == \"ok\" { n: int } rule ok { on Ok signal f.ok with { key:"
            + " n } }";

    assertTrue(Checked.only("R842", Severity.WARNING, text).message().startsWith("'late'"));
  }
}

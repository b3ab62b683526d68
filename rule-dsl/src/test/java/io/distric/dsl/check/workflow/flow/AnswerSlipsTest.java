package io.distric.dsl.check.workflow.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case has a wait that can get the signal of another one, and its correction. */
final class AnswerSlipsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R841 | foreach f: x in input.xs with { parallel: %s } { wait a: signal("ok") } | 2 | 1
          R841 | foreach f: x in input.xs with { parallel: 2 } { wait a: signal("ok") %s } | '' | with { where: a.result.id == x }
          R841 | foreach f: x in input.xs { wait a: signal("ok") with { timeout: 1h%s } } | , optional: true | ''
          R841 | foreach f: x in input.xs { wait a: signal("ok") with { timeout: 1h, optional: true%s } } | '' | , where: a.result.id == x
          R841 | steps { foreach f: x in input.xs { wait a: signal("ok") with { timeout: 1h } on timeout { %s } } } | continue | fail late: "late"
          R841 | repeat r: until %s with { max: 5 } { task t: x.y wait a: signal("ok") after t with { timeout: 1h, optional: true } } | r.round == 3 | a.status == "completed"
          R842 | key input.id with { once: 1d } foreach f: x in input.xs { wait a: approval("sent") %s } | ROLES | with { separate: true, payload: { "id?": "int" }, where: a.result.id == x }
          """)
  void shouldWarnOfAnAmbiguousSignal(String code, String steps, String wrong, String right) {
    assertEquals(List.of(code), codes(steps.formatted(wrong)));
    assertEquals(List.of(), codes(steps.formatted(right)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R527 | wait a: approval("ja", "nein") ROLES %s | '' | output { s: a.signal }
          R527 | wait a: approval("ja", "nein") ROLES task t: x.y after a %s output { s: a.signal } | '' | if a.signal == "ja"
          R527 | wait a: approval("x") WITH { frei: "boolean" } } task t: x.y after a %s | '' | if a.result.frei
          R527 | wait a: approval("x") WITH { way: 'enum("go", "stop")' } } task t: x.y %s after a | '' | { way: a.result.way }
          R527 | wait a: approval("x") WITH { %s } } task t: x.y after a | veto: "boolean" | "note?": "string"
          R527 | workflow c: either task t: x.y after c %s | '' | if c.result.s == "ja"
          R522 | wait a: approval("x") %s task t: x.y { n: a.result.note } after a | ROLES | WITH { note: "string" } }
          R522 | wait a: signal("x") %s task t: x.y { n: a.result.note } after a | WITH { id: "int" } } | ''
          """)
  void shouldDemandThatAStepReadsTheDeclaredAnswer(
      String code, String steps, String wrong, String right) {
    assertEquals(List.of(code), codes(steps.formatted(wrong)));
    assertEquals(List.of(), codes(steps.formatted(right)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R528 | genehmigt: "boolean" | if not a.result.genehmigt { MAIL } PAY
          ''   | genehmigt: "boolean" | if not a.result.genehmigt { MAIL STOP } PAY
          ''   | genehmigt: "boolean" | if a.result.genehmigt { PAY } MAIL
          ''   | genehmigt: "boolean" | if a.result.genehmigt { PAY } else { MAIL } task log: x.y
          ''   | genehmigt: "boolean" | if not a.result.genehmigt { MAIL } task log: x.y { v: a.result.genehmigt }
          R527 | decision: "string" | PAY
          R527 | decision: "string" | if a.result.decision is present { PAY }
          ''   | decision: "string" | if a.result.decision == "ja" { PAY }
          ''   | iban: "string", note: "string" | task pay: x.y { to: a.result.iban }
          ''   | note: "string" | ''
          R527 | ok: "boolean" | if a.result.ok is present { PAY }
          R528 | ok: "boolean" | task log: x.y { v: a.result.ok } if a.result.ok is present { PAY }
          ''   | ok: "boolean" | if a.result.ok is present and a.result.ok { PAY }
          ''   | ok: "boolean", "urgent?": "boolean" | if a.result.ok { PAY }
          R527 | ok: "boolean", "urgent?": "boolean" | if a.result.urgent ?? false { PAY }
          R527 | ok: "boolean", urgent: "boolean" | task pay: x.y { fast: a.result.urgent }
          ''   | ok: "boolean", urgent: "boolean" | if not a.result.ok { STOP } if not a.result.urgent { MAIL } PAY
          ''   | ok: "boolean", reason: "string" | if a.result.ok { PAY }
          R527 | rejected: "boolean" | PAY
          ''   | rejected: "boolean" | if a.result.rejected { STOP } PAY
          ''   | rejected: "boolean" | if not a.result.rejected { PAY } task log: x.y { v: a.result.rejected }
          """)
  void shouldJudgeFieldsWhateverTheirNames(String code, String payload, String steps) {
    String wait = "wait a: approval(\"x\") WITH { %s } }".formatted(payload);

    assertEquals(code, String.join(" ", codes("steps { %s %s }".formatted(wait, steps))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R528 | "genehmigt", "abgelehnt" | if a.signal == "abgelehnt" { MAIL } PAY
          R528 | "ja", "nein", "nie" | if a.signal != "ja" { MAIL } PAY
          ''   | "ja", "gern", "nein" | if a.signal == "nein" { STOP } PAY
          ''   | "ja", "nein" | if a.signal == "ja" { PAY } MAIL
          ''   | "nein", "ja" | if a.signal == "nein" { STOP } PAY
          R527 | "rejected", "approved" | PAY
          R527 | "ja", "nein" | if a.signal is present { PAY }
          """)
  void shouldJudgeSignalsWhateverTheirNames(String code, String signals, String steps) {
    String text = "steps { wait a: approval(%s) ROLES %s }".formatted(signals, steps);

    assertEquals(code, String.join(" ", codes(text)));
  }

  @Test
  void shouldTakeNoIdForAnAnswer() {
    assertEquals(
        List.of(),
        codes(
            "steps { wait a: approval(\"x\") WITH { id: \"string\" }, where: a.result.id =="
                + " input.id } PAY }"));
  }

  @Test
  void shouldRefuseAnApprovalThatNoInboxWouldShow() {
    assertEquals(List.of(DiagnosticCode.BAD_ROLE.code()), codes("wait a: approval(\"ok\")"));
  }

  private static List<String> codes(String steps) {
    String rule =
        steps.contains("\"sent\"") ? "rule r { when id > 0 signal w.sent with { key: id } }" : "";
    String text =
        """
        workflow w { %s }
        workflow either { wait b: approval("ja", "nein") ROLES output { s: b.signal } }
        %s
        """
            .formatted(steps, rule)
            .replace("MAIL", "task mail: x.y")
            .replace("PAY", "task pay: x.y")
            .replace("STOP", "fail no: \"no\"")
            .replace("WITH", "with { roles: [\"finance\"], payload:")
            .replace("ROLES", "with { roles: [\"finance\"] }");
    Model model = FlowWarningsTest.read("a.distric", text);
    Sources sources = Sources.of("a.distric");
    return Stream.concat(
            Checker.check(model, sources).stream(),
            Linter.changes(model, model.rules(), sources).stream())
        .map(Diagnostic::code)
        .toList();
  }
}

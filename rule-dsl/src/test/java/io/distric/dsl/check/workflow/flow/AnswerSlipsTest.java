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
          R527 | wait a: approval("x") WITH { %s } } task t: x.y after a | veto: "boolean" | note: "string"
          R527 | workflow c: either task t: x.y after c %s | '' | if c.result.s == "ja"
          R522 | wait a: approval("x") %s task t: x.y { n: a.result.note } after a | ROLES | WITH { note: "string" } }
          R522 | wait a: signal("x") %s task t: x.y { n: a.result.note } after a | WITH { id: "int" } } | ''
          """)
  void shouldDemandThatAStepReadsTheDeclaredAnswer(
      String code, String steps, String wrong, String right) {
    assertEquals(List.of(code), codes(steps.formatted(wrong)));
    assertEquals(List.of(), codes(steps.formatted(right)));
  }

  @Test
  void shouldRefuseAnApprovalThatNoInboxWouldShow() {
    assertEquals(List.of(DiagnosticCode.BAD_ROLE.code()), codes("wait a: approval(\"ok\")"));
  }

  private static List<String> codes(String steps) {
    String rule =
        steps.contains("sent") ? "rule r { when id > 0 signal w.sent with { key: id } }" : "";
    String text =
        """
        workflow w { %s }
        workflow either { wait b: approval("ja", "nein") ROLES output { s: b.signal } }
        %s
        """
            .formatted(steps, rule)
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

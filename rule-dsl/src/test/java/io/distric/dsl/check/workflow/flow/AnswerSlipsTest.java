package io.distric.dsl.check.workflow.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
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
          R840 | repeat r: until r.round > 3 with { max: 9 } { wait a: %s("ok") ROLES } | signal | approval
          R840 | foreach f: x in input.xs { wait a: signal("ok") with { %s } } | separate: true | separate: true, where: a.result.id == x
          R840 | wait a: approval("ok") ROLES wait b: signal("%s") after a ROLES | ok | other
          R840 | wait a: signal("ok") ROLES wait b: signal("%s") | ok | other
          R840 | %s | foreach f: x in input.xs { workflow c: ask } | workflow c: ask
          R840 | switch s: input.a { case 1 { workflow c: ask %s wait b: signal("ok") } } | '' | } else {
          R841 | foreach f: x in input.xs with { parallel: %s } { wait a: signal("ok") } | 2 | 1
          R841 | foreach f: x in input.xs with { parallel: 2 } { wait a: signal("ok") %s } | '' | with { where: a.result.id == x }
          R842 | foreach f: x in input.xs { wait a: approval("sent") %s } | ROLES | with { separate: true, where: a.result.id == x }
          """)
  void shouldWarnOfAnAmbiguousSignal(String code, String steps, String wrong, String right) {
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
        "workflow w { %s } workflow ask { wait a: signal(\"ok\") ROLES } %s"
            .formatted(steps, rule)
            .replace("ROLES", "with { roles: [\"finance\"] }");
    return Checker.check(FlowWarningsTest.read("a.distric", text), Sources.of("a.distric")).stream()
        .map(Diagnostic::code)
        .toList();
  }
}

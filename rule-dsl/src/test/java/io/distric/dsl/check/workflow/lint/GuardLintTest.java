package io.distric.dsl.check.workflow.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.check.Sources;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GuardLintTest {

  private static final String HOOK =
      """
      endpoint stripe { verify stripe(secret("hook")) }
      macro signed = from_endpoint("stripe")
      rule failed { when signed() and type == "failed"  run dunning { id: id } }
      rule paid { when signed() and type == "paid"  signal dunning.paid with { key: id } }
      workflow dunning { key input.id  %s  wait paid: signal("paid") %s }
      """;

  @Test
  void shouldDemandTheRolesForASignalBehindAnEndpoint() {
    assertEquals(
        List.of(
            "any client can signal workflow 'dunning' directly, and so bypass from_endpoint() for"
                + " rule 'paid'"),
        warnings(HOOK.formatted("", "")));
  }

  @Test
  void shouldFindAnEndpointThatAnswersItsOwnStart() {
    String roles = "with { roles: [\"billing\"] %s }";

    assertEquals(
        List.of(
            "endpoint 'stripe' starts workflow 'dunning', so the approval 'paid' refuses its"
                + " answer"),
        warnings(HOOK.formatted("", roles.formatted("")), "R521"));
    assertEquals(
        List.of(), warnings(HOOK.formatted("", roles.formatted(", separate: false")), "R521"));
    assertEquals(List.of(), warnings(HOOK.formatted("", ""), "R521"));
  }

  @Test
  void shouldAcceptAllowOrTheRolesOfTheWait() {
    assertEquals(
        List.of(), warnings(HOOK.formatted("allow { start: [], signal: [\"billing\"] }", "")));
    assertEquals(
        List.of(),
        warnings(HOOK.formatted("allow { start: [] }", "with { roles: [\"billing\"] }")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          , keep: 1h | wait ok: signal("approved") with { roles: ["finance"] } | 1
          , keep: 1h | workflow asked: check                                   | 1
          , keep: 1h | wait ok: signal("approved")                             | 0
          , keep: 1h | wait ok: signal("other") with { separate: true }        | 0
          ''         | workflow asked: check                                   | 0
          """)
  void shouldWarnOfKeptAnswers(String keep, String step, int count) {
    // given
    String text =
        """
        rule yes { when type == "yes"  signal order.approved with { key: id %s } }
        workflow order { key input.id  %s }
        workflow check { wait ok: signal("approved") with { separate: true } }
        """
            .formatted(keep, step);

    // when
    List<String> found = warnings(text, "R516");

    // then
    String expected =
        "rule 'yes' keeps the signal 'approved', but the approval 'ok' takes no early answer";
    assertEquals(Collections.nCopies(count, expected), found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          workflow asked: check with { optional: true }  task pay: x.y after asked                    | 1
          workflow asked: outer with { optional: true }  task pay: x.y { r: asked.result }            | 1
          foreach asked: i in [1] with { optional: true } { workflow c: check }  task pay: x.y after asked | 1
          workflow asked: check with { optional: true }  task pay: x.y if asked.status == "completed" | 0
          workflow asked: check with { optional: true }  fail no: "no" if asked.status != "completed"  task pay: x.y after no | 0
          workflow asked: check with { optional: true }  task pay: x.y                                | 0
          workflow asked: check  task pay: x.y after asked                                            | 0
          workflow asked: plain with { optional: true }  task pay: x.y after asked                    | 0
          """)
  void shouldWarnOfAnOptionalStepWhoseFailureSkipsAnApproval(String steps, int count) {
    // given
    String text =
        """
        workflow order { %s }
        workflow outer { workflow inner: check }
        workflow check { task t: x.y  wait ok: signal("approved") after t with { separate: true } }
        workflow plain { task t: x.y }
        """
            .formatted(steps);

    // when
    List<String> found = warnings(text, "R517");

    // then
    String expected =
        "if the optional step 'asked' fails, step 'pay' runs without the approval 'ok'";
    assertEquals(Collections.nCopies(count, expected), found);
  }

  private static List<String> warnings(String text) {
    return warnings(text, "R520");
  }

  private static List<String> warnings(String text, String code) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return Linter.lint(read.model(), Sources.of("a.distric"), LintBudget.standard()).stream()
        .filter(found -> found.code().equals(code))
        .map(Diagnostic::message)
        .toList();
  }
}

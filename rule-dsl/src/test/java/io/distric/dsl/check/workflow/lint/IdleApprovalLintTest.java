package io.distric.dsl.check.workflow.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.check.Sources;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IdleApprovalLintTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ASK REFUSE PAY                                                          | R526
          ASK PAY                                                                 | R526
          ASK REFUSE workflow pay: other                                          | R526
          foreach each: n in [1] { ASK REFUSE PAY }                               | R526
          ASK PAY after a                                                         | R527
          ASK task pay: x.y { by: a.sender }                                      | R527
          ASK } workflow parent { workflow asked: w                               | R527
          ASK REFUSE PAY after no                                                 | ''
          ASK REFUSE PAY after no task beside: x.y                                | ''
          ASK PAY after a if a.result.ok                                          | ''
          ASK task pay: x.y { answer: a.result }                                  | ''
          ASK while { PAY } REFUSE                                                | ''
          ASK REFUSE PAY undo { task back: x.z } on failure { compensate }        | ''
          ASK REFUSE on failure { PAY }                                           | ''
          ASK REFUSE PAY } workflow parent { workflow asked: w                    | ''
          PAY wait a: signal("s") after pay with { separate: true }               | ''
          switch way: input.n { case 1 { ASK REFUSE } else { PAY } }              | ''
          foreach each: n in [1] { ASK } task pay: x.y { answers: each.result }   | ''
          wait a: signal("s") with { payload: { ok: "boolean" } } PAY             | ''
          """)
  void shouldWarnOnlyOfApprovalsThatGuardNothing(String steps, String codes) {
    // given
    String text =
        ("workflow w { " + steps + " }")
            .replace(
                "ASK",
                "wait a: signal(\"s\") with { roles: [\"boss\"], payload: { ok: \"boolean\" } }")
            .replace("REFUSE", "fail no: \"no\" after a if a.result.ok == false")
            .replace("PAY", "task pay: x.y");
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());

    // when
    List<Diagnostic> found =
        Linter.lint(read.model(), Sources.of("a.distric"), LintBudget.standard());

    // then
    assertEquals(
        codes,
        found.stream()
            .map(Diagnostic::code)
            .filter(List.of("R526", "R527")::contains)
            .collect(Collectors.joining(" ")));
  }
}

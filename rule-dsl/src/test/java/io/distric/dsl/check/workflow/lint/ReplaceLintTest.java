package io.distric.dsl.check.workflow.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.check.Sources;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplaceLintTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          task pay: x.y  task mail: x.y                          | pay mail
          CHARGE                                                 | ''
          CHARGE task ship: x.y  task mail: x.y                  | ''
          task log: x.y  CHARGE task ship: x.y                   | log
          CHARGE task mail: x.y with { optional: true }          | mail
          CHARGE commit  task mail: x.y with { optional: true }  | ''
          if input.paid { CHARGE } task ship: x.y                | ship
          if input.paid { CHARGE task ship: x.y }                | ''
          foreach each: n in [1] { task pay: x.y }               | pay
          workflow sub: part                                     | inner
          task look: x.y with { read_only: true }                | ''
          task pay: x.y with { idempotency_key: input.id }       | ''
          """)
  void shouldNameTheTasksThatASuccessorRepeats(String steps, String tasks) {
    String text =
        """
        workflow w {
          key input.id with { on_running: "replace" }
          steps { %s  wait end: 1d }
          on failure { task alert: x.y }
        }
        workflow part { task inner: x.y }
        """
            .formatted(steps.replace("CHARGE", "task charge: x.y undo { task refund: x.y }"));

    assertEquals(tasks, named(text));
  }

  @Test
  void shouldLookAtTheOptionOfARule() {
    String text =
        """
        rule r { when id is present  run w with { key: id, on_running: "replace" } }
        workflow w { task pay: x.y }
        """;

    assertEquals("pay", named(text));
    assertEquals("", named(text.replace("replace", "wait")));
  }

  private static String named(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return Linter.lint(read.model(), Sources.of("a.distric"), LintBudget.standard()).stream()
        .filter(it -> it.code().equals("R884"))
        .map(it -> it.message().replaceAll(".*: |[',]", ""))
        .collect(Collectors.joining(";"));
  }
}

package io.distric.dsl.check.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InputCheckerTest {

  private static final String CATALOG =
      """
      schema Bill match type == "bill" { type: string, total: int, due?: int }
      workflow remind {
        input { cents: int, fee: int = 5, lines?: list<{ sku: string, note?: string }>, at?: timestamp }
        task mail: core.noop
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule r { on Bill  run remind { cents: due } }                   | R258 if due is missing, workflow 'remind' lacks its required input 'cents'
          rule r { on Bill  let c = due * 2  run remind { cents: c } }    | R258 if due is missing, workflow 'remind' lacks its required input 'cents'
          workflow w { input { c?: int }  workflow x: remind { cents: input.c } } | R258 if input.c is missing, workflow 'remind' lacks its required input 'cents'
          rule r { run remind { cents: 1.5 } }                            | R409 input 'cents' of workflow 'remind' must be a whole number, not the number 1.5
          rule r { run remind { cents: null } }                           | R409 input 'cents' of workflow 'remind' must be a whole number, not null
          schedule s "0 2 * * *" run remind { cents: 1, lines: [{}] }     | R409 input 'lines[0].sku' of workflow 'remind' is missing
          schedule s "0 2 * * *" run remind { cents: 1, at: planed_at }   | R463 schedule 's' reads 'planed_at', which never has a value
          workflow w { workflow x: remind { cents: 1, lines: [{ sku: 7 }] } } | R409 input 'lines[0].sku' of workflow 'remind' must be a text, not the number 7
          """)
  void shouldWarnOfAnInputThatCanBeInvalid(String caller, String warning) {
    assertEquals(List.of(warning), findings(CATALOG + caller));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule r { on Bill  run remind { cents: total, fee: due } }",
        "rule r { on Bill  when due > 0  run remind { cents: due } }",
        "rule r { on Bill  run remind { cents: due ?? 0 } }",
        "rule r { run remind { cents: due, fee: null, lines: [{ sku: a, note: null }] } }",
        "workflow w { input { c?: int }  workflow x: remind { cents: input.c } if input.c > 0 }",
        "workflow w { input { c: int = 1 }  workflow x: remind { cents: input.c } }"
      })
  void shouldAcceptAnInputThatFits(String caller) {
    assertEquals(List.of(), findings(CATALOG + caller));
  }

  @Test
  void shouldRefuseStrictInputOutsideOfDefaultsAndWithOtherValues() {
    // when
    List<Integer> errors =
        Stream.of(
                "workflow w { task t: core.noop with { strict_input: true } }",
                "rule r { run w with { strict_input: true } }",
                "workflow w { defaults { strict_input: 1 }  task t: core.noop }")
            .map(text -> read(text).diagnostics().size())
            .toList();

    // then
    assertEquals(List.of(1, 1, 1), errors);
  }

  private static List<String> findings(String text) {
    ReadResult result = read(text);
    assertEquals(List.of(), result.diagnostics());
    return Checker.check(result.model(), Sources.of("a.distric")).stream()
        .map(it -> it.code() + " " + it.message())
        .toList();
  }

  private static ReadResult read(String text) {
    return new SourceReader().read(new SourceText("a.distric", text));
  }
}

package io.distric.dsl.check.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The clause {@code state}, {@code allow.read}, and the expected state of a test. */
final class StateClauseTest {

  private static final String SOURCE =
      """
      rule state { when state == "new"  run state { state: state } }

      workflow state {
        input { state: string }
        // Who may look.
        allow { read: ["support"] }
        task state: core.echo { state: input.state }
        // What it shows.
        state { state: state.result.state ?? input.state }
      }

      test "state" {
        given { state: "new" }
        expect workflow state completed with { state: { state: "new" } }
      }
      """;

  @Test
  void shouldKeepStateValidAsAName() {
    // when
    Model model = read("a.distric", SOURCE);

    // then
    assertEquals(List.of(), messages(SOURCE));
    assertEquals(Optional.of(List.of("support")), model.workflows().getFirst().readers());
    assertEquals(Options.NONE, model.workflows().getFirst().taskDefaults());
  }

  @ParameterizedTest
  @EnumSource(FileFormat.class)
  void shouldSurviveEachFormat(FileFormat format) {
    // given
    Model model = read("a.distric", SOURCE);

    // when
    String printed = format.print(model);

    // then
    Model again = read("a." + format.ending(), printed);
    assertEquals(FileFormat.JSON.print(model), FileFormat.JSON.print(again));
    assertEquals(1, again.workflows().getFirst().state().size());
    assertTrue(printed.contains("What it shows"), printed);
    assertTrue(printed.contains("Who may look"), printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          workflow w { task t: core.noop  state { a: book.result } }                       | unknown name 'book'
          workflow w { foreach f: n in [1] { task t: core.noop }  state { a: t.result } }  | inside the foreach
          workflow w { task t: core.echo { a: 1 }  state { a: t.result.b } }               | 'b'
          workflow w { task t: core.noop  state { a: secret("key") } }                     | secret
          workflow w { task t: core.noop  state { a: 1 }  state { b: 1 } }                 | already has 'state'
          workflow w { allow { read: ["support"] }  task t: core.noop }                    | has no state
          workflow w { allow { read: ["a b"] }  task t: core.noop  state { a: 1 } }        | allow.read
          workflow w { task t: core.noop  state { a: 1 } } test "t" { given {} expect workflow w open with { state: { b: 1 } } } | has no state 'b'
          workflow w { task t: core.noop  state { a: 1 } } test "t" { given {} expect workflow w open with { state: { a: nope(1) } } } | 'nope'
          """)
  void shouldReportMistakes(String source, String expected) {
    // when
    List<String> messages = messages(source);

    // then
    assertTrue(messages.stream().anyMatch(it -> it.contains(expected)), messages.toString());
  }

  private static Model read(String name, String text) {
    ReadResult read = new SourceReader().read(new SourceText(name, text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }

  private static List<String> messages(String text) {
    SourceText source = new SourceText("a.distric", text);
    ReadResult read = new SourceReader().read(source);
    return (read.diagnostics().isEmpty()
            ? Checker.check(read.model(), Sources.of("a.distric"))
            : read.diagnostics())
        .stream().map(it -> it.message()).toList();
  }
}

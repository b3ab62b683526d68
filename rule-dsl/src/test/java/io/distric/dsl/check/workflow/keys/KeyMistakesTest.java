package io.distric.dsl.check.workflow.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyMistakesTest {

  private static final String OTHERS =
      """
      table cards key card live
      workflow bill { key "inv-${input.id}" with { on_running: "skip" }  wait w: signal("paid") }
      workflow plain { wait w: signal("paid") }
      rule begin { when kind == "begin"  run plain }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          R341 | rule r { signal bill.payed with { key: "inv-${id}" } }
          R342 | rule r { signal plain.paid with { key: id } }
          R376 | rule r { cancel bill with { labels: { customer: id } } }
          R870 | workflow w { task a: table.get { table: "cards", key: input.c } task b: table.put { table: "cards", key: input.c, row: a.result.row } after a }
          """)
  void shouldBeAMistakeUntilItIsIntended(String code, String text) {
    assertEquals(List.of(code), mistakes(text).stream().map(Diagnostic::code).toList());
    assertEquals(List.of(), mistakes("// intended: " + code + "\n" + text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule r { cancel bill with { key: %s } }                      | id          | "inv-${id}"
          rule r { cancel bill with { key: %s } }                      | "inv_${id}" | "inv-${id}"
          rule r { run bill { id: id } with { key: %s } }              | "id"        | id
          rule r { run bill { id: id } with { key: %s } }              | "a-{id}-$n" | "a-${id}-${n}"
          workflow w { wait p: 1d  task t: x.y { at: %s } after p }    | now()       | clock()
          workflow w { wait p: 1d  task t: x.y { at: %s } after p }    | today()     | timestamp(date(clock()))
          """)
  void shouldSayWhatToWriteInstead(String text, String wrong, String right) {
    String hint = mistakes(text.formatted(wrong)).getFirst().hint();

    assertEquals(right, FixHint.INSTEAD.argumentIn(hint).orElse(hint));
    assertEquals(List.of(), mistakes(text.formatted(right)));
  }

  private static List<Diagnostic> mistakes(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", OTHERS + text));
    Model model = read.model();
    Sources sources = Sources.of("a.distric");
    return Stream.of(
            read.diagnostics(),
            Checker.check(model, sources),
            Linter.changes(model, model.rules(), sources))
        .flatMap(List::stream)
        .map(Mistakes::asError)
        .filter(it -> it.severity() == Severity.ERROR)
        .toList();
  }
}

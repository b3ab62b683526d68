package io.distric.verticle.cli.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.DiagnosticText;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BundleTest {

  @Test
  void shouldTranslateLinesOfDiagnosticsToTheirFiles() throws CliException {
    // given
    Bundle bundle =
        Bundle.of(
            List.of(
                new SourceText("a.yaml", "rules: []\n"),
                new SourceText("b.distric", "const A = 1\n\n  rule x { stop }\n")));
    List<String> lines = bundle.text().lines().toList();
    int line = 1;
    while (!lines.get(line - 1).contains("\"id\":\"x\"")) {
      line++;
    }

    // when
    JsonObject placed =
        bundle.withOriginalPosition(new JsonObject().put("line", line).put("column", 1));

    // then
    assertEquals("b.distric", placed.getString("file"));
    assertEquals(3, placed.getInteger("line"));
    assertEquals(3, placed.getInteger("column"));
  }

  @Test
  void shouldPlaceWarningsAtTheExpressionsOfAWorkflow() throws CliException {
    // given
    SourceText source =
        new SourceText(
            "a.distric",
            """
            workflow w {
              input { c: { a: int }, all: list<int> }
              task one: core.echo { v: 1 + input.c.b, text: "say \\"${input.c.d}\\"" }
              foreach each: it in input.all {
                task two: core.echo { v: [it, input.c.b] }
                task three: core.noop if "é" == "é" and input.c.e > 1
              }
              output { v: input.c.b }
            }
            """);
    Bundle bundle = Bundle.of(List.of(source));

    // when
    List<String> placed =
        Checker.check(read(bundle).model(), (_, _) -> Optional.of("body.yaml")).stream()
            .filter(found -> found.code().equals("R320"))
            .map(found -> bundle.withOriginalPosition(DiagnosticText.json(found)))
            .map(found -> found.getValue("line") + ":" + found.getValue("column"))
            .toList();

    // then: if JSON escapes a part of an expression, the place is that of the whole expression
    assertEquals(List.of("3:32", "3:49", "5:35", "6:30", "8:15"), placed);
  }

  @Test
  void shouldPlaceFindingsInsideRulesAndDecisions() throws CliException {
    // given
    SourceText source =
        new SourceText(
            "a.distric",
            """
            schema S { a: int, b: string }
            decision d {
              when { a: int }
              then { p: int }
              hit first
              row any => 1
              row 5 => 2
            }
            rule r {
              on S
              let x = 1 + c
              when a > 5 and b == "b"
                and e > x and a < 3
              emit "t" { v: d.p, w: f }
              run nothing
            }
            """);
    Bundle bundle = Bundle.of(List.of(source));

    // when
    List<String> placed =
        findings(read(bundle).model()).stream()
            .map(found -> bundle.withOriginalPosition(DiagnosticText.json(found)))
            .map(found -> found.getValue("line") + ":" + found.getValue("column"))
            .toList();

    // then
    List<String> expected =
        findings(new SourceReader().read(source).model()).stream()
            .map(found -> found.span().line() + ":" + found.span().column())
            .toList();
    assertEquals(6, expected.size(), expected::toString);
    assertEquals(expected.stream().sorted().toList(), placed.stream().sorted().toList());
  }

  private static List<Diagnostic> findings(Model model) {
    Sources sources = Sources.of("body.yaml");
    List<Diagnostic> found = new ArrayList<>(Checker.check(model, sources));
    found.addAll(Linter.lint(model, sources, LintBudget.standard()));
    return found;
  }

  @Test
  void shouldKeepTheWarningsOfACsvFile() throws CliException {
    // given
    SourceText source =
        new SourceText(
            "a.distric", "table t from \"t.csv\" key k", Map.of("t.csv", "k;v\na;1.500\nb;2"));

    // when
    Bundle bundle = Bundle.of(List.of(source));

    // then
    assertEquals(
        List.of("R324"), bundle.warnings().stream().map(w -> w.getString("code")).toList());
    assertEquals(new SourceReader().read(source).model(), read(bundle).model());
  }

  @Test
  void shouldSendJsonThatIsIndentedWithTabs() throws CliException {
    // given
    SourceText source =
        new SourceText("a.json", "{\n\t\"lists\": {\n\t\t\"L\": [\n\t\t\t1\n\t\t]\n\t}\n}");

    // when
    ReadResult sent = read(Bundle.of(List.of(source)));

    // then
    assertEquals(List.of(), sent.diagnostics());
    assertEquals(new SourceReader().read(source).model(), sent.model());
  }

  private static ReadResult read(Bundle bundle) {
    return new SourceReader().read(new SourceText("body.yaml", bundle.text()));
  }
}

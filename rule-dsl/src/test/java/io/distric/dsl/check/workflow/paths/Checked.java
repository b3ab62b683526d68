package io.distric.dsl.check.workflow.paths;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.print.YamlText;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.List;

/** Runs the checker and the linter on short texts. Words in capitals stand for common steps. */
final class Checked {

  static final Sources FILE = Sources.of("a.distric");

  private Checked() {}

  static Model model(String text) {
    String whole =
        text.replace('~', '\n')
            .replace(
                "ASK",
                "wait r: approval(\"ok\") with { roles: [\"a\"], payload: { ok: \"boolean\" } }")
            .replace("WAIT", "wait w: signal(\"paid\") with { timeout: 1d }")
            .replace("AGAIN", "wait v: signal(\"paid\") with { timeout: 1d }")
            .replace(
                "GET", "task a: http.get { url: \"https://a.example\" } with { optional: true }")
            .replace("TRY", "task a: x.y with { optional: true }")
            .replace("UNDOABLE", "task d: x.y undo { task e: x.z }")
            .replace("MAYBE", "if input.n > 5 { task a: x.y }")
            .replace("USE", "task u: x.y { v: a.result.body }")
            .replace("STOP", "fail no: \"no\"");
    ReadResult read = new SourceReader().read(new SourceText("a.distric", whole));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }

  static List<Diagnostic> diagnostics(String text) {
    Model model = model(text);
    List<Diagnostic> found = new ArrayList<>(Checker.check(model, FILE));
    if (found.isEmpty()) {
      found.addAll(Linter.changes(model, model.rules(), FILE));
    }
    return found;
  }

  /** Converts a text to YAML, and checks this. */
  static List<Diagnostic> asYaml(String text) {
    String yaml = YamlText.of(ModelPrinter.model(model(text)));
    ReadResult read = new SourceReader().read(new SourceText("a.yaml", yaml));
    assertEquals(List.of(), read.diagnostics());
    return Checker.check(read.model(), Sources.of("a.yaml"));
  }

  /** Closes the last block, so the steps can end with a further clause such as the output. */
  static String workflow(String steps) {
    return "workflow f { input { n: int  o?: int  k: enum(\"a\", \"b\")  xs: list<int> } steps { %s } }"
        .formatted(steps);
  }

  /** Asserts that a text has exactly one diagnostic, and returns it. */
  static Diagnostic only(String code, Severity severity, String text) {
    List<Diagnostic> found = diagnostics(text);
    assertEquals(
        List.of(code + " " + severity),
        found.stream().map(it -> it.code() + " " + it.severity()).toList(),
        text + found);
    Diagnostic one = found.getFirst();
    assertTrue(one.span().line() > 0, one::toString);
    assertFalse(
        one.hint()
            .matches(
                ".*('after|after \\w+ if|strict_values|\\?\\?|give .* (condition|'if')|wait for"
                    + " ').*"),
        one::toString);
    return one;
  }
}

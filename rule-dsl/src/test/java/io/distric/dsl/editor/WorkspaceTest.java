package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.editor.assist.Hovers;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WorkspaceTest {

  private static final String A = "file:///a.distric";
  private static final String B = "file:///b.distric";

  @Test
  void shouldResolveEveryNameOfTheExample() throws IOException {
    // given
    String text = Files.readString(Path.of("../grammar/vscode/test/example.distric"));
    Document document = new Document(text);
    Workspace workspace = new Workspace(Map.of(A, document), Map.of(), List.of());

    // when
    List<String> unresolved =
        document.references().stream()
            .filter(m -> m.kind() != Reference.Kind.TASK)
            .filter(m -> workspace.resolve(A, document, m, m.names().size() - 1).isEmpty())
            .map(m -> String.join(".", m.names()))
            .distinct()
            .sorted()
            .toList();

    // then: only built-in functions, fields that rules set, results of tasks, and undeclared names
    // have no declaration
    assertEquals(
        List.of(
            "amount_eur",
            "card.pan",
            "error.message",
            "exponential",
            "fx.rate",
            "item.sku",
            "now",
            "poll.result.done",
            "prefer",
            "report",
            "report.day",
            "review",
            "review.payment",
            "round",
            "score.result.value",
            "signal",
            "today",
            "u.created_at"),
        unresolved);
  }

  @Test
  void shouldExplainAValueOfTheConfiguration() {
    String text = "workflow w { configuration { team: 1 } output { a: configuration.team } }";

    assertTrue(
        hover(workspace(text, ""), text.lastIndexOf("team")).contains("field of workflow `w`"));
  }

  @Test
  void shouldFindLocalNamesOnlyInTheirOwner() {
    // given
    Workspace workspace =
        workspace("rule a { let x = 1 when x > 0 }\nrule b { let x = 2 when x > 0 }", "");

    // when
    Definition first = workspace.at(A, 14).orElseThrow();

    // then
    assertEquals(
        List.of(13, 24),
        workspace.occurrences(first, true).stream().map(o -> o.place().start()).toList());
  }

  @Test
  void shouldExplainNames() {
    // given
    String text = "schema P { amount: decimal }\nrule a { on P when round(amount) > 1 }";
    Workspace workspace = workspace(text, "");

    // then
    assertTrue(hover(workspace, text.indexOf("amount)")).contains("amount: decimal"));
    assertTrue(hover(workspace, text.indexOf("round")).contains("round(x: decimal, places?: int)"));
    assertTrue(hover(workspace, text.indexOf("when")).contains("Condition"));
    assertTrue(hover(workspace, text.lastIndexOf("P when")).contains("schema P"));
  }

  @Test
  void shouldFoldBracesAndComments() {
    // given
    Document document = new Document("// a\n// b\nrule r {\n  tags [\n    \"x\"\n  ]\n}\n");

    // then
    assertEquals(
        List.of(
            new Folds.Fold(0, 1, true), new Folds.Fold(3, 4, false), new Folds.Fold(2, 5, false)),
        Folds.of(document));
  }

  @Test
  void shouldTurnHintsIntoChanges() {
    assertEquals(
        "when amount > 1000",
        fixed("when amount > \"1000\"", "\"1000\"", "write 1000 without quotes"));
    assertEquals("when note == \"5\"", fixed("when note == 5", "5", "write \"5\" with quotes"));
    assertEquals("when a == 1", fixed("when a = 1", "=", "write =="));
    assertEquals("when a and b", fixed("when a && b", "&&", "write and"));
    assertEquals("run review {}", fixed("run reviev {}", "reviev", "did you mean review?"));
    assertEquals("when c == \"EUR\"", fixed("when c == \"EURO\"", "\"EURO\"", "did you mean EUR?"));
    assertEquals("let a = \"x\"\nb", fixed("let a = \"x\nb", "\"", "close it with \""));
    assertEquals("when a", fixed("when a)", ")", "remove it, or add the opening parenthesis"));
  }

  private static String fixed(String text, String at, String hint) {
    int start = text.indexOf(at);
    Span span = new Span(1, start + 1, 1, start + at.length() + 1);
    Diagnostic diagnostic = new Diagnostic("R204", Severity.ERROR, "", "a", span, "", hint);
    List<QuickFixes.FixIt> fixes =
        QuickFixes.of(diagnostic, new SourceText("a.distric", text), _ -> List.of());
    assertEquals(1, fixes.size(), hint);
    return fixes.getFirst().edit().applyTo(text);
  }

  private static String hover(Workspace workspace, int offset) {
    return Hovers.at(workspace, A, offset).orElseThrow().markdown();
  }

  private static Workspace workspace(String a, String b) {
    return new Workspace(Map.of(A, new Document(a), B, new Document(b)), Map.of(), List.of());
  }
}

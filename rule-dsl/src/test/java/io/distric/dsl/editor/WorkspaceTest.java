package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.editor.assist.Hovers;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  void shouldRenameAcrossDocuments() {
    // given
    Workspace workspace =
        workspace(
            "workflow review { input { id: string } }",
            "rule r { run review { id: 1 } }\n"
                + "test \"t\" { expect run review  expect signal review.go with { key: 1 } }");

    // when
    Renames.Rename rename = Renames.rename(workspace, B, 14, "inspect");

    // then
    assertEquals("", rename.refusal());
    assertEquals("workflow inspect { input { id: string } }", applied(workspace, rename, A));
    assertEquals(
        "rule r { run inspect { id: 1 } }\n"
            + "test \"t\" { expect run inspect  expect signal inspect.go with { key: 1 } }",
        applied(workspace, rename, B));
  }

  @Test
  void shouldRenameASchemaInTests() {
    // given
    String schema = "schema Payment { amount: decimal }";
    String test =
        """
        rule r { on Payment when amount > 1 emit "x" }
        test "t" {
          given Payment { amount: 2 }
          expect match r
        }
        test "u" { given Payment { amount: 2 } expect match r }
        """;
    Workspace workspace =
        new Workspace(Map.of(A, new Document(schema), B, new Document(test)), Map.of(), List.of());

    // when
    Renames.Rename rename = Renames.rename(workspace, A, 8, "Order");

    // then
    assertEquals("", rename.refusal());
    assertEquals(test.replace("Payment", "Order"), applied(workspace, rename, B));
  }

  @Test
  void shouldRenameAFieldInEveryRuleOfItsSchema() {
    // given
    Workspace workspace =
        workspace(
            "schema P { user: { id: string } }\nschema Q { user: { id: string } }",
            "rule a { on P when user.id == \"1\" emit \"${user.id}\" }\n"
                + "rule b { on Q when user.id == \"1\" }");

    // when
    Renames.Rename rename = Renames.rename(workspace, A, 20, "number");

    // then
    assertEquals(
        "rule a { on P when user.number == \"1\" emit \"${user.number}\" }\n"
            + "rule b { on Q when user.id == \"1\" }",
        applied(workspace, rename, B));
  }

  @Test
  void shouldExplainAndRenameAValueOfTheConfiguration() {
    // given
    String text =
        "workflow w { configuration { team: \"a\" } output { team: \"${configuration.team}\" } }";
    Workspace workspace = workspace(text, text);

    // when
    Renames.Rename rename = Renames.rename(workspace, A, text.lastIndexOf("team"), "group");

    // then
    assertEquals(
        "workflow w { configuration { group: \"a\" } output { team: \"${configuration.group}\" } }",
        applied(workspace, rename, A));
    assertEquals(text, applied(workspace, rename, B));
    assertTrue(hover(workspace, text.lastIndexOf("team")).contains("field of workflow `w`"));
  }

  @Test
  void shouldRenameThroughTheElementsOfAListExpression() {
    // given
    String text =
        "const i = 1 "
            + "schema P { items: list<{ price: int }> } "
            + "rule a { on P when any(items, i => i.price > 1) and i > 0 }";
    Workspace workspace = workspace(text, "");

    // then
    for (String name : List.of("items", "price")) {
      assertEquals(
          text.replace(name, "x"),
          applied(workspace, Renames.rename(workspace, A, text.indexOf(name), "x"), A));
    }
    assertEquals(
        text.replace("const i", "const x").replace("and i", "and x"),
        applied(workspace, Renames.rename(workspace, A, 6, "x"), A));
  }

  @Test
  void shouldRefuseANameThatIsTaken() {
    Workspace workspace = workspace("rule a { }\nrule b { }", "");
    assertTrue(Renames.rename(workspace, A, 6, "b").refusal().contains("already"));
    assertTrue(Renames.rename(workspace, A, 6, " ").refusal().contains("at least one"));
    assertEquals("\"b-1\"", Renames.rename(workspace, A, 6, "b-1").changes().getFirst().written());
  }

  @Test
  void shouldRefuseTheNameOfAnotherConstantOrList() {
    Workspace workspace =
        workspace("const HIGH = 1\nlist RISKY = [1]\nmacro big(x) = x > HIGH", "");
    assertEquals(
        "the list 'RISKY' already exists; choose another name",
        Renames.rename(workspace, A, 7, "RISKY").refusal());
    assertEquals(
        "the constant 'HIGH' already exists; choose another name",
        Renames.rename(workspace, A, 21, "HIGH").refusal());
    assertEquals(
        "the function 'abs' already exists; choose another name",
        Renames.rename(workspace, A, 39, "abs").refusal());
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
    Optional<QuickFixes.FixIt> fix = QuickFixes.of(diagnostic, text);
    assertTrue(fix.isPresent(), hint);
    StringBuilder changed = new StringBuilder(text);
    return changed
        .replace(fix.get().place().start(), fix.get().place().end(), fix.get().text())
        .toString();
  }

  private static String hover(Workspace workspace, int offset) {
    return Hovers.at(workspace, A, offset).orElseThrow().markdown();
  }

  private static Workspace workspace(String a, String b) {
    return new Workspace(Map.of(A, new Document(a), B, new Document(b)), Map.of(), List.of());
  }

  private static String applied(Workspace workspace, Renames.Rename rename, String uri) {
    return applied(workspace.documents().get(uri).text(), rename, uri);
  }

  static String applied(String before, Renames.Rename rename, String uri) {
    StringBuilder text = new StringBuilder(before);
    rename.changes().stream()
        .filter(change -> change.at().uri().equals(uri))
        .sorted((x, y) -> Integer.compare(y.at().place().start(), x.at().place().start()))
        .forEach(c -> text.replace(c.at().place().start(), c.at().place().end(), c.written()));
    return text.toString();
  }
}

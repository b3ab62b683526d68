package io.distric.dsl.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads tables whose columns have a declared type. */
final class TypedColumnsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          string | 01067 | "01067"
          string | 1.10 | "1.10"
          string | 0,92 | "0,92"
          int | 1500 | 1500
          int("1 000") | 1 000 | 1000
          int("1.000") | -1.500 | -1500
          decimal | 5% | 0.05
          decimal("0,92") | 0,92 | 0.92
          decimal("1.234,56") | 1.500,25 | 1500.25
          decimal("1.234,56") | 1500 | 1500
          decimal("1.234,56") | 1.234.567 | 1234567
          decimal("1.234,56") | 2,5 % | 0.025
          decimal("#.##0,00") | 1.500 | 1500
          decimal("1,234.56") | 1.500 | 1.5
          decimal("1 234,56 €") | −1\u202F500,5\u00A0€ | -1500.5
          decimal("$1,234.56") | -$1,500 | -1500
          decimal("1'234.56") | 1’500.5 | 1500.5
          boolean("ja", "nein") | NEIN | false
          timestamp | 2026-11-25 00:00:00 | "2026-11-25"
          timestamp("dd.MM.yyyy") | 25.11.2026 | "2026-11-25"
          timestamp("dd.MM.yyyy") | 5.1.2026 | "2026-01-05"
          timestamp("dd.MM.yyyy") | 2026-01-05 | "2026-01-05"
          timestamp("MM/dd/yy") | 01/02/26 | "2026-01-02"
          timestamp("yyyyMMdd") | 20261125 | "2026-11-25"
          timestamp("d MMMM yyyy") | 25 november 2026 | "2026-11-25"
          timestamp("dd.MM.yyyy HH:mm", "Europe/Berlin") | 1.7.2026 08:30 | "2026-07-01T06:30:00Z"
          timestamp("dd.MM.yyyy", "Europe/Berlin") | 2026-07-01T08:30 | "2026-07-01T06:30:00Z"
          duration | PT30M | "30m"
          any | 0,92 | "0,92"
          """)
  void shouldReadACellInItsNotation(String type, String cell, String json) {
    // when
    ReadResult read = read(table("v: " + type), "k;v\na;" + cell);

    // then
    assertEquals(List.of(), read.diagnostics());
    var row = Paths.field(TableRows.byKey(read.model().tables().getFirst()), "a");
    assertEquals(json, Json.text(Paths.field(row, "v")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          v: decimal("1.234,56") | 0.92 | v: decimal("1,234.56")
          v: decimal("1.234,56") | 0.500 | v: decimal("1,234.56")
          v: decimal("1.234,56") | 1.50 | v: decimal("1,234.56")
          v: decimal("1.234,56") | 12.34.56 | correct the cell
          v: decimal("1.234,56") | 1.5000,2 | correct the cell
          v: decimal("1.234,56") | 5 € | v: decimal("1.234,56 €")
          v: decimal("5,5%") | 5 | correct the cell
          v: decimal | 1.500 | v: decimal("1.234,56")
          v: int("1.234") | 1,5 | correct the cell
          v: int | 007 | declare the column as string
          v: timestamp | 25.11.2026 | v: timestamp("dd.MM.yyyy")
          v: timestamp("dd.MM.yyyy") | 31.02.2026 | correct the cell
          v: timestamp("dd.MM.yyyy") | 25.11.26 | v: timestamp("dd.MM.yy")
          v: boolean | yes | v: boolean("yes", "no")
          v: enum("gold") | Gold | gold
          v: string | `` | v?: string
          `` | 1,000 | if it means 1, or
          `` | 1 000 | v: decimal("1 234,56")
          `` | 01/02/2026 | v: timestamp("MM/dd/yyyy")
          `` | WAHR | v: boolean("wahr", "falsch")
          """)
  void shouldNameTheLineAndTheCure(String column, String cell, String cure) {
    // when
    Diagnostic error = onlyError(table(column), "Title\nk;v\na;" + cell);

    // then
    assertTrue(error.message().startsWith("line 3 of the file 't.csv'"), error::toString);
    assertTrue(error.hint().contains(cure), error::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          table t key k live { v: decimal("1.234") } | R370
          table t key k live { v: decimal("de-DE") } | R370
          table t key k live { v: timestamp("DD.MM.YYYY") } | R370
          table t key k live { v: timestamp("dd.mm.yyyy") } | R370
          table t key k live { v: timestamp("dd.MM.yyyy HH:mm") } | R370
          table t key k live { v: timestamp("dd.MM.yyyy hh:mm", "UTC") } | R370
          table t key k live { v: timestamp("dd.MM.yyyy", "Berlin") } | R370
          table t key k live { v: string("x") } | R370
          table t key k live { v: int = 1 } | R370
          table t key k live { v: list<int> } | R370
          table t key k { v: string } rows [{ k: "a", v: 1 }] | R371
          table t key k { v: int } rows [{ k: "a" }] | R371
          table t from "t.csv" key k { w?: int } | R324
          table t key k live { v: int } test "a" { rows t [{ k: "a", v: "1" }] given {} expect no match } | R371
          """)
  void shouldRefuseAnInvalidDeclarationOrRow(String source, String code) {
    assertEquals(code, onlyError(source, "k,v\na,1").code());
  }

  @Test
  void shouldJudgeNumbersByTheirUseAndNotByTheNameOfTheirColumn() {
    // given
    String csv = "k,expires\na,46037";
    String rule = table("") + "rule r { when t[\"a\"].expires > %s emit \"e\" }";

    // then
    assertEquals(List.of(), errors(rule.formatted("3600"), csv));
    assertEquals("R251", onlyError(rule.formatted("now()"), csv).code());
  }

  @Test
  void shouldRefuseToCompareGuessedNumbersWithAText() {
    // given
    String csv = "k,v\na,10115";
    String rule =
        "message M match true { zip: string } rule r { on M when t[\"a\"].v == zip emit \"e\" }";

    // when
    List<Diagnostic> guessed = check(table("") + rule, csv);
    List<Diagnostic> live = check("table t key k live { v: int }\n" + rule, csv);

    // then
    assertEquals(List.of("R251"), guessed.stream().map(Diagnostic::code).toList());
    assertTrue(guessed.getFirst().message().contains("declare `v: string` in table 't'"));
    assertEquals(List.of("R251"), live.stream().map(Diagnostic::code).toList());
    assertEquals(List.of(), check(table("v: string") + rule, csv));
  }

  @ParameterizedTest
  @EnumSource(FileFormat.class)
  void shouldReadItsOwnOutput(FileFormat format) {
    // given
    String source =
        table("v: decimal(\"1.234,56\"), on?: timestamp(\"dd.MM.yyyy\")")
            + """
            table l key k live { v: int }
            decision d from "t.csv" { when { v: decimal("1.234,56") } then { k: string } hit first }
            """;
    ReadResult read = read(source, "k;V;On\na;1.500;25.11.2026\nb;1,125;");
    String text = format.print(read.model());

    // when
    ReadResult again =
        new SourceReader().read(new SourceText("a." + format.ending(), text, Map.of()));

    // then
    assertEquals(List.of(), read.diagnostics());
    assertEquals(List.of(), again.diagnostics());
    assertEquals(text, format.print(again.model()));
    assertEquals(
        read.model().tables().getFirst().columns(), again.model().tables().getFirst().columns());
  }

  @Test
  void shouldReadTheConditionsOfADecisionTableInTheirNotation() {
    // given
    String source = "decision d from \"t.csv\" { when { a: %1$s } then { b: %1$s } hit first }";

    // when
    Model german =
        read(
                source.formatted("decimal(\"1.234,56\")"),
                "a;b\n[0,5..1.500);0,92\n2,5, > 2.000;1.000")
            .model();

    // then
    assertEquals(
        read(source.formatted("decimal"), "a;b\n0.5..<1500;0.92\n2.5, > 2000;1000")
            .model()
            .decisions()
            .getFirst()
            .rows(),
        german.decisions().getFirst().rows());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"a;b/>= 100, < 500;1 | R366", "a;b/< 500;1/< 100;2 | R714"})
  void shouldRefuseADecisionTableWithAMistake(String csv, String code) {
    String source =
        """
        decision d from "t.csv" { when { a: int } then { b: int } hit first }
        rule r { reply { b: d.b } }
        """;

    assertEquals(code, onlyError(source, csv.replace('/', '\n')).code());
  }

  @Test
  void shouldComposeAccents() {
    // given
    String decision = "decision d from \"t.csv\" { when { k: string } then { v: int } hit first }";

    // when
    ReadResult read = read(table("") + decision, "k,v\nKo\u0308ln,1");

    // then
    assertEquals(List.of(), read.diagnostics());
    assertEquals(
        Set.of("Köln"), TableRows.byKey(read.model().tables().getFirst()).fields().keySet());
    assertEquals(
        read(table("") + decision, "k,v\nKöln,1").model().decisions(), read.model().decisions());
  }

  private static String table(String columns) {
    return "table t from \"t.csv\" key k { " + columns + " }\n";
  }

  private static Diagnostic onlyError(String source, String csv) {
    List<Diagnostic> errors = errors(source, csv);
    assertEquals(1, errors.size(), errors::toString);
    return errors.getFirst();
  }

  private static List<Diagnostic> errors(String source, String csv) {
    ReadResult read = read(source, csv);
    List<Diagnostic> found = new ArrayList<>(read.diagnostics());
    if (!read.hasErrors()) {
      Model model = read.model();
      Sources sources = Sources.of("a.distric");
      found.addAll(Checker.check(model, sources));
      found.addAll(Linter.changes(model, model.rules(), sources));
    }
    return Mistakes.asErrors(found).stream().filter(it -> it.severity() == Severity.ERROR).toList();
  }

  private static List<Diagnostic> check(String source, String csv) {
    return Checker.check(read(source, csv).model(), Sources.of("a.distric"));
  }

  private static ReadResult read(String source, String csv) {
    return new SourceReader().read(new SourceText("a.distric", source, Map.of("t.csv", csv)));
  }
}

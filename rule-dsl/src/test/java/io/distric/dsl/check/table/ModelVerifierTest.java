package io.distric.dsl.check.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.diff.ModelDiff;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.CsvTables;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code verify} and the settings of a model. */
final class ModelVerifierTest {

  /** The first and best round adds 1 for a below 10, else 2. The second adds 20 for the code 1. */
  private static final String TREES =
      """
      {"learner": {"attributes": {"best_iteration": "0"},
        "feature_names": ["a", "land"], "feature_types": ["float", "c"],
        "learner_model_param": {"base_score": "0", "num_class": "0", "num_feature": "2"},
        "objective": {"name": "reg:squarederror"},
        "gradient_booster": {"name": "gbtree", "model": {"gbtree_model_param": {}, "trees": [
          {"left_children": [1, -1, -1], "right_children": [2, -1, -1],
           "split_indices": [0, 0, 0], "split_conditions": [10, 1, 2], "default_left": [0, 0, 0]},
          {"left_children": [1, -1, -1], "right_children": [2, -1, -1],
           "split_indices": [1, 0, 0], "split_conditions": [0, 0, 20],
           "default_left": [1, 0, 0], "categories_nodes": [0], "categories": [1],
           "categories_segments": [0], "categories_sizes": [1]}]}}}}
      """;

  private static final String MODEL = "model m from \"m.json\" verify \"s.csv\" { a: n, land: c }";
  private static final String NAMES = " with { categories: { land: [7, \" FR\", true] } }";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a,land,score¶1, FR,21¶,7.0,2¶inf,True,2 |
          ,land,x,a,a¶0," FR",y,1,21.0001         |
          a,land,score¶1,7,1¶¶1, FR,21.001        | 1 of 2 rows: it gives 21.0 for line 4 of 's.csv'
          a,land,score¶1, FR,1                    | all rows agree with { rounds: "best" }
          a,land,score¶1,FR,21                    | the input 'land' counts as missing
          a,score,land¶1,21,7                     | no column 'land' before its last column
          a;land;score¶9,5; FR;21,0               |
          a\tland\tscore¶9.5\t FR\t21             |
          Scores, 1¶¶a;land;score;;¶10,5;7;2;;    |
          a,land,score¶"9,5",7,"1,0"              |
          a,land,score¶9,5,7,1                    | the separator is a comma
          a,land,score¶1,7                        | line 2 has 2 cells, but the header has 3
          a,land,score¶1,7,                       | the score in the last column of line 2 is empty
          a,land,score¶1,7,NaN                    | the last cell of line 2 is no number
          a,land,score¶1,"7,1                     | no valid CSV
          a,land,score                            | it has no rows
          ``                                      | no names of columns
          """)
  void shouldCompareEachRow(String csv, String expected) {
    assertReports(expected, MODEL + NAMES, csv.replace("¶", "\r\n"));
  }

  @Test
  void shouldNameTheLimitOfModelFiles() {
    StringBuilder rules = new StringBuilder(MODEL);
    for (int i = 2; i <= 65; i++) {
      rules.append("\nmodel m%1$d from \"m%1$d.json\" { a: n }".formatted(i));
    }

    assertReports("'m65' is not read, because a rule file can name up to 64", rules.toString(), "");
  }

  @Test
  void shouldLimitTheRows() {
    assertReports(null, MODEL + NAMES, "a,land,score\n" + "1,7,1\n".repeat(10_000));
    assertReports("more than 10000", MODEL + NAMES, "a,land,score\n" + "1,7,1\n".repeat(10_001));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          { a: n, land: c } with { rounds: "all" }                  | code=R291
          { a: n, land: t[c].code } with { rounds: "all" }          |
          { a: n, land: c } with { categories: { land: "codes" } }  | code=R293
          { a: n, land: c } with { rounds: "best" }                 |
          { a: n, land: c } with { rounds: "last" }                 | best
          { a: n, land: c } with { missing: "none" }                | a number, such as -999
          { a: n, land: c } with { categories: { lamd: "codes" } }  | did you mean land?
          { a: n, land: c } with { categories: { land: [] } }       | a list of categories
          { a: n, land: c } with { categories: { land: [1, x] } }   | a text, a number or a boolean
          { a: n, land: c } with { categories: { land: [1] } }      | the trees use the code 1
          { a: n, land: c } with { categories: { land: [1, "1"] } } | lists a name twice
          { a: n, land: c } with { categories: { land: "file" } }   | the file has no names
          verify "x.csv" { a: n, land: c }                          | 'x.csv': it was not found
          verify "x.tsv" { a: n, land: c }                          | does not end with .csv
          proof "s.csv" { a: n, land: c }                           | 'proof' cannot follow
          """)
  void shouldCheckTheSettings(String rest, String expected) {
    String table = "table t key k rows [{ k: \"FR\", code: 1 }]\n";
    assertReports(expected, table + "model m from \"m.json\" " + rest, "");
  }

  @ParameterizedTest
  @EnumSource
  void shouldKeepTheSettingsInEachFormat(FileFormat format) {
    String rules = MODEL + NAMES.replace("{ cat", "{ rounds: \"all\", missing: -999, cat");
    Model unread = new SourceReader().read(new SourceText("a.distric", rules)).model();
    Model filled = read(rules, "a,land,score\n-999, FR,22").model();

    for (Model model : List.of(unread, filled)) {
      SourceText printed = new SourceText("a" + format.ending(), format.print(model));
      ReadResult again = new SourceReader().read(printed);

      assertEquals(List.of(), again.diagnostics());
      assertEquals(
          model.models().getFirst().content(), again.model().models().getFirst().content());
      assertEquals(Set.of("m.json", "s.csv"), Set.copyOf(CsvTables.mentioned(printed.text())));
    }
    assertEquals(List.of(), Checker.check(filled, Sources.of("a.distric")));
  }

  @Test
  void shouldShowOtherSettingsAndScoresAsDifferences() {
    Model before = read(MODEL + NAMES, "a").model();
    Model after = read(MODEL + " with { missing: 0 }", "b").model();

    String changes = ModelDiff.of(before, after).toString();

    assertTrue(changes.matches("(?s)(?=.*missing)(?=.*categories).*verify_content.*"), changes);
  }

  private static void assertReports(@Nullable String expected, String rules, String csv) {
    ReadResult read = read(rules, csv);
    List<Diagnostic> found =
        read.hasErrors()
            ? read.diagnostics()
            : Checker.check(read.model(), Sources.of("a.distric"));
    assertTrue(
        expected == null ? found.isEmpty() : found.toString().contains(expected), found::toString);
  }

  private static ReadResult read(String rules, String csv) {
    return new SourceReader()
        .read(new SourceText("a.distric", rules, Map.of("m.json", TREES, "s.csv", csv)));
  }
}

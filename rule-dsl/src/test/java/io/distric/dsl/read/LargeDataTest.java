package io.distric.dsl.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.print.TableJson;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests tables and lists that are so long that they are read and stored in other ways. */
final class LargeDataTest {

  private static final int ROWS = CompactRows.ROWS_MIN + 345;

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
  }

  private static String row(int i) {
    return "{\"card\": \"c%d\", \"points\": %d.5, \"name\": \"größe\", \"open\": %b}"
        .formatted(i, i, i % 2 == 0);
  }

  static Stream<SourceText> tables() {
    String csv =
        "card,points,name,open\n"
            + lines(ROWS, i -> "c%d,%d.5,größe,%b".formatted(i, i, i % 2 == 0));
    String rows = lines(ROWS - 1, i -> row(i) + ",") + row(ROWS - 1);
    return Stream.of(
        new SourceText("csv.distric", "table t from \"t.csv\" key card", Map.of("t.csv", csv)),
        new SourceText(
            "a.distric",
            "table t key card rows [\n" + lines(ROWS, i -> row(i) + ", // a comment") + "]"),
        new SourceText(
            "a.yaml",
            "tables:\n- name: t\n  rows:\n" + lines(ROWS, i -> "  - " + row(i)) + "  key: card"),
        new SourceText(
            "a.json",
            "{\"tables\": [{\"name\": \"t\", \"key\": \"card\", \"rows\": [" + rows + "]}]}"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("tables")
  void shouldFindEachRowOfALargeTable(SourceText source) throws MalformedJson {
    // when
    Model model = valid(source);

    // then
    Table table = model.tables().getFirst();
    assertInstanceOf(CompactRows.class, table.rows());
    Value.Fields byKey = TableRows.of(table);
    assertEquals(ROWS, byKey.fields().size());
    for (int i = 0; i < ROWS; i++) {
      assertEquals(
          Json.parse(row(i).getBytes(StandardCharsets.UTF_8)), byKey.fields().get("c" + i));
    }
    assertFalse(byKey.fields().containsKey("c" + ROWS));
    assertEquals(Json.text(ModelPrinter.declaration(table)), TableJson.of(table));
    assertEquals(
        table.rows(),
        valid(new SourceText("b.json", "{\"tables\": [" + TableJson.of(table) + "]}"))
            .tables()
            .getFirst()
            .rows());
  }

  @ParameterizedTest
  @ValueSource(strings = {"-7, none: null, at: @2026-01-15T12:00:00Z, pause: 90s", "[1, { a: 1 }]"})
  void shouldKeepCellsOfAllTypes(String cell) {
    // given
    String last = "{ k: 978, v: " + cell + " }]";
    Table small =
        valid(new SourceText("a.distric", "table t key k rows [" + last)).tables().getFirst();

    // when
    String rows = lines(ROWS, i -> "{ k: 'k" + i + "' },");
    Table large =
        valid(new SourceText("a.distric", "table t key k rows [" + rows + last))
            .tables()
            .getFirst();

    // then
    assertEquals(ROWS + 1, large.rows().size());
    assertEquals(TableRows.of(small).fields().get("978"), TableRows.of(large).fields().get("978"));
  }

  @Test
  void shouldReportTheLineOfADuplicateKey() {
    // given
    String text = "table t key k rows [\n" + lines(ROWS, i -> "{ k: " + i + " },") + "{ k: '7' }]";

    // when
    List<Diagnostic> found =
        Checker.check(
            new SourceReader().read(new SourceText("a.distric", text)).model(),
            Sources.of("a.distric"));

    // then
    assertEquals(
        List.of("table 't' has two rows with k '7'"),
        found.stream().map(Diagnostic::message).toList());
    assertEquals(ROWS + 2, found.getFirst().span().line());
  }

  @Test
  void shouldReportASyntaxErrorInTheMiddleOfALongList() {
    // given
    String text = "list L = [\n" + lines(ROWS, i -> i == 5_000 ? "1 2," : i + ",") + "]";

    // when
    List<Diagnostic> found =
        new SourceReader().read(new SourceText("a.distric", text)).diagnostics();

    // then
    assertEquals(List.of(5_002), found.stream().map(d -> d.span().line()).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a.distric|list L = [%s]",
        "a.distric|list L = [%s] ?? [1]",
        "a.json|{\"lists\": {\"L\": [%s]}}"
      })
  void shouldMatchTheElementsOfALongList(String name, String file) throws MalformedMessage {
    // given
    String elements = lines(ROWS, i -> "\"c" + i + "\",") + "\"last\"";
    Model rules = valid(new SourceText("r.distric", "rule r { when card in L emit \"e\" }"));

    // when
    Model model =
        Model.join(List.of(valid(new SourceText(name, file.replace("%s", elements))), rules));

    // then
    Explainer explainer =
        new Explainer(
            model, new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1), Dialects.NONE);
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
    for (String card : List.of("c0", "c999", "c1000", "c5000", "last", "other")) {
      byte[] message = ("{\"card\": \"" + card + "\"}").getBytes(StandardCharsets.UTF_8);
      MessageView view = matcher.newView();
      Matches matches = matcher.newMatches();
      view.readJson(message, 0, message.length, 0, null);
      matcher.match(view, matches);
      assertEquals(card.equals("other") ? 0 : 1, matches.size(), card);
      assertEquals(!card.equals("other"), explainer.one("r", message, 0, null).matched(), card);
    }
  }

  private static Model valid(SourceText source) {
    ReadResult read = new SourceReader().read(source);
    assertEquals(List.of(), read.diagnostics());
    assertTrue(
        Checker.check(read.model(), Sources.of(source.name())).stream()
            .noneMatch(d -> d.severity() == Severity.ERROR));
    return read.model();
  }
}

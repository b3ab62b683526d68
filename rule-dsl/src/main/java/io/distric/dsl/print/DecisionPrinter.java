package io.distric.dsl.print;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints decision tables in the rule language, and as maps for YAML and JSON. */
final class DecisionPrinter {
  /** A longer cell does not widen its column. */
  private static final int ALIGNED_WIDTH_MAX = 40;

  private DecisionPrinter() {}

  static void print(Decision decision, LanguageLines lines) {
    lines.body(
        RuleText.head("decision", decision.name(), decision.title())
            + decision.from().map(file -> " from " + TextLiterals.literal(file)).orElse(""),
        () -> {
          if (decision.dmn().isPresent()) {
            dmn(decision.dmn().get(), lines);
            return;
          }
          decision
              .sheet()
              .ifPresent(
                  it -> lines.printComment("sheet").line("sheet " + TextLiterals.literal(it)));
          columns("when", decision.when(), lines);
          columns("then", decision.then(), lines);
          lines.printComment("hit").line("hit " + decision.hit().word());
          lines.each("rows/", rows(decision), lines::line);
        });
  }

  private static void dmn(DmnSource dmn, LanguageLines lines) {
    dmn.use().ifPresent(it -> lines.printComment("use").line("use " + TextLiterals.literal(it)));
    dmn.engine()
        .ifPresent(it -> lines.printComment("engine").line("engine " + TextLiterals.literal(it)));
    if (!dmn.inputs().isEmpty()) {
      lines
          .printComment("inputs")
          .line("inputs " + ExpressionPrinter.print(new Expr.MapOf(dmn.inputs(), Span.NONE)));
    }
    dmn.content()
        .ifPresent(it -> lines.printComment("content").line("content " + TextLiterals.literal(it)));
  }

  private static Value.Fields fields(Decision decision, DmnSource dmn) {
    return new MapBuilder()
        .put("name", decision.name())
        .putUnlessEmpty("title", decision.title())
        .putIfPresent("from", decision.from().map(Value.Text::new))
        .putIfPresent("use", dmn.use().map(Value.Text::new))
        .putIfPresent("engine", dmn.engine().map(Value.Text::new))
        .putIfPresent(
            "inputs",
            Optional.of(dmn.inputs()).filter(it -> !it.isEmpty()).map(Parameters::entries))
        .putIfPresent("content", dmn.content().map(Value.Text::new))
        .done();
  }

  private static void columns(String word, List<Column> columns, LanguageLines lines) {
    List<String> fields = columns.stream().map(ColumnText::declaration).toList();
    String inline = word + " { " + String.join(", ", fields) + " }";
    lines.printComment(word);
    if (inline.length() + 2 <= LanguageLines.WIDTH_MAX) {
      lines.line(inline);
    } else {
      lines.body(word, () -> fields.forEach(field -> lines.line(field + ",")));
    }
  }

  /** The cells of a column begin below each other. */
  private static List<String> rows(Decision decision) {
    int conditions = decision.when().size();
    int[] widths = new int[conditions + decision.then().size()];
    List<List<String>> table = new ArrayList<>();
    for (Decision.Row row : decision.rows()) {
      List<String> cells = new ArrayList<>();
      Stream.concat(row.when().stream().map(CellText::inBlock), CellText.results(row).stream())
          .forEach(cells::add);
      for (int i = 0; i < widths.length; i++) {
        cells.set(i, cells.get(i) + (i + 1 == conditions || i + 1 == widths.length ? "" : ","));
        int width = cells.get(i).length();
        widths[i] = Math.max(widths[i], width > ALIGNED_WIDTH_MAX ? 0 : width);
      }
      table.add(cells);
    }
    return table.stream().map(cells -> row(cells, widths, conditions)).toList();
  }

  private static String row(List<String> cells, int[] widths, int conditions) {
    StringBuilder line = new StringBuilder("row");
    for (int i = 0; i < widths.length; i++) {
      line.append(i == conditions ? " => " : " ")
          .append(cells.get(i))
          .repeat(' ', Math.max(0, widths[i] - cells.get(i).length()));
    }
    return line.toString().stripTrailing();
  }

  static Value.Fields fields(Decision decision) {
    if (decision.dmn().isPresent()) {
      return fields(decision, decision.dmn().get());
    }
    List<Value> rows = new ArrayList<>();
    int expectedLine = 0;
    for (Decision.Row row : decision.rows()) {
      MapBuilder cells = cells(decision, row);
      rows.add(
          (row.line() == expectedLine ? cells : cells.put(Decision.LINE_KEY, row.line())).done());
      expectedLine = row.line() == 0 ? 0 : row.line() + 1;
    }
    return new MapBuilder()
        .put("name", decision.name())
        .putUnlessEmpty("title", decision.title())
        .putIfPresent("from", decision.from().map(Value.Text::new))
        .putIfPresent("sheet", decision.sheet().map(Value.Text::new))
        .put("when", ColumnText.fields(decision.when()))
        .put("then", ColumnText.fields(decision.then()))
        .put("hit", decision.hit().word())
        .putUnlessEmpty("rows", rows)
        .done();
  }

  private static MapBuilder cells(Decision decision, Decision.Row row) {
    MapBuilder cells = new MapBuilder();
    for (int i = 0; i < row.when().size(); i++) {
      Cell cell = row.when().get(i);
      boolean one = !cell.negated() && !cell.missing() && cell.ranges().size() == 1;
      Value single = one ? cell.ranges().getFirst().single() : null;
      if (!cell.computed().isEmpty()) {
        MapBuilder tests = new MapBuilder();
        cell.computed()
            .forEach(it -> tests.put(it.operator().word(), ExpressionPrinter.print(it.value())));
        cells.put(decision.when().get(i).name(), tests.done());
      } else if (single instanceof Value.Num || single instanceof Value.Bool) {
        cells.put(decision.when().get(i).name(), single);
      } else if (!cell.equals(Cell.ANY)) {
        cells.put(decision.when().get(i).name(), CellText.inText(cell));
      }
    }
    for (int i = 0; i < row.then().size(); i++) {
      Value value = row.then().get(i);
      Expr expr = row.expression(i);
      if (expr != null) {
        cells.put(
            decision.then().get(i).name(),
            new MapBuilder().put("expr", ExpressionPrinter.print(expr)).done());
      } else if (value instanceof Value.Time || value instanceof Value.Length) {
        cells.put(decision.then().get(i).name(), CellText.plain(value));
      } else if (!(value instanceof Value.Missing)) {
        cells.put(decision.then().get(i).name(), value);
      }
    }
    return cells;
  }
}

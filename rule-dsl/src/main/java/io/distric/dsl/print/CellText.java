package io.distric.dsl.print;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints the cells of decision tables. */
public final class CellText {
  private static final Pattern WITHOUT_QUOTES =
      Pattern.compile("(?i)(?!(?:any|missing|not)$)[\\p{L}\\p{N}_][\\p{L}\\p{N}_/@-]*");

  private CellText() {}

  /** Prints a cell as in a block of the rule language. */
  public static String inBlock(Cell cell) {
    if (cell.computed().isEmpty()) {
      return print(cell, CellText::literal, true);
    }
    boolean mixed = !cell.computed().stream().allMatch(it -> it.value() instanceof Expr.Literal);
    return cell.computed().stream().map(it -> test(it, mixed)).collect(Collectors.joining(" and "));
  }

  private static String test(Cell.Computed test, boolean mixed) {
    boolean bare =
        mixed
            && test.value() instanceof Expr.Literal(var value, _)
            && (value instanceof Value.Num
                || value instanceof Value.Time
                || value instanceof Value.Length);
    String value = ExpressionPrinter.print(test.value());
    String operator =
        switch (test.operator()) {
          case EQUAL -> "";
          case NOT_EQUAL -> "not ";
          default -> test.operator().word() + " ";
        };
    return operator + (bare ? value : "(" + value + ")");
  }

  /** Prints the cells of {@code then} as in a block of the rule language. */
  public static List<String> results(Decision.Row row) {
    List<String> cells = new ArrayList<>(row.then().stream().map(CellText::literal).toList());
    row.computed()
        .forEach(it -> cells.set(it.column(), "(" + ExpressionPrinter.print(it.value()) + ")"));
    return cells;
  }

  /** Prints a value as in a block of the rule language. */
  public static String literal(Value value) {
    return value instanceof Value.Missing
        ? "missing"
        : ExpressionPrinter.print(new Expr.Literal(value, Span.NONE));
  }

  /** Prints a cell as in YAML and in files. */
  public static String inText(Cell cell) {
    return print(cell, CellText::quotedIfNeeded, false);
  }

  /** Prints a result as in YAML and in files. */
  static String plain(Value value) {
    return switch (value) {
      case Value.Text(var text) -> text;
      case Value.Time(var time) -> time.toString();
      case Value.Length(var length) -> Times.spell(length);
      case Value.Num _, Value.Bool _, Value.Missing _, Value.Null _ -> literal(value);
      case Value.Items _, Value.Fields _ -> literal(value);
    };
  }

  private static String quotedIfNeeded(Value value) {
    return value instanceof Value.Text(var text) && !WITHOUT_QUOTES.matcher(text).matches()
        ? '"' + text.replace("\"", "\"\"") + '"'
        : plain(value);
  }

  private static String print(Cell cell, Function<Value, String> value, boolean inBlock) {
    if (cell.equals(Cell.ANY)) {
      return "any";
    }
    List<String> items = new ArrayList<>();
    cell.ranges().forEach(range -> items.add(range(range, value)));
    if (cell.negated() ? items.isEmpty() : cell.missing()) {
      items.add("missing");
    }
    String list = String.join(", ", items);
    boolean brackets = items.size() > 1 && (inBlock || cell.negated());
    String not = inBlock || brackets || cell.ranges().isEmpty() ? "not " : "!= ";
    return (cell.negated() ? not : "") + (brackets ? "[" + list + "]" : list);
  }

  private static String range(Cell.Range range, Function<Value, String> value) {
    String low = range.low() == null ? "" : value.apply(range.low());
    String high = range.high() == null ? "" : value.apply(range.high());
    String above = (range.lowOpen() ? "> " : ">= ") + low;
    String below = (range.highOpen() ? "< " : "<= ") + high;
    if (range.single() != null) {
      return low;
    }
    if (low.isEmpty() || high.isEmpty()) {
      return low.isEmpty() ? below : above;
    }
    return range.lowOpen()
        ? above + " and " + below
        : low + (range.highOpen() ? "..<" : "..") + high;
  }
}

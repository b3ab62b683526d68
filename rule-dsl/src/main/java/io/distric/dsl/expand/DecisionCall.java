package io.distric.dsl.expand;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The arguments of the call that evaluates a decision table: the values of the columns of {@code
 * when}, and then those of the different expressions in its cells. Immutable.
 */
public final class DecisionCall {
  private final Decision decision;
  private final List<Expr> arguments;

  /** The position among the arguments for each expression of a cell. */
  private final IdentityHashMap<Expr, Integer> positions = new IdentityHashMap<>();

  /** The columns with which arguments are compared, by the positions of the arguments. */
  private final SortedMap<Integer, Decision.Column> compared = new TreeMap<>();

  /** Takes a decision that may have errors. */
  public DecisionCall(Decision decision) {
    this.decision = decision;
    List<Expr> all = new ArrayList<>(decision.inputs());
    Map<Expr, Integer> known = new HashMap<>();
    for (Expr written : written(decision)) {
      if (known.putIfAbsent(written, all.size()) == null) {
        all.add(withColumns(written));
      }
      positions.put(written, known.get(written));
    }
    this.arguments = List.copyOf(all);
    for (int row = 0; !positions.isEmpty() && row < decision.rows().size(); row++) {
      List<Cell> cells = decision.rows().get(row).when();
      for (int at = 0; at < Math.min(cells.size(), decision.when().size()); at++) {
        Decision.Column column = decision.when().get(at);
        cells.get(at).computed().forEach(it -> compared.put(position(it.value()), column));
      }
    }
  }

  private static List<Expr> written(Decision decision) {
    List<Expr> all = new ArrayList<>();
    for (Decision.Row row : decision.rows()) {
      row.when().forEach(cell -> cell.computed().forEach(test -> all.add(test.value())));
      row.computed().forEach(result -> all.add(result.value()));
    }
    return all;
  }

  /** In a cell, the name of a column of {@code when} means its value. */
  private Expr withColumns(Expr expr) {
    if (!(expr instanceof Expr.Path path)) {
      return ExpressionRewriter.parts(expr, this::withColumns);
    }
    for (int i = 0; path.segments().size() == 1 && i < decision.when().size(); i++) {
      Decision.Column column = decision.when().get(i);
      if (column.name().equals(path.head())
          && (column.value().isPresent() || column.name().equals(decision.name()))) {
        return placed(decision.inputs().get(i), path.span());
      }
    }
    return path;
  }

  /** Gives an expression and all its parts another position. */
  public static Expr placed(Expr expr, Span span) {
    return switch (expr) {
      case Expr.Path path -> new Expr.Path(path.segments(), span);
      case Expr.Literal literal -> new Expr.Literal(literal.value(), span);
      default -> ExpressionRewriter.parts(expr, span, part -> placed(part, span));
    };
  }

  /** All that the decision reads. */
  public List<Expr> arguments() {
    return arguments;
  }

  /** The columns whose cells have expressions, by the positions of these among the arguments. */
  public SortedMap<Integer, Decision.Column> compared() {
    return compared;
  }

  /** Returns the position among the arguments for an expression in a cell of this decision. */
  public int position(Expr written) {
    return Objects.requireNonNull(positions.get(written));
  }

  /** Whether the comparisons with expressions in a row hold. Its other cells are not tested. */
  public boolean holds(int row, Value[] values) {
    if (positions.isEmpty()) {
      return true;
    }
    List<Cell> cells = decision.rows().get(row).when();
    for (int column = 0; column < cells.size(); column++) {
      for (Cell.Computed test : cells.get(column).computed()) {
        if (!holds(
            test, decision.when().get(column), values[column], values[position(test.value())])) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean holds(Cell.Computed test, Decision.Column column, Value own, Value other) {
    Value left = ColumnScale.key(column.typed(own));
    // A whole number can be compared with a fraction, and an enum with each text.
    Value right =
        column.isNumber() || column.isText() ? other : ColumnScale.key(column.typed(other));
    return switch (left) {
      case Value.Num(var a) when right instanceof Value.Num(var b) -> test.holds(a.compareTo(b));
      case Value.Text a when right instanceof Value.Text b -> test.holds(a.equals(b) ? 0 : 1);
      case Value.Bool a when right instanceof Value.Bool b -> test.holds(a.equals(b) ? 0 : 1);
      default -> false;
    };
  }

  /** Returns the value that rules read, see {@link Decision#result(int[], Function)}. */
  public Value result(int[] hits, Value[] values) {
    return decision.result(hits, written -> values[position(written)]);
  }
}

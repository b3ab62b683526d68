package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.source.Span;
import java.util.List;

/** Builds conditions with expressions. Files, YAML and blocks share these rules. */
public record ComputedCells(CellValues values) {

  /** Returns the cell for one comparison, or for a lower and an upper bound. */
  public Cell cell(List<Cell.Computed> tests) throws BadCell {
    Column column = values.column();
    if (column.ip()) {
      throw new BadCell(
          "a cell of an ip column cannot have an expression",
          "add a boolean column, as in near: boolean = in_network(ip, office)");
    }
    long bounds = tests.stream().filter(it -> it.holds(-1) != it.holds(1)).count();
    if (bounds > 0 && !column.isOrdered()) {
      throw new BadCell("the values of the column have no order", "test whether they are equal");
    }
    boolean range =
        tests.size() == 2 && bounds == 2 && tests.getFirst().holds(1) != tests.getLast().holds(1);
    if (tests.size() != 1 && !range) {
      throw new BadCell(
          "a cell with expressions needs one comparison, or a lower and an upper bound",
          "write a row for each alternative");
    }
    return Cell.of(tests);
  }

  /** Reads a comparison with an operator as it is written. */
  public static Cell.Computed test(String operator, Expr value) throws BadCell {
    for (Expr.BinaryOperator known : Cell.Computed.OPERATORS) {
      if (known.word().equals(operator)) {
        return new Cell.Computed(known, value);
      }
    }
    throw new BadCell(
        CellValues.shown(operator) + " is not a comparison",
        "write ==, !=, <, <=, > or >=, as in {\"<\": limit * 2}");
  }

  /** Reads a bound that is a value. Like an expression, it can be a fraction in an int column. */
  public Expr bound(String text, Span span) throws BadCell {
    Column column = values.column();
    Column wide =
        column.isNumber() ? column.as(Schema.Type.Scalar.DECIMAL, column.notation()) : column;
    return new Expr.Literal(new CellValues(wide, values.points()).value(text), span);
  }
}

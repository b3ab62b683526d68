package io.distric.dsl.read.language;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellValues;
import io.distric.dsl.read.mapping.ComputedCells;
import io.distric.grammar.DistricParser.CellBoundContext;
import io.distric.grammar.DistricParser.CellContext;
import io.distric.grammar.DistricParser.CellPartContext;
import io.distric.grammar.DistricParser.CellValueContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the cells of a decision block that have an expression in parentheses. */
record BlockExpressions(ClauseParts parts, CellValues values) {

  static boolean isIn(CellContext cell) {
    return cell.cellPart().stream()
        .flatMap(
            part ->
                Stream.concat(
                    part.cellValue().stream(),
                    part.cellBound().stream().map(CellBoundContext::cellValue)))
        .anyMatch(value -> value.cellExpression() != null);
  }

  Expr result(CellContext cell) throws BadCell {
    if (cell.getChildCount() > 1 || cell.cellPart(0).cellValue().size() != 1) {
      throw new BadCell("a result is a single value", "put the whole expression in parentheses");
    }
    return operand(cell.cellPart(0).cellValue(0));
  }

  Cell condition(CellContext cell) throws BadCell {
    CellPartContext part = cell.cellPart(0);
    boolean negated = cell.NOT() != null || cell.NOT_EQUAL() != null;
    if (cell.LEFT_BRACKET() != null || (negated && part.cellValue().size() != 1)) {
      throw new BadCell(
          "a list or a negated range cannot have an expression",
          "write a row for each alternative");
    }
    List<Cell.Computed> tests = new ArrayList<>();
    for (CellBoundContext bound : part.cellBound()) {
      tests.add(ComputedCells.test(bound.getStart().getText(), operand(bound.cellValue())));
    }
    if (part.RANGE() != null) {
      tests.add(ComputedCells.test(">=", operand(part.cellValue(0))));
      tests.add(ComputedCells.test(part.LESS() == null ? "<=" : "<", operand(part.cellValue(1))));
    } else if (tests.isEmpty()) {
      tests.add(ComputedCells.test(negated ? "!=" : "==", operand(part.cellValue(0))));
    }
    return new ComputedCells(values).cell(tests);
  }

  private Expr operand(CellValueContext value) throws BadCell {
    return value.cellExpression() == null
        ? new ComputedCells(values).bound(value.getText().replace("_", ""), parts.span(value))
        : parts.expressions().expr(value.cellExpression().expr());
  }
}

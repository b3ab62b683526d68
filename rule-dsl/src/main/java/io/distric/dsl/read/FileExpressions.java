package io.distric.dsl.read;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.DecisionCall;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellValues;
import io.distric.dsl.read.mapping.ComputedCells;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the cells of a CSV or xlsx file that have an expression, as in <code>&lt; ${limit}</code>.
 *
 * @param span the position that the expressions get
 */
record FileExpressions(CellValues values, Span span) {
  private static final int LENGTH_MAX = 2_000;
  private static final Pattern AND = Pattern.compile("\\sand\\s++(?=[<>])");
  private static final Pattern TEST = Pattern.compile("([=!]=|[<>]=?)?\\s*+(.*)", Pattern.DOTALL);

  /** In a column of texts, all other spellings are valid texts. */
  boolean isIn(String cell, boolean isCondition) {
    return cell.contains("${")
        && (!values.column().isText() || (isCondition && cell.startsWith("==")));
  }

  /** Finds a text that looks like an expression. */
  Optional<BadCell> doubt(String cell) {
    boolean looks = (cell.startsWith("${") || cell.startsWith("!= ${")) && cell.endsWith("}");
    return looks
        ? Optional.of(
            new BadCell(
                "the cell is read as a text, and not as an expression",
                "in a column of texts, only a condition such as == ${home} is an expression"))
        : Optional.empty();
  }

  Cell condition(String cell) throws BadCell {
    List<Cell.Computed> tests = new ArrayList<>();
    for (String part : AND.split(bounded(cell), 2)) {
      Matcher test = TEST.matcher(part.strip());
      String operator = test.matches() && test.group(1) != null ? test.group(1) : "==";
      String operand = test.group(2);
      tests.add(
          ComputedCells.test(
              operator,
              operand.contains("${")
                  ? expression(operand)
                  : new ComputedCells(values).bound(operand, span)));
    }
    return new ComputedCells(values).cell(tests);
  }

  Expr expression(String cell) throws BadCell {
    if (!bounded(cell).startsWith("${") || !cell.endsWith("}")) {
      throw new BadCell(
          "the cell has a text beside its expression",
          "write a result as ${amount * 2}, and a range as >= ${low} and < ${high}");
    }
    Diagnostics found = new Diagnostics("cell", 1);
    Optional<Expr> expr =
        new ExpressionReader(ReadLimits.STANDARD).read(cell.substring(2, cell.length() - 1), found);
    if (expr.isEmpty()) {
      Diagnostic first = found.list().getFirst();
      throw new BadCell(first.message(), first.hint());
    }
    return DecisionCall.placed(expr.get(), span);
  }

  private static String bounded(String cell) throws BadCell {
    if (cell.length() > LENGTH_MAX) {
      throw new BadCell(
          "the expression has more than " + LENGTH_MAX + " characters", "move it to a macro");
    }
    return cell;
  }
}

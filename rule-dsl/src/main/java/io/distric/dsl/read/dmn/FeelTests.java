package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;

/** Reads the tests of a value, as in {@code < 5, [10..20)}. */
record FeelTests(FeelText text, FeelParser parser, Term input) {

  /** Reads a whole cell. */
  static UnaryTests read(String cell, Term input, Names names) throws DmnRefusal {
    if (cell.isEmpty() || cell.equals("-")) {
      return UnaryTests.ANY;
    }
    FeelText text = new FeelText(cell);
    FeelTests reader = new FeelTests(text, new FeelParser(text, names.with("?", input)), input);
    boolean negated = text.take("not");
    if (negated) {
      text.expect("(");
    }
    List<UnaryTests.Test> tests = reader.list();
    if (negated) {
      text.expect(")");
    }
    if (!text.atEnd()) {
      throw text.unexpected();
    }
    return new UnaryTests(negated, tests);
  }

  private List<UnaryTests.Test> list() throws DmnRefusal {
    List<UnaryTests.Test> tests = new ArrayList<>();
    do {
      tests.add(test());
    } while (text.take(","));
    return tests;
  }

  private UnaryTests.Test test() throws DmnRefusal {
    BinaryOperator operator = parser.comparator();
    if (operator != null) {
      return compared(operator, parser.sum());
    }
    int start = text.position();
    boolean lowOpen = !text.take("[");
    if (!lowOpen || text.take("]") || text.take("(")) {
      Term low = parser.expression();
      if (text.take("..")) {
        return interval(low, lowOpen);
      }
      text.reset(start);
    }
    int reads = parser.inputReads();
    Term value = parser.expression();
    if (parser.inputReads() > reads) {
      return new UnaryTests.Test(value.as(FeelType.BOOLEAN), null);
    }
    if (value.is(FeelType.Kind.BOOLEAN) && value.constant() == null) {
      // Engines disagree whether it is a condition, or a value to compare with.
      throw DmnRefusal.unsupported("a condition without '?'", "write ? for the input");
    }
    return compared(BinaryOperator.EQUAL, value);
  }

  private UnaryTests.Test compared(BinaryOperator operator, Term bound) throws DmnRefusal {
    Expr condition = input.compared(operator, bound).expr();
    Value value = bound.constant();
    Cell.Range range = null;
    if (operator == BinaryOperator.EQUAL && value != null && bound.type().isScalar()) {
      range = Cell.Range.of(value);
    } else if (value instanceof Value.Num && operator != BinaryOperator.NOT_EQUAL) {
      range =
          operator == BinaryOperator.LESS || operator == BinaryOperator.LESS_OR_EQUAL
              ? new Cell.Range(null, false, value, operator == BinaryOperator.LESS)
              : new Cell.Range(value, operator == BinaryOperator.GREATER, null, false);
    }
    return new UnaryTests.Test(condition, range);
  }

  private UnaryTests.Test interval(Term low, boolean lowOpen) throws DmnRefusal {
    Term high = parser.sum();
    boolean highOpen = !text.take("]");
    if (highOpen && !text.take("[")) {
      text.expect(")");
    }
    Term above =
        input.compared(lowOpen ? BinaryOperator.GREATER : BinaryOperator.GREATER_OR_EQUAL, low);
    Term below =
        input.compared(highOpen ? BinaryOperator.LESS : BinaryOperator.LESS_OR_EQUAL, high);
    Cell.Range range =
        low.constant() instanceof Value.Num from
                && high.constant() instanceof Value.Num to
                && from.value().compareTo(to.value()) < 0
            ? new Cell.Range(from, lowOpen, to, highOpen)
            : null;
    return new UnaryTests.Test(Exprs.and(above.expr(), below.expr()), range);
  }
}

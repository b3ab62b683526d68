package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.feel.FeelOperation;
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
    // Camunda compares the input with a boolean only if that is the whole cell.
    if (cell.equals("true") || cell.equals("false")) {
      Term value = Term.of(Value.Bool.of(cell.equals("true")));
      return new UnaryTests(
          false, List.of(reader.compared(BinaryOperator.EQUAL, value)), Exprs.FALSE);
    }
    boolean negated = text.take("not");
    if (negated) {
      text.expect("(");
    }
    List<UnaryTests.Test> tests = reader.list();
    if (negated) {
      text.expect(")");
    }
    FeelParser.finish(text, names);
    return new UnaryTests(negated, tests, negated ? reader.unknownPasses(tests) : Exprs.FALSE);
  }

  /** In Drools, a comparison with null is false, so its negation holds. */
  private Expr unknownPasses(List<UnaryTests.Test> tests) {
    if (reading().tableEngine() != DmnEngine.DROOLS) {
      return Exprs.FALSE;
    }
    return tests.stream().allMatch(it -> it.range() != null)
        ? Exprs.isNull(input.expr())
        : Exprs.TRUE;
  }

  /** Reads the tests after {@code in}. */
  Term membership() throws DmnRefusal {
    boolean isRange = text.seesInterval() || text.sees("<") || text.sees(">");
    Expr condition;
    if (!isRange && text.take("(")) {
      condition = new UnaryTests(false, list(), Exprs.FALSE).condition();
      text.expect(")");
    } else {
      condition = test(parser::sum).condition();
    }
    return Term.condition(
        engine() == DmnEngine.DROOLS && !isRange
            ? Exprs.orElse(condition, Exprs.FALSE)
            : condition);
  }

  private Reading reading() {
    return parser.names().reading();
  }

  private DmnEngine engine() {
    return parser.names().engine();
  }

  private Operators operators() {
    return parser.names().operators();
  }

  private List<UnaryTests.Test> list() throws DmnRefusal {
    List<UnaryTests.Test> tests = new ArrayList<>();
    do {
      tests.add(test(parser::expression));
    } while (text.take(","));
    return tests;
  }

  private UnaryTests.Test test(FeelParser.Part operand) throws DmnRefusal {
    BinaryOperator operator = parser.comparator();
    if (operator != null) {
      return compared(operator, parser.sum());
    }
    if (seesInterval()) {
      return interval();
    }
    int reads = parser.inputReads();
    Term value = operand.read();
    return parser.inputReads() > reads
        ? new UnaryTests.Test(value.as(FeelType.BOOLEAN), null)
        : ofValue(value);
  }

  /** Level 7 reads the lower bound first, so its names can contain commas and brackets. */
  private boolean seesInterval() throws DmnRefusal {
    if (!reading().onlyLevel7()) {
      return text.seesInterval();
    }
    int start = text.position();
    boolean opens = text.take("[") || text.take("]") || text.take("(");
    if (opens) {
      var _ = parser.expression();
    }
    boolean isInterval = opens && text.sees("..");
    text.reset(start);
    return isInterval;
  }

  /** A value can be a list that contains the input, or in Camunda a condition. */
  private UnaryTests.Test ofValue(Term value) throws DmnRefusal {
    boolean isBoolean = value.is(FeelType.Kind.BOOLEAN);
    boolean isUntyped = value.is(FeelType.Kind.ANY);
    boolean temporal = input.is(FeelType.Kind.TEMPORAL);
    if (temporal && value.is(FeelType.Kind.LIST)) {
      throw DmnRefusal.unsupported(
          "a list of dates, times or durations", "compare them one by one");
    }
    if (engine().isCamunda() && temporal && (isBoolean || isUntyped)) {
      Expr equal = isBoolean ? Exprs.FALSE : compared(BinaryOperator.EQUAL, value).condition();
      return new UnaryTests.Test(Exprs.anyOf(List.of(value.as(FeelType.BOOLEAN), equal)), null);
    }
    boolean isCondition = engine().isCamunda() && (isBoolean || isUntyped);
    if (isCondition || (value.is(FeelType.Kind.LIST) && !reading().onlyLevel7())) {
      Term passes = operators().call(FeelOperation.PASSES, FeelType.BOOLEAN, input, value);
      return new UnaryTests.Test(passes.expr(), null);
    }
    if (engine() != DmnEngine.DROOLS) {
      refuseCondition(value);
    }
    return compared(BinaryOperator.EQUAL, value);
  }

  /** Engines disagree whether a boolean is a condition, or a value to compare with. */
  private void refuseCondition(Term value) throws DmnRefusal {
    if (value.is(FeelType.Kind.BOOLEAN) && value.constant() == null) {
      throw DmnRefusal.unsupported("a condition without '?'", "write ? for the input");
    }
    if (value.is(FeelType.Kind.ANY) && !input.is(FeelType.Kind.BOOLEAN)) {
      Expr isBoolean = FeelType.BOOLEAN.test(value.expr());
      parser
          .names()
          .failIf(
              input.is(FeelType.Kind.ANY)
                  ? Exprs.and(isBoolean, Exprs.isNotTrue(FeelType.BOOLEAN.test(input.expr())))
                  : isBoolean,
              "a cell without '?' is a boolean, but its input is not");
    }
  }

  private UnaryTests.Test compared(BinaryOperator operator, Term bound) throws DmnRefusal {
    Expr condition = operators().compared(operator, input, bound).expr();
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

  private UnaryTests.Test interval() throws DmnRefusal {
    boolean lowOpen = !text.take("[");
    if (lowOpen && !text.take("]")) {
      text.expect("(");
    }
    Term low = parser.expression();
    text.expect("..");
    Term high = parser.sum();
    boolean highOpen = !text.take("]");
    if (highOpen && !text.take("[")) {
      text.expect(")");
    }
    Term above =
        operators()
            .compared(
                lowOpen ? BinaryOperator.GREATER : BinaryOperator.GREATER_OR_EQUAL, input, low);
    Term below =
        operators()
            .compared(highOpen ? BinaryOperator.LESS : BinaryOperator.LESS_OR_EQUAL, input, high);
    Cell.Range range =
        low.constant() instanceof Value.Num from
                && high.constant() instanceof Value.Num to
                && from.value().compareTo(to.value()) < 0
            ? new Cell.Range(from, lowOpen, to, highOpen)
            : null;
    return new UnaryTests.Test(Exprs.and(above.expr(), below.expr()), range);
  }
}

package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.feel.FeelCall;
import io.distric.dsl.feel.FeelOperation;
import io.distric.dsl.feel.TemporalFunctions;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Translates the operators of FEEL. They give null where FEEL does. */
record Operators(Translator translator) {

  /** The exact result of these operators can exceed the limits of a number. */
  private static final Map<BinaryOperator, FeelOperation> ROUNDED =
      Map.of(
          BinaryOperator.ADD, FeelOperation.ADD,
          BinaryOperator.SUBTRACT, FeelOperation.SUBTRACT,
          BinaryOperator.POWER, FeelOperation.POWER);

  private DmnEngine engine() {
    return translator.engine();
  }

  /** Calls an operation, or computes it if all arguments are constants. */
  Term call(FeelOperation operation, FeelType result, Term... arguments) {
    translator.markExtended();
    Value[] constants = Arrays.stream(arguments).map(Term::constant).toArray(Value[]::new);
    if (Arrays.stream(constants).anyMatch(Objects::isNull)) {
      Expr[] operands = Arrays.stream(arguments).map(Term::expr).toArray(Expr[]::new);
      return new Term(expr(operation, operands), result);
    }
    Value value = callOf(operation).apply(constants);
    return Comparison.isAbsent(value) ? Term.NULL : new Term(Exprs.literal(value), result);
  }

  /** Calls an operation that needs no {@link Translator#markExtended}. */
  Expr expr(FeelOperation operation, Expr... arguments) {
    return Exprs.call(callOf(operation).function(), arguments);
  }

  private FeelCall callOf(FeelOperation operation) {
    return new FeelCall(operation, engine(), translator.hasZonedTimes());
  }

  Term negated(Term value) throws DmnRefusal {
    if (value.is(FeelType.Kind.TEMPORAL) && !engine().isCamunda()) {
      return arithmetic(BinaryOperator.MULTIPLY, value, Term.of(Value.Num.of(-1)));
    }
    Expr operand = value.operand(FeelType.NUMBER);
    return value.constant() instanceof Value.Num number
        ? Term.of(Arithmetic.negate(number))
        : new Term(new Expr.Unary(Expr.UnaryOperator.NEGATE, operand, Span.NONE), FeelType.NUMBER);
  }

  Term arithmetic(BinaryOperator operator, Term left, Term right) throws DmnRefusal {
    if (eitherIsTemporal(left, right) && operator != BinaryOperator.POWER) {
      return temporalArithmetic(operator, left, right);
    }
    FeelType result = operator == BinaryOperator.ADD ? common(left, right) : FeelType.NUMBER;
    if (!result.equals(FeelType.STRING) && !result.equals(FeelType.ANY)) {
      result = FeelType.NUMBER;
    }
    FeelOperation rounded = ROUNDED.get(operator);
    if (rounded != null && result.equals(FeelType.NUMBER)) {
      return new Term(expr(rounded, left.operand(result), right.operand(result)), result);
    }
    Expr exact = Exprs.binary(operator, left.operand(result), right.operand(result));
    // A division rounds to 34 digits, as all operations of FEEL do.
    boolean rounds = result.equals(FeelType.NUMBER) && operator != BinaryOperator.DIVIDE;
    return new Term(
        rounds ? Exprs.binary(BinaryOperator.DIVIDE, exact, Exprs.number(1)) : exact, result);
  }

  private Term temporalArithmetic(BinaryOperator operator, Term left, Term right)
      throws DmnRefusal {
    if (operator == BinaryOperator.ADD || operator == BinaryOperator.SUBTRACT) {
      boolean adds = operator == BinaryOperator.ADD;
      return call(
          adds ? FeelOperation.TEMPORAL_ADD : FeelOperation.TEMPORAL_SUBTRACT,
          FeelType.TEMPORAL,
          temporal(left),
          temporal(right));
    }
    boolean leftIsLength = left.is(FeelType.Kind.TEMPORAL);
    if (operator == BinaryOperator.MULTIPLY) {
      Term factor = number(leftIsLength ? right : left);
      return call(
          FeelOperation.TEMPORAL_MULTIPLY, FeelType.TEMPORAL, leftIsLength ? left : right, factor);
    }
    if (right.is(FeelType.Kind.TEMPORAL)) {
      return call(FeelOperation.TEMPORAL_DIVIDE, FeelType.NUMBER, temporal(left), right);
    }
    if (engine().isCamunda() || right.is(FeelType.Kind.ANY)) {
      // Camunda's quotient overflows at 25 days.
      throw DmnRefusal.unsupported(
          "this division of a duration", "divide it by a duration, such as duration(\"P1D\")");
    }
    return call(FeelOperation.TEMPORAL_DIVIDE, FeelType.TEMPORAL, left, number(right));
  }

  private static Term number(Term value) throws DmnRefusal {
    return new Term(value.as(FeelType.NUMBER), FeelType.NUMBER);
  }

  /** Checks an operand that must be temporal. A text of a message counts as one. */
  Term temporal(Term value) throws DmnRefusal {
    if (value.is(FeelType.Kind.ANY) && engine() == DmnEngine.CAMUNDA_8) {
      throw DmnRefusal.invalid(
          "a variable of Camunda 8 is never a date, time or duration",
          "convert it, as in date(start) or date and time(start)");
    }
    return value.is(FeelType.Kind.TEMPORAL)
        ? value
        : new Term(value.operand(FeelType.TEMPORAL), FeelType.TEMPORAL);
  }

  Term property(Term value, String name) throws DmnRefusal {
    if (!TemporalFunctions.PROPERTIES.contains(name)) {
      throw DmnRefusal.unsupported(
          "the field '" + name + "' of " + value.type().words(),
          Suggestion.hint(name, TemporalFunctions.PROPERTIES));
    }
    return call(FeelOperation.TEMPORAL_PROPERTY, FeelType.NUMBER, value, Term.text(name));
  }

  Term compared(BinaryOperator operator, Term left, Term right) throws DmnRefusal {
    if (operator == BinaryOperator.EQUAL) {
      return Term.condition(equal(left, right));
    }
    if (operator == BinaryOperator.NOT_EQUAL) {
      return Term.condition(Exprs.not(equal(left, right)));
    }
    if (eitherIsTemporal(left, right)) {
      Term order =
          call(FeelOperation.TEMPORAL_ORDER, FeelType.NUMBER, temporal(left), temporal(right));
      return Term.condition(Exprs.binary(operator, order.expr(), Exprs.number(0)));
    }
    FeelType common = common(left, right);
    return Term.condition(Exprs.binary(operator, left.operand(common), right.operand(common)));
  }

  private Expr equal(Term left, Term right) throws DmnRefusal {
    if (left.is(FeelType.Kind.NULL) || right.is(FeelType.Kind.NULL)) {
      return Exprs.isNull((left.is(FeelType.Kind.NULL) ? right : left).expr());
    }
    if (eitherIsTemporal(left, right)) {
      return call(FeelOperation.TEMPORAL_EQUAL, FeelType.BOOLEAN, temporal(left), temporal(right))
          .expr();
    }
    FeelType common = common(left, right);
    if (!common.isScalar()) {
      return call(FeelOperation.EQUAL, FeelType.BOOLEAN, left, right).expr();
    }
    return expr(FeelOperation.EQUAL, left.operand(common), right.operand(common));
  }

  Term between(Term value, Term low, Term high, Names names) throws DmnRefusal {
    translator.markExtended();
    if (engine() == DmnEngine.DROOLS) {
      names.failIf(
          Exprs.anyOf(
              List.of(value, low, high).stream().map(it -> Exprs.isNull(it.expr())).toList()),
          "an operand of 'between' is null");
    }
    return logic(
        BinaryOperator.AND,
        compared(BinaryOperator.GREATER_OR_EQUAL, value, low),
        compared(BinaryOperator.LESS_OR_EQUAL, value, high));
  }

  Term logic(BinaryOperator operator, Term left, Term right) throws DmnRefusal {
    return Term.condition(
        Exprs.binary(operator, left.operand(FeelType.BOOLEAN), right.operand(FeelType.BOOLEAN)));
  }

  /** The type of a value that has one of two types. */
  FeelType either(FeelType one, FeelType other) {
    FeelType type = one.or(other);
    if (type.equals(FeelType.ANY)
        && (one.kind() == FeelType.Kind.STRUCTURE || other.kind() == FeelType.Kind.STRUCTURE)) {
      translator.markExtended();
    }
    return type;
  }

  private static boolean eitherIsTemporal(Term left, Term right) {
    return left.is(FeelType.Kind.TEMPORAL) || right.is(FeelType.Kind.TEMPORAL);
  }

  private static FeelType common(Term left, Term right) {
    if (left.type().isScalar()) {
      return left.type();
    }
    return right.type().isScalar() ? right.type() : FeelType.ANY;
  }
}

package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/** A translated FEEL expression. Its operations give null where FEEL does. */
record Term(Expr expr, FeelType type) {
  static final Term NULL = of(Value.Null.NULL);

  static Term of(Value literal) {
    return new Term(Exprs.literal(literal), FeelType.of(literal));
  }

  static Term condition(Expr expr) {
    return new Term(expr, FeelType.BOOLEAN);
  }

  /** Null if the value is computed. */
  @Nullable Value constant() {
    return expr instanceof Expr.Literal(var value, _) ? value : null;
  }

  boolean is(FeelType.Kind kind) {
    return type.kind() == kind;
  }

  /** Returns the value for an operation that needs a type; it is null if it has another one. */
  Expr as(FeelType needed) throws DmnRefusal {
    if (type.equals(needed)) {
      return expr;
    }
    if (is(FeelType.Kind.ANY)) {
      return Exprs.choice(needed.test(expr), expr, Exprs.NULL);
    }
    return operand(needed);
  }

  /** For operations that give null for values of other types by themselves. */
  Expr operand(FeelType needed) throws DmnRefusal {
    if (type.equals(needed) || is(FeelType.Kind.ANY) || is(FeelType.Kind.NULL)) {
      return expr;
    }
    throw DmnRefusal.unsupported(
        type.words() + " in the place of " + needed.words(), "correct the value, or its typeRef");
  }

  Term negated() throws DmnRefusal {
    Expr operand = operand(FeelType.NUMBER);
    return constant() instanceof Value.Num number
        ? of(Arithmetic.negate(number))
        : new Term(new Expr.Unary(Expr.UnaryOperator.NEGATE, operand, Span.NONE), FeelType.NUMBER);
  }

  Term arithmetic(BinaryOperator operator, Term other) throws DmnRefusal {
    FeelType result = operator == BinaryOperator.ADD ? common(other) : FeelType.NUMBER;
    if (!result.equals(FeelType.STRING) && !result.equals(FeelType.ANY)) {
      result = FeelType.NUMBER;
    }
    Expr exact = Exprs.binary(operator, operand(result), other.operand(result));
    // A division rounds to 34 digits, as all operations of FEEL do.
    boolean rounds = result.equals(FeelType.NUMBER) && operator != BinaryOperator.DIVIDE;
    return new Term(
        rounds ? Exprs.binary(BinaryOperator.DIVIDE, exact, Exprs.number(1)) : exact, result);
  }

  Term compared(BinaryOperator operator, Term other) throws DmnRefusal {
    if (operator == BinaryOperator.EQUAL) {
      return condition(equalTo(other));
    }
    if (operator == BinaryOperator.NOT_EQUAL) {
      return condition(Exprs.not(equalTo(other)));
    }
    FeelType common = common(other);
    return condition(Exprs.binary(operator, operand(common), other.operand(common)));
  }

  /** In FEEL, null equals only null, and values of different types give null. */
  private Expr equalTo(Term other) throws DmnRefusal {
    if (is(FeelType.Kind.NULL) || other.is(FeelType.Kind.NULL)) {
      return Exprs.isNull(is(FeelType.Kind.NULL) ? other.expr : expr);
    }
    FeelType common = common(other);
    if (!common.isScalar()) {
      throw DmnRefusal.unsupported(
          "comparing " + type.words() + " with " + other.type.words(),
          "give one side the type number, string or boolean");
    }
    Expr equal = Exprs.binary(BinaryOperator.EQUAL, as(common), other.as(common));
    Expr otherIsNull =
        other.constant() == null ? Exprs.isNull(other.expr) : Exprs.literal(Value.Bool.FALSE);
    return Exprs.choice(
        Exprs.isNull(expr),
        otherIsNull,
        other.constant() == null ? Exprs.and(Exprs.not(otherIsNull), equal) : equal);
  }

  private FeelType common(Term other) {
    if (type.isScalar()) {
      return type;
    }
    return other.type.isScalar() ? other.type : FeelType.ANY;
  }

  Term logic(BinaryOperator operator, Term other) throws DmnRefusal {
    return condition(
        Exprs.binary(operator, operand(FeelType.BOOLEAN), other.operand(FeelType.BOOLEAN)));
  }
}

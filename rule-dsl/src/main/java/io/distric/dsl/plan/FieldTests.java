package io.distric.dsl.plan;

import static io.distric.dsl.plan.Literal.TRUE;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.match.message.SlotHash;
import io.distric.dsl.plan.Literal.Test;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts comparisons of a message field with constants to {@link Literal}s, which the rule index
 * can check.
 */
record FieldTests(FieldResolver fields) {

  /**
   * Maximum length of a list in the index, which copies it for each rule. Rules share one hash
   * table for a longer list.
   */
  private static final int LIST_LENGTH_MAX = 10_000;

  /** Converts a test with these accepted results; empty if the index cannot check it. */
  Optional<Literal> literal(Expr expr, int wanted) {
    return switch (expr) {
      case Expr.Binary(var operator, var left, var right, _) ->
          binary(operator, left, right, wanted);
      case Expr.Between(var operand, var low, var high, var negated, _) ->
          between(operand, low, high, negated ? Literal.negated(wanted) : wanted);
      case Expr.Is(var operand, var state, var negated, _) ->
          on(operand, new Test.Is(state), negated ? Literal.negated(wanted) : wanted);
      case Expr.Path path -> flag(path, wanted);
      case Expr.Literal _, Expr.At _, Expr.Member _, Expr.Unary _, Expr.Conditional _ ->
          Optional.empty();
      case Expr.Lambda _, Expr.Element _ -> Optional.empty();
      case Expr.Call _, Expr.ListOf _, Expr.MapOf _, Expr.Template _ -> Optional.empty();
    };
  }

  /**
   * Converts a field that is used as a condition. {@code not field} becomes {@code field == false},
   * because a value that is no boolean fulfils neither {@code field} nor {@code not field}. So the
   * test compares with false if false or not false is wanted, and otherwise with true.
   */
  private Optional<Literal> flag(Expr.Path path, int wanted) {
    int slot = fields.known(path) != null ? -1 : fields.slot(path);
    return slot < 0 ? Optional.empty() : Optional.of(flag(slot, wanted));
  }

  /** Does the same for any slot. */
  static Literal flag(int slot, int wanted) {
    boolean value = wanted == TRUE || wanted == Literal.NOT_TRUE;
    int accepted = wanted == TRUE || wanted == Literal.FALSE ? TRUE : Literal.NOT_TRUE;
    return new Literal(slot, new Test.Equal(Value.Bool.of(value)), accepted);
  }

  private Optional<Literal> binary(BinaryOperator operator, Expr left, Expr right, int wanted) {
    if (operator == BinaryOperator.NOT_EQUAL || operator == BinaryOperator.NOT_IN) {
      boolean equal = operator == BinaryOperator.NOT_EQUAL;
      BinaryOperator plain = equal ? BinaryOperator.EQUAL : BinaryOperator.IN;
      return binary(plain, left, right, Literal.negated(wanted));
    }
    Value constant = fields.known(right);
    if (constant == null) {
      BinaryOperator mirrored = operator.mirrored();
      return mirrored == null || fields.known(left) == null
          ? Optional.empty()
          : binary(mirrored, right, left, wanted);
    }
    Test test = test(operator, constant, wanted);
    return test == null ? Optional.empty() : on(left, test, wanted);
  }

  private Optional<Literal> between(Expr operand, Expr low, Expr high, int wanted) {
    return fields.known(low) instanceof Value.Num(var least)
            && fields.known(high) instanceof Value.Num(var most)
        ? on(operand, new Test.Range(least, false, most, false), wanted)
        : Optional.empty();
  }

  private Optional<Literal> on(Expr operand, Test test, int wanted) {
    if (!(operand instanceof Expr.Path path)) {
      return Optional.empty();
    }
    int slot = fields.slot(path);
    return slot < 0 ? Optional.empty() : Optional.of(new Literal(slot, test, wanted));
  }

  /** Converts a comparison with a constant; null if the index cannot check it. */
  static @Nullable Test test(BinaryOperator operator, Value constant, int wanted) {
    return switch (operator) {
      // The index compares only texts, numbers and booleans. Other constants have the hash 0.
      case EQUAL -> SlotHash.of(constant) == 0 ? null : new Test.Equal(constant);
      case IN -> in(constant, wanted);
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
          constant instanceof Value.Num(var number) ? range(operator, number) : null;
      case STARTS_WITH -> constant instanceof Value.Text(var text) ? new Test.Begins(text) : null;
      case ENDS_WITH -> constant instanceof Value.Text(var text) ? new Test.Ends(text) : null;
      case CONTAINS -> constant instanceof Value.Text(var text) ? new Test.Contains(text) : null;
      case MATCHES ->
          constant instanceof Value.Text(var text)
              ? TextPattern.compile(text).map(Test.Found::new).orElse(null)
              : null;
      case NOT_EQUAL,
          NOT_IN,
          AND,
          OR,
          ADD,
          SUBTRACT,
          MULTIPLY,
          DIVIDE,
          REMAINDER,
          POWER,
          COALESCE ->
          null;
    };
  }

  /**
   * Removes null from the list unless false and unknown are different results here: null only turns
   * false into unknown.
   */
  private static @Nullable Test in(Value constant, int wanted) {
    if (!(constant instanceof Value.Items(var elements)) || elements.size() > LIST_LENGTH_MAX) {
      return null;
    }
    boolean truthOnly = wanted == TRUE || wanted == Literal.NOT_TRUE;
    List<Value> known =
        truthOnly
            ? elements.stream().filter(element -> !(element instanceof Value.Null)).toList()
            : elements;
    boolean scalars = known.stream().allMatch(element -> SlotHash.of(element) != 0);
    return scalars ? new Test.In(known.stream().distinct().toList()) : null;
  }

  private static Test range(BinaryOperator operator, BigDecimal number) {
    boolean open = operator == BinaryOperator.LESS || operator == BinaryOperator.GREATER;
    boolean below = operator == BinaryOperator.LESS || operator == BinaryOperator.LESS_OR_EQUAL;
    return below
        ? new Test.Range(null, false, number, open)
        : new Test.Range(number, open, null, false);
  }
}

package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.Constants;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.function.Function;

/**
 * Evaluates expressions of which only some paths are known. A set of {@link Truth} values is an int
 * with one bit for each.
 *
 * @param paths the knowledge about each path
 */
record Evaluation(Function<Expr.Path, Guess> paths) {

  static final int FALSE = 1 << Truth.FALSE;
  static final int UNKNOWN = 1 << Truth.UNKNOWN;
  static final int TRUE = 1 << Truth.TRUE;
  static final int ALL = FALSE | UNKNOWN | TRUE;

  /** Returns the truth values that a condition can have. */
  int truths(Expr expr) {
    return switch (expr) {
      case Expr.Unary(var operator, var operand, _) when operator == Expr.UnaryOperator.NOT ->
          not(truths(operand));
      case Expr.Binary binary when binary.operator() == Expr.BinaryOperator.AND ->
          binary.operands().stream().mapToInt(this::truths).reduce(TRUE, Evaluation::and);
      case Expr.Binary binary when binary.operator() == Expr.BinaryOperator.OR ->
          not(
              binary.operands().stream()
                  .mapToInt(it -> not(truths(it)))
                  .reduce(TRUE, Evaluation::and));
      case Expr.Binary binary when binary.operator().isTest() -> compare(binary);
      case Expr.Between between -> value(between.operand()).isAbsent() ? UNKNOWN : ALL;
      case Expr.Is(var operand, var state, var negated, _) -> {
        int truths = presence(value(operand), state);
        yield negated ? not(truths) : truths;
      }
      case Expr _ -> {
        Value value = value(expr).value();
        yield value == null ? ALL : 1 << Truth.of(value);
      }
    };
  }

  /**
   * Returns whether a condition certainly gets to a test that lacks its value. Operands are read up
   * to the one that decides, and a test for presence can excuse the others.
   */
  boolean hasFault(Expr expr) {
    if (expr instanceof Expr.Unary(var operator, var operand, _)
        && operator == Expr.UnaryOperator.NOT) {
      return hasFault(operand);
    }
    if (!(expr instanceof Expr.Binary binary && joins(binary))) {
      return truths(expr) == UNKNOWN;
    }
    if (tests(expr).stream().anyMatch(Expr.Is.class::isInstance)) {
      return false;
    }
    int goesOn = binary.operator() == Expr.BinaryOperator.AND ? TRUE : FALSE;
    return binary.operands().stream()
        .filter(it -> truths(it) != goesOn)
        .findFirst()
        .filter(this::hasFault)
        .isPresent();
  }

  /** Returns the tests that {@code and}, {@code or} and {@code not} join. */
  static List<Expr> tests(Expr expr) {
    if (expr instanceof Expr.Unary(var operator, var operand, _)
        && operator == Expr.UnaryOperator.NOT) {
      return tests(operand);
    }
    return expr instanceof Expr.Binary binary && joins(binary)
        ? binary.operands().stream().flatMap(it -> tests(it).stream()).toList()
        : List.of(expr);
  }

  static boolean joins(Expr.Binary binary) {
    return binary.operator() == Expr.BinaryOperator.AND
        || binary.operator() == Expr.BinaryOperator.OR;
  }

  /** Swaps true and false in a set. */
  static int not(int truths) {
    return (truths & UNKNOWN)
        | ((truths & TRUE) != 0 ? FALSE : 0)
        | ((truths & FALSE) != 0 ? TRUE : 0);
  }

  private static int and(int left, int right) {
    boolean unknown = ((left | right) & UNKNOWN) != 0 && left != FALSE && right != FALSE;
    return ((left | right) & FALSE) | (left & right & TRUE) | (unknown ? UNKNOWN : 0);
  }

  private int compare(Expr.Binary test) {
    Guess left = value(test.left());
    Guess right = value(test.right());
    if (left.isAbsent() || right.isAbsent()) {
      return UNKNOWN;
    }
    Value a = left.value();
    Value b = right.value();
    if (a == null || b == null || test.isNetworkTest()) {
      return ALL;
    }
    return switch (test.operator()) {
      case EQUAL -> 1 << Comparison.equal(a, b);
      case NOT_EQUAL -> 1 << Comparison.notEqual(a, b);
      case IN -> 1 << Comparison.in(a, b);
      case NOT_IN -> 1 << Truth.not(Comparison.in(a, b));
      case STARTS_WITH -> 1 << Comparison.startsWith(a, b);
      case ENDS_WITH -> 1 << Comparison.endsWith(a, b);
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, CONTAINS, MATCHES -> ALL;
      case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE -> ALL;
    };
  }

  private static int presence(Guess guess, Expr.Presence state) {
    boolean possible = state == Expr.Presence.NULL ? guess.canBeNull() : guess.canBeMissing();
    int ifPossible = guess.value() == null ? TRUE | FALSE : TRUE;
    int truths = possible ? ifPossible : FALSE;
    return state == Expr.Presence.PRESENT ? not(truths) : truths;
  }

  Guess value(Expr expr) {
    return switch (expr) {
      case Expr.Path path -> paths.apply(path);
      case Expr.Binary(var operator, var left, var right, _)
          when operator == Expr.BinaryOperator.COALESCE ->
          firstPresent(value(left), right);
      case Expr.Binary binary when joins(binary) || binary.operator().isTest() -> ofTest(expr);
      case Expr.Binary(_, var left, var right, _) ->
          value(left).equals(Guess.MISSING) || value(right).equals(Guess.MISSING)
              ? Guess.MISSING
              : Guess.ANY;
      case Expr.Unary(var operator, _, _) when operator == Expr.UnaryOperator.NOT -> ofTest(expr);
      case Expr.Is _, Expr.Between _ -> ofTest(expr);
      case Expr.Conditional(var condition, var then, var otherwise, _) -> {
        int truths = truths(condition);
        if (truths == TRUE) {
          yield value(then);
        }
        yield (truths & TRUE) == 0 ? value(otherwise) : Guess.ANY;
      }
      case Expr _ -> {
        Value constant = Constants.of(expr, path -> paths.apply(path).value());
        yield constant == null ? Guess.ANY : Guess.of(constant);
      }
    };
  }

  private Guess firstPresent(Guess first, Expr second) {
    if (first.isAbsent()) {
      return value(second);
    }
    return first.canBeMissing() || first.canBeNull() ? Guess.ANY : first;
  }

  private Guess ofTest(Expr test) {
    int truths = truths(test);
    return Integer.bitCount(truths) == 1
        ? Guess.of(Truth.value(Integer.numberOfTrailingZeros(truths)))
        : Guess.ANY;
  }
}

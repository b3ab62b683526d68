package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import java.util.Optional;

/**
 * Determines the result type of additions, subtractions, multiplications and divisions. A text can
 * contain a time or a duration, because JSON has no types for them.
 */
public final class ArithmeticKinds {

  private ArithmeticKinds() {}

  /** The type of the result; empty if the operator cannot combine the two types. */
  static Optional<Kind> result(BinaryOperator operator, Kind left, Kind right) {
    if (operator == BinaryOperator.REMAINDER || operator == BinaryOperator.POWER) {
      boolean numbers = left.isOneOf(Kind.ANY, Kind.NUMBER) && right.isOneOf(Kind.ANY, Kind.NUMBER);
      return numbers ? Optional.of(Kind.NUMBER) : Optional.empty();
    }
    if (left == Kind.TEMPORAL || right == Kind.TEMPORAL) {
      return result(operator, withoutTemporal(left), withoutTemporal(right));
    }
    if (operator == BinaryOperator.SUBTRACT && left == Kind.TIME && right == Kind.ANY) {
      // A time minus a time is a duration, and a time minus a duration is a time.
      return Optional.of(Kind.TEMPORAL);
    }
    if (left == Kind.ANY || right == Kind.ANY) {
      boolean possible = isOperand(left) && isOperand(right);
      return possible ? Optional.of(Kind.ANY) : Optional.empty();
    }
    return switch (operator) {
      case ADD -> sum(left, right);
      case SUBTRACT -> difference(left, right);
      case MULTIPLY -> product(left, right);
      case DIVIDE -> quotient(left, right);

      default ->
          throw new IllegalArgumentException(
              "internal error: not an arithmetic operator: " + operator);
    };
  }

  /** Names the functions that replace an operator for lists and maps. */
  public static Optional<String> functionHint(BinaryOperator operator, Kind left, Kind right) {
    boolean lists = left == Kind.LIST || right == Kind.LIST;
    if (!lists && left != Kind.MAP && right != Kind.MAP) {
      return Optional.empty();
    }
    return switch (operator) {
      case ADD ->
          Optional.of(
              lists
                  ? "write append(list, x) to add an element, or concat(a, b) to join lists"
                  : "write put(map, key, value) to add a field, or merge(a, b) to join maps");
      case SUBTRACT ->
          Optional.of(lists ? "write filter(list, it => it != x)" : "write remove(map, key)");
      default -> Optional.empty();
    };
  }

  private static Kind withoutTemporal(Kind kind) {
    return kind == Kind.TEMPORAL ? Kind.ANY : kind;
  }

  public static boolean isArithmetic(Expr expr) {
    return expr instanceof Expr.Binary binary
        && switch (binary.operator()) {
          case ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER -> true;
          default -> false;
        };
  }

  private static boolean isOperand(Kind kind) {
    return kind.isOneOf(Kind.ANY, Kind.NUMBER, Kind.TEXT, Kind.TIME, Kind.DURATION);
  }

  private static Optional<Kind> sum(Kind left, Kind right) {
    if (left == right && left.isOneOf(Kind.NUMBER, Kind.TEXT, Kind.DURATION)) {
      return Optional.of(left);
    }
    boolean time =
        (left == Kind.DURATION && right.isOneOf(Kind.TIME, Kind.TEXT))
            || (right == Kind.DURATION && left.isOneOf(Kind.TIME, Kind.TEXT))
            || (left == Kind.TIME && right == Kind.TEXT);
    return time ? Optional.of(Kind.TIME) : Optional.empty();
  }

  private static Optional<Kind> difference(Kind left, Kind right) {
    if (left == right && left.isOneOf(Kind.NUMBER, Kind.DURATION)) {
      return Optional.of(left);
    }
    if (left.isOneOf(Kind.TIME, Kind.TEXT) && right == Kind.TIME) {
      return Optional.of(Kind.DURATION);
    }
    if (left.isOneOf(Kind.TIME, Kind.TEXT) && right == Kind.DURATION) {
      return Optional.of(Kind.TIME);
    }
    // Only the message shows whether the text is a time, a duration or neither. So the result can
    // be used like any type.
    boolean temporal = left.isOneOf(Kind.TIME, Kind.DURATION) && right == Kind.TEXT;
    return temporal ? Optional.of(Kind.ANY) : Optional.empty();
  }

  private static Optional<Kind> product(Kind left, Kind right) {
    if (left == Kind.NUMBER && right.isOneOf(Kind.NUMBER, Kind.DURATION)) {
      return Optional.of(right);
    }
    return left == Kind.DURATION && right == Kind.NUMBER
        ? Optional.of(Kind.DURATION)
        : Optional.empty();
  }

  private static Optional<Kind> quotient(Kind left, Kind right) {
    if (left == Kind.NUMBER && right == Kind.NUMBER) {
      return Optional.of(Kind.NUMBER);
    }
    if (left != Kind.DURATION || !right.isOneOf(Kind.NUMBER, Kind.DURATION)) {
      return Optional.empty();
    }
    return Optional.of(right == Kind.DURATION ? Kind.NUMBER : Kind.DURATION);
  }
}

package io.distric.dsl.value;

import static io.distric.dsl.value.Truth.FALSE;
import static io.distric.dsl.value.Truth.UNKNOWN;

import io.distric.dsl.value.Value.Fields;
import io.distric.dsl.value.Value.Items;
import io.distric.dsl.value.Value.Length;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import io.distric.dsl.value.Value.Time;
import java.util.function.BiPredicate;

/**
 * The comparisons of the language. Each returns a {@link Truth}, which is unknown if an operand is
 * missing or null. If one operand is a timestamp or duration, a text on the other side is converted
 * to it.
 */
public final class Comparison {

  /** Result of {@link #order} for values that are not comparable. */
  static final int UNORDERED = Integer.MIN_VALUE;

  private Comparison() {}

  /** Whether two values are equal. False for different types. */
  public static int equal(Value left, Value right) {
    if (isAbsent(left) || isAbsent(right)) {
      return UNKNOWN;
    }
    return Truth.of(same(left, right));
  }

  /** The opposite of {@link #equal}. */
  public static int notEqual(Value left, Value right) {
    return Truth.not(equal(left, right));
  }

  /** Whether a value is less than another one. Unknown for different types. */
  public static int less(Value left, Value right) {
    int order = order(left, right);
    return order == UNORDERED ? UNKNOWN : Truth.of(order < 0);
  }

  /** Whether a value is less than or equal to another one. Unknown for different types. */
  public static int lessOrEqual(Value left, Value right) {
    int order = order(left, right);
    return order == UNORDERED ? UNKNOWN : Truth.of(order <= 0);
  }

  /** Whether a value is greater than another one. Unknown for different types. */
  public static int greater(Value left, Value right) {
    return less(/* left= */ right, /* right= */ left);
  }

  /** Whether a value is greater than or equal to another one. Unknown for different types. */
  public static int greaterOrEqual(Value left, Value right) {
    return lessOrEqual(/* left= */ right, /* right= */ left);
  }

  /** Whether a value is in a range that includes both bounds. */
  public static int between(Value operand, Value low, Value high) {
    return Math.min(lessOrEqual(low, operand), lessOrEqual(operand, high));
  }

  /**
   * Whether a list has an equal element. Unknown if the right side is no list, or if only a null
   * element could be equal.
   */
  public static int in(Value operand, Value list) {
    if (isAbsent(operand) || !(list instanceof Items items)) {
      return UNKNOWN;
    }
    int truth = FALSE;
    for (Value element : items.elements()) {
      truth = Math.max(truth, equal(operand, element));
    }
    return truth;
  }

  /** Whether a text contains another, or a list has an equal element. False for other types. */
  public static int contains(Value whole, Value part) {
    if (whole instanceof Items) {
      return isAbsent(part) ? UNKNOWN : in(part, whole);
    }
    return compareTexts(whole, part, String::contains);
  }

  /** Whether a text starts with another. False for other types. */
  public static int startsWith(Value whole, Value part) {
    return compareTexts(whole, part, String::startsWith);
  }

  /** Whether a text ends with another. False for other types. */
  public static int endsWith(Value whole, Value part) {
    return compareTexts(whole, part, String::endsWith);
  }

  private static int compareTexts(Value whole, Value part, BiPredicate<String, String> test) {
    if (isAbsent(whole) || isAbsent(part)) {
      return UNKNOWN;
    }
    return Truth.of(
        whole instanceof Text(var text)
            && part instanceof Text(var other)
            && test.test(text, other));
  }

  /** Whether a pattern is found in a text. False for other types. */
  public static int matches(Value whole, TextPattern pattern) {
    if (isAbsent(whole)) {
      return UNKNOWN;
    }
    return Truth.of(whole instanceof Text text && pattern.isFoundIn(text.value()));
  }

  /** Whether a computed pattern is found in a text. Unknown if the pattern is invalid. */
  public static int matches(Value whole, Value pattern) {
    if (!(pattern instanceof Text text)) {
      return UNKNOWN;
    }
    return TextPattern.compile(text.value()).map(p -> matches(whole, p)).orElse(UNKNOWN);
  }

  /** Whether a value is missing or null. */
  public static boolean isAbsent(Value value) {
    return value instanceof Value.Missing || value instanceof Value.Null;
  }

  private static boolean same(Value left, Value right) {
    if (left.getClass() == right.getClass()) {
      return left.equals(right);
    }
    if (left instanceof Text && isTemporal(right)) {
      return Times.like(right, left).equals(right);
    }
    return right instanceof Text && isTemporal(left) && Times.like(left, right).equals(left);
  }

  private static boolean isTemporal(Value value) {
    return value instanceof Time || value instanceof Length;
  }

  static int order(Value left, Value right) {
    return switch (left) {
      case Num(var a) when right instanceof Num(var b) -> Integer.signum(a.compareTo(b));
      case Text a when right instanceof Text b -> codePointOrder(a.value(), b.value());
      case Text a when isTemporal(right) -> temporalOrder(Times.like(right, a), right);
      case Time a -> temporalOrder(a, Times.like(a, right));
      case Length a -> temporalOrder(a, Times.like(a, right));
      case Num _, Text _, Value.Bool _, Items _, Fields _, Value.Missing _, Value.Null _ ->
          UNORDERED;
    };
  }

  private static int temporalOrder(Value left, Value right) {
    if (left instanceof Time(var a) && right instanceof Time(var b)) {
      return Integer.signum(a.compareTo(b));
    }
    if (left instanceof Length(var a) && right instanceof Length(var b)) {
      return Integer.signum(a.compareTo(b));
    }
    return UNORDERED;
  }

  /**
   * Compares texts by code points. UTF-8 bytes have the same order, but {@link String#compareTo}
   * has another one.
   */
  public static int codePointOrder(String left, String right) {
    int shared = Math.min(left.length(), right.length());
    for (int i = 0; i < shared; i++) {
      char a = left.charAt(i);
      char b = right.charAt(i);
      if (a != b) {
        // Surrogates represent code points above all others.
        boolean astral = Character.isSurrogate(a);
        if (astral != Character.isSurrogate(b)) {
          return astral ? 1 : -1;
        }
        return Integer.signum(Character.compare(a, b));
      }
    }
    return Integer.compare(left.length(), right.length());
  }
}

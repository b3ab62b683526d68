package io.distric.dsl.expand;

import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.ElementTest;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/** Describes the operands of a comparison whose types do not fit, for an {@link Inspection}. */
final class OperandTypes {

  private OperandTypes() {}

  /** Returns the end of a sentence about a test; null if the types fit, or a value is absent. */
  static @Nullable String mismatch(ElementTest test, Value left, Value right, InspectionRun run) {
    if (Comparison.isAbsent(left) || Comparison.isAbsent(right)) {
      return null;
    }
    return switch (test) {
      case EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
          fit(left, right) ? null : compares(left, right);
      case IN -> inList(left, right, run);
      case CONTAINS -> left instanceof Value.Items ? inList(right, left, run) : texts(left, right);
      case STARTS_WITH, ENDS_WITH, MATCHES, IN_NETWORK -> texts(left, right);
      case IS_MISSING, IS_PRESENT, IS_NULL -> null;
    };
  }

  /** A text fits a timestamp or duration if it can be read as one. */
  private static boolean fit(Value left, Value right) {
    return left.getClass() == right.getClass() || Comparison.less(left, right) != Truth.UNKNOWN;
  }

  private static @Nullable String inList(Value value, Value list, InspectionRun run) {
    if (!(list instanceof Value.Items(var elements))) {
      return "searches " + words(list) + ", which is no list";
    }
    for (Value element : elements) {
      if (fit(value, element)) {
        return null;
      }
      run.spend(1);
    }
    return elements.isEmpty() ? null : compares(value, elements.getFirst());
  }

  private static @Nullable String texts(Value left, Value right) {
    return left instanceof Value.Text && right instanceof Value.Text ? null : compares(left, right);
  }

  private static String compares(Value left, Value right) {
    return "compares " + words(left) + " with " + words(right);
  }

  static String words(Value value) {
    return switch (value) {
      case Value.Missing _ -> "missing";
      case Value.Null _ -> "null";
      case Value.Bool _ -> "a boolean";
      case Value.Num _ -> "a number";
      case Value.Text _ -> "a text";
      case Value.Time _ -> "a timestamp";
      case Value.Length _ -> "a duration";
      case Value.Items _ -> "a list";
      case Value.Fields _ -> "a map";
    };
  }
}

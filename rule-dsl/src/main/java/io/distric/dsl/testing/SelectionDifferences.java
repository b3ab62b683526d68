package io.distric.dsl.testing;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Label;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the instances that a signal or cancellation selects with those that a test expects.
 *
 * @param key value of the action's key
 * @param labels values of the action's labels; empty if it has a key
 */
record SelectionDifferences(
    TestExpressions expressions, Observation message, Value key, Map<String, Value> labels) {

  /** Returns a line for each difference. A selection that can reach no instance always differs. */
  List<String> from(Optional<Expr> expectedKey, List<Expr.Entry> expectedLabels)
      throws MalformedMessage {
    List<String> differences = new ArrayList<>();
    if (expectedKey.isPresent() || (labels.isEmpty() && expectedLabels.isEmpty())) {
      Value expected = expectedKey.isEmpty() ? key : expressions.value(expectedKey.get(), message);
      if (text(key) == null) {
        differences.add(
            "business key: expected a text or a number, found " + ExpectationChecker.shown(key));
      } else {
        compare("business key", expected, key, differences);
      }
    }
    for (Expr.Entry label : expectedLabels) {
      Value found = labels.getOrDefault(label.key(), Value.Missing.MISSING);
      compare(
          "label " + label.key(), expressions.value(label.value(), message), found, differences);
    }
    labels.forEach(
        (name, value) -> {
          if (Label.fault(value) != null) {
            differences.add(
                "label " + name + " " + Label.fault(value) + ", so no instance is selected");
          }
        });
    return differences;
  }

  /** Adds a line if a key or a label differs. */
  static void compare(String what, Value expected, Value found, List<String> differences) {
    if (text(found) == null || !Objects.equals(text(expected), text(found))) {
      differences.add(
          "%s: expected %s, found %s"
              .formatted(
                  what, ExpectationChecker.shown(expected), ExpectationChecker.shown(found)));
    }
  }

  /** Keys and labels are compared as texts, so 17 and "17" are equal. */
  static @Nullable String text(Value value) {
    return switch (value) {
      case Value.Missing _, Value.Null _, Value.Items _, Value.Fields _ -> null;
      case Value.Text(String text) -> text;
      case Value.Num(var number) -> number.toPlainString();
      case Value.Bool _, Value.Time _, Value.Length _ -> Json.text(value).replace("\"", "");
    };
  }
}

package io.distric.dsl.explain;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The values of windows and the live rows that a rule has read. */
final class FactValues {

  private final Evaluator evaluator;
  private final Map<String, Value> values = new LinkedHashMap<>();

  /** Evaluates the reads in the variables and conditions of a resolved rule. */
  FactValues(Rule rule, Evaluator evaluator) {
    this.evaluator = evaluator;
    rule.lets().forEach(let -> collect(let.value()));
    rule.when().ifPresent(this::collect);
    rule.excepts().forEach(except -> collect(except.when()));
  }

  /** Returns the values in brackets, to be added to a sentence; empty if there are none. */
  String text() {
    return values.isEmpty()
        ? ""
        : values.entrySet().stream()
            .map(value -> value.getKey() + " is " + ReasonText.text(value.getValue()))
            .collect(Collectors.joining(", ", " (", ")"));
  }

  /** Adds the values to those of other names. */
  List<Explanation.Seen> after(List<Explanation.Seen> others) {
    List<Explanation.Seen> all = new ArrayList<>(others);
    values.forEach(
        (name, value) -> {
          if (others.stream().noneMatch(seen -> seen.name().equals(name))) {
            all.add(new Explanation.Seen(name, value));
          }
        });
    return all;
  }

  private void collect(Expr expr) {
    boolean isRead =
        expr instanceof Expr.Path path
            ? FactNames.isFact(path.head())
            : expr instanceof Expr.At(Expr.Path table, _, _, _) && FactNames.isTable(table.head());
    if (isRead) {
      values.put(ExpressionPrinter.print(expr), evaluator.value(expr));
    } else if (!(expr instanceof Expr.Lambda)) {
      SubExpressions.of(expr).forEach(this::collect);
    }
  }
}

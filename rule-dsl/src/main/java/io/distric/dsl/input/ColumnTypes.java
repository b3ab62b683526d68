package io.distric.dsl.input;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.DecisionCall;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Value;
import java.util.Map;
import java.util.Optional;

/** Compares the values that a decision table reads with the types of its columns. */
public final class ColumnTypes {

  private ColumnTypes() {}

  /**
   * Returns the first value of another type: an input, an expression with which a cell compares
   * one, or a computed result of a matching row.
   *
   * @param hits the positions of the matching rows
   * @param values the values of {@link DecisionCall#arguments}
   */
  public static Optional<Misfit> misfit(
      Decision decision, DecisionCall call, int[] hits, Value[] values) {
    for (int at = 0; at < decision.when().size(); at++) {
      if (!fits(values[at], decision.when().get(at))) {
        return misfit(at, decision.when().get(at), decision);
      }
    }
    for (Map.Entry<Integer, Decision.Column> cell : call.compared().entrySet()) {
      Value value = values[cell.getKey()];
      Decision.Column column = cell.getValue();
      // A whole number can be compared with a fraction, and an enum with each text.
      boolean comparable =
          value instanceof Value.Num
              ? column.isNumber()
              : value instanceof Value.Text && column.isText();
      if (!comparable && !fits(value, column)) {
        return misfit(cell.getKey(), column, decision);
      }
    }
    for (int row : hits) {
      for (Decision.Result result : decision.rows().get(row).computed()) {
        int at = call.position(result.value());
        if (!fits(values[at], decision.then().get(result.column()))) {
          return misfit(at, decision.then().get(result.column()), decision);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean fits(Value value, Decision.Column column) {
    return Comparison.isAbsent(value) || !(column.typed(value) instanceof Value.Missing);
  }

  private static Optional<Misfit> misfit(int argument, Decision.Column column, Decision decision) {
    String type = column.ip() ? "an IP address" : Schema.words(column.type());
    return Optional.of(
        new Misfit(
            argument,
            "must be %s, for column '%s' of decision '%s'"
                .formatted(type, column.name(), decision.name())));
  }
}

package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.WindowDefinition.Input;
import io.distric.dsl.window.Aggregate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the values {@code min} and {@code max} of a window that take times. The declaration decides
 * this and not the messages, so that a sender cannot change the type of a value.
 *
 * @param on the schema of the window
 */
record TimeInputs(Model model, Optional<String> on) {

  private static final Set<String> FUNCTIONS =
      Set.of(
          "now",
          "today",
          "timestamp",
          "add_months",
          "add_days",
          "add_working_days",
          "from_epoch_seconds",
          "from_epoch_millis");

  /** Returns a value with the function for times, if it has one and needs it. */
  Input typed(Input input) {
    boolean smallest = input.aggregate() == Aggregate.MIN;
    return (smallest || input.aggregate() == Aggregate.MAX) && isTime(input.value())
        ? new Input(input.label(), smallest ? Aggregate.EARLIEST : Aggregate.LATEST, input.value())
        : input;
  }

  private boolean isTime(Expr expr) {
    if (expr instanceof Expr.Call call) {
      return FUNCTIONS.contains(call.function())
          && model.macros().stream().noneMatch(it -> it.name().equals(call.function()));
    }
    return expr instanceof Expr.Path path
        && model.constants().stream().noneMatch(it -> it.key().equals(path.head()))
        && model.schemas().stream()
            .filter(schema -> on.equals(Optional.of(schema.name())))
            .anyMatch(schema -> isTimestamp(schema.fields(), path.field()));
  }

  private static boolean isTimestamp(List<Schema.Field> fields, List<Expr.Segment> path) {
    if (path.isEmpty() || !(path.getFirst() instanceof Expr.Segment.Name(var name))) {
      return false;
    }
    List<Expr.Segment> rest = path.subList(1, path.size());
    return fields.stream()
        .filter(field -> field.name().equals(name))
        .anyMatch(
            field ->
                field.type() instanceof Schema.Type.ObjectType(var inner)
                    ? isTimestamp(inner, rest)
                    : rest.isEmpty() && field.type() == Schema.Type.Scalar.TIMESTAMP);
  }
}

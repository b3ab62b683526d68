package io.distric.dsl.explain;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Label;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** Says which instances a signal or a cancellation selects, or why it selects none. */
record ReceiverText(Evaluator evaluator, ReasonText wording) {

  /** Returns a part of a reason that begins with a semicolon; empty for other effects. */
  String of(Effect effect) {
    if (effect instanceof Effect.StartingSignal(var signal, _)) {
      String receiver = of(signal);
      return receiver.contains(none("")) ? receiver : receiver + ", and starts it if there is none";
    }
    if (effect instanceof Effect.Signal signal) {
      return of(
          "; the signal '" + signal.name() + "'", signal.workflow(), signal.key(), signal.labels());
    }
    return effect instanceof Effect.Cancel cancel
        ? of("; the cancellation", cancel.workflow(), cancel.key(), cancel.labels())
        : "";
  }

  private String of(String action, String workflow, Optional<Expr> key, List<Expr.Entry> labels) {
    if (!labels.isEmpty()) {
      return action + byLabels(workflow, labels);
    }
    return key.map(it -> action + byKey(workflow, it)).orElse("");
  }

  private String byKey(String workflow, Expr key) {
    return switch (evaluator.value(key)) {
      case Value.Missing _ -> none(wording.whyMissing(key));
      case Value.Null _, Value.Items _, Value.Fields _ ->
          none(ReasonText.shown(key) + " is neither a text nor a number");
      case Value value ->
          " goes to the instance of '%s' with the key %s".formatted(workflow, Json.text(value));
    };
  }

  private String byLabels(String workflow, List<Expr.Entry> labels) {
    StringJoiner pairs = new StringJoiner(" and ");
    for (Expr.Entry label : labels) {
      Value value = evaluator.value(label.value());
      if (value instanceof Value.Missing) {
        return none(wording.whyMissing(label.value()));
      }
      String fault = Label.fault(value);
      if (fault != null) {
        return none("the label '" + label.key() + "' " + fault);
      }
      pairs.add(label.key() + " " + Json.text(value));
    }
    return " goes to all open instances of '%s' with %s".formatted(workflow, pairs);
  }

  private static String none(String reason) {
    return " reaches no instance, because " + reason;
  }
}

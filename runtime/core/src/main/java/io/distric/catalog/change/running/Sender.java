package io.distric.catalog.change.running;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.print.ExpressionPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An action with which a rule reaches open instances.
 *
 * @param name the name of the signal, or {@link #CANCEL}
 */
record Sender(
    Rule rule,
    String workflow,
    String name,
    Expr.MapOf payload,
    Optional<Expr> key,
    List<Expr.Entry> labels) {

  /** The name of a cancellation. */
  static final String CANCEL = "";

  static List<Sender> of(Rule rule) {
    List<Sender> senders = new ArrayList<>(0);
    for (Effect effect : Effect.parts(rule.effects())) {
      if (effect instanceof Effect.Signal it) {
        Expr.MapOf payload = new Expr.MapOf(it.payload(), it.span());
        senders.add(new Sender(rule, it.workflow(), it.name(), payload, it.key(), it.labels()));
      } else if (effect instanceof Effect.Cancel it) {
        Expr.MapOf nothing = new Expr.MapOf(List.of(), it.span());
        senders.add(new Sender(rule, it.workflow(), CANCEL, nothing, it.key(), it.labels()));
      }
    }
    return senders;
  }

  /** Whether both actions are written to find the same instances. */
  boolean selectsLike(Sender other) {
    return workflow.equals(other.workflow) && selection().equals(other.selection());
  }

  private List<String> selection() {
    return key.map(it -> List.of(ExpressionPrinter.print(it)))
        .orElseGet(
            () ->
                labels.stream()
                    .map(it -> it.key() + ": " + ExpressionPrinter.print(it.value()))
                    .sorted()
                    .toList());
  }
}

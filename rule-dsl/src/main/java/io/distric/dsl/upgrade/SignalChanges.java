package io.distric.dsl.upgrade;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import java.util.List;
import java.util.Optional;

/** Lists the signals and cancellations of rules that become dead letters if nothing uses them. */
final class SignalChanges {

  private SignalChanges() {}

  static List<BehaviourChange> in(Model model) {
    return model.rules().stream()
        .flatMap(
            rule ->
                Effect.parts(rule.effects()).stream()
                    .flatMap(action -> listed(action).stream())
                    .map(action -> change(rule, action)))
        .distinct()
        .toList();
  }

  /** Labels that match nothing make no dead letter, but a label without a value does. */
  private static Optional<String> listed(Effect action) {
    return switch (action) {
      case Effect.Signal it when !it.drop() ->
          Optional.of("its signal '%s.%s'".formatted(it.workflow(), it.name()));
      case Effect.Cancel it when !it.drop() ->
          Optional.of("its cancellation of '%s'".formatted(it.workflow()));
      default -> Optional.empty();
    };
  }

  private static BehaviourChange change(Rule rule, String action) {
    return new BehaviourChange(
        DeclarationKind.RULE,
        rule.id(),
        action + " becomes a dead letter if no instance uses it",
        "drop: true if it usually has no receiver, as a heartbeat does; else accept it");
  }
}

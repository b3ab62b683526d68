package io.distric.dsl.upgrade;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the signals, cancellations and starts that become dead letters if nothing uses them. */
final class SignalChanges {

  private SignalChanges() {}

  static List<BehaviourChange> in(Model model) {
    Stream<BehaviourChange> starts =
        model.workflows().stream()
            .filter(it -> it.keyOptions().once().isPresent() && it.otherInput().isEmpty())
            .flatMap(it -> skippedStarts(model, it.id()).stream());
    return Stream.concat(signals(model).stream(), starts).toList();
  }

  /** Names the rules that start a workflow, or else the workflow, which others can start. */
  private static List<BehaviourChange> skippedStarts(Model model, String workflow) {
    String change =
        "a start of '%s' with a used key and another input becomes a dead letter"
            .formatted(workflow);
    String remedy =
        "other_input: \"skip\" beside once if the input of a repetition usually differs; else"
            + " accept it";
    List<BehaviourChange> ofRules =
        model.rules().stream()
            .filter(
                rule ->
                    Effect.parts(rule.effects()).stream()
                        .anyMatch(
                            it -> it instanceof Effect.Run run && run.workflow().equals(workflow)))
            .map(rule -> new BehaviourChange(DeclarationKind.RULE, rule.id(), change, remedy))
            .toList();
    return ofRules.isEmpty()
        ? List.of(new BehaviourChange(DeclarationKind.WORKFLOW, workflow, change, remedy))
        : ofRules;
  }

  private static List<BehaviourChange> signals(Model model) {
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

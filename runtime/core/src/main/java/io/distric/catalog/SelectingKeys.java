package io.distric.catalog;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Workflow;
import io.distric.message.PartitionFields;
import io.distric.message.SubjectFields;
import java.util.List;
import java.util.Optional;

/** Finds rules whose business keys are fields that select the partition. */
record SelectingKeys(Model model, PartitionFields fields) {

  /** Returns whether all signals and cancellations of a rule have such a key. */
  boolean coverSignals(Rule rule) {
    return rule.effects().stream()
        .allMatch(
            effect ->
                switch (effect) {
                  case Effect.Signal signal -> selects(signal.key());
                  case Effect.StartingSignal starting -> selects(starting.signal().key());
                  case Effect.Cancel cancel -> selects(cancel.key());
                  default -> true;
                });
  }

  /** Returns whether all runs of a rule have such a key. */
  boolean coverRuns(Rule rule) {
    return !fields.isEmpty()
        && rule.effects().stream()
            .allMatch(effect -> !(effect instanceof Effect.Run run) || selects(key(run)));
  }

  /** Returns the key of a run, or the parameter that its workflow declares as key. */
  private Optional<Expr> key(Effect.Run run) {
    return run.options().find(StartOptions.KEY).or(() -> declaredKey(run));
  }

  private Optional<Expr> declaredKey(Effect.Run run) {
    List<String> declared =
        names(
            model.workflows().stream()
                .filter(it -> it.id().equals(run.workflow()))
                .findFirst()
                .flatMap(Workflow::key));
    return run.params().stream()
        .filter(it -> declared.equals(List.of("input", it.key())))
        .map(Expr.Entry::value)
        .findFirst();
  }

  private boolean selects(Optional<Expr> key) {
    return fields.contains(names(key));
  }

  private static List<String> names(Optional<Expr> key) {
    return key.orElse(null) instanceof Expr.Path path
            && SubjectFields.names(path).size() == path.field().size()
        ? SubjectFields.names(path)
        : List.of();
  }
}

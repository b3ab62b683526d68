package io.distric.catalog;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.message.PartitionFields;
import io.distric.message.SubjectFields;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds rules whose business keys are fields that select the partition. */
final class SelectingKeys {

  private final PartitionFields fields;

  /** The path of the key that each workflow declares. */
  private final Map<String, List<String>> declaredKeys = new HashMap<>();

  /** The fields that rules set. The value that was sent selects the partition, not the new one. */
  private final Set<List<String>> changed = new HashSet<>();

  SelectingKeys(Model model, PartitionFields fields) {
    this.fields = fields;
    if (fields.isEmpty()) {
      return;
    }
    model.workflows().forEach(it -> declaredKeys.put(it.id(), names(it.key())));
    for (Rule rule : model.rules()) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.SetField set) {
          changed.add(SubjectFields.names(set.path()));
        }
      }
    }
  }

  /** Returns whether all signals and cancellations of a rule have such a key. */
  boolean coverSignals(Rule rule) {
    return rule.effects().stream()
        .allMatch(
            effect ->
                switch (effect) {
                  case Effect.Signal signal -> selects(rule, signal.key());
                  case Effect.StartingSignal starting -> selects(rule, starting.signal().key());
                  case Effect.Cancel cancel -> selects(rule, cancel.key());
                  default -> true;
                });
  }

  /** Returns whether all runs of a rule have such a key. */
  boolean coverRuns(Rule rule) {
    return !fields.isEmpty()
        && rule.effects().stream()
            .allMatch(effect -> !(effect instanceof Effect.Run run) || selects(rule, key(run)));
  }

  /** Returns the key of a run, or the parameter that its workflow declares as key. */
  private Optional<Expr> key(Effect.Run run) {
    return run.options().find(StartOptions.KEY).or(() -> declaredKey(run));
  }

  private Optional<Expr> declaredKey(Effect.Run run) {
    List<String> declared = declaredKeys.getOrDefault(run.workflow(), List.of());
    return run.params().stream()
        .filter(it -> declared.equals(List.of("input", it.key())))
        .map(Expr.Entry::value)
        .findFirst();
  }

  private boolean selects(Rule rule, Optional<Expr> key) {
    List<String> path = names(key);
    return fields.contains(path)
        && rule.lets().stream().noneMatch(it -> it.key().equals(path.getFirst()))
        && IntStream.rangeClosed(1, path.size())
            .noneMatch(n -> changed.contains(path.subList(0, n)));
  }

  private static List<String> names(Optional<Expr> key) {
    return key.orElse(null) instanceof Expr.Path path
            && SubjectFields.names(path).size() == path.field().size()
        ? SubjectFields.names(path)
        : List.of();
  }
}

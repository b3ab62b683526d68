package io.distric.dsl.ast;

import java.util.Set;
import java.util.stream.Collectors;

/** Finds the windows out of which rules can {@link Effect.Uncount take} a message. */
public final class Uncounts {

  private Uncounts() {}

  /** Returns the names of these windows. Disabled rules and shadow rules have no effect. */
  public static Set<String> windows(Model model) {
    return model.rules().stream()
        .filter(rule -> rule.enabled() && !rule.shadow())
        .flatMap(rule -> rule.effects().stream())
        .filter(Effect.Uncount.class::isInstance)
        .map(effect -> ((Effect.Uncount) effect).window())
        .collect(Collectors.toUnmodifiableSet());
  }
}

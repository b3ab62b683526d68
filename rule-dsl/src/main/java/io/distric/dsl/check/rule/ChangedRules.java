package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RuleDifference;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rules of a model that have changed since the last check. Usually only these are checked,
 * because the others had no errors.
 *
 * @param rules new and changed rules
 * @param readers rules whose field names have to be checked: all rules if a rule that sets a field
 *     or answers a missing value has changed, otherwise {@code rules}
 * @param setters all rules of the model that set a field or add to a score
 */
public record ChangedRules(List<Rule> rules, List<Rule> readers, List<Rule> setters) {

  public static ChangedRules all(Model model) {
    return new ChangedRules(model.rules(), model.rules(), setters(model.rules()));
  }

  /**
   * Finds the rules that differ from the rules of the last check.
   *
   * @param known rules of the last check, without errors
   * @param knownSetters the known rules that set a field
   * @param rules all rules of the new model, with different ids
   */
  public static ChangedRules since(List<Rule> known, List<Rule> knownSetters, List<Rule> rules) {
    RuleDifference difference = RuleDifference.between(known, rules);
    if (difference.before().stream().anyMatch(Senders::isGuard)) {
      // Unchanged rules can rely on its test of the validity.
      return new ChangedRules(rules, rules, setters(rules));
    }
    boolean sets =
        Stream.concat(difference.before().stream(), difference.after().stream())
            .anyMatch(it -> sets(it) || Safeguards.isGuard(it));
    return new ChangedRules(
        difference.after(),
        sets ? rules : difference.after(),
        sets ? setters(rules) : knownSetters);
  }

  /**
   * Adds unchanged rules, so that they are checked again.
   *
   * @param ids ids of the rules to add; may include rules that are already there
   * @param all rules of the model
   */
  public ChangedRules with(Set<String> ids, List<Rule> all) {
    Set<String> wanted = new HashSet<>();
    rules.forEach(rule -> wanted.add(rule.id()));
    if (wanted.containsAll(ids)) {
      return this;
    }
    wanted.addAll(ids);
    List<Rule> more = all.stream().filter(rule -> wanted.contains(rule.id())).toList();
    return new ChangedRules(more, readers.size() == all.size() ? readers : more, setters);
  }

  private static List<Rule> setters(List<Rule> rules) {
    return rules.stream().filter(ChangedRules::sets).toList();
  }

  private static boolean sets(Rule rule) {
    return rule.effects().stream()
        .anyMatch(it -> it instanceof Effect.SetField || it instanceof Effect.Add);
  }
}

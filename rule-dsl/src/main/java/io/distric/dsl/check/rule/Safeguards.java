package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other rules that handle the missing values of a rule. Each part is computed at its
 * first use. Used for one check.
 */
public final class Safeguards {

  private final Model model;
  private final List<Rule> setters;
  private final Map<String, Set<Value>> keys = new HashMap<>();
  private @Nullable Map<Optional<String>, Set<Expr>> answered;
  private @Nullable Map<List<Expr.Segment>, Rule> lastSetters;

  /** Takes a model, and all its rules that set a field. */
  public Safeguards(Model model, List<Rule> setters) {
    this.model = model;
    this.setters = setters;
  }

  /** Whether a rule may answer the messages that lack a value, so that others can rely on it. */
  static boolean isGuard(Rule rule) {
    return answers(rule)
        && SubExpressions.of(rule, _ -> false).stream()
            .flatMap(it -> SubExpressions.deep(it).stream())
            .anyMatch(Expr.Is.class::isInstance);
  }

  private static boolean answers(Rule rule) {
    return rule.enabled()
        && !rule.shadow()
        && rule.effects().stream()
            .anyMatch(it -> it instanceof Effect.Reply || it instanceof Effect.Stop);
  }

  /** Whether a rule replies or stops if a row or field of these messages is missing. */
  boolean isAnswered(Expr value, Optional<String> schema) {
    if (answered == null) {
      answered = new HashMap<>();
      for (Rule rule : expanded(model.rules().stream().filter(Safeguards::answers).toList())) {
        Set<Expr> values = answered.computeIfAbsent(rule.on(), _ -> new HashSet<>());
        RuleCases.withoutLets(rule).when().ifPresent(when -> addAbsent(when, false, values));
      }
    }
    return answered.getOrDefault(schema, Set.of()).contains(value)
        || answered.getOrDefault(Optional.<String>empty(), Set.of()).contains(value);
  }

  private static void addAbsent(Expr test, boolean negated, Set<Expr> values) {
    if (test instanceof Expr.Is is) {
      if (is.state() == (is.negated() == negated ? Expr.Presence.MISSING : Expr.Presence.PRESENT)) {
        values.addAll(MissingOperands.needed(is.operand()));
      }
      return;
    }
    boolean not = test instanceof Expr.Unary unary && unary.operator() == Expr.UnaryOperator.NOT;
    SubExpressions.of(test).forEach(part -> addAbsent(part, negated != not, values));
  }

  /** The last rule that sets a field. */
  Optional<Rule> setter(List<Expr.Segment> field) {
    if (lastSetters == null) {
      lastSetters = new HashMap<>();
      for (Rule rule :
          expanded(setters.stream().filter(it -> it.enabled() && !it.shadow()).toList())) {
        for (Expr.Path path : Claims.changed(rule)) {
          lastSetters.merge(path.field(), rule, BinaryOperator.maxBy(Rule.ORDER));
        }
      }
    }
    return Optional.ofNullable(lastSetters.get(field));
  }

  private List<Rule> expanded(List<Rule> rules) {
    return Expansion.of(model.withRules(rules).withLists(List.of())).rules();
  }

  /** Whether a table of the catalog has a row for each of some texts. */
  boolean hasRows(String table, List<String> texts) {
    Set<Value> known = keys.computeIfAbsent(table, this::keys);
    return texts.stream().map(Value.Text::new).allMatch(known::contains);
  }

  private Set<Value> keys(String name) {
    Set<Value> found = new HashSet<>();
    for (Table table :
        model.tables().stream().filter(it -> it.name().equals(name) && !it.live()).toList()) {
      for (Expr.MapOf row : table.rows()) {
        for (Expr.Entry cell : row.entries()) {
          if (cell.key().equals(table.key()) && cell.value() instanceof Expr.Literal key) {
            found.add(key.value());
          }
        }
      }
    }
    return found;
  }
}

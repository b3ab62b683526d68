package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.DiagnosticCode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Checks the action {@code add}, and the order of rules that add to a score and that read it. */
public final class ScoreChecker {

  private ScoreChecker() {}

  static void check(
      Effect.Add add, Kind points, DeclaredNames declared, ItemDiagnostics diagnostics) {
    if (add.score().equals(RuleScope.MESSAGE) || declared.constant(add.score()).isPresent()) {
      diagnostics.error(
          DiagnosticCode.BAD_SCORE,
          add.span(),
          "'%s' cannot be a score, because this name has another meaning".formatted(add.score()),
          "give the score another name");
    } else if (!points.isOneOf(Kind.NUMBER, Kind.ANY)) {
      diagnostics.error(
          DiagnosticCode.BAD_SCORE,
          add.points().span(),
          "the points for '%s' must be a number, but this is %s"
              .formatted(add.score(), points.words()),
          "write them as in: add risk 50");
    }
  }

  /**
   * Warns of rules that read a score which later rules still change.
   *
   * @param setters includes all rules that add to a score
   */
  public static void checkOrder(
      List<Rule> readers, List<Rule> setters, Function<Rule, ItemDiagnostics> diagnostics) {
    // For each score, the last rule that adds to it, by the schema of the rule.
    Map<String, Map<Optional<String>, Rule>> last = new HashMap<>();
    for (Rule rule : setters.stream().filter(Rule::enabled).sorted(Rule.ORDER).toList()) {
      Scores.of(List.of(rule))
          .forEach(score -> last.computeIfAbsent(score, _ -> new HashMap<>()).put(rule.on(), rule));
    }
    if (!last.isEmpty()) {
      readers.stream()
          .filter(Rule::enabled)
          .forEach(it -> checkOrder(it, last, diagnostics.apply(it)));
    }
  }

  private static void checkOrder(
      Rule reader, Map<String, Map<Optional<String>, Rule>> last, ItemDiagnostics diagnostics) {
    // A rule that adds to a score reads a subtotal on purpose.
    Set<String> seen = new HashSet<>(Scores.of(List.of(reader)));
    reader.lets().forEach(let -> seen.add(let.key()));
    for (Expr.Path path : ReadPaths.of(reader)) {
      if (!seen.add(path.head())) {
        continue;
      }
      last.getOrDefault(path.head(), Map.of()).values().stream()
          .filter(
              adder -> adder.canSeeSameMessageAs(reader) && Rule.ORDER.compare(adder, reader) > 0)
          .min(Comparator.comparing(Rule::id))
          .ifPresent(
              adder ->
                  diagnostics.warning(
                      DiagnosticCode.READ_BEFORE_ADD,
                      path.span(),
                      "rule '%s' (priority %d) reads '%s' before rule '%s' (priority %d) adds to it"
                          .formatted(
                              reader.id(),
                              reader.priority(),
                              path.head(),
                              adder.id(),
                              adder.priority()),
                      SetOrder.priorityHint(adder, reader)));
    }
  }
}

package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.rule.FactChecker;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WindowRead;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Warns of windows and scores that have no value for the rule that reads them. */
record AbsentValues(
    Model model, DeclaredNames declared, Function<Rule, ItemDiagnostics> diagnostics) {

  /**
   * Finds rules without a schema whose condition excludes the messages of a window that they read.
   *
   * @param expanded the rules to check and all schemas, with their macros expanded
   */
  void checkWindows(Model expanded) {
    if (model.windows().isEmpty()) {
      return;
    }
    FactReads facts = new FactReads(model);
    Map<String, Map<List<Expr.Segment>, List<Value>>> matches = new HashMap<>();
    expanded.schemas().forEach(it -> matches.put(it.name(), allowed(it.match(), _ -> true)));
    for (Rule rule : expanded.rules()) {
      Set<String> seen = new HashSet<>();
      for (WindowRead read : rule.on().isEmpty() ? facts.of(rule) : List.<WindowRead>of()) {
        WindowDefinition window = read.window();
        if (read.key().isEmpty()
            && !window.keys().isEmpty()
            && seen.add(window.name())
            && excludes(rule, window.on().map(matches::get).orElse(Map.of()))) {
          diagnostics
              .apply(rule)
              .warning(
                  DiagnosticCode.WINDOW_OF_OTHER_MESSAGES,
                  read.span(),
                  "window '%s' is always missing here, because rule '%s' matches no message of schema '%s'"
                      .formatted(window.name(), rule.id(), window.on().orElse("")),
                  "name the key, as in " + FactChecker.example(read));
        }
      }
    }
  }

  private boolean excludes(Rule rule, Map<List<Expr.Segment>, List<Value>> schema) {
    List<Expr.Path> fields = declared.messagePaths(rule);
    return allowed(rule.when(), fields::contains).entrySet().stream()
        .anyMatch(
            own ->
                schema.containsKey(own.getKey())
                    && Collections.disjoint(own.getValue(), schema.get(own.getKey())));
  }

  /** The values to which a condition restricts fields with {@code ==} or {@code in}. */
  static Map<List<Expr.Segment>, List<Value>> allowed(
      Optional<Expr> condition, Predicate<Expr.Path> isField) {
    Map<List<Expr.Segment>, List<Value>> allowed = new HashMap<>();
    for (Expr part : condition.map(it -> it.operands(Expr.BinaryOperator.AND)).orElse(List.of())) {
      if (part instanceof Expr.Binary(var operator, Expr.Path path, var right, _)
          && (operator == Expr.BinaryOperator.EQUAL
              ? right instanceof Expr.Literal
              : operator == Expr.BinaryOperator.IN && right instanceof Expr.ListOf)
          && isField.test(path)
          && !ExpressionChecker.isAnyElement(path)) {
        List<Expr> values = WindowDefinition.parts(right);
        if (values.stream().allMatch(Expr.Literal.class::isInstance)) {
          allowed.put(
              path.field(), values.stream().map(it -> ((Expr.Literal) it).value()).toList());
        }
      }
    }
    return allowed;
  }

  /**
   * Finds rules that read a name to which only shadow rules add. It searches all rules, because a
   * change of one rule gives the name another meaning in the others.
   */
  void checkScores(List<Rule> setters) {
    Map<String, Adder> adders = new HashMap<>();
    for (Rule rule : setters) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Add add
            && !declared.isScore(add.score())
            && (diagnostics.apply(rule).showsWarnings() || !adders.containsKey(add.score()))) {
          adders.put(add.score(), new Adder(rule, add));
        }
      }
    }
    if (adders.isEmpty()) {
      return;
    }
    Set<String> reportedAtAdder = new HashSet<>();
    for (Rule reader : Expansion.of(model.withLists(List.of())).rules()) {
      Set<String> seen = new HashSet<>();
      for (Expr.Path path :
          reader.enabled() ? declared.messagePaths(reader) : List.<Expr.Path>of()) {
        Adder adder = adders.get(path.head());
        if (adder == null || !seen.add(path.head())) {
          continue;
        }
        // A reader in the catalog gets no warnings, so the author of the shadow rule gets one.
        if (diagnostics.apply(reader).showsWarnings()) {
          warn(reader, path.span(), reader, path.head());
        } else if (reportedAtAdder.add(path.head())) {
          warn(adder.rule(), adder.add().span(), reader, path.head());
        }
      }
    }
  }

  private void warn(Rule owner, Span span, Rule reader, String score) {
    diagnostics
        .apply(owner)
        .warning(
            DiagnosticCode.SHADOW_SCORE,
            span,
            "rule '%s' reads '%s' as a field of the message, because only shadow rules add to it"
                .formatted(reader.id(), score),
            ("to keep the score, write a rule with 'enabled false' and 'add %1$s 0'; to read the"
                    + " field, write msg.%1$s")
                .formatted(score));
  }

  private record Adder(Rule rule, Effect.Add add) {}
}

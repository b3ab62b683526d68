package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.condition.AtomReader;
import io.distric.dsl.check.condition.Cases;
import io.distric.dsl.check.condition.Conjunction;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The cases in which rules match, by their conditions, schemas and chains. Used for one check. */
final class RuleCases {

  /** A let with more parts is not replaced by its value, since lets can double each other. */
  private static final int LET_PARTS_MAX = 200;

  /** Maximum number of edges before a rule that are read. */
  private static final int EDGES_MAX = 16;

  private final Cases cases;
  private final Map<String, Expr> matches = new HashMap<>();
  private final Map<String, List<Chain.Edge>> edgesTo = new HashMap<>();
  private final Map<String, Rule> rules = new HashMap<>();

  /**
   * Reads a model whose macros are expanded.
   *
   * @param expanded includes the rules of all chains
   */
  RuleCases(Model expanded, AtomReader atoms) {
    cases = new Cases(atoms);
    for (Schema schema : expanded.schemas()) {
      schema.match().ifPresent(match -> matches.put(schema.name(), match));
    }
    for (Chain chain : expanded.chains()) {
      chain.edges().forEach(it -> edgesTo.computeIfAbsent(it.to(), _ -> new ArrayList<>()).add(it));
    }
    if (!edgesTo.isEmpty()) {
      expanded.rules().forEach(rule -> rules.put(rule.id(), withoutLets(rule)));
    }
  }

  /** A quick proof that two rules never meet: they demand different values of one field. */
  static boolean areApart(Rule one, Rule other) {
    List<Expr> others = stableTests(other);
    for (Expr test : stableTests(one)) {
      if (test instanceof Expr.Binary(var operator, Expr.Path field, Expr.Literal value, _)
          && operator == Expr.BinaryOperator.EQUAL
          && !field.segments().contains(Expr.Segment.Any.ANY)) {
        for (Expr next : others) {
          if (next instanceof Expr.Binary(var same, var left, Expr.Literal right, _)
              && same == operator
              && left.equals(field)
              && !right.equals(value)
              && !one.id().equals(other.id())) {
            return true;
          }
        }
      }
    }
    return !one.canSeeSameMessageAs(other);
  }

  /** None for a rule that can give its names another meaning or value. */
  private static List<Expr> stableTests(Rule rule) {
    return rule.lets().isEmpty()
            && rule.effects().stream()
                .allMatch(it -> !(it instanceof Effect.Add) && Claims.changed(it).isEmpty())
        ? rule.when().map(when -> when.operands(Expr.BinaryOperator.AND)).orElse(List.of())
        : List.of();
  }

  /** Replaces lets by their values, so that the expressions of two rules can be compared. */
  static Rule withoutLets(Rule rule) {
    Map<String, Expr> lets = new HashMap<>();
    List<Expr.Entry> kept = new ArrayList<>();
    for (Expr.Entry let : rule.lets()) {
      Expr value = replaced(let.value(), lets);
      if (SubExpressions.deep(value).size() > LET_PARTS_MAX) {
        kept.add(new Expr.Entry(let.key() + " of " + rule.id(), value));
        value = name(kept.getLast().key());
      }
      lets.put(let.key(), value);
    }
    return lets.isEmpty()
        ? rule
        : new ExpressionRewriter(it -> replaced(it, lets))
            .rule(rule.withLets(List.of()))
            .withLets(kept);
  }

  private static Expr replaced(Expr expr, Map<String, Expr> lets) {
    if (!(expr instanceof Expr.Path path) || !lets.containsKey(path.head())) {
      return ExpressionRewriter.parts(expr, part -> replaced(part, lets));
    }
    Expr value = lets.getOrDefault(path.head(), path);
    List<Expr.Segment> rest = path.segments().subList(1, path.segments().size());
    if (value instanceof Expr.Path whole) {
      List<Expr.Segment> segments = new ArrayList<>(whole.segments());
      segments.addAll(rest);
      return new Expr.Path(segments, path.span());
    }
    // The rest stays a path, because only a path can have [*].
    return rest.isEmpty() ? value : new Expr.At(value, withHead("part of", rest), path.span());
  }

  /** The cases of a rule without lets. Its exceptions are left out. */
  List<Conjunction> when(Rule rule) {
    List<Expr> all = new ArrayList<>();
    addCondition(rule, all);
    List<Chain.Edge> edges = edgesTo.getOrDefault(rule.id(), List.of());
    for (int i = 0; i < EDGES_MAX && edges.size() == 1; i++) {
      Chain.Edge edge = edges.getFirst();
      all.add(equal("outcome of " + edge.from(), edge.on().name()));
      if (edge.on() == Chain.On.MATCHED) {
        Optional.ofNullable(rules.get(edge.from())).ifPresent(it -> addCondition(it, all));
      }
      edges = edgesTo.getOrDefault(edge.from(), List.of());
    }
    return all.stream()
        .reduce((left, right) -> new Expr.Binary(Expr.BinaryOperator.AND, left, right, Span.NONE))
        .map(cases::of)
        .orElse(List.of(new Conjunction(List.of())));
  }

  private void addCondition(Rule rule, List<Expr> all) {
    rule.on().ifPresent(schema -> all.add(equal("schema of the message", schema)));
    rule.on().map(matches::get).ifPresent(all::add);
    rule.when().ifPresent(all::add);
  }

  List<Conjunction> of(Expr condition) {
    return cases.of(condition);
  }

  /** Whether the edges of a chain lead from one rule to another one, and so state their order. */
  boolean leadsTo(Rule from, Rule to) {
    Set<String> before = new HashSet<>();
    Deque<Chain.Edge> open = new ArrayDeque<>(edgesTo.getOrDefault(to.id(), List.of()));
    while (!open.isEmpty() && !before.contains(from.id())) {
      String next = open.pop().from();
      if (before.add(next)) {
        open.addAll(edgesTo.getOrDefault(next, List.of()));
      }
    }
    return before.contains(from.id());
  }

  private static Expr equal(String subject, String value) {
    Expr text = new Expr.Literal(new Value.Text("'" + value), Span.NONE);
    return new Expr.Binary(Expr.BinaryOperator.EQUAL, name(subject), text, Span.NONE);
  }

  private static Expr name(String name) {
    return withHead(name, List.of());
  }

  private static Expr withHead(String name, List<Expr.Segment> rest) {
    List<Expr.Segment> segments = new ArrayList<>(rest);
    segments.addFirst(new Expr.Segment.Name(name));
    return new Expr.Path(segments, Span.NONE);
  }
}

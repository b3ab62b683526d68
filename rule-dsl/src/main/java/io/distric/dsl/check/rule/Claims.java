package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.check.condition.AtomReader;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the things that rules share, such as a field of the reply, and what each rule does to them.
 * The order of two rules can only matter if they do different things to the same target.
 */
public final class Claims {

  /** The kinds of shared things. */
  enum Kind {
    /** The evaluation of the later rules. Its name is that of a chain, or empty for all rules. */
    STOP,
    REPLY,
    FIELD,
    SCORE
  }

  /** A shared thing. */
  record Target(Kind kind, String name) {}

  /**
   * The change that a rule makes to a shared field or score.
   *
   * @param changes false if the rule only depends on the target
   * @param use equal for two rules whose order has no effect on the target
   * @param span the place that reads a score, or else the rule
   */
  record Claim(Rule rule, boolean changes, Object use, Span span) {}

  /** The use of a rule that only adds to a score. */
  static final String ADDS = "adds";

  private static final String DEPENDS = "depends";

  private final DeclaredNames declared;
  private final AtomReader atoms;

  Claims(DeclaredNames declared, AtomReader atoms) {
    this.declared = declared;
    this.atoms = atoms;
  }

  /**
   * Returns the claims of rules of one priority, except those to scores.
   *
   * @param firstChains for each rule in a chain with {@code mode first}, this chain
   */
  Map<Target, List<Claim>> ofTied(List<Rule> rules, Map<String, Chain> firstChains) {
    Map<Target, List<Claim>> claims = new LinkedHashMap<>();
    Set<Set<Object>> ofStops =
        rules.stream().filter(Claims::stops).map(this::results).collect(Collectors.toSet());
    for (Rule rule : rules) {
      // A rule with the results of a stop needs no comparison with each of those stops.
      boolean isAlike = stops(rule) || (!repeats(rule) && ofStops.contains(results(rule)));
      add(claims, Kind.STOP, "", rule, stops(rule), isAlike ? results(rule) : DEPENDS);
      Chain chain = firstChains.get(rule.id());
      if (chain != null) {
        boolean ends = rule.effects().stream().anyMatch(Claims::endsChain);
        add(claims, Kind.STOP, chain.id(), rule, ends, ends ? results(rule) : DEPENDS);
      }
      replies(rule).forEach((field, value) -> add(claims, Kind.REPLY, field, rule, true, value));
    }
    addFields(rules, claims);
    return claims;
  }

  static boolean stops(Rule rule) {
    return rule.effects().stream().anyMatch(Effect.Stop.class::isInstance);
  }

  /** Returns a workflow that a rule starts. */
  static Optional<String> started(Rule rule) {
    return Effect.parts(rule.effects()).stream()
        .flatMap(it -> it instanceof Effect.Run run ? Stream.of(run.workflow()) : Stream.empty())
        .findFirst();
  }

  /** Returns the claims to those fields of the reply that get a fixed text or boolean. */
  Map<Target, List<Claim>> ofVerdicts(List<Rule> rules) {
    Map<Target, List<Claim>> claims = new LinkedHashMap<>();
    for (Rule rule : rules) {
      replies(rule)
          .forEach(
              (field, value) -> {
                if (value instanceof Value.Text || value instanceof Value.Bool) {
                  add(claims, Kind.REPLY, field, rule, true, value);
                }
              });
    }
    return claims;
  }

  /** Whether a rule has an action whose effect doubles if two rules have it. */
  private static boolean repeats(Rule rule) {
    return rule.effects().stream()
        .anyMatch(it -> !(it instanceof Effect.Reply) && changed(it).isEmpty());
  }

  private static boolean endsChain(Effect effect) {
    return switch (effect) {
      case Effect.Run _, Effect.Signal _, Effect.StartingSignal _ -> true;
      case Effect.Cancel _, Effect.Emit _, Effect.Reply _ -> true;
      case Effect.SetField _, Effect.RemoveField _, Effect.Add _ -> false;
      case Effect.Uncount _, Effect.Stop _ -> false;
    };
  }

  /** Whether a rule that ends the evaluation changes the result by coming before another one. */
  boolean hides(Claim stop, Claim other) {
    boolean repeats = !other.changes() && repeats(other.rule());
    return stop.changes() && (repeats || !results(stop.rule()).containsAll(results(other.rule())));
  }

  private Set<Object> results(Rule rule) {
    Set<Object> results = new HashSet<>(replies(rule).entrySet());
    rule.effects().stream()
        .filter(it -> !(it instanceof Effect.Reply || it instanceof Effect.Stop))
        .forEach(results::add);
    return results;
  }

  private Map<String, Object> replies(Rule rule) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Reply reply) {
        reply.fields().forEach(it -> fields.putIfAbsent(it.key(), atoms.valueOf(it.value())));
      }
    }
    return fields;
  }

  /** A rule uses a changed field if it uses this field, a part of it, or an object around it. */
  private void addFields(List<Rule> rules, Map<Target, List<Claim>> claims) {
    Map<List<Expr.Segment>, String> changed = new HashMap<>();
    Map<List<Expr.Segment>, Set<String>> inside = new HashMap<>();
    for (Rule rule : rules) {
      for (Expr.Path path : changed(rule)) {
        List<Expr.Segment> field = path.field();
        String name = changed.computeIfAbsent(field, _ -> ExpressionPrinter.path(path));
        for (int length = 0; length < field.size(); length++) {
          inside.computeIfAbsent(field.subList(0, length), _ -> new LinkedHashSet<>()).add(name);
        }
      }
    }
    for (Rule rule : changed.isEmpty() ? List.<Rule>of() : rules) {
      Set<String> read = new LinkedHashSet<>();
      declared.messagePaths(rule).forEach(it -> read.addAll(touched(it, changed, inside)));
      Map<String, List<Object>> changes = new LinkedHashMap<>();
      for (Effect effect : rule.effects()) {
        for (Expr.Path path : changed(effect)) {
          Object value = effect instanceof Effect.SetField set ? atoms.valueOf(set.value()) : "";
          for (String name : touched(path, changed, inside)) {
            // Rules that change different parts of an object do not disturb each other.
            if (!isPart(path, name)) {
              changes
                  .computeIfAbsent(name, _ -> new ArrayList<>())
                  .add(List.of(path.field(), value));
            }
          }
        }
      }
      changes.forEach(
          (name, values) ->
              add(
                  claims,
                  Kind.FIELD,
                  name,
                  rule,
                  true,
                  read.remove(name) ? update(rule, name) : values));
      read.forEach(name -> add(claims, Kind.FIELD, name, rule, false, DEPENDS));
    }
  }

  private static boolean isPart(Expr.Path path, String field) {
    return ExpressionPrinter.path(path).startsWith(field + ".");
  }

  private static Object update(Rule rule, String field) {
    return FieldUpdates.operator(rule, field).<Object>map(it -> it).orElse(List.of(rule.id()));
  }

  private static Set<String> touched(
      Expr.Path path,
      Map<List<Expr.Segment>, String> changed,
      Map<List<Expr.Segment>, Set<String>> inside) {
    List<Expr.Segment> field = path.field();
    Set<String> names = new LinkedHashSet<>(inside.getOrDefault(field, Set.of()));
    for (int length = 1; length <= field.size(); length++) {
      String name = changed.get(field.subList(0, length));
      if (name != null) {
        names.add(name);
      }
    }
    return names;
  }

  /** The fields that a rule sets or removes. */
  public static List<Expr.Path> changed(Rule rule) {
    return rule.effects().stream().flatMap(it -> changed(it).stream()).toList();
  }

  static List<Expr.Path> changed(Effect effect) {
    return switch (effect) {
      case Effect.SetField set -> List.of(set.path());
      case Effect.RemoveField remove -> List.of(remove.path());
      default -> List.of();
    };
  }

  /** Returns the claims to scores, without those of rules that add before all readers. */
  Map<Target, List<Claim>> ofScores(List<Rule> rules) {
    Map<Target, List<Claim>> claims = new LinkedHashMap<>();
    Map<String, Integer> firstRead = new HashMap<>();
    for (Rule rule : rules) {
      Set<String> added = Scores.of(List.of(rule));
      Set<String> seen = new HashSet<>();
      for (Expr.Path path : ReadPaths.of(rule)) {
        String score = path.head();
        if (declared.isScore(score) && seen.add(score)) {
          boolean adds = added.remove(score);
          firstRead.merge(score, rule.priority(), Math::max);
          claims
              .computeIfAbsent(new Target(Kind.SCORE, score), _ -> new ArrayList<>())
              .add(new Claim(rule, adds, adds ? List.of(rule.id()) : DEPENDS, path.span()));
        }
      }
      added.forEach(score -> add(claims, Kind.SCORE, score, rule, true, ADDS));
    }
    claims.forEach(
        (score, all) ->
            all.removeIf(
                it ->
                    it.rule().priority()
                        > firstRead.getOrDefault(score.name(), Integer.MIN_VALUE)));
    return claims;
  }

  private static void add(
      Map<Target, List<Claim>> claims,
      Kind kind,
      String name,
      Rule rule,
      boolean changes,
      Object use) {
    claims
        .computeIfAbsent(new Target(kind, name), _ -> new ArrayList<>())
        .add(new Claim(rule, changes, use, rule.span()));
  }
}

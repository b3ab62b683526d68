package io.distric.dsl.explain;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.Span;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Says why the DMN decisions that a rule reads have failed. Confined to one thread. */
final class DmnFailures {

  private final Model model;
  private final UnaryOperator<Rule> resolve;
  private final Map<String, Decision> decisions = new HashMap<>();

  /** The rules by their ids, with all names expanded except those of DMN decisions. */
  private final Map<String, Rule> readers = new HashMap<>();

  private final Map<Read, Rule> probes = new HashMap<>();

  private record Read(String decision, Optional<String> schema) {}

  /**
   * Finds the DMN decisions of a model.
   *
   * @param resolve prepares an expanded rule for the {@link Evaluator}
   */
  DmnFailures(Model model, UnaryOperator<Rule> resolve) {
    this.model = model;
    this.resolve = resolve;
    model.decisions().stream()
        .filter(it -> it.dmn().isPresent())
        .forEach(it -> decisions.put(it.name(), it));
    if (!decisions.isEmpty()) {
      List<Decision> others = model.decisions().stream().filter(it -> it.dmn().isEmpty()).toList();
      Expansion.of(model.withDecisions(others)).rules().forEach(it -> readers.put(it.id(), it));
    }
  }

  /**
   * Names each failed decision where the rule first reads it.
   *
   * @param acts whether the actions of the rule run
   */
  String text(Rule rule, RuleVariables before, boolean acts) {
    Rule reader = readers.get(rule.id());
    if (reader == null) {
      return "";
    }
    Set<String> seen = new HashSet<>(reader.lets().stream().map(Expr.Entry::key).toList());
    StringBuilder text = new StringBuilder(failures(reader, List.of(), before, seen));
    RuleVariables names = before;
    for (int i = 0; acts && i < rule.effects().size(); i++) {
      text.append(failures(reader, reader.effects().subList(i, i + 1), names, seen));
      names = names.after(rule.effects().subList(i, i + 1));
    }
    return text.toString();
  }

  private String failures(Rule rule, List<Effect> effects, RuleVariables names, Set<String> seen) {
    StringBuilder text = new StringBuilder();
    for (Expr.Path path : ReadPaths.of(rule.withEffects(effects))) {
      String name = path.head();
      if (decisions.containsKey(name) && seen.add(name)) {
        Rule probe = probes.computeIfAbsent(new Read(name, rule.on()), this::probe);
        Evaluator evaluator = new Evaluator(names.with(probe.lets(), names.fields()));
        DmnSource.fault(evaluator.value(probe.when().orElseThrow()))
            .ifPresent(why -> text.append("; decision '" + name + "' has failed: " + why));
      }
    }
    return text.toString();
  }

  /** Returns a rule whose condition is the result of a decision, with its faults. */
  private Rule probe(Read read) {
    String name = read.decision();
    List<Decision> showing =
        model.decisions().stream()
            .map(
                it ->
                    it.name().equals(name)
                        ? it.withDmn(it.dmn().orElseThrow().showingFaults())
                        : it)
            .toList();
    Expr result = new Expr.Path(List.of(new Expr.Segment.Name(name)), Span.NONE);
    Rule rule =
        new Rule(
            name,
            "",
            read.schema(),
            0,
            true,
            false,
            List.of(),
            List.of(),
            Optional.of(result),
            List.of(),
            List.of(),
            Span.NONE);
    Model expanded = Expansion.of(model.withDecisions(showing).withRules(List.of(rule)));
    return resolve.apply(expanded.rules().getFirst());
  }
}

package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.DecisionSpace;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Translates a DMN table to a decision table that finds the rules, and an expression that applies
 * the hit policy. The only result of a row is a position in the list of the different results.
 * Confined to one thread.
 */
final class DmnTable {
  private static final String RESULT = "result";
  private static final int INPUTS_MAX = 100;

  private static final List<String> POLICIES =
      List.of(
          "UNIQUE",
          "FIRST",
          "PRIORITY",
          "ANY",
          "COLLECT",
          "RULE ORDER",
          "OUTPUT ORDER",
          "COLLECT SUM",
          "COLLECT MIN",
          "COLLECT MAX",
          "COLLECT COUNT");

  private final XmlElement table;
  private final Names names;
  private final List<XmlElement> rules;
  private final String policy;
  private final TableConditions conditions;
  private final TableOutputs outputs;
  private final Map<Outcome, Integer> outcomes = new LinkedHashMap<>();

  DmnTable(XmlElement table, Names names) {
    this.table = table;
    this.names = names;
    this.rules = table.all("rule");
    String hit = table.attribute("hitPolicy");
    this.policy = ((hit.isEmpty() ? "UNIQUE" : hit) + " " + table.attribute("aggregation")).strip();
    this.conditions = new TableConditions(rules, names);
    this.outputs = new TableOutputs(table.all("output"), names);
  }

  static String place(Names names, int rule, String side, int position) {
    return "decision '%s', rule %s, %s %s"
        .formatted(names.owner().label(), rule + 1, side, position + 1);
  }

  TableResults.Decided translate() throws DmnRefusal {
    checkShape();
    List<XmlElement> inputs = table.all("input");
    for (int i = 0; i < inputs.size(); i++) {
      conditions.add(inputs.get(i), i);
    }
    if (conditions.columns().isEmpty()) {
      conditions
          .columns()
          .add(
              new Decision.Column(
                  "always", Schema.Type.Scalar.BOOLEAN, false, Optional.of(Exprs.TRUE)));
    }
    List<Decision.Row> rows = rows();
    Optional<Outcome> fallback = outputs.fallback();
    boolean plain =
        fallback.isEmpty()
            && !conditions.hasComputed()
            && !names.hasRestrictions()
            && names.locals().isEmpty()
            && !rows.isEmpty();
    if (plain && (policy.equals("FIRST") || policy.equals("UNIQUE"))) {
      names.translator().searchable().add(decision(rows, Decision.Hit.valueOf(policy)));
    }
    TableResults results = new TableResults(List.copyOf(outcomes.keySet()), outputs, policy, names);
    return switch (policy) {
      case "FIRST", "PRIORITY" -> results.single(hits(rows, Decision.Hit.FIRST), fallback);
      case "UNIQUE", "ANY" -> results.single(onlyHit(rows, results.all()), fallback);
      default -> results.several(hits(rows, Decision.Hit.ALL), fallback);
    };
  }

  private void checkShape() throws DmnRefusal {
    if (!POLICIES.contains(policy)) {
      throw DmnRefusal.unsupported(
          "the hit policy '" + policy + "'", Suggestion.hint(policy, POLICIES));
    }
    List<String> labels = table.all("output").stream().map(it -> it.attribute("name")).toList();
    if (labels.size() != 1
        && (labels.isEmpty() || labels.contains("") || Set.copyOf(labels).size() < labels.size())) {
      throw DmnRefusal.invalid("its outputs lack names of their own", "name each output");
    }
    int inputs = table.all("input").size();
    if (rules.size() > Decision.ROWS_MAX
        || inputs > INPUTS_MAX
        || labels.size() > Decision.COLUMNS_MAX) {
      throw DmnRefusal.invalid(
          "it has %s rules, %s inputs and %s outputs"
              .formatted(rules.size(), inputs, labels.size()),
          "use up to %s rules, %s inputs and %s outputs"
              .formatted(Decision.ROWS_MAX, INPUTS_MAX, Decision.COLUMNS_MAX));
    }
    if (inputs > Decision.COLUMNS_MAX) {
      names.translator().markExtended();
    }
    for (XmlElement rule : rules) {
      if (rule.all("inputEntry").size() != inputs
          || rule.all("outputEntry").size() != labels.size()) {
        throw DmnRefusal.invalid(
                "a rule lacks an entry, or has too many", "give it one for each column")
            .in(names.owner(), rule, "decision '" + names.owner().label() + "'");
      }
    }
  }

  private List<Decision.Row> rows() throws DmnRefusal {
    boolean sorted = policy.equals("PRIORITY") || policy.equals("OUTPUT ORDER");
    List<Decision.Row> rows = new ArrayList<>();
    List<int[]> priorities = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      Outcome outcome = outputs.ofRule(rules.get(i), i);
      int result = outcomes.computeIfAbsent(outcome, _ -> outcomes.size());
      rows.add(
          new Decision.Row(conditions.cells(i), List.of(Value.Num.of(result)), i + 1, Span.NONE));
      priorities.add(sorted ? outputs.priority(outcome.values()) : new int[0]);
    }
    rows.sort(Comparator.comparing(row -> priorities.get(row.line() - 1), Arrays::compare));
    return rows;
  }

  private Decision decision(List<Decision.Row> rows, Decision.Hit hit) {
    return new Decision(
        names.translator().tableName(names.owner()),
        "",
        Optional.of("'" + names.owner().label() + "'"),
        Optional.empty(),
        conditions.columns(),
        List.of(new Decision.Column(RESULT, Schema.Type.Scalar.INT, false, Optional.empty())),
        hit,
        rows,
        Comments.NONE,
        Span.NONE);
  }

  /** Adds the table, and returns the expression that reads its result. */
  private Expr hits(List<Decision.Row> rows, Decision.Hit hit) throws DmnRefusal {
    if (rows.isEmpty()) {
      names.translator().markExtended();
      return hit == Decision.Hit.ALL ? Exprs.list(List.of()) : Exprs.MISSING;
    }
    Decision decision = decision(rows, hit);
    names.translator().tables().add(decision);
    Expr call = new Expr.Call(FactNames.ofDecision(decision.name()), decision.inputs(), Span.NONE);
    names.budget().check(call);
    return Exprs.member(call, RESULT);
  }

  /** For UNIQUE and ANY. The decision fails for a message whose rules contradict the policy. */
  private Expr onlyHit(List<Decision.Row> rows, Expr all) throws DmnRefusal {
    boolean unique = policy.equals("UNIQUE");
    if (!unique
        && names.engine() == DmnEngine.FLOWABLE
        && outcomes.keySet().stream().anyMatch(it -> !it.skipped().isEmpty())) {
      throw DmnRefusal.unsupported("an empty output with the hit policy ANY", "fill the cell");
    }
    if (rows.isEmpty() || (!conditions.hasComputed() && !overlap(rows))) {
      return hits(rows, Decision.Hit.UNIQUE);
    }
    Expr hits = hits(rows, Decision.Hit.ALL);
    Expr first = Exprs.at(hits, Exprs.number(0));
    // In a list, null equals null.
    Expr differs =
        Exprs.binary(
            BinaryOperator.NOT_EQUAL,
            Exprs.list(List.of(Exprs.at(all, Exprs.ELEMENT))),
            Exprs.list(List.of(Exprs.at(all, first))));
    names.failIf(
        unique
            ? Exprs.binary(BinaryOperator.GREATER, Exprs.call("length", hits), Exprs.number(1))
            : Exprs.each("any", hits, differs),
        "several rules of '%s' match%s, but its hit policy is %s"
            .formatted(names.owner().label(), unique ? "" : " with different results", policy));
    return first;
  }

  private boolean overlap(List<Decision.Row> rows) {
    List<String> found = new ArrayList<>();
    DecisionSpace space = new DecisionSpace(decision(rows, Decision.Hit.UNIQUE));
    space.overlaps(
        (one, other) -> {
          found.add(
              "rules %s and %s of '%s' both match if %s"
                  .formatted(one + 1, other + 1, names.owner().label(), space.common(one, other)));
          return false;
        });
    if (policy.equals("UNIQUE")) {
      names.translator().overlaps().addAll(found);
    }
    return !found.isEmpty();
  }
}

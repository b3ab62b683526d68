package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.DecisionSpace;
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
  private final Map<Expr, Integer> results = new LinkedHashMap<>();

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

  Term translate() throws DmnRefusal {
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
    Optional<Expr> fallback = outputs.fallback();
    boolean plain = fallback.isEmpty() && !conditions.hasComputed() && !names.hasRestrictions();
    if (plain && (policy.equals("FIRST") || policy.equals("UNIQUE"))) {
      names.translator().searchable().add(decision(rows, Decision.Hit.valueOf(policy)));
    }
    return switch (policy) {
      case "FIRST", "PRIORITY" -> single(hits(rows, Decision.Hit.FIRST), fallback);
      case "UNIQUE", "ANY" -> single(onlyHit(rows), fallback);
      default -> several(hits(rows, Decision.Hit.ALL), fallback);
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
    if (rules.isEmpty()
        || rules.size() > Decision.ROWS_MAX
        || Math.max(inputs, labels.size()) > Decision.COLUMNS_MAX) {
      throw DmnRefusal.invalid(
          "it has %s rules, %s inputs and %s outputs"
              .formatted(rules.size(), inputs, labels.size()),
          "use 1 to %s rules, and up to %s inputs and outputs"
              .formatted(Decision.ROWS_MAX, Decision.COLUMNS_MAX));
    }
    for (XmlElement rule : rules) {
      if (rule.all("inputEntry").size() != inputs
          || rule.all("outputEntry").size() != labels.size()) {
        throw DmnRefusal.invalid(
                "a rule lacks an entry, or has too many", "give it one for each column")
            .at(rule, "decision '" + names.owner().label() + "'");
      }
    }
  }

  private List<Decision.Row> rows() throws DmnRefusal {
    boolean sorted = policy.equals("PRIORITY") || policy.equals("OUTPUT ORDER");
    List<Decision.Row> rows = new ArrayList<>();
    List<int[]> priorities = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      List<Term> values = outputs.ofRule(rules.get(i), i);
      int result = results.computeIfAbsent(outputs.result(values), _ -> results.size());
      rows.add(
          new Decision.Row(conditions.cells(i), List.of(Value.Num.of(result)), i + 1, Span.NONE));
      priorities.add(sorted ? outputs.priority(values) : new int[0]);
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
    Decision decision = decision(rows, hit);
    names.translator().tables().add(decision);
    Expr call = new Expr.Call(FactNames.ofDecision(decision.name()), decision.inputs(), Span.NONE);
    names.budget().check(call);
    return Exprs.member(call, RESULT);
  }

  /** For UNIQUE and ANY. The decision fails for a message whose rules contradict the policy. */
  private Expr onlyHit(List<Decision.Row> rows) throws DmnRefusal {
    boolean unique = policy.equals("UNIQUE");
    if (!conditions.hasComputed() && !overlap(rows)) {
      return hits(rows, Decision.Hit.UNIQUE);
    }
    Expr hits = hits(rows, Decision.Hit.ALL);
    Expr first = Exprs.at(hits, Exprs.number(0));
    Expr all = Exprs.list(List.copyOf(results.keySet()));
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

  private Term single(Expr hit, Optional<Expr> fallback) throws DmnRefusal {
    List<Expr> all = new ArrayList<>(results.keySet());
    Expr position = fallback.isEmpty() ? hit : Exprs.orElse(hit, Exprs.number(all.size()));
    fallback.ifPresent(all::add);
    for (int i = 0; i < all.size(); i++) {
      outputs.check(all.get(i), isPosition(position, i));
    }
    return new Term(Exprs.at(Exprs.list(all), position), outputs.type());
  }

  private static Expr isPosition(Expr value, int position) {
    return Exprs.binary(BinaryOperator.EQUAL, value, Exprs.number(position));
  }

  private Term several(Expr hits, Optional<Expr> fallback) throws DmnRefusal {
    for (Map.Entry<Expr, Integer> result : results.entrySet()) {
      outputs.check(
          result.getKey(), Exprs.each("any", hits, isPosition(Exprs.ELEMENT, result.getValue())));
    }
    Expr all =
        Exprs.each("map", hits, Exprs.at(Exprs.list(List.copyOf(results.keySet())), Exprs.ELEMENT));
    Term value =
        switch (policy) {
          case "COLLECT COUNT" -> new Term(Exprs.call("length", hits), FeelType.NUMBER);
          case "COLLECT SUM" -> aggregate("sum", all);
          case "COLLECT MIN" -> aggregate("min", all);
          case "COLLECT MAX" -> aggregate("max", all);
          default -> new Term(all, FeelType.LIST);
        };
    if (fallback.isEmpty() && !policy.equals("COLLECT SUM")) {
      return value;
    }
    Expr none = Exprs.binary(BinaryOperator.EQUAL, Exprs.call("length", hits), Exprs.number(0));
    outputs.check(fallback.orElse(Exprs.NULL), none);
    return new Term(
        Exprs.choice(none, fallback.orElse(Exprs.NULL), value.expr()),
        value.type().or(outputs.type()));
  }

  private Term aggregate(String function, Expr values) throws DmnRefusal {
    FeelType type = outputs.type();
    boolean ordered = type.equals(FeelType.STRING) && !function.equals("sum");
    if (!type.equals(FeelType.NUMBER) && !ordered) {
      throw DmnRefusal.unsupported(
          policy + " of " + type.words(), "use one output of the type number");
    }
    return new Term(Exprs.call(function, values), type);
  }
}

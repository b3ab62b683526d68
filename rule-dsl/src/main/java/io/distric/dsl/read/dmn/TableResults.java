package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.feel.FeelOperation;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Computes the result of a table from the rules that match. A hit is a position in the list of the
 * different outcomes.
 *
 * @param policy the hit policy, with its aggregation
 */
record TableResults(List<Outcome> outcomes, TableOutputs outputs, String policy, Names names) {

  /** The result of a table, and its effect on variables. */
  record Decided(Term value, Assignment assignment) {}

  /** The values of all outcomes. */
  Expr all() {
    return each(outputs::result);
  }

  private DmnEngine engine() {
    return names.reading().tableEngine();
  }

  private Expr each(Function<Outcome, Expr> part) {
    return Exprs.list(outcomes.stream().map(part).toList());
  }

  Decided single(Expr hit, Optional<Outcome> fallback) throws DmnRefusal {
    if (fallback.isPresent()) {
      List<Outcome> more = new ArrayList<>(outcomes);
      more.add(fallback.get());
      return new TableResults(more, outputs, policy, names)
          .single(Exprs.orElse(hit, Exprs.number(outcomes.size())), Optional.empty());
    }
    check(hit, Function.identity());
    return new Decided(
        new Term(Exprs.at(all(), hit), outputs.type()),
        assigning((output, before) -> singleVariable(output, hit, before)));
  }

  private Term singleVariable(int output, Expr hit, Term before) {
    Expr value = Exprs.at(column(output), hit);
    return variable(
        canBeNull(output)
            ? Exprs.choice(Exprs.at(isGiven(output), hit), value, before.expr())
            : Exprs.orElse(value, before.expr()),
        outputs.type(output),
        before);
  }

  /**
   * Lets the decision fail if an outcome of the table does not fit the outputs.
   *
   * @param anyHit turns a condition on one hit into a condition on the table
   */
  private void check(Expr hit, Function<Expr, Expr> anyHit) throws DmnRefusal {
    Map<FaultReason, Map<Integer, List<Expr>>> byReason = new LinkedHashMap<>();
    for (int i = 0; i < outcomes.size(); i++) {
      for (Map.Entry<Expr, FaultReason> fault : outcomes.get(i).faults().entrySet()) {
        byReason
            .computeIfAbsent(fault.getValue(), _ -> new LinkedHashMap<>())
            .computeIfAbsent(i, _ -> new ArrayList<>())
            .add(fault.getKey());
      }
    }
    for (var reason : byReason.entrySet()) {
      List<Expr> conditions = new ArrayList<>();
      List<Expr> positions = new ArrayList<>();
      for (int i = 0; i < outcomes.size(); i++) {
        List<Expr> own = reason.getValue().get(i);
        positions.add(own == null ? Exprs.NULL : Exprs.number(conditions.size()));
        if (own != null) {
          conditions.add(Exprs.anyOf(own));
        }
      }
      Expr fails = Exprs.at(Exprs.list(conditions), Exprs.at(Exprs.list(positions), hit));
      names.failIf(anyHit.apply(fails), reason.getKey());
    }
  }

  Decided several(Expr hits, Optional<Outcome> fallback) throws DmnRefusal {
    check(Exprs.ELEMENT, fails -> Exprs.each("any", hits, fails));
    if (outcomes.stream().anyMatch(it -> !it.skipped().isEmpty())) {
      names.depart("skips empty outputs");
    }
    if (fallback.isEmpty() && givesNullWithoutHits() && !policy.matches("COLLECT (SUM|MIN|MAX)")) {
      names.depart("gives null if no rule matches");
    }
    if (engine() == DmnEngine.DROOLS && policy.equals("COLLECT COUNT")) {
      names.depart("counts only different outputs");
    }
    Expr given = outputs.count() == 1 ? givenHits(hits, 0) : hits;
    Expr values = Exprs.each("map", given, Exprs.at(all(), Exprs.ELEMENT));
    boolean aggregates = policy.startsWith("COLLECT ");
    Term value = aggregates ? aggregate(given, values) : new Term(values, FeelType.LIST);
    Term result =
        fallback.isPresent() || givesNullWithoutHits() ? orIfNone(value, given, fallback) : value;
    return new Decided(
        result,
        assigning(
            (output, before) ->
                aggregates
                    ? aggregateVariable(result, given, before)
                    : listVariable(output, givenHits(hits, output), before)));
  }

  private Term orIfNone(Term value, Expr hits, Optional<Outcome> fallback) throws DmnRefusal {
    Outcome ifNone =
        fallback.orElseGet(
            () -> new Outcome(Collections.nCopies(outputs.count(), Term.NULL), Set.of(), Map.of()));
    for (Map.Entry<Expr, FaultReason> fault : ifNone.faults().entrySet()) {
      names.failIf(Exprs.and(fault.getKey(), isEmpty(hits)), fault.getValue());
    }
    if (fallback.isEmpty()) {
      return new Term(Exprs.choice(isEmpty(hits), Exprs.NULL, value.expr()), value.type());
    }
    return new Term(
        Exprs.choice(isEmpty(hits), outputs.result(fallback.get()), value.expr()),
        names.operators().either(value.type(), outputs.type()));
  }

  private boolean givesNullWithoutHits() {
    return policy.equals("COLLECT SUM")
        || switch (engine()) {
          case STANDARD, CAMUNDA_7 -> false;
          case CAMUNDA_8 -> true;
          case DROOLS -> policy.endsWith("ORDER") || outcomes.isEmpty();
          case FLOWABLE -> policy.equals("COLLECT COUNT");
        };
  }

  private Term aggregate(Expr hits, Expr values) throws DmnRefusal {
    DmnEngine engine = engine();
    FeelType type = outputs.type();
    if (policy.equals("COLLECT COUNT") && (outputs.count() == 1 || engine == DmnEngine.STANDARD)) {
      return new Term(
          engine == DmnEngine.DROOLS
              ? names.operators().expr(FeelOperation.COUNT_DISTINCT, values)
              : Exprs.call("length", hits),
          FeelType.NUMBER);
    }
    String function =
        Map.of("COLLECT MIN", "min", "COLLECT MAX", "max").getOrDefault(policy, "sum");
    boolean ordered = type.equals(FeelType.STRING) && !function.equals("sum");
    boolean untyped = names.engine().isCamunda() && type.equals(FeelType.ANY);
    if (!type.equals(FeelType.NUMBER) && !ordered && !untyped) {
      throw DmnRefusal.unsupported(
          policy + " of " + type.words(), "use one output of the type number");
    }
    Expr result = Exprs.call(function, values);
    if (untyped || (engine.isCamunda() && canBeNull(0))) {
      names.failIf(
          Exprs.and(Exprs.not(isEmpty(hits)), Exprs.isNull(result)),
          "an output of '" + names.owner().label() + "' is not a number");
    }
    return new Term(result, type);
  }

  private static Term aggregateVariable(Term result, Expr hits, Term before) {
    Expr value = Exprs.choice(isEmpty(hits), before.expr(), result.expr());
    return variable(value, result.type(), before);
  }

  private Term listVariable(int output, Expr hits, Term before) {
    Expr values = Exprs.each("map", hits, Exprs.at(column(output), Exprs.ELEMENT));
    return variable(Exprs.choice(isEmpty(hits), before.expr(), values), FeelType.LIST, before);
  }

  private interface Variable {
    Term after(int output, Term before);
  }

  private Assignment assigning(Variable variable) {
    return (name, before) ->
        outputs.position(name) < 0 ? before : variable.after(outputs.position(name), before);
  }

  /** The type of a list or a date decides what its operators mean, so it is kept. */
  private static Term variable(Expr value, FeelType type, Term before) {
    boolean kept = type.kind() == FeelType.Kind.LIST || type.kind() == FeelType.Kind.TEMPORAL;
    return new Term(value, kept ? type : type.or(before.type()));
  }

  private Expr column(int output) {
    return each(it -> it.values().get(output).expr());
  }

  private Expr isGiven(int output) {
    return each(it -> Exprs.literal(Value.Bool.of(!it.skipped().contains(output))));
  }

  private Expr givenHits(Expr hits, int output) {
    return outcomes.stream().anyMatch(it -> it.skipped().contains(output))
        ? Exprs.each("filter", hits, Exprs.at(isGiven(output), Exprs.ELEMENT))
        : hits;
  }

  private boolean canBeNull(int output) {
    return outcomes.stream()
        .filter(it -> !it.skipped().contains(output))
        .map(it -> it.values().get(output))
        .anyMatch(it -> it.constant() == null || it.is(FeelType.Kind.NULL));
  }

  private static Expr isEmpty(Expr list) {
    return Exprs.binary(BinaryOperator.EQUAL, Exprs.call("length", list), Exprs.number(0));
  }
}

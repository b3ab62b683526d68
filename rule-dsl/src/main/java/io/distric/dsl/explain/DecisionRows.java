package io.distric.dsl.explain;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.DecisionCall;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.input.ColumnTypes;
import io.distric.dsl.input.Misfit;
import io.distric.dsl.print.CellText;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the rows of a decision table that match, without an index.
 *
 * @param inputs the values of {@link DecisionCall#arguments}
 */
record DecisionRows(Decision decision, DecisionCall call, List<Value> inputs) {
  private static final int ROWS_SHOWN_MAX = 20;

  /** Returns nothing for a call of a function. */
  static Optional<DecisionRows> of(Expr.Call call, Evaluator evaluator) {
    return Optional.ofNullable(evaluator.names().decisions().get(call.function()))
        .map(
            it ->
                new DecisionRows(
                    it,
                    new DecisionCall(it),
                    call.arguments().stream().map(evaluator::value).toList()));
  }

  /**
   * Names the rows of the decisions and the inputs of the models that a rule reads.
   *
   * @param acts whether the actions of the rule run
   */
  static String text(Rule rule, RuleVariables before, boolean acts) {
    if (before.decisions().isEmpty() && before.models().isEmpty()) {
      return "";
    }
    Set<String> sentences = new LinkedHashSet<>();
    collect(SubExpressions.of(rule.withEffects(List.of()), _ -> true), before, sentences);
    RuleVariables names = before;
    for (Effect effect : acts ? rule.effects() : List.<Effect>of()) {
      Rule own = rule.withEffects(List.of(effect));
      List<Expr> exprs = new ArrayList<>(SubExpressions.of(own, _ -> true));
      SubExpressions.of(rule.withEffects(List.of()), _ -> true).forEach(exprs::remove);
      collect(exprs, names, sentences);
      names = names.after(List.of(effect));
    }
    return sentences.stream().map(sentence -> "; " + sentence).collect(Collectors.joining());
  }

  private static void collect(List<Expr> exprs, RuleVariables names, Set<String> sentences) {
    exprs.stream()
        .flatMap(expr -> Calls.in(expr).stream())
        .flatMap(call -> of(call, new Evaluator(names)).stream())
        .forEach(rows -> sentences.add(rows.sentence()));
    exprs.stream()
        .flatMap(expr -> Calls.in(expr).stream())
        .flatMap(call -> ModelCall.of(call, new Evaluator(names)).stream())
        .forEach(model -> sentences.add(model.sentence()));
  }

  Value result() {
    return call.result(hits(), inputs.toArray(Value[]::new));
  }

  Optional<Misfit> misfit() {
    return ColumnTypes.misfit(decision, call, hits(), inputs.toArray(Value[]::new));
  }

  private int[] hits() {
    Value[] values = inputs.toArray(Value[]::new);
    List<Value> typed =
        IntStream.range(0, decision.when().size())
            .mapToObj(at -> decision.when().get(at).tested(inputs.get(at)))
            .toList();
    return IntStream.range(0, decision.rows().size())
        .filter(row -> accepts(decision.rows().get(row), typed) && call.holds(row, values))
        .limit(decision.hit() == Decision.Hit.FIRST ? 1 : Long.MAX_VALUE)
        .toArray();
  }

  private boolean accepts(Decision.Row row, List<Value> typed) {
    return IntStream.range(0, typed.size())
        .allMatch(at -> decision.when().get(at).tested(row.when().get(at)).accepts(typed.get(at)));
  }

  private Value typed(int column) {
    return decision.when().get(column).typed(inputs.get(column));
  }

  private String sentence() {
    int[] hits = hits();
    String rows =
        IntStream.of(hits)
            .limit(ROWS_SHOWN_MAX)
            .mapToObj(decision::rowName)
            .collect(Collectors.joining(", "));
    String more =
        hits.length > ROWS_SHOWN_MAX ? " and " + (hits.length - ROWS_SHOWN_MAX) + " more" : "";
    return "decision table '%s' %s (%s%s)"
        .formatted(
            decision.name(),
            hits.length == 0 ? "has no matching row" : "uses " + rows + more,
            IntStream.range(0, decision.when().size())
                .mapToObj(this::input)
                .collect(Collectors.joining(", ")),
            expressions(hits));
  }

  /** Names the values of the expressions in conditions, and in the results that are used. */
  private String expressions(int[] hits) {
    Stream<String> results =
        IntStream.of(hits)
            .boxed()
            .flatMap(row -> decision.rows().get(row).computed().stream())
            .map(this::computedResult);
    Stream<String> conditions =
        decision.rows().stream()
            .flatMap(row -> row.when().stream())
            .flatMap(cell -> cell.computed().stream())
            .map(Cell.Computed::value)
            .filter(expr -> !(expr instanceof Expr.Literal))
            .map(this::computed);
    return Stream.concat(results, conditions)
        .distinct()
        .limit(ROWS_SHOWN_MAX)
        .map(text -> ", " + text)
        .collect(Collectors.joining());
  }

  private String computedResult(Decision.Result result) {
    Value given = inputs.get(call.position(result.value()));
    Decision.Column column = decision.then().get(result.column());
    boolean fits = Comparison.isAbsent(given) || !(column.typed(given) instanceof Value.Missing);
    return computed(result.value())
        + (fits ? "" : ", which does not have the type of the result " + column.name());
  }

  private String computed(Expr expr) {
    Value value = inputs.get(call.position(expr));
    return ExpressionPrinter.shown(expr)
        + " is "
        + (value instanceof Value.Missing ? "missing" : ReasonText.text(value));
  }

  private String input(int column) {
    Value given = inputs.get(column);
    Value typed = typed(column);
    String name = decision.when().get(column).name();
    if (typed instanceof Value.Missing && !Comparison.isAbsent(given)) {
      return "%s counts as missing, because %s does not have the type of the column"
          .formatted(name, ReasonText.text(given));
    }
    return name
        + " is "
        + (typed instanceof Value.Text ? ReasonText.text(typed) : CellText.literal(typed));
  }
}

package io.distric.dsl.plan;

import static io.distric.dsl.plan.Literal.FALSE;
import static io.distric.dsl.plan.Literal.NOT_FALSE;
import static io.distric.dsl.plan.Literal.NOT_TRUE;
import static io.distric.dsl.plan.Literal.TRUE;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts the condition of a rule to a form for the rule index: simple tests of message fields
 * ({@link Literal}), and alternatives of them ({@link Choice}). Negations are moved to the tests by
 * De Morgan's laws. Parts that the index cannot check are omitted; then the result is not exact.
 */
public final class Planner {

  /** Maximum number of choices in a rule. With more, evaluating the whole condition is faster. */
  private static final int CHOICES_MAX = 16;

  private static final int DEPTH_MAX = 100;

  private final FieldTests tests;
  private final ComputedTests computed;

  /** Creates a planner that resolves names with {@code fields}. */
  public Planner(FieldResolver fields) {
    this.tests = new FieldTests(fields);
    this.computed = new ComputedTests(fields);
  }

  /**
   * Converts a condition and its exceptions.
   *
   * @param first literals that must hold in addition
   * @param when conditions that must be true
   * @param excepts exceptions that must not be true
   */
  public IndexCondition plan(List<Literal> first, List<Expr> when, List<Expr> excepts) {
    List<IndexCondition> parts = new ArrayList<>();
    parts.add(new IndexCondition(first, List.of(), true));
    when.forEach(condition -> parts.add(of(condition, TRUE, 0)));
    excepts.forEach(except -> parts.add(of(except, NOT_TRUE, 0)));
    return all(parts);
  }

  private IndexCondition of(Expr expr, int wanted, int depth) {
    if (depth > DEPTH_MAX) {
      return Alternatives.ANYTHING;
    }
    if (expr instanceof Expr.Unary(var operator, var operand, _)
        && operator == Expr.UnaryOperator.NOT) {
      return of(operand, Literal.negated(wanted), depth + 1);
    }
    if (expr instanceof Expr.Binary chain
        && (chain.operator() == BinaryOperator.AND || chain.operator() == BinaryOperator.OR)) {
      return chain(chain, wanted, depth);
    }
    return tests
        .literal(expr, wanted)
        .or(() -> computed.literal(expr, wanted))
        .map(literal -> new IndexCondition(List.of(literal), List.of(), true))
        .orElse(Alternatives.ANYTHING);
  }

  private IndexCondition chain(Expr.Binary chain, int wanted, int depth) {
    boolean and = chain.operator() == BinaryOperator.AND;
    // A true "and" and a false "or" need all operands; otherwise one operand decides.
    boolean all =
        and ? wanted == TRUE || wanted == NOT_FALSE : wanted == FALSE || wanted == NOT_TRUE;
    List<IndexCondition> parts = new ArrayList<>();
    for (Expr operand : chain.operands()) {
      parts.add(of(operand, wanted, depth + 1));
    }
    return all ? all(parts) : Alternatives.any(parts);
  }

  private static IndexCondition all(List<IndexCondition> parts) {
    List<Literal> literals = new ArrayList<>();
    List<Choice> choices = new ArrayList<>();
    boolean exact = true;
    for (IndexCondition part : parts) {
      exact &= part.exact();
      part.literals().stream().filter(l -> !literals.contains(l)).forEach(literals::add);
      part.choices().stream().filter(c -> !choices.contains(c)).forEach(choices::add);
    }
    if (choices.size() > CHOICES_MAX) {
      // The first choices are still a necessary condition.
      choices.subList(CHOICES_MAX, choices.size()).clear();
      exact = false;
    }
    return new IndexCondition(literals, choices, exact);
  }
}

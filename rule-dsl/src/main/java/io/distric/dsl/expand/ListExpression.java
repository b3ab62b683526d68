package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.ElementSet;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call such as {@code any(items, item => item.price > limit)}, ready to be evaluated. Rules,
 * workflows and explanations all use this class.
 *
 * <p>The caller evaluates the {@link #inputs}: the parts that do not depend on an element, here
 * {@code items} and {@code limit}. This class interprets the rest, and counts the work. Immutable.
 */
public final class ListExpression {

  /**
   * Maximum work of an evaluation, including nested list expressions. Then the result is missing.
   */
  public static final int STEPS_MAX = 2_000_000;

  private final ElementCode.Part code;
  private final List<Expr> inputs;
  private final int depth;

  /**
   * Prepares a call for which {@link #isOne} is true.
   *
   * @param sets returns the shared set for an expression that is a constant list, else null
   */
  public ListExpression(Expr.Call call, Function<Expr, @Nullable ElementSet> sets) {
    ElementCode writer = new ElementCode(sets);
    code = writer.loop(call);
    inputs = writer.inputs();
    depth = writer.depth();
  }

  /** Whether a call has a list and a lambda, and its function accepts them. */
  public static boolean isOne(Expr.Call call) {
    return call.arguments().size() == 2
        && call.arguments().getLast() instanceof Expr.Lambda
        && Builtin.named(call.function()).filter(Builtin::takesLambda).isPresent();
  }

  /** The expressions whose values {@link #evaluate} needs. */
  public List<Expr> inputs() {
    return inputs;
  }

  /** Returns the result for the values of the {@link #inputs}. */
  public Value evaluate(Value[] values) {
    return withinLimit(values).orElse(Value.Missing.MISSING);
  }

  /** Returns the result; empty if it takes more than {@link #STEPS_MAX} steps. */
  public Optional<Value> withinLimit(Value[] values) {
    int mark = ValueBudget.mark();
    try {
      return Optional.of(code.value(new ListRun(values, depth)));
    } catch (ListRun.Exhausted e) {
      ValueBudget.releaseAfter(mark);
      return Optional.empty();
    }
  }
}

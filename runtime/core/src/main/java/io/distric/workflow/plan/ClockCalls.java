package io.distric.workflow.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.ExpressionRewriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces each call of {@code clock()} in a step by a variable whose name contains the id of the
 * step. The engine can then give each step the time at which it began, from the same set of
 * variables.
 */
public final class ClockCalls {
  private static final String FUNCTION = "clock";

  /** No name in an expression can begin like this. */
  private static final String PREFIX = "\nclock ";

  private ClockCalls() {}

  /** Returns whether an expression calls {@code clock()}. */
  public static boolean isIn(Expr expr) {
    return Calls.in(expr).stream().anyMatch(call -> call.function().equals(FUNCTION));
  }

  /** Returns the step whose time a variable is; null for other variables. */
  public static @Nullable String step(String variable) {
    return variable.startsWith(PREFIX) ? variable.substring(PREFIX.length()) : null;
  }

  /** Replaces the calls. The result is a call too, so that its type is known. */
  static Expr replace(Expr expr, String step) {
    if (expr instanceof Expr.Call call && call.function().equals(FUNCTION)) {
      Expr variable = new Expr.Path(List.of(new Expr.Segment.Name(PREFIX + step)), call.span());
      return new Expr.Call("timestamp", List.of(variable), call.span());
    }
    return ExpressionRewriter.parts(expr, part -> replace(part, step));
  }

  /** Reverses {@link #replace}, for messages. */
  static Expr restore(Expr expr) {
    if (expr instanceof Expr.Call call
        && call.arguments().size() == 1
        && call.arguments().getFirst() instanceof Expr.Path path
        && step(path.head()) != null) {
      return new Expr.Call(FUNCTION, List.of(), call.span());
    }
    return ExpressionRewriter.parts(expr, ClockCalls::restore);
  }
}

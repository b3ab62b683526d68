package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.ToIntFunction;

/** Measures the depth of an expression without recursion, so that it works for any depth. */
public final class ExpressionDepth {

  /**
   * Maximum depth of an expression. Checks and compilers would overflow the stack far beyond it.
   */
  public static final int MAX = 1_200;

  private ExpressionDepth() {}

  private record Level(Expr expr, int depth) {}

  /**
   * Returns the number of nodes on the longest way from an expression to one of its operands.
   *
   * @param callDepth the depth that a call of a function or macro adds, by its name
   */
  public static int of(Expr expr, ToIntFunction<String> callDepth) {
    int deepest = 0;
    Deque<Level> open = new ArrayDeque<>(List.of(new Level(expr, 0)));
    while (!open.isEmpty()) {
      Level next = open.pop();
      int depth =
          next.depth
              + 1
              + (next.expr instanceof Expr.Call call ? callDepth.applyAsInt(call.function()) : 0);
      deepest = Math.max(deepest, depth);
      SubExpressions.of(next.expr).forEach(part -> open.push(new Level(part, depth)));
    }
    return deepest;
  }
}

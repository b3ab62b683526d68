package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds function calls, including those in arguments. */
public final class Calls {

  private Calls() {}

  public static List<Expr.Call> in(Expr expr) {
    List<Expr.Call> calls = new ArrayList<>();
    collect(expr, calls);
    return calls;
  }

  /** Returns the calls in all expressions of a rule. */
  public static List<Expr.Call> in(Rule rule) {
    List<Expr.Call> calls = new ArrayList<>();
    SubExpressions.of(rule, _ -> true).forEach(expr -> collect(expr, calls));
    return calls;
  }

  /** Returns the names of all functions and macros that a rule calls. */
  public static Set<String> names(Rule rule) {
    Set<String> names = new HashSet<>();
    SubExpressions.of(rule, _ -> true)
        .forEach(expr -> in(expr).forEach(call -> names.add(call.function())));
    return names;
  }

  private static void collect(Expr expr, List<Expr.Call> calls) {
    if (expr instanceof Expr.Call call) {
      calls.add(call);
    }
    SubExpressions.of(expr).forEach(part -> collect(part, calls));
  }
}

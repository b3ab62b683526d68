package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.source.DiagnosticCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Limits the depth of lists and maps that are built from each other through names, as in {@code
 * const B = [A]}. Used for the constants of a model, or for the lets of one rule.
 */
public final class ValueDepths {

  private static final int DEPTH_MAX = 1_000;
  private static final Set<String> NESTING = Set.of("chunk", "append", "put");

  private final Map<String, Integer> depths = new HashMap<>();

  /** Checks a value, which can use those that were checked before it. */
  public void check(Expr.Entry named, ItemDiagnostics diagnostics) {
    int depth = depth(named.value());
    if (depth > DEPTH_MAX) {
      diagnostics.error(
          DiagnosticCode.TOO_DEEP,
          named.value().span(),
          "with the values that it uses, '%s' is nested deeper than %d"
              .formatted(named.key(), DEPTH_MAX),
          "use fewer levels of lists and maps");
    } else if (depth > 0) {
      depths.put(named.key(), depth);
    }
  }

  private int depth(Expr expr) {
    if (expr instanceof Expr.Path path) {
      return depths.getOrDefault(path.head(), 0);
    }
    int inner = 0;
    for (Expr part : SubExpressions.of(expr)) {
      inner = Math.max(inner, depth(part));
    }
    boolean nests =
        expr instanceof Expr.ListOf
            || expr instanceof Expr.MapOf
            || (expr instanceof Expr.Call call && NESTING.contains(call.function()));
    return nests ? inner + 1 : inner;
  }
}

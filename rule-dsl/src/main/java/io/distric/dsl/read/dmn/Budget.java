package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.DecisionReads;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.source.DiagnosticCode;
import java.util.IdentityHashMap;

/**
 * Limits the translation of a file. A decision contains those that it reads, so a short file could
 * give huge expressions. Confined to one thread.
 */
final class Budget {
  private static final int DEPTH_MAX = 200;
  private static final int STEPS_MAX = 2_000_000;

  private final IdentityHashMap<Expr, Size> sizes = new IdentityHashMap<>();
  private int nesting;
  private int steps;

  private record Size(int parts, int depth) {}

  /** Begins a nested expression or type. */
  void enter(int nestingMax) throws DmnRefusal {
    if (++nesting > nestingMax) {
      throw tooLarge("more than " + nestingMax + " expressions, decisions or types are nested");
    }
    if (++steps > STEPS_MAX) {
      throw tooLarge("the file has more than " + STEPS_MAX + " expressions");
    }
  }

  void leave() {
    nesting--;
  }

  void leaveAll() {
    nesting = 0;
  }

  void check(Expr expr) throws DmnRefusal {
    Size size = size(expr);
    if (size.parts() > DecisionReads.PARTS_MAX || size.depth() > DEPTH_MAX) {
      throw tooLarge(
          "with all that it reads, it has more than %s operations, or %s in a row"
              .formatted(DecisionReads.PARTS_MAX, DEPTH_MAX));
    }
  }

  int parts(Expr expr) {
    return size(expr).parts();
  }

  private Size size(Expr expr) {
    if (expr instanceof Expr.Literal) {
      return new Size(0, 0);
    }
    Size known = sizes.get(expr);
    if (known != null) {
      return known;
    }
    int parts = 1;
    int depth = 0;
    for (Expr operand : SubExpressions.of(expr)) {
      Size inner = size(operand);
      parts = Math.min(parts + inner.parts(), DecisionReads.PARTS_MAX + 1);
      depth = Math.max(depth, inner.depth());
    }
    Size size = new Size(parts, depth + 1);
    sizes.put(expr, size);
    return size;
  }

  private static DmnRefusal tooLarge(String problem) {
    return new DmnRefusal(DiagnosticCode.DMN_TOO_LARGE, 0, problem, "split the model");
  }
}

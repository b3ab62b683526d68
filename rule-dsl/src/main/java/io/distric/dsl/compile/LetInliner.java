package io.distric.dsl.compile;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.mvel.MvelExpression;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the {@code let} variables in an expression, so that it can be compared with those of
 * other rules. Used once.
 */
final class LetInliner {

  /** Maximum size of the result. Variables that use each other twice double it each time. */
  private static final int NODES_MAX = 300;

  private final List<Expr.Entry> lets;
  private int nodes;
  private boolean possible = true;

  private LetInliner(List<Expr.Entry> lets) {
    this.lets = lets;
  }

  /**
   * Returns an expression with the same value and no variables; empty if there is no simple one.
   */
  static Optional<Expr> inlined(Expr expr, List<Expr.Entry> lets) {
    LetInliner inliner = new LetInliner(lets);
    Expr result = inliner.inline(expr, lets.size());
    return inliner.possible ? Optional.of(result) : Optional.empty();
  }

  private Expr inline(Expr expr, int visible) {
    // The text of an MVEL expression can name variables.
    possible &=
        ++nodes <= NODES_MAX
            && !(visible > 0
                && expr instanceof Expr.Call call
                && call.function().equals(MvelExpression.FUNCTION));
    if (!possible) {
      return expr;
    }
    if (!(expr instanceof Expr.Path path)) {
      return ExpressionRewriter.parts(expr, part -> inline(part, visible));
    }
    for (int let = visible - 1; let >= 0; let--) {
      if (lets.get(let).key().equals(path.head())) {
        return fieldOf(inline(lets.get(let).value(), let), path);
      }
    }
    return path;
  }

  private Expr fieldOf(Expr variable, Expr.Path path) {
    // A variable with [*] is compared as a list. Inlined, it would be compared element by element.
    possible &= !(variable instanceof Expr.Path own && PathSteps.hasAny(own));
    Expr value = variable;
    for (Expr.Segment segment : path.segments().subList(1, path.segments().size())) {
      if (segment instanceof Expr.Segment.Name(var name)) {
        value = new Expr.Member(value, name, path.span());
      } else {
        possible = false;
      }
    }
    return value;
  }
}

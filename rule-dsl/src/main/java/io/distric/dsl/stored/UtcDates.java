package io.distric.dsl.stored;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.meaning.DateReading;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.tree.DeclarationTree;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.TimeOperands;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites a declaration, so that it gives the results of {@link DateReading#UTC} on each thread.
 * It is printed as before.
 */
public final class UtcDates {

  private UtcDates() {}

  /** Returns whether the results of a declaration can depend on the {@link DateReading}. */
  public static boolean matterTo(Object declaration) {
    return DeclarationTree.expressions(declaration).stream().anyMatch(UtcDates::hasCallWithZone);
  }

  /** Converts the first argument of each call with a time zone to a timestamp. */
  public static <T> T give(T declaration) {
    return DeclarationTree.rewritten(
        declaration, whole -> hasCallWithZone(whole) ? converting(whole) : whole);
  }

  private static Expr converting(Expr expr) {
    Expr inside = ExpressionRewriter.parts(expr, UtcDates::converting);
    if (!(inside instanceof Expr.Call call && hasZone(call))) {
      return inside;
    }
    List<Expr> arguments = new ArrayList<>(call.arguments());
    Expr time = ExpressionPrinter.asWritten(arguments.getFirst());
    arguments.set(0, new Expr.Call(TimeOperands.FUNCTION, List.of(time), time.span()));
    return new Expr.Call(call.function(), arguments, call.span());
  }

  private static boolean hasCallWithZone(Expr expr) {
    return SubExpressions.deep(expr).stream()
        .anyMatch(part -> part instanceof Expr.Call call && hasZone(call));
  }

  private static boolean hasZone(Expr.Call call) {
    return Builtin.named(call.function())
        .filter(it -> it.zonePosition() > 0 && it.zonePosition() < call.arguments().size())
        .isPresent();
  }
}

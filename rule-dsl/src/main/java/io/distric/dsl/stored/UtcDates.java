package io.distric.dsl.stored;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.meaning.DateReading;
import io.distric.dsl.tree.DeclarationTree;
import io.distric.dsl.value.Builtin;

/** Finds the declarations that read a date in a time zone. */
public final class UtcDates {

  private UtcDates() {}

  /** Returns whether the results of a declaration can depend on the {@link DateReading}. */
  public static boolean matterTo(Object declaration) {
    return DeclarationTree.expressions(declaration).stream().anyMatch(UtcDates::hasCallWithZone);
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

package io.distric.dsl.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/** Resolves the names in expressions for a {@link Planner}. */
public interface FieldResolver {

  /**
   * Returns the slot of a path: the number under which decoded messages store its value. Negative
   * if there is none, or if the schema requires a conversion of the value.
   */
  int slot(Expr.Path path);

  /**
   * Returns the slot in which a computed value is stored for each message; negative if there is
   * none.
   */
  default int computed(Operand operand) {
    return -1;
  }

  /** Returns the value of a constant expression, or null for other expressions. */
  @Nullable Value known(Expr expr);
}

package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Expr;
import java.util.Optional;

/** The shapes of the names that an expression can read. */
interface ShapeNames {

  /** The shape of the name with which a path begins. */
  ValueShape named(String name);

  /**
   * The shape of a path, member or call that is not evaluated part by part; empty for all others.
   */
  default Optional<ValueShape> whole(Expr read) {
    return Optional.empty();
  }

  /** Checks a test for equality further, if the first side is a name with known values. */
  default void equality(Shaped read, Shaped value) {}
}

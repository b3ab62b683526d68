package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The names that an expression can use. */
public interface Scope {

  /** Returns the type of the value at a path, and reports unknown names. */
  Kind kind(Expr.Path path);

  /** The declared type of the value at a path; empty if no type is declared. */
  Optional<Schema.Type> type(Expr.Path path);

  /** Whether a path begins with a declared name, or is a field that a schema declares. */
  default boolean isDeclared(Expr.Path path) {
    return type(path).isPresent();
  }

  /** The expression of a constant or list; empty if the name means something else. */
  default Optional<Expr> definition(String name) {
    return Optional.empty();
  }

  /** The first network in the {@link #definition} of a name. */
  default Optional<String> network(String name) {
    return Optional.empty();
  }

  /** The list whose name is similar to an undeclared name after {@code in}. */
  default Optional<String> meantList(Expr.Path path) {
    return Optional.empty();
  }

  /**
   * Whether the expression may call {@code mvel("…")}. Macros may not, because an MVEL text cannot
   * use their parameters.
   */
  default MvelChecker.Permission mvel() {
    return MvelChecker.Permission.NOT_HERE;
  }

  /** The names that {@code from_endpoint} accepts; empty if the expression cannot call it. */
  default Optional<Set<String>> endpoints() {
    return Optional.empty();
  }

  /** The macros that the expression can call. */
  Macros macros();

  /**
   * Why the expression cannot call an existing macro or function; empty if it can, or if there is
   * none.
   */
  default String reasonAgainst(String macro) {
    return "";
  }

  /** Whether the expression belongs to a step or to the output of a workflow. */
  default boolean hasClock() {
    return false;
  }

  /** The columns of a table; empty if the expression is not the name of a table. */
  default Optional<List<String>> columns(Expr expr) {
    return Optional.empty();
  }

  /** The key of the table with a name; {@link TableKey#NONE} if the name means something else. */
  default TableKey key(String name) {
    return TableKey.NONE;
  }

  /** The type of a window's value; any type if the names mean something else. */
  default Kind windowValue(String window, String label) {
    return Kind.ANY;
  }

  /** The scope for bodies of macros: the same names without the lets of the rule. */
  Scope declarations();
}

package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds, creates and renames the {@link Expr.Element elements} in list expressions. */
public final class ElementNames {

  private ElementNames() {}

  /** Returns the names of the elements whose {@link Expr.Lambda} is outside the expression. */
  public static Set<String> free(Expr expr) {
    Set<String> names = new HashSet<>();
    if (expr instanceof Expr.Element element) {
      names.add(element.name());
    }
    for (Expr part : SubExpressions.of(expr)) {
      names.addAll(free(part));
    }
    if (expr instanceof Expr.Lambda lambda) {
      names.remove(lambda.name());
    }
    return names;
  }

  /** Renames the lambdas of an expression that would hide an element with one of these names. */
  static Expr avoiding(Expr expr, Set<String> taken) {
    if (taken.isEmpty()) {
      return expr;
    }
    return renamed(expr, Map.of(), taken);
  }

  private static Expr renamed(Expr expr, Map<String, String> names, Set<String> taken) {
    if (expr instanceof Expr.Element(var name, var span)) {
      return new Expr.Element(names.getOrDefault(name, name), span);
    }
    if (!(expr instanceof Expr.Lambda(var name, var body, var span))) {
      return ExpressionRewriter.parts(expr, part -> renamed(part, names, taken));
    }
    String unused = name;
    for (int number = 2; taken.contains(unused) || names.containsValue(unused); number++) {
      unused = name + number;
    }
    Map<String, String> inner = new HashMap<>(names);
    inner.put(name, unused);
    return new Expr.Lambda(unused, renamed(body, inner, taken), span);
  }
}

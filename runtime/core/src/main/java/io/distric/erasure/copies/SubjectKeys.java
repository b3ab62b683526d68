package io.distric.erasure.copies;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.message.SubjectFields;
import java.util.List;
import java.util.Optional;

/**
 * Tells which windows and live tables have a subject as their key. A number is erased only from
 * these, because merchant 7 is not customer 7.
 */
record SubjectKeys(Model model, SubjectFields subjects) {

  /** Returns the windows with a subject among the fields of their key. */
  List<WindowDefinition> windows() {
    return WindowDefinition.all(model).stream()
        .filter(window -> window.keys().stream().anyMatch(key -> isSubject(key, window.on())))
        .toList();
  }

  /** Returns whether a column has the name of a subject, such as {@code customer_id}. */
  boolean isSubject(String column) {
    return subjects.bySchema().values().stream()
        .anyMatch(it -> String.join("_", it).equals(column));
  }

  /** Returns whether a table has one key column, which is named as a subject, or read by one. */
  boolean isKeyOfTable(String name) {
    return model.tables().stream()
        .filter(table -> table.name().equals(name) && table.keys().size() == 1)
        .anyMatch(table -> isSubject(table.keys().getFirst()) || isReadBySubject(name));
  }

  private boolean isReadBySubject(String table) {
    return model.rules().stream()
        .anyMatch(
            rule ->
                SubExpressions.of(rule, _ -> true).stream()
                    .anyMatch(it -> reads(it, table, rule.on())));
  }

  private boolean reads(Expr expr, String table, Optional<String> schema) {
    return (expr instanceof Expr.At(Expr.Path target, Expr key, _, _)
            && target.head().equals(table)
            && isSubject(key, schema))
        || SubExpressions.of(expr).stream().anyMatch(it -> reads(it, table, schema));
  }

  private boolean isSubject(Expr key, Optional<String> schema) {
    if (!(key instanceof Expr.Path path)) {
      return false;
    }
    List<String> names = SubjectFields.names(path);
    return schema
        .map(it -> names.equals(subjects.bySchema().get(it)))
        .orElseGet(() -> subjects.bySchema().containsValue(names));
  }
}

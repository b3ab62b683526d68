package io.distric.dsl.check;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds values that become a part of an SQL statement, so that a message could change it. */
final class SqlStatements {

  private SqlStatements() {}

  static void check(String taskType, List<Expr.Entry> params, ItemDiagnostics diagnostics) {
    texts(taskType, params)
        .filter(param -> param.key().equals("sql"))
        .flatMap(param -> inserted(param.value()).stream())
        .findFirst()
        .ifPresent(
            path ->
                diagnostics.warning(
                    DiagnosticCode.VALUE_IN_SQL,
                    path.span(),
                    "%s becomes a part of the SQL statement, so its text can change the statement"
                        .formatted(ExpressionPrinter.path(path)),
                    "write ? in its place, without quotes, and pass it in values: [%s]"
                        .formatted(ExpressionPrinter.path(path))));
  }

  /** Returns the entries among which one has the key {@code sql}. */
  private static Stream<Expr.Entry> texts(String taskType, List<Expr.Entry> params) {
    return switch (taskType) {
      case "sql.query" -> params.stream();
      case "sql.transaction" ->
          params.stream()
              .filter(param -> param.key().equals("statements"))
              .flatMap(param -> outermostEntries(param.value()));
      default -> Stream.empty();
    };
  }

  private static Stream<Expr.Entry> outermostEntries(Expr expr) {
    return expr instanceof Expr.MapOf map
        ? map.entries().stream()
        : SubExpressions.of(expr).stream().flatMap(SqlStatements::outermostEntries);
  }

  /** The values from outside the workflow that can be a part of the text of an expression. */
  private static List<Expr.Path> inserted(Expr expr) {
    if (expr instanceof Expr.Path path) {
      return path.head().equals("configuration") ? List.of() : List.of(path);
    }
    // A condition or a key only selects among texts.
    List<Expr> parts = SubExpressions.of(expr);
    if (expr instanceof Expr.Conditional choice) {
      parts = List.of(choice.then(), choice.otherwise());
    } else if (expr instanceof Expr.At element) {
      parts = List.of(element.target());
    }
    List<Expr.Path> paths = new ArrayList<>();
    for (Expr part : parts) {
      paths.addAll(inserted(part));
    }
    return paths;
  }
}

package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds values that become a part of an SQL statement, so that a message could change it. */
public final class SqlStatements {

  private SqlStatements() {}

  public static void check(String taskType, List<Expr.Entry> params, ItemDiagnostics diagnostics) {
    Stream<Use> uses =
        switch (taskType) {
          case "sql.query" -> inStatement(params, List.of());
          case "sql.transaction" ->
              values(params, "statements").flatMap(list -> inStatements(list, List.of()));
          default -> Stream.empty();
        };
    uses.findFirst().ifPresent(use -> use.report(diagnostics));
  }

  /**
   * A value that can change a statement.
   *
   * @param whole whether it supplies whole statements, and not a part of a text
   */
  private record Use(Expr.Path path, boolean whole) {

    void report(ItemDiagnostics diagnostics) {
      String name = ExpressionPrinter.path(path);
      diagnostics.warning(
          DiagnosticCode.VALUE_IN_SQL,
          path.span(),
          whole
              ? name + " supplies SQL statements, so its sender can run any statement"
              : name + " becomes a part of the SQL statement, so its text can change the statement",
          whole
              ? "write each sql in the workflow, with ? for its values"
              : "write ? in its place, without quotes, and pass it in values: [" + name + "]");
    }
  }

  private static Stream<Expr> values(List<Expr.Entry> entries, String key) {
    return entries.stream().filter(entry -> entry.key().equals(key)).map(Expr.Entry::value);
  }

  /**
   * Searches the text of one statement.
   *
   * @param lists the lists whose elements the enclosing functions name
   */
  private static Stream<Use> inStatement(List<Expr.Entry> entries, List<Expr> lists) {
    return values(entries, "sql")
        .flatMap(sql -> inserted(sql, lists).stream())
        .map(path -> new Use(path, false));
  }

  /** Searches an expression whose value is a statement, or a list of statements. */
  private static Stream<Use> inStatements(Expr expr, List<Expr> lists) {
    if (expr instanceof Expr.MapOf map) {
      return inStatement(map.entries(), lists);
    }
    if (expr instanceof Expr.Path || expr instanceof Expr.Element) {
      return inserted(expr, lists).stream().map(path -> new Use(path, true));
    }
    if (expr instanceof Expr.Call(String function, List<Expr> arguments, _)
        && arguments.size() == 2
        && arguments.getLast() instanceof Expr.Lambda lambda) {
      // Functions other than map only select or sort the elements.
      Expr list = arguments.getFirst();
      return function.equals("map")
          ? inStatements(lambda.body(), Stream.concat(Stream.of(list), lists.stream()).toList())
          : inStatements(list, lists);
    }
    return valueParts(expr).stream().flatMap(part -> inStatements(part, lists));
  }

  /** The values from outside the workflow that can be a part of the text of an expression. */
  private static List<Expr.Path> inserted(Expr expr, List<Expr> lists) {
    if (expr instanceof Expr.Path path) {
      return path.head().equals("configuration") ? List.of() : List.of(path);
    }
    List<Expr.Path> paths = new ArrayList<>();
    if (expr instanceof Expr.Element) {
      lists.forEach(list -> paths.addAll(inserted(list, List.of())));
    }
    for (Expr part : valueParts(expr)) {
      paths.addAll(inserted(part, lists));
    }
    return paths;
  }

  /** Leaves out a condition or a key, which only selects among values. */
  private static List<Expr> valueParts(Expr expr) {
    if (expr instanceof Expr.Conditional choice) {
      return List.of(choice.then(), choice.otherwise());
    }
    return expr instanceof Expr.At element ? List.of(element.target()) : SubExpressions.of(expr);
  }
}

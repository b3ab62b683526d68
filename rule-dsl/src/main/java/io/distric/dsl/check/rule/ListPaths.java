package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds paths that read a field of a list instead of a field of its elements: {@code items.sku}
 * instead of {@code items[*].sku}. The schema, or another path of the same rule, shows which fields
 * are lists.
 */
final class ListPaths {

  private ListPaths() {}

  static void check(
      Rule rule, Optional<Schema> schema, DeclaredNames declared, ItemDiagnostics diagnostics) {
    List<Expr.Path> paths = declared.messagePaths(rule);
    Predicate<List<Segment>> isList = isList(schema, paths);
    for (Expr.Path path : paths) {
      Optional<Expr.Path> meant = meant(path, isList);
      if (meant.isPresent()) {
        diagnostics.warning(
            DiagnosticCode.MISREAD,
            path.span(),
            "'%s' is always missing, because it reads a field of a list"
                .formatted(ExpressionPrinter.path(path)),
            "to read the field of its elements, write " + ExpressionPrinter.path(meant.get()));
      }
    }
  }

  private static Predicate<List<Segment>> isList(Optional<Schema> schema, List<Expr.Path> paths) {
    if (schema.isPresent()) {
      List<Schema.Field> fields = schema.get().fields();
      return path ->
          FieldPaths.type(fields, path).filter(Schema.Type.ListType.class::isInstance).isPresent();
    }
    Set<List<Segment>> lists = new HashSet<>();
    for (Expr.Path path : paths) {
      for (int length = 1; length < path.segments().size(); length++) {
        if (!(path.segments().get(length) instanceof Segment.Name)) {
          lists.add(path.segments().subList(0, length));
        }
      }
    }
    return lists::contains;
  }

  private static Optional<Expr.Path> meant(Expr.Path path, Predicate<List<Segment>> isList) {
    List<Segment> segments = path.segments();
    int first = path.head().equals(RuleScope.MESSAGE) ? 1 : 0;
    for (int end = first + 1; end < segments.size(); end++) {
      if (segments.get(end) instanceof Segment.Name && isList.test(segments.subList(first, end))) {
        List<Segment> meant = new ArrayList<>(segments);
        meant.add(end, Segment.Any.ANY);
        return Optional.of(new Expr.Path(meant, path.span()));
      }
    }
    return Optional.empty();
  }
}

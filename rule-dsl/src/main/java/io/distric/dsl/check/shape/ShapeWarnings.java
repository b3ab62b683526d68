package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the findings about shapes in one part of a model.
 *
 * @param file the file of the part; empty if it is in the catalog
 * @param reported the {@link #place places} that have a warning about their meaning
 * @param comments the comments of the part
 */
record ShapeWarnings(
    Optional<String> file, List<Diagnostic> sink, Set<String> reported, Comments comments) {

  static String place(String file, Span span) {
    return file + span;
  }

  /** Warns of an expression without a value, and returns a shape that causes no more warnings. */
  ValueShape missing(Expr expr, String reason, String hint) {
    warn(
        DiagnosticCode.ALWAYS_MISSING,
        expr,
        ExpressionPrinter.shown(expr) + " is always missing, because " + reason,
        hint);
    return ValueShape.Unknown.ANY;
  }

  /** Reports each place once, because all parts of an expanded macro have the place of its call. */
  void warn(DiagnosticCode code, Expr at, String message, String hint) {
    if (file.isPresent()
        && !comments.intends(code.code())
        && reported.add(place(file.get(), at.span()))) {
      new ItemDiagnostics(file, sink).warning(code, at.span(), message, hint);
    }
  }
}

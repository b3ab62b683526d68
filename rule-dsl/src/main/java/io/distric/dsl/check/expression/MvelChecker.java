package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.mvel.MalformedMvel;
import io.distric.dsl.mvel.MvelText;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;

/** Checks calls of {@code mvel("…")}. */
record MvelChecker(Scope scope, ItemDiagnostics diagnostics) {

  /** Whether an expression may call {@code mvel("…")}. */
  enum Permission {
    ALLOWED,
    /** Disabled in the configuration. */
    OFF,
    /** Never allowed in this kind of expression. */
    NOT_HERE
  }

  Kind check(Expr.Call call) {
    switch (scope.mvel()) {
      case ALLOWED -> checkText(call);
      case OFF ->
          diagnostics.error(
              DiagnosticCode.MVEL_OFF,
              call.span(),
              "mvel(…) is disabled",
              "write the expression in the rule language; if you trust all authors of rules, allow"
                  + " mvel(…): with catalog.mvel = true on nodes, with --mvel in commands such as"
                  + " check");
      case NOT_HERE ->
          diagnostics.error(
              DiagnosticCode.MVEL_NOT_HERE,
              call.span(),
              "mvel(…) can only be used in rules, not in options, macros, constants or workflows",
              "use it in the rule; pass its value to the workflow as a parameter");
    }
    return Kind.ANY;
  }

  private void checkText(Expr.Call call) {
    if (call.arguments().size() != 1
        || !(call.arguments().getFirst()
            instanceof Expr.Literal(Value.Text(var text), Span span))) {
      diagnostics.error(
          DiagnosticCode.MVEL_TEXT,
          call.span(),
          "the argument of mvel(…) must be one constant text",
          "write mvel(\"amount * 2\"), without ${…} in it");
      return;
    }
    try {
      MvelText.read(text, call.span()).inputs().forEach(scope::kind);
    } catch (MalformedMvel e) {
      diagnostics.error(
          DiagnosticCode.MVEL_TEXT,
          position(text, span, e),
          String.valueOf(e.getMessage()),
          e.hint());
    }
  }

  /** The position of an error; the whole text if it has escapes or several lines. */
  private static Span position(String text, Span span, MalformedMvel fault) {
    boolean exact = Misreadings.width(span) == text.length() + 2;
    int column = span.column() + 1 + fault.position();
    return exact ? new Span(span.line(), column, span.line(), column + 1) : span;
  }
}

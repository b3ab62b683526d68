package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the call of a macro: its arguments, and the body of the macro with these arguments. */
record MacroCall(Scope scope, ItemDiagnostics diagnostics) {

  Kind check(Expr.Call call, Macro macro, List<Kind> arguments) {
    int expected = macro.parameters().size();
    if (call.arguments().size() != expected) {
      diagnostics.error(
          DiagnosticCode.ARGUMENT_COUNT,
          call.span(),
          "macro '%s' (line %d) takes %d %s, but this call has %d"
              .formatted(
                  macro.name(),
                  macro.span().line(),
                  expected,
                  expected == 1 ? "argument" : "arguments",
                  call.arguments().size()),
          "it is declared as %s(%s)"
              .formatted(macro.name(), String.join(", ", macro.parameters())));
      return Kind.ANY;
    }
    if (!scope.macros().isSound(macro)) {
      return Kind.ANY;
    }
    if (scope.macros().size(call) > Macros.NODES_MAX) {
      diagnostics.error(
          DiagnosticCode.EXPRESSION_TOO_LARGE,
          call.span(),
          "this expression is too large: with its macros expanded it has more than %d parts"
              .formatted(Macros.NODES_MAX),
          "compute long arguments in a let, and pass the name of the let");
      return Kind.ANY;
    }
    if (scope.macros().isTooDeep(call)) {
      diagnostics.error(
          DiagnosticCode.TOO_DEEP,
          call.span(),
          "this expression is nested too deep with its macros expanded",
          "compute long arguments in a let, and pass the name of the let");
      return Kind.ANY;
    }
    checkElementReads(call, macro);
    return checkBody(call, macro, arguments);
  }

  /** If the macro reads the elements of a parameter, the argument has to be a field. */
  private void checkElementReads(Expr.Call call, Macro macro) {
    for (Expr.Path path : ReadPaths.of(macro.body())) {
      int parameter = macro.parameters().indexOf(path.head());
      if (parameter >= 0
          && path.segments().contains(Expr.Segment.Any.ANY)
          && !(call.arguments().get(parameter) instanceof Expr.Path)) {
        diagnostics.error(
            DiagnosticCode.MACRO_ARGUMENT,
            call.arguments().get(parameter).span(),
            "macro '%s' (line %d) reads %s, so this argument must be a field of the message"
                .formatted(macro.name(), macro.span().line(), ExpressionPrinter.path(path)),
            "pass a field such as order.items");
      }
    }
  }

  /**
   * Reports errors in the body at the call, because the macro itself was checked without errors.
   */
  private Kind checkBody(Expr.Call call, Macro macro, List<Kind> arguments) {
    Scope around = scope.declarations();
    List<Diagnostic> found = new ArrayList<>();
    Scope inside = MacroScope.called(macro, call.arguments(), arguments, around, scope);
    Kind kind =
        new ExpressionChecker(inside, new ItemDiagnostics(Optional.empty(), found))
            .kind(macro.body());
    if (found.isEmpty()) {
      return kind;
    }
    Diagnostic fault = found.getFirst();
    diagnostics.error(
        DiagnosticCode.ofCode(fault.code()).orElseThrow(),
        call.span(),
        "macro '%s' (line %d) does not work with these arguments: %s"
            .formatted(macro.name(), fault.span().line(), fault.message()),
        "pass other arguments, or change the macro");
    return Kind.ANY;
  }
}

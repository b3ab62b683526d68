package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.SecretName;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Checks values that can contain secrets. Nothing can be computed from a secret. */
public record SecretChecker(ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  public void params(List<Expr.Entry> params) {
    params.forEach(param -> value(param.value()));
  }

  /** Returns the type of a value, and reports all errors in it. */
  public Kind value(Expr value) {
    return expressions.kind(withoutSecrets(value, false, diagnostics));
  }

  /**
   * Replaces the secrets at valid positions by a text, and checks their names. {@link
   * ExpressionChecker} refuses those that remain.
   */
  public static Expr withoutSecrets(Expr expr, boolean inText, ItemDiagnostics diagnostics) {
    if (expr instanceof Expr.Call call && call.function().equals(SecretCalls.FUNCTION)) {
      checkName(call, diagnostics);
      return new Expr.Literal(new Value.Text(SecretCalls.HIDDEN), call.span());
    }
    if (expr instanceof Expr.Conditional(Expr condition, Expr then, Expr otherwise, var span)) {
      return new Expr.Conditional(
          condition,
          withoutSecrets(then, inText, diagnostics),
          withoutSecrets(otherwise, inText, diagnostics),
          span);
    }
    boolean text = expr instanceof Expr.Template;
    return text || (!inText && (expr instanceof Expr.ListOf || expr instanceof Expr.MapOf))
        ? ExpressionRewriter.parts(expr, part -> withoutSecrets(part, text, diagnostics))
        : expr;
  }

  private static void checkName(Expr.Call call, ItemDiagnostics diagnostics) {
    Optional<String> name = SecretCalls.name(call);
    if (name.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_SECRET_NAME,
          call.span(),
          "secret() takes one name in quotes, because data must not choose a secret",
          "write secret(\"name\"), or choose with: condition ? secret(\"a\") : secret(\"b\")");
    } else if (!SecretName.isValid(name.get())) {
      diagnostics.error(
          DiagnosticCode.BAD_SECRET_NAME,
          call.span(),
          "this is not the name of a secret",
          "a name has " + SecretName.FORM);
    }
  }

  /** Reports a secret at a position where it cannot be used. */
  static void refuse(Expr.Call call, ItemDiagnostics diagnostics) {
    diagnostics.error(
        DiagnosticCode.MISPLACED_SECRET,
        call.span(),
        "secret() cannot be used here: only a task gets its value, and nothing can compute with it",
        "use it in a parameter of a task or in a connection, as a whole value or inside a text:"
            + " \"Bearer ${secret(\"name\")}\"");
  }
}

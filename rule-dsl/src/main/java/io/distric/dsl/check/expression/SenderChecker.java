package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.RoleNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import java.util.Optional;
import java.util.Set;

/** Checks the calls of {@code from_endpoint}, {@code from_role} and {@code from_workflow}. */
public final class SenderChecker {

  private SenderChecker() {}

  static void checkCall(Expr.Call call, Scope scope, ItemDiagnostics diagnostics) {
    if (scope.endpoints().isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_SENDER_TEST,
          call.span(),
          call.function() + "() cannot be called in workflows, options and constants",
          "compute the value in the rule, and pass it as a parameter");
    } else if (call.function().equals("from_role") && call.arguments().size() == 1) {
      checkRole(call.arguments().getFirst(), diagnostics);
    }
  }

  private static void checkRole(Expr argument, ItemDiagnostics diagnostics) {
    Optional<String> role = EndpointSettings.text(argument);
    if (role.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_SENDER_TEST,
          argument.span(),
          "from_role() needs one role in quotes",
          "write from_role(\"name\"), and join several calls with 'or'");
    } else if (!RoleNames.isValid(role.get())) {
      diagnostics.error(
          DiagnosticCode.BAD_SENDER_TEST,
          argument.span(),
          "no sender can have the role '" + role.get() + "'",
          RoleNames.FORM);
    }
  }

  /** Checks the argument of {@code from_endpoint}. */
  static void checkEndpointCall(Expr.Call call, Scope scope, ItemDiagnostics diagnostics) {
    Optional<Set<String>> known = scope.endpoints();
    if (known.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.UNKNOWN_ENDPOINT,
          call.span(),
          "from_endpoint() cannot be called in workflows, options and constants",
          "compute the value in the rule, and pass it as a parameter");
    } else if (call.arguments().size() == 1) {
      Expr argument = call.arguments().getFirst();
      EndpointSettings.text(argument)
          .ifPresentOrElse(
              name -> checkEndpoint(name, argument.span(), known.get(), diagnostics),
              () ->
                  diagnostics.error(
                      DiagnosticCode.UNKNOWN_ENDPOINT,
                      argument.span(),
                      "from_endpoint() needs the name of an endpoint in quotes",
                      "write from_endpoint(\"name\")"));
    }
  }

  /** Checks that an endpoint exists. */
  public static void checkEndpoint(
      String name, Span span, Set<String> known, ItemDiagnostics diagnostics) {
    if (!known.contains(name)) {
      diagnostics.error(
          DiagnosticCode.UNKNOWN_ENDPOINT,
          span,
          "there is no endpoint '" + name + "'",
          known.isEmpty() ? "declare the endpoint" : Suggestion.hint(name, known));
    }
  }
}

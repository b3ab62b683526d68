package io.distric.dsl.check.workflow.text;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.SecretName;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.source.DiagnosticCode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** Keeps the secrets of endpoints from tasks, which could pass them on to sign requests. */
final class EndpointSecrets {
  private final Map<String, Configured> endpoints = new HashMap<>();
  private final BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics;

  private EndpointSecrets(BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    this.diagnostics = diagnostics;
  }

  /** Checks the tasks and connections of a model without errors. */
  static void check(Model model, BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    EndpointSecrets check = new EndpointSecrets(diagnostics);
    for (Configured endpoint : model.endpoints()) {
      endpoint.settings().stream()
          .flatMap(it -> SecretCalls.names(it.value()).stream())
          .forEach(name -> check.endpoints.put(SecretName.variable(name), endpoint));
    }
    if (check.endpoints.isEmpty()) {
      return;
    }
    for (Configured connection : model.connections()) {
      connection
          .settings()
          .forEach(it -> check.value(DeclarationKind.CONNECTION, connection.name(), it.value()));
    }
    for (Workflow workflow : model.workflows()) {
      for (Step.Undo call : TextChecker.calls(workflow)) {
        TaskSettings.addTo(call.params(), call.type(), call.options())
            .forEach(it -> check.value(DeclarationKind.WORKFLOW, workflow.id(), it.value()));
      }
    }
  }

  /** Reports at the use, or else at the endpoint, if only that is checked. */
  private void value(DeclarationKind kind, String id, Expr value) {
    for (Expr.Call call : Calls.in(value)) {
      String name = SecretCalls.name(call).orElse("");
      Configured endpoint = endpoints.get(SecretName.variable(name));
      if (endpoint != null) {
        boolean atUse = diagnostics.apply(kind, id).showsWarnings();
        diagnostics
            .apply(atUse ? kind : DeclarationKind.ENDPOINT, atUse ? id : endpoint.name())
            .warning(
                DiagnosticCode.MISPLACED_SECRET,
                atUse ? call.span() : endpoint.span(),
                "'%s' uses the secret '%s', with which anybody can send requests to endpoint '%s'"
                    .formatted(id, name, endpoint.name()),
                "use a secret with another name; an operator can give it the same value");
      }
    }
  }
}

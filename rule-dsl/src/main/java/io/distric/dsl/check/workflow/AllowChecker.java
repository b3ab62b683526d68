package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Allow;
import io.distric.dsl.ast.RoleNames;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.List;

/** Checks the clause {@code allow} of a workflow. */
record AllowChecker(ItemDiagnostics diagnostics) {

  void check(Workflow workflow) {
    Allow allow = workflow.allow();
    allow.start().ifPresent(roles -> checkRoles(allow.span(), "start", roles));
    allow.signal().ifPresent(roles -> checkRoles(allow.span(), "signal", roles));
    workflow.readers().ifPresent(roles -> checkReaders(workflow, roles));
    if (allow.signal().filter(List::isEmpty).isEmpty()) {
      return;
    }
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Wait pause && pause.signal().isPresent()) {
        diagnostics.warning(
            DiagnosticCode.WAIT_UNANSWERABLE,
            pause.span(),
            "nobody can answer '%s', because allow.signal is empty".formatted(pause.id()),
            "name the roles of the senders, as in allow { signal: [\"billing\"] }");
      }
    }
  }

  private void checkReaders(Workflow workflow, List<String> roles) {
    Span span = workflow.allow().restricts() ? workflow.allow().span() : workflow.span();
    checkRoles(span, "read", roles);
    if (workflow.state().isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.WITHOUT_EFFECT,
          span,
          "allow.read has no effect, because workflow '%s' has no state".formatted(workflow.id()),
          "add a clause such as state { status: review.status }");
    }
  }

  private void checkRoles(Span span, String key, List<String> roles) {
    for (String role : roles) {
      if (!RoleNames.isValid(role)) {
        diagnostics.error(
            DiagnosticCode.BAD_ROLE,
            span,
            "no key can have the role '%s' that allow.%s names".formatted(role, key),
            RoleNames.FORM);
      }
    }
  }
}

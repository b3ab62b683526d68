package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.nio.charset.StandardCharsets;

/** Checks that a version of a workflow can keep the constants and lists that it reads. */
final class WorkflowConstantChecker {
  /** Each partition stores the constants with each version of the workflow that has instances. */
  private static final int BYTES_MAX = 256 << 10;

  private WorkflowConstantChecker() {}

  static void check(Workflow workflow, DeclaredNames declared, ItemDiagnostics diagnostics) {
    long bytes = 0;
    for (Expr.Entry constant : declared.constantsOf(workflow)) {
      bytes += ExpressionPrinter.print(constant.value()).getBytes(StandardCharsets.UTF_8).length;
      ReadPaths.of(constant.value()).stream()
          .map(Expr.Path::head)
          .filter(name -> declared.table(name).isPresent())
          .findFirst()
          .ifPresent(
              table ->
                  diagnostics.error(
                      DiagnosticCode.NOT_IN_WORKFLOW,
                      workflow.span(),
                      "workflow '%s' cannot use '%s', which reads table '%s'"
                          .formatted(workflow.id(), constant.key(), table),
                      "look the value up in the rule, and pass it as a parameter"));
    }
    if (bytes > BYTES_MAX) {
      diagnostics.error(
          DiagnosticCode.WORKFLOW_CONSTANTS_TOO_LARGE,
          workflow.span(),
          "the constants and lists that workflow '%s' reads have %d bytes, but at most %d are possible"
              .formatted(workflow.id(), bytes, BYTES_MAX),
          "use large lists in the rule, and pass the result as a parameter");
    }
  }
}

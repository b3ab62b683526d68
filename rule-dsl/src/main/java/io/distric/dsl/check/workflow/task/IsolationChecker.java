package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.ast.Options;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.TaskDescriptions;
import java.util.List;

/** Warns of values of the options {@code isolation} and {@code limits} that have no effect. */
record IsolationChecker(ItemDiagnostics diagnostics) {

  private static final List<String> KEYS =
      List.of(Isolation.MEMORY, Isolation.CPU, Isolation.NETWORK, Isolation.PROCESSES);

  /**
   * Checks one of the two options.
   *
   * @param type type of the task; empty if the options apply to several tasks
   */
  void check(Expr.Entry option, Options options, String type) {
    if (TaskDescriptions.isBuiltIn(type) && !TaskDescriptions.isAddition(type)) {
      diagnostics.warning(
          TaskDescriptions.warningCode(type, DiagnosticCode.WITHOUT_EFFECT),
          option.value().span(),
          "the option '%s' has no effect on the built-in task %s".formatted(option.key(), type),
          "remove this option; only plugins run in processes of their own");
    } else if (option.key().equals(Isolation.LIMITS)) {
      checkLimits(option.value(), options);
    } else if (Isolation.isProcess(option.value()).isEmpty()) {
      warn(
          option.value(),
          "the option 'isolation' has no effect, because its value is not \"process\", \"wasm\" or"
              + " \"jvm\"",
          "write isolation: \"process\"");
    }
  }

  private void checkLimits(Expr value, Options options) {
    if (!(value instanceof Expr.MapOf limits)) {
      warn(
          value,
          "the option 'limits' has no effect, because its value is not a map",
          "write limits: { memory: 64Mi, cpu: 500ms }");
    } else if (!Isolation.isWanted(options).orElse(true)) {
      warn(
          value,
          "the option 'limits' has no effect, because 'isolation' is \"jvm\"",
          "write isolation: \"process\", or remove the limits");
    } else {
      limits.entries().stream().filter(it -> !Isolation.isValid(it)).forEach(this::warnOfLimit);
    }
  }

  private void warnOfLimit(Expr.Entry limit) {
    String key = limit.key();
    switch (key) {
      case Isolation.MEMORY -> warnOfValue(limit, "a constant size of at least 1Mi", "64Mi");
      case Isolation.CPU -> warnOfValue(limit, "a constant duration above zero", "500ms");
      case Isolation.NETWORK, Isolation.PROCESSES -> warnOfValue(limit, "true or false", "false");
      default -> warn(limit.value(), "there is no limit '" + key + "'", Suggestion.hint(key, KEYS));
    }
  }

  private void warnOfValue(Expr.Entry limit, String expected, String example) {
    warn(
        limit.value(),
        "the limit '%s' has no effect, because its value is not %s"
            .formatted(limit.key(), expected),
        "write " + limit.key() + ": " + example);
  }

  private void warn(Expr at, String message, String hint) {
    diagnostics.warning(DiagnosticCode.WITHOUT_EFFECT, at.span(), message, hint);
  }
}

package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.List;

/** Checks that each {@code uncount} of a rule can take the message out of its window. */
final class UncountChecker {

  private UncountChecker() {}

  static void check(Rule rule, DeclaredNames declared, ItemDiagnostics to) {
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Uncount uncount) {
        declared
            .window(uncount.window())
            .ifPresentOrElse(
                window -> check(rule, uncount, window, to),
                () -> reportUnknown(rule, uncount, declared.windowNames(), to));
      }
    }
  }

  private static void check(
      Rule rule, Effect.Uncount uncount, WindowDefinition window, ItemDiagnostics to) {
    if (rule.on().isPresent() && window.on().isPresent() && !rule.on().equals(window.on())) {
      to.error(
          DiagnosticCode.UNCOUNT_WITHOUT_WINDOW,
          uncount.span(),
          "window '%s' is on '%s', so it does not count the messages of a rule on '%s'"
              .formatted(window.name(), window.on().get(), rule.on().get()),
          "uncount takes back only the current message; remove it from this rule");
    }
    for (WindowDefinition.Input input : window.inputs()) {
      if (!input.aggregate().isReversible()) {
        to.error(
            DiagnosticCode.CANNOT_UNCOUNT,
            uncount.span(),
            "rule '%s' uncounts window '%s', but its value '%s %s' cannot be taken back"
                .formatted(rule.id(), window.name(), input.aggregate().word(), input.label()),
            "move '%s' to a window of its own".formatted(input.label()));
      }
    }
  }

  private static void reportUnknown(
      Rule rule, Effect.Uncount uncount, List<String> windows, ItemDiagnostics to) {
    to.error(
        DiagnosticCode.UNCOUNT_WITHOUT_WINDOW,
        uncount.span(),
        "rule '%s' uncounts '%s', which is not a window".formatted(rule.id(), uncount.window()),
        windows.isEmpty()
            ? "declare the window, or remove 'uncount'"
            : Suggestion.hint(uncount.window(), windows));
  }
}

package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds names that are read as fields of the message, but probably mean something else: {@code
 * True}, a macro without arguments, or a misspelt list. Rules with a schema are checked by {@link
 * UndeclaredFieldChecker} instead.
 */
public record MistakenNames(DeclaredNames declared) {

  private static final List<String> CONSTANTS = List.of("true", "false", "null");

  private static final int NAME_LENGTH_MIN = 3;

  /** Checks rules as their authors wrote them, before macros are expanded. */
  public static void check(
      List<Rule> rules, DeclaredNames declared, Function<Rule, ItemDiagnostics> diagnostics) {
    MistakenNames names = new MistakenNames(declared);
    for (Rule rule : rules) {
      if (rule.on().flatMap(declared::schema).isEmpty()) {
        names.check(rule, diagnostics.apply(rule));
      }
    }
  }

  private void check(Rule rule, ItemDiagnostics diagnostics) {
    Set<String> seen = new HashSet<>();
    for (Expr.Path path : declared.messagePaths(rule)) {
      String name = path.head();
      if (path.segments().size() == 1 && seen.add(name)) {
        hint(name)
            .ifPresent(
                hint ->
                    diagnostics.warning(
                        DiagnosticCode.MISTAKEN_NAME,
                        path.span(),
                        "rule '%s' reads '%s' as a field of the message".formatted(rule.id(), name),
                        hint));
      }
    }
  }

  private Optional<String> hint(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    if (CONSTANTS.contains(lower)) {
      return Optional.of("write " + lower);
    }
    Optional<Macro> macro = declared.macros().named(name);
    if (macro.isPresent()) {
      return Optional.of(
          "to call the macro, write %s(%s)"
              .formatted(name, String.join(", ", macro.get().parameters())));
    }
    // Constants and lists are usually written in capitals, fields are not.
    boolean capitals =
        name.length() >= NAME_LENGTH_MIN && name.equals(name.toUpperCase(Locale.ROOT));
    return capitals
        ? Suggestion.nearest(name, declared.constantNames()).map(FixHint.MEANT::of)
        : Optional.empty();
  }
}

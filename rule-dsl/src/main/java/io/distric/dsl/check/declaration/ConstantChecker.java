package io.distric.dsl.check.declaration;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.expression.Scope;
import io.distric.dsl.check.expression.ValueDepths;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Checks that constants and lists do not depend on the message, and that each one only uses those
 * that are evaluated before it.
 */
public final class ConstantChecker {

  private static final Set<String> MESSAGE_FUNCTIONS = Set.of("now", "today");

  private final BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics;
  private final DeclaredNames declared;

  /** Names that are evaluated before the current one. The matcher uses the same order. */
  private final Set<String> before = new HashSet<>();

  private final ValueDepths depths = new ValueDepths();

  private ConstantChecker(
      DeclaredNames declared, BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    this.declared = declared;
    this.diagnostics = diagnostics;
  }

  public static void check(
      Model model,
      DeclaredNames declared,
      BiFunction<DeclarationKind, String, ItemDiagnostics> to) {
    ConstantChecker checker = new ConstantChecker(declared, to);
    model.tables().stream().map(Table::name).forEach(checker.before::add);
    // FactChecker reports the use of windows.
    model.windows().forEach(window -> checker.before.add(window.name()));
    checker.checkKinds(DeclarationKind.CONSTANT, model.constants());
    checker.checkKinds(DeclarationKind.LIST, model.lists());
    if (declared.macros().areSound()) {
      Model expanded = Expansion.of(model);
      checker.checkNames(DeclarationKind.CONSTANT, expanded.constants());
      checker.checkNames(DeclarationKind.LIST, expanded.lists());
    }
  }

  private void checkKinds(DeclarationKind part, List<Expr.Entry> entries) {
    // Like options, constants cannot call mvel(…).
    Scope scope = new RuleScope(declared, Optional.empty()).ofOptions();
    for (Expr.Entry entry : entries) {
      ItemDiagnostics to = diagnostics.apply(part, entry.key());
      Kind kind = new ExpressionChecker(scope, to).kind(entry.value());
      if (part == DeclarationKind.LIST && !kind.isOneOf(Kind.ANY, Kind.LIST)) {
        to.error(
            DiagnosticCode.WRONG_SHAPE,
            entry.value().span(),
            "the value of list '%s' must be a list, but it is %s"
                .formatted(entry.key(), kind.words()),
            "write [a, b], or declare a constant instead");
      }
    }
  }

  private void checkNames(DeclarationKind part, List<Expr.Entry> entries) {
    for (Expr.Entry entry : entries) {
      checkNames(part, entry);
      depths.check(entry, diagnostics.apply(part, entry.key()));
      before.add(entry.key());
    }
  }

  private void checkNames(DeclarationKind part, Expr.Entry entry) {
    ItemDiagnostics to = diagnostics.apply(part, entry.key());
    String subject = part.word() + " '" + entry.key() + "'";
    for (Expr.Call call : Calls.in(entry.value())) {
      if (MESSAGE_FUNCTIONS.contains(call.function())) {
        to.error(
            DiagnosticCode.NOT_CONSTANT,
            call.span(),
            subject + " cannot call " + call.function() + "(), which depends on the message",
            "move the expression to a rule or a macro");
        return;
      }
    }
    for (Expr.Path path : ReadPaths.of(entry.value())) {
      String head = path.head();
      if (!before.contains(head)) {
        boolean later = declared.constantNames().contains(head) && !head.equals(entry.key());
        to.error(
            DiagnosticCode.NOT_CONSTANT,
            path.span(),
            later
                ? "%s uses '%s', which is evaluated later".formatted(subject, head)
                : "%s uses '%s', which is not a constant"
                    .formatted(subject, ExpressionPrinter.path(path)),
            hint(later, entry.value()));
        return;
      }
    }
  }

  private static String hint(boolean later, Expr value) {
    if (later) {
      return "a constant can use the constants above it; a list can also use the lists above it";
    }
    return value instanceof Expr.Template
        ? "to write the characters ${ in a text, write \\${"
        : "write text in quotes; a value that depends on the message belongs in a rule or a macro";
  }
}

package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds rules that read a field before another rule sets it. */
public final class SetOrder {

  private final Map<Expr.Segment, List<Setter>> settersByFirstName = new HashMap<>();
  private final DeclaredNames declared;

  private SetOrder(DeclaredNames declared) {
    this.declared = declared;
  }

  /**
   * Checks rules.
   *
   * @param readers the rules to check
   * @param setters all rules that set a field
   */
  public static void check(
      List<Rule> readers,
      List<Rule> setters,
      DeclaredNames declared,
      Function<Rule, ItemDiagnostics> diagnostics) {
    SetOrder order = new SetOrder(declared);
    setters.stream().filter(Rule::enabled).forEach(order::addSetters);
    if (!order.settersByFirstName.isEmpty()) {
      readers.stream().filter(Rule::enabled).forEach(rule -> order.check(rule, diagnostics));
    }
  }

  private void addSetters(Rule rule) {
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.SetField set) {
        List<Expr.Segment> field = set.path().field();
        if (!field.isEmpty()) {
          settersByFirstName
              .computeIfAbsent(field.getFirst(), _ -> new ArrayList<>())
              .add(new Setter(rule, field));
        }
      }
    }
  }

  private void check(Rule rule, Function<Rule, ItemDiagnostics> diagnostics) {
    Set<Rule> reported = new HashSet<>();
    for (Expr.Path path : declared.messagePaths(rule)) {
      Optional<Rule> real = lateSetter(rule, path.field(), false);
      Optional<Rule> withShadows = lateSetter(rule, path.field(), true);
      Optional<Rule> late = real.or(() -> withShadows);
      if (late.isPresent() && reported.add(late.get())) {
        // If shadow rules make the difference, it is a warning: they set nothing until they are
        // real.
        boolean isError = real.isPresent() && withShadows.isPresent();
        report(path, rule, late.get(), isError, diagnostics.apply(rule));
      }
    }
  }

  /** A rule that sets the field after the reader; empty if another one sets it in time. */
  private Optional<Rule> lateSetter(Rule reader, List<Expr.Segment> field, boolean withShadows) {
    if (field.isEmpty()) {
      return Optional.empty();
    }
    Optional<Rule> late = Optional.empty();
    for (Setter setter : settersByFirstName.getOrDefault(field.getFirst(), List.of())) {
      boolean counts = withShadows || !setter.rule().shadow() || setter.rule().equals(reader);
      if (!counts || !touch(setter.field(), field) || !setter.rule().canSeeSameMessageAs(reader)) {
        continue;
      }
      if (Rule.ORDER.compare(setter.rule(), reader) <= 0) {
        return Optional.empty();
      }
      late = Optional.of(setter.rule());
    }
    return late;
  }

  private static void report(
      Expr.Path path, Rule reader, Rule setter, boolean isError, ItemDiagnostics diagnostics) {
    String message =
        "rule '%s' (priority %d) reads '%s' before rule '%s' (priority %d) sets it"
            .formatted(
                reader.id(),
                reader.priority(),
                ExpressionPrinter.path(path),
                setter.id(),
                setter.priority());
    String hint = priorityHint(setter, reader);
    if (isError) {
      diagnostics.error(DiagnosticCode.READ_BEFORE_SET, path.span(), message, hint);
    } else {
      diagnostics.doubt(DiagnosticCode.READ_BEFORE_SET, path.span(), message, hint);
    }
  }

  /** The hint to give one rule a higher priority than another one. */
  static String priorityHint(Rule rule, Rule above) {
    return "give '%s' a priority above %d".formatted(rule.id(), above.priority());
  }

  /** Whether two fields are the same, or one is inside the other. */
  static boolean touch(List<Expr.Segment> one, List<Expr.Segment> other) {
    int common = Math.min(one.size(), other.size());
    return one.subList(0, common).equals(other.subList(0, common));
  }

  private record Setter(Rule rule, List<Expr.Segment> field) {}
}

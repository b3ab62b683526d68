package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks expressions that are computed before the rules: those of windows, and the keys by which
 * rules read windows. They can only use the message as it was received, and the catalog.
 */
final class ReceivedFields {

  private final DeclaredNames declared;
  private final FactReads facts;
  private final Map<Expr.Segment, List<Change>> sets = new HashMap<>();

  /** A field that a rule sets or removes. */
  private record Change(Rule rule, List<Expr.Segment> field) {
    boolean touches(List<Expr.Segment> other, Rule reader) {
      int common = Math.min(field.size(), other.size());
      return field.subList(0, common).equals(other.subList(0, common))
          && rule.canSeeSameMessageAs(reader);
    }
  }

  /** Takes all rules that set a field. */
  ReceivedFields(DeclaredNames declared, FactReads facts, List<Rule> setters) {
    this.declared = declared;
    this.facts = facts;
    for (Rule rule : setters) {
      for (Effect effect : rule.enabled() ? rule.effects() : List.<Effect>of()) {
        if (effect instanceof Effect.SetField(var path, _, _) && !path.field().isEmpty()) {
          sets.computeIfAbsent(path.field().getFirst(), _ -> new ArrayList<>())
              .add(new Change(rule, path.field()));
        }
      }
    }
  }

  /**
   * Reports the first name in an expression that has no value before the rules.
   *
   * @param reader has the schema of the messages
   * @param subject begins the message, such as "window 'w'"
   */
  void check(Expr expr, Rule reader, String subject, ItemDiagnostics diagnostics) {
    for (Expr.Path path : ReadPaths.of(expr)) {
      Optional<Fault> fault = fault(path, reader);
      if (fault.isPresent()) {
        diagnostics.error(
            DiagnosticCode.NOT_AS_RECEIVED,
            path.span(),
            "%s is computed before the rules, so it cannot use %s"
                .formatted(subject, fault.get().name()),
            fault.get().hint());
        return;
      }
    }
  }

  /** Returns a rule that removes a field which an expression reads. */
  Optional<Rule> remover(Expr expr, Rule reader, List<Rule> rules) {
    List<Expr.Path> paths = ReadPaths.of(expr);
    for (Rule rule : rules) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.RemoveField(var removed, _)
            && rule.enabled()
            && paths.stream()
                .anyMatch(it -> new Change(rule, removed.field()).touches(it.field(), reader))) {
          return Optional.of(rule);
        }
      }
    }
    return Optional.empty();
  }

  private record Fault(String name, String hint) {}

  private Optional<Fault> fault(Expr.Path path, Rule reader) {
    String head = path.head();
    if (FactNames.isFact(head)) {
      return Optional.of(
          new Fault(
              "'%s', whose expression has more than %d parts"
                  .formatted(FactNames.written(head), FactReads.KEY_PARTS_MAX),
              "use a shorter key"));
    }
    if (facts.contains(head) || declared.isScore(head)) {
      String kind = declared.table(head).isPresent() ? "the live table" : "the window";
      return Optional.of(
          new Fault(
              "%s '%s'".formatted(facts.contains(head) ? kind : "the score", head),
              "test it in a rule; to read a field of this name, write msg." + head));
    }
    List<Expr.Segment> field = path.field();
    if (declared.constant(head).isPresent() || field.isEmpty()) {
      return Optional.empty();
    }
    return sets.getOrDefault(field.getFirst(), List.of()).stream()
        .filter(change -> change.touches(field, reader))
        .findFirst()
        .map(
            change ->
                new Fault(
                    "'%s', which rule '%s' sets"
                        .formatted(ExpressionPrinter.path(path), change.rule().id()),
                    "repeat the expression of 'set' here, for example with a macro; to use the"
                        + " value that was received, let the rule set a field with another name"));
  }
}

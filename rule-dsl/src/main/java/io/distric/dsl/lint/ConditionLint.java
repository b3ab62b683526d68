package io.distric.dsl.lint;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.check.condition.Atom;
import io.distric.dsl.check.condition.AtomReader;
import io.distric.dsl.check.condition.Conjunction;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds conditions of a rule that are never true, always true, or implied by its other ones. */
record ConditionLint(AtomReader atoms, Findings findings) {

  void check(Rule rule) {
    Conjunction when = atoms.when(rule);
    Optional<Atom> contradiction = when.contradiction();
    if (contradiction.isPresent()) {
      reportContradiction(rule, when, contradiction.get());
    } else {
      findImplied(rule, when);
      rule.excepts().forEach(except -> checkException(rule, when, except));
    }
    for (Atom atom : when.atoms()) {
      checkAlwaysTrue(rule, atom.expr());
      checkAlternatives(rule, when, atom.expr());
    }
  }

  private void reportContradiction(Rule rule, Conjunction when, Atom atom) {
    findings.add(
        rule,
        DiagnosticCode.NEVER_HOLDS,
        atom.expr().span(),
        "rule '%s' never matches: %s".formatted(rule.id(), when.whyNever(atom)),
        when.hintIfNever(atom));
  }

  /** Reports one condition that the other ones imply. Of two equal conditions it is the second. */
  private void findImplied(Rule rule, Conjunction when) {
    List<Atom> all = when.atoms();
    for (int i = all.size() - 1; i > 0; i--) {
      Atom atom = all.get(i);
      // A range has two atoms. If only one of them is implied, the range is still necessary.
      boolean isRange = all.stream().filter(a -> isSame(a, atom.expr())).count() > 1;
      // A condition that is not analysed can only be implied by an equal one before it.
      boolean analysed = !(atom.test() instanceof Atom.Test.Opaque);
      boolean implied =
          new Conjunction(all.subList(0, i)).implies(atom)
              || analysed && when.without(atom).implies(atom);
      if (implied && !isRange) {
        findings.add(
            rule,
            DiagnosticCode.SAID_ALREADY,
            atom.expr().span(),
            "%s is implied by the other conditions of rule '%s'"
                .formatted(ExpressionPrinter.shown(atom.expr()), rule.id()),
            FixHint.REMOVE.of(""));
        return;
      }
    }
  }

  private void checkException(Rule rule, Conjunction when, Rule.Except except) {
    Conjunction exception = atoms.of(except.when(), rule);
    if (exception.contradiction().isPresent()) {
      findings.add(
          rule,
          DiagnosticCode.NEVER_HOLDS,
          except.when().span(),
          "this exception of rule '%s' is never true".formatted(rule.id()),
          "correct or remove it");
    } else if (when.implies(exception)) {
      findings.add(
          rule,
          DiagnosticCode.NEVER_HOLDS,
          except.when().span(),
          ("rule '%s' never matches, because this exception is true whenever the condition of the"
                  + " rule is true")
              .formatted(rule.id()),
          "narrow the exception");
    } else if (when.excludes(exception)) {
      findings.add(
          rule,
          DiagnosticCode.SAID_ALREADY,
          except.when().span(),
          "this exception has no effect, because it is never true together with the condition of rule '%s'"
              .formatted(rule.id()),
          "remove the exception");
    }
  }

  private void checkAlwaysTrue(Rule rule, Expr expr) {
    boolean literal = expr instanceof Expr.Literal(Value.Bool(boolean value), _) && value;
    if (literal || isTautology(expr)) {
      findings.add(
          rule,
          DiagnosticCode.ALWAYS_HOLDS,
          expr.span(),
          "this condition of rule '%s' is always true: %s"
              .formatted(rule.id(), ExpressionPrinter.shown(expr)),
          FixHint.REMOVE.of(""));
    }
  }

  /** Whether a condition is like {@code x is missing or x is present}. */
  private static boolean isTautology(Expr expr) {
    List<Expr> alternatives = expr.operands(BinaryOperator.OR);
    for (Expr one : alternatives) {
      for (Expr other : alternatives) {
        if (one instanceof Expr.Is a && other instanceof Expr.Is b && complement(a, b)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean complement(Expr.Is a, Expr.Is b) {
    if (!a.operand().equals(b.operand())) {
      return false;
    }
    if (a.state() == b.state()) {
      return a.negated() != b.negated();
    }
    boolean presence = a.state() != Expr.Presence.NULL && b.state() != Expr.Presence.NULL;
    return presence && a.negated() == b.negated();
  }

  /** Reports operands of {@code or} that contradict the other conditions. */
  private void checkAlternatives(Rule rule, Conjunction when, Expr expr) {
    List<Expr> alternatives = expr.operands(BinaryOperator.OR);
    if (alternatives.size() < 2) {
      return;
    }
    List<Atom> rest = new ArrayList<>(when.atoms());
    rest.removeIf(atom -> isSame(atom, expr));
    Conjunction others = new Conjunction(rest);
    for (Expr alternative : alternatives) {
      Conjunction own = atoms.of(alternative, rule);
      if (own.contradiction().isPresent() || others.excludes(own)) {
        // A macro can have more alternatives than one rule needs. They have the span of its call.
        boolean inMacro = alternative.span().toString().equals(expr.span().toString());
        findings.add(
            rule,
            inMacro ? DiagnosticCode.SAID_ALREADY : DiagnosticCode.NEVER_HOLDS,
            alternative.span(),
            "the alternative %s in rule '%s' is never true"
                .formatted(ExpressionPrinter.shown(alternative), rule.id()),
            "correct or remove it");
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // finds the same condition, not an equal one
  private static boolean isSame(Atom atom, Expr expr) {
    return atom.expr() == expr;
  }
}

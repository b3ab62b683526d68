package io.distric.dsl.explain;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.explain.RuleDetails.Clause;
import io.distric.dsl.explain.RuleDetails.Part;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Confined to one thread. Writes a clause of a rule, with the value of each compared operand. */
final class ClauseWriter {

  /** Maximum number of variables, of conditions and of exceptions. */
  private static final int CLAUSES_MAX = 20;

  private static final int TERMS_MAX = 20;
  private static final int OPERAND_CHARACTERS_MAX = 200;

  private final @Nullable Evaluator evaluator;
  private final List<Part> parts = new ArrayList<>();
  private int terms;

  private ClauseWriter(@Nullable Evaluator evaluator) {
    this.evaluator = evaluator;
  }

  /**
   * Returns the clauses of a rule.
   *
   * @param evaluators returns an evaluator that sees the given variables, or null to show no values
   */
  static List<Clause> of(Rule rule, Function<List<Expr.Entry>, @Nullable Evaluator> evaluators) {
    List<Clause> clauses = new ArrayList<>();
    List<Expr.Entry> lets = rule.lets();
    for (int i = 0; i < Math.min(CLAUSES_MAX, lets.size()); i++) {
      ClauseWriter writer = new ClauseWriter(evaluators.apply(lets.subList(0, i)));
      clauses.add(writer.clause("let " + lets.get(i).key() + " = ", lets.get(i).value(), false));
    }
    Evaluator evaluator = evaluators.apply(lets);
    List<Expr> tests = rule.when().map(it -> it.operands(BinaryOperator.AND)).orElse(List.of());
    for (int i = 0; i < Math.min(CLAUSES_MAX, tests.size()); i++) {
      ClauseWriter writer = new ClauseWriter(evaluator);
      writer.words(i == 0 ? "when " : "and ");
      writer.term(tests.get(i), tests.size() > 1);
      boolean prevents = evaluator != null && evaluator.truth(tests.get(i)) != Truth.TRUE;
      clauses.add(new Clause(writer.parts, prevents));
    }
    for (Rule.Except except : rule.excepts().stream().limit(CLAUSES_MAX).toList()) {
      boolean prevents = evaluator != null && evaluator.truth(except.when()) == Truth.TRUE;
      clauses.add(new ClauseWriter(evaluator).clause("except ", except.when(), prevents));
    }
    int omitted = lets.size() + tests.size() + rule.excepts().size() - clauses.size();
    if (omitted > 0) {
      clauses.add(new Clause(List.of(new Part("… and " + omitted + " more", null)), false));
    }
    return clauses;
  }

  private Clause clause(String beginning, Expr expr, boolean prevents) {
    words(beginning);
    term(expr, false);
    return new Clause(parts, prevents);
  }

  private void term(Expr expr, boolean nested) {
    if (++terms > TERMS_MAX) {
      words("…");
      return;
    }
    switch (expr) {
      case Expr.Binary it when isJunction(it) -> junction(it, nested);
      case Expr.Binary it when it.operator().isTest() -> {
        operand(it.left());
        words(" " + it.operator().word() + " ");
        operand(it.right());
      }
      case Expr.Between it -> {
        operand(it.operand());
        words(it.negated() ? " not in " : " in ");
        operand(it.low());
        words("..");
        operand(it.high());
      }
      case Expr.Is it -> {
        operand(it.operand());
        words((it.negated() ? " is not " : " is ") + it.state().name().toLowerCase(Locale.ROOT));
      }
      case Expr.Unary it when it.operator() == Expr.UnaryOperator.NOT -> {
        words("not ");
        term(it.operand(), true);
      }
      default -> operand(expr);
    }
  }

  private static boolean isJunction(Expr.Binary binary) {
    return binary.operator() == BinaryOperator.AND || binary.operator() == BinaryOperator.OR;
  }

  private void junction(Expr.Binary junction, boolean nested) {
    List<Expr> operands = junction.operands();
    words(nested ? "(" : "");
    for (int i = 0; i < operands.size(); i++) {
      boolean isFull = terms >= TERMS_MAX;
      words(i == 0 ? "" : " " + junction.operator().word() + " ");
      term(operands.get(i), true);
      if (isFull) {
        break;
      }
    }
    words(nested ? ")" : "");
  }

  private void operand(Expr expr) {
    String text =
        ExpressionPrinter.shortened(ExpressionPrinter.print(expr), OPERAND_CHARACTERS_MAX);
    // The parentheses also show to which text the value belongs.
    String enclosed =
        switch (expr) {
          case Expr.Binary _, Expr.Unary _, Expr.Conditional _, Expr.Between _, Expr.Is _ ->
              "(" + text + ")";
          default -> text;
        };
    String value = valueOf(expr);
    if (value == null) {
      words(enclosed);
    } else {
      parts.add(new Part(enclosed, value));
    }
  }

  private @Nullable String valueOf(Expr expr) {
    if (evaluator == null || isLiteral(expr)) {
      return null;
    }
    Value value = evaluator.value(expr);
    // Of a live table, the evaluator has only the rows that the message has read.
    boolean isTable =
        expr instanceof Expr.Path path
            && path.segments().size() == 1
            && evaluator.names().isShared(path)
            && (value instanceof Value.Fields || value instanceof Value.Missing);
    return isTable ? null : ReasonText.text(value);
  }

  private static boolean isLiteral(Expr expr) {
    return expr instanceof Expr.ListOf list
        ? list.elements().stream().allMatch(Expr.Literal.class::isInstance)
        : expr instanceof Expr.Literal;
  }

  private void words(String text) {
    if (!text.isEmpty()) {
      boolean continues = !parts.isEmpty() && parts.getLast().value() == null;
      parts.add(new Part(continues ? parts.removeLast().text() + text : text, null));
    }
  }
}

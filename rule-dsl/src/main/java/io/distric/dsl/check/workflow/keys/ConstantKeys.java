package io.distric.dsl.check.workflow.keys;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns of keys and labels that are the same for all messages. */
record ConstantKeys(ItemDiagnostics diagnostics) {

  /** The business key that all messages share on purpose. */
  private static final Value ALL = new Value.Text("all");

  /** A field in the notation of other languages: {id}, {{id}} or $id. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{\\{? ?([A-Za-z_][\\w.]{0,99}) ?}}?|\\$([A-Za-z_][\\w.]{0,99})");

  private static final Pattern PATH = Pattern.compile("[A-Za-z_][\\w.]{0,99}");

  private static final String FIXED = ", or declare a fixed value as a constant";

  /** Checks a business key. */
  void key(Expr key) {
    if (!(key instanceof Expr.Literal(var value, _) && value.equals(ALL))) {
      check("the key", key, isWritten(key));
    }
  }

  /** Checks an idempotency key. */
  void idempotencyKey(Expr key) {
    check("the idempotency key", key, isWritten(key));
  }

  /**
   * Checks a label that a workflow declares, or that selects instances. A fixed value is usual,
   * unless it is a name.
   *
   * @param fields the names that the declaration is known to have
   */
  void label(Expr.Entry label, List<String> fields) {
    String what = "the label '" + label.key() + "'";
    String text = label.value() instanceof Expr.Literal(Value.Text(var it), _) ? it : "";
    boolean isName =
        text.equals(label.key())
            || Stream.of("input.", "message.", "instance.", "msg.").anyMatch(text::startsWith);
    check(what, label.value(), isName);
    if (!isName
        && (fields.contains(text)
            || text.equals(label.key() + "_id")
            || text.equals(label.key() + ".id"))) {
      diagnostics.doubt(
          DiagnosticCode.LABEL_LIKE_FIELD,
          label.value().span(),
          "%s is %s for all messages".formatted(what, ExpressionPrinter.shown(label.value())),
          "to read a field, write its name without quotes");
    }
  }

  /** Whether an expression has only literals. A named constant is fixed on purpose. */
  private static boolean isWritten(Expr expr) {
    List<Expr> parts =
        expr instanceof Expr.Template template
            ? SubExpressions.of(template)
            : expr.operands(Expr.BinaryOperator.ADD);
    return parts.stream().allMatch(Expr.Literal.class::isInstance);
  }

  private void check(String what, Expr value, boolean isConstant) {
    Optional<Matcher> placeholder = placeholder(value);
    String shown = what + " is " + ExpressionPrinter.shown(value);
    if (placeholder.isPresent()) {
      Matcher found = placeholder.get();
      diagnostics.doubt(
          DiagnosticCode.CONSTANT_KEY,
          value.span(),
          "%s, in which %s is plain text".formatted(shown, found.group()),
          value instanceof Expr.Literal
              ? FixHint.INSTEAD.of(
                  PLACEHOLDER.matcher(ExpressionPrinter.print(value)).replaceAll("\\${$1$2}"))
              : "write ${%s}".formatted(found.group(found.group(1) == null ? 2 : 1)));
    } else if (isConstant) {
      diagnostics.doubt(
          DiagnosticCode.CONSTANT_KEY,
          value.span(),
          shown + " for all messages",
          value instanceof Expr.Literal(Value.Text(var text), _) && PATH.matcher(text).matches()
              ? FixHint.INSTEAD.of(text) + " to read a field" + FIXED
              : "put a field into it, as in \"order-${id}\"" + FIXED);
    }
  }

  private static Optional<Matcher> placeholder(Expr value) {
    for (Expr part : value instanceof Expr.Template(var parts, _) ? parts : List.of(value)) {
      if (part instanceof Expr.Literal(Value.Text(var text), _)) {
        Matcher found = PLACEHOLDER.matcher(text);
        if (found.find()) {
          return Optional.of(found);
        }
      }
    }
    return Optional.empty();
  }
}

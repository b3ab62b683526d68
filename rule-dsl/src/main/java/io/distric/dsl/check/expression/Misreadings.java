package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Warns of expressions that do not mean what their author probably expects, such as {@code
 * 2026-01-31}, which is a subtraction. Confined to one thread.
 */
final class Misreadings {

  /** Numbers such as {@code 1_000} and {@code 1,000.50}. */
  private static final Pattern GROUPED =
      Pattern.compile("[+-]?[0-9]{1,3}((_[0-9]{3})+|(,[0-9]{3})+)(\\.[0-9]+)?");

  /** Typographic quotes, which word processors insert. */
  private static final String QUOTES = "\u201C\u201D\u201E\u2018\u2019\u201A\u00AB\u00BB";

  private final Scope scope;
  private final ItemDiagnostics diagnostics;

  /**
   * The left operand of a subtraction that was reported as a whole. Without it, {@code 2026-01-31}
   * would cause a second warning for {@code 2026-01}.
   */
  private @Nullable Expr reported;

  Misreadings(Scope scope, ItemDiagnostics diagnostics) {
    this.scope = scope;
    this.diagnostics = diagnostics;
  }

  /** In YAML, {@code 1_000} is text, and typographic quotes are part of a text. */
  void checkLiteral(Expr.Literal literal) {
    // A text in quotes is longer in the source than its content. It is meant as text.
    if (!(literal.value() instanceof Value.Text(String text))
        || text.length() < 2
        || width(literal.span()) != text.length()) {
      return;
    }
    if (QUOTES.indexOf(text.charAt(0)) >= 0
        && QUOTES.indexOf(text.charAt(text.length() - 1)) >= 0) {
      warn(
          literal,
          "the typographic quotes in " + text + " are part of the text",
          "write \"" + text.substring(1, text.length() - 1) + "\"");
    } else if (text.charAt(0) <= '9' && GROUPED.matcher(text).matches()) {
      warn(
          literal,
          text + " is text, which cannot be compared with a number",
          "write " + text.replace("_", "").replace(",", ""));
    }
  }

  /** {@code 2026-01-31} and {@code user-id} are subtractions. */
  void checkArithmetic(Expr.Binary binary) {
    if (binary.operator() == BinaryOperator.REMAINDER
        && binary.left() instanceof Expr.Literal number
        && binary.right() instanceof Expr.Path path
        && path.head().equals("stop")) {
      warn(
          binary,
          "'stop' is read as a field, because % is an operator after a space",
          "write " + ExpressionPrinter.shown(number) + "% without a space");
    }
    boolean known = binary.equals(reported);
    reported = null;
    if (known) {
      reported = binary.left();
      return;
    }
    List<Expr> operands = binary.operands();
    Optional<String> date =
        binary.operator() == BinaryOperator.SUBTRACT || binary.operator() == BinaryOperator.DIVIDE
            ? date(operands)
            : Optional.empty();
    if (date.isPresent()) {
      warn(binary, "this is arithmetic, not a date", "write " + date.get());
    } else if (binary.operator() == BinaryOperator.SUBTRACT) {
      Optional<Expr.Path> name = hyphenated(operands);
      name.ifPresent(
          path ->
              warn(
                  binary,
                  ExpressionPrinter.print(binary) + " is a subtraction",
                  "if this is one name, write %s; otherwise put spaces around the minus sign"
                      .formatted(ExpressionPrinter.path(path))));
    } else {
      return;
    }
    reported = binary.left();
  }

  private static Optional<String> date(List<Expr> operands) {
    List<Integer> parts = new ArrayList<>();
    for (Expr operand : operands) {
      if (operand instanceof Expr.Literal(Value.Num(var number), _)
          && number.scale() <= 0
          && number.signum() > 0
          && number.precision() - number.scale() <= 4) {
        parts.add(number.intValueExact());
      }
    }
    if (parts.size() != 3 || operands.size() != 3) {
      return Optional.empty();
    }
    List<Integer> ordered = parts.getFirst() > 999 ? parts : parts.reversed();
    try {
      return ordered.getFirst() > 999
          ? Optional.of("@" + LocalDate.of(ordered.get(0), ordered.get(1), ordered.get(2)))
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** The name that is probably meant if names are joined by minus signs without spaces. */
  private Optional<Expr.Path> hyphenated(List<Expr> operands) {
    List<Expr.Segment> segments = new ArrayList<>();
    Span before = Span.NONE;
    boolean declared = false;
    for (Expr operand : operands) {
      if (!(operand instanceof Expr.Path path)) {
        return Optional.empty();
      }
      if (!segments.isEmpty()) {
        boolean beside =
            path.span().line() == before.endLine()
                && path.span().column() == before.endColumn() + 1;
        if (!beside
            || !(segments.removeLast() instanceof Expr.Segment.Name(String head))
            || !(path.segments().getFirst() instanceof Expr.Segment.Name(String tail))) {
          return Optional.empty();
        }
        segments.add(new Expr.Segment.Name(head + "-" + tail));
        segments.addAll(path.segments().subList(1, path.segments().size()));
      } else {
        segments.addAll(path.segments());
      }
      before = path.span();
      declared |= scope.isDeclared(path);
    }
    Expr.Path whole = new Expr.Path(segments, operands.getFirst().span());
    // If only a part of the name is declared, the author means a subtraction.
    return declared && !scope.isDeclared(whole) ? Optional.empty() : Optional.of(whole);
  }

  /** {@code total ?? 0 + amount} adds nothing to the total. */
  void checkFallback(Expr.Binary binary) {
    LooseFallback.of(binary)
        .ifPresent(
            it ->
                diagnostics.doubt(
                    DiagnosticCode.LOOSE_FALLBACK, binary.span(), it.message(), it.remedy()));
  }

  /** {@code brand != ["a", "b"]} compares the field with the whole list. */
  void checkListLiteral(Expr.Binary binary, Kind left) {
    if (!(binary.right() instanceof Expr.ListOf(List<Expr> elements, _))
        || elements.isEmpty()
        || left != Kind.ANY
        || !elements.stream().allMatch(Expr.Literal.class::isInstance)) {
      return;
    }
    String field = ExpressionPrinter.shown(binary.left());
    String list = ExpressionPrinter.shown(binary.right());
    boolean equal = binary.operator() == BinaryOperator.EQUAL;
    if (equal || binary.operator() == BinaryOperator.NOT_EQUAL) {
      doubt(
          binary,
          field + " is compared with the whole list, not with its elements",
          (equal
                  ? "write %s in %s; in YAML, operator: in"
                  : "write %s not in %s; in YAML, operator: not_in")
              .formatted(field, list));
    } else if (binary.operator() == BinaryOperator.CONTAINS) {
      doubt(
          binary,
          "'contains' searches for the whole list, not for its elements",
          "write %s contains %s, and join several such conditions with 'or'"
              .formatted(field, ExpressionPrinter.shown(elements.getFirst())));
    }
  }

  /** {@code country == RISKY} compares the field with the whole declared list. */
  void checkDeclaredList(Expr.Binary binary, Kind left, Kind right) {
    boolean equal = binary.operator() == BinaryOperator.EQUAL;
    if ((equal || binary.operator() == BinaryOperator.NOT_EQUAL)
        && left == Kind.ANY
        && right == Kind.LIST
        && binary.right() instanceof Expr.Path path
        && scope.type(path).isEmpty()) {
      String field = ExpressionPrinter.shown(binary.left());
      String list = ExpressionPrinter.shown(path);
      doubt(
          binary,
          field + " is compared with the whole list " + list + ", not with its elements",
          "write " + field + (equal ? " in " : " not in ") + list);
    }
  }

  /** {@code not (items[*].status != "ok")} is true if at least one element is ok. */
  void checkNegation(Expr operand) {
    if (!(operand instanceof Expr.Binary(var operator, var left, var right, _))) {
      return;
    }
    if (operator == BinaryOperator.AND || operator == BinaryOperator.OR) {
      checkNegation(left);
      checkNegation(right);
      return;
    }
    boolean none = operator == BinaryOperator.NOT_EQUAL || operator == BinaryOperator.NOT_IN;
    if (!none || !ExpressionChecker.isAnyElement(left)) {
      return;
    }
    String field = ExpressionPrinter.shown(left);
    String value = ExpressionPrinter.shown(right);
    if (operator == BinaryOperator.NOT_IN) {
      warn(
          operand,
          "not (%s not in %s) is true if at least one element is in the list"
              .formatted(field, value),
          "if this is meant, write %s in %s".formatted(field, value));
      return;
    }
    warn(
        operand,
        "not (%s != %s) is true if at least one element is %s".formatted(field, value, value),
        "if all elements must be %s, write %s; if one is enough, write %s == %s"
            .formatted(value, allEqual(field, right), field, value));
  }

  /** A condition that no element has another value. Booleans have no order. */
  private static String allEqual(String field, Expr value) {
    return value instanceof Expr.Literal(Value.Bool(boolean wanted), _)
        ? "not (%s == %s)".formatted(field, !wanted)
        : "not (%s < %s or %s > %s)"
            .formatted(
                field, ExpressionPrinter.shown(value), field, ExpressionPrinter.shown(value));
  }

  /** {@code country in BLOKED} reads a field BLOKED, if there is no such list. */
  void checkListName(Expr.Binary binary) {
    boolean member =
        binary.operator() == BinaryOperator.IN || binary.operator() == BinaryOperator.NOT_IN;
    if (member
        && binary.right() instanceof Expr.Path path
        && !(binary.left() instanceof Expr.Literal)) {
      scope
          .meantList(path)
          .ifPresent(
              name ->
                  doubt(
                      path,
                      "there is no list '%s', so a field of the message is read"
                          .formatted(path.head()),
                      FixHint.MEANT.of(name)));
    }
  }

  private void doubt(Expr at, String message, String hint) {
    diagnostics.doubt(DiagnosticCode.MISREAD, at.span(), message, hint);
  }

  private void warn(Expr at, String message, String hint) {
    diagnostics.warning(DiagnosticCode.MISREAD, at.span(), message, hint);
  }

  /** Length of the span in characters, or 0 if it covers several lines. */
  static int width(Span span) {
    return span.line() == span.endLine() ? span.endColumn() - span.column() : 0;
  }
}

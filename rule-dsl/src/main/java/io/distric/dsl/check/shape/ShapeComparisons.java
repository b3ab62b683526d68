package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.IsoDurations;
import io.distric.dsl.value.TimeOperands;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Warns of comparisons that are never true, and of those that compare times as texts. */
record ShapeComparisons(ShapeWarnings warnings) {

  /** Names such as {@code created_at} and {@code sentAt}. */
  private static final Pattern TIME_NAME =
      Pattern.compile("(.*_)?(at|timestamp)|.*[a-z](At|Timestamp)");

  /** The order of texts is right for dates without a time. */
  private static final int DATE_LENGTH = "2026-01-15".length();

  void check(Expr.Binary test, Shaped left, Shaped right) {
    switch (test.operator()) {
      case EQUAL, NOT_EQUAL -> equality(test, left, right);
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
          order(test, left, test.operator(), right);
      case IN, NOT_IN -> {
        if (!test.isNetworkTest() && require(right, "a list", Kind.LIST)) {
          member(test, left, right);
        }
      }
      case CONTAINS -> {
        if (left.kind() == Kind.LIST) {
          member(test, right, left);
        } else if (require(left, "text or a list", Kind.TEXT) && left.kind() == Kind.TEXT) {
          require(right, "text", Kind.TEXT);
          part(test, left, right);
        }
      }
      case STARTS_WITH, ENDS_WITH, MATCHES -> {
        require(left, "text", Kind.TEXT);
        require(right, "text", Kind.TEXT);
        part(test, left, right);
      }
      case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE ->
          throw new IllegalArgumentException("internal error: not a test: " + test.operator());
    }
  }

  /** Returns whether a value can have a type, and warns otherwise. */
  boolean require(Shaped value, String expected, Kind kind) {
    if (value.kind().isOneOf(Kind.ANY, kind)) {
      return true;
    }
    warnings.warn(
        DiagnosticCode.NEVER_FITS,
        value.expr(),
        "expected " + expected + ", but " + value.described(),
        value.shape() instanceof ValueShape.Fields map && !map.known().isEmpty()
            ? "read a field: " + String.join(", ", map.known().keySet().stream().limit(8).toList())
            : "use a value of this type");
    return false;
  }

  /** The parts of a text in lower or upper case are in this case too. */
  private void part(Expr.Binary test, Shaped whole, Shaped part) {
    if (test.operator() != Expr.BinaryOperator.MATCHES
        && whole.shape() instanceof ValueShape.Normalised(var function)
        && function != Builtin.TRIM
        && part.kind() == Kind.TEXT
        && !canEqual(whole.shape(), part.shape())) {
      warnings.warn(
          DiagnosticCode.NEVER_FITS,
          test,
          "%s is never true, because %s"
              .formatted(ExpressionPrinter.shown(test), whole.described()),
          equalityHint(whole.shape(), part.shape()));
    }
  }

  private void member(Expr.Binary test, Shaped value, Shaped list) {
    if (!(list.expr() instanceof Expr.ListOf)
        && !canEqual(value.shape(), list.shape().elements())) {
      warnings.warn(
          DiagnosticCode.NEVER_FITS,
          test,
          "%s is never in %s, whose elements are each %s"
              .formatted(value.shown(), list.shown(), list.shape().elements().described()),
          equalityHint(list.shape().elements(), value.shape()));
    }
  }

  /**
   * Returns one side of a comparison, as the operator sees it. A time stays a text if both sides
   * have {@code [*]}, or if the other side is a literal text that is no time.
   */
  private static Shaped side(Shaped side, Shaped other) {
    boolean many =
        ExpressionChecker.isAnyElement(side.expr()) && ExpressionChecker.isAnyElement(other.expr());
    boolean text =
        other.expr() instanceof Expr.Literal(var value, _) && TimeOperands.isOtherText(value);
    return many || text || side.kind() == Kind.LIST ? side : side.asOperand();
  }

  void equality(Expr at, Shaped one, Shaped other) {
    Shaped left = side(one, other);
    Shaped right = side(other, one);
    if (!canEqual(left.shape(), right.shape())) {
      warnings.warn(
          DiagnosticCode.NEVER_FITS,
          at,
          "%s never equals %s, because %s".formatted(left.shown(), right.shown(), why(left, right)),
          right.shape() instanceof ValueShape.Constant
              ? equalityHint(left.shape(), right.shape())
              : equalityHint(right.shape(), left.shape()));
    } else if (at instanceof Expr.Binary test && inText(right.shape()).isPresent()) {
      inText(left.shape()).ifPresent(meant -> asTexts(at, left, test.operator(), right, meant));
    }
  }

  /** The type of the time or duration that each text of a shape contains. */
  private static Optional<Kind> inText(ValueShape shape) {
    if (shape instanceof ValueShape.Untyped(var meant)) {
      return Optional.of(meant);
    }
    return shape instanceof ValueShape.Spelt(var meant) ? Optional.of(meant) : Optional.empty();
  }

  private static boolean canEqual(ValueShape left, ValueShape right) {
    if (left instanceof ValueShape.Unknown || right instanceof ValueShape.Unknown) {
      return true;
    }
    if (left instanceof ValueShape.Constant && !(right instanceof ValueShape.Constant)) {
      return canEqual(/* left= */ right, /* right= */ left);
    }
    if (left instanceof ValueShape.Words(var words)
        && right instanceof ValueShape.Constant(Value.Text(var text))) {
      return words.contains(text);
    }
    if (left instanceof ValueShape.Normalised normalised
        && right instanceof ValueShape.Constant(Value.Text text)) {
      return normalised.of(text).equals(text);
    }
    if ((left instanceof ValueShape.Whole || left instanceof ValueShape.Range)
        && right instanceof ValueShape.Constant(Value.Num(var number))
        && number.stripTrailingZeros().scale() > 0) {
      return false;
    }
    if (hasBounds(left) && right instanceof ValueShape.Constant(Value.Num number)) {
      List<Value> bounds = ShapeSamples.of(left);
      return Comparison.between(number, bounds.getFirst(), bounds.getLast()) == Truth.TRUE;
    }
    return left.kind() == right.kind() || canOrder(left, right);
  }

  /** Whether the samples of a shape are its least and its greatest number. */
  private static boolean hasBounds(ValueShape shape) {
    return shape instanceof ValueShape.Range || shape instanceof ValueShape.Probability;
  }

  private static boolean canOrder(ValueShape left, ValueShape right) {
    return ShapeSamples.anyPair(left, right, (a, b) -> Comparison.less(a, b) != Truth.UNKNOWN);
  }

  private static String equalityHint(ValueShape wanted, ValueShape found) {
    if (wanted instanceof ValueShape.Normalised normalised
        && found instanceof ValueShape.Constant(Value.Text text)) {
      return "write " + ExpressionPrinter.shown(new Expr.Literal(normalised.of(text), Span.NONE));
    }
    return wanted instanceof ValueShape.Words(var words)
            && found instanceof ValueShape.Constant(Value.Text(var text))
        ? Suggestion.hint(text, words)
        : hint(wanted);
  }

  private static String hint(ValueShape wanted) {
    Kind kind = wanted instanceof ValueShape.Spelt(var meant) ? meant : wanted.kind();
    if (kind.isTemporal()) {
      return kind == Kind.TIME
          ? "compare it with a time such as @2026-01-15T12:00:00Z"
          : "compare it with a duration such as 12h";
    }
    return kind.isOneOf(Kind.ANY, Kind.LIST, Kind.MAP)
        ? "compare other values"
        : "compare it with "
            + (wanted instanceof ValueShape.Normalised || wanted instanceof ValueShape.Guessed
                ? kind.words()
                : wanted.described());
  }

  private static String why(Shaped left, Shaped right) {
    return right.expr() instanceof Expr.Literal
        ? left.described()
        : left.described() + ", and " + right.described();
  }

  void order(Expr at, Shaped one, Expr.BinaryOperator operator, Shaped other) {
    Shaped left = side(one, other);
    Shaped right = side(other, one);
    boolean bounded =
        (hasBounds(left.shape()) && right.shape() instanceof ValueShape.Constant)
            || (hasBounds(right.shape()) && left.shape() instanceof ValueShape.Constant);
    boolean possible =
        bounded
            ? ShapeSamples.anyPair(left.shape(), right.shape(), (a, b) -> holds(a, operator, b))
            : canOrder(left.shape(), right.shape());
    if (!possible) {
      warnings.warn(
          DiagnosticCode.NEVER_FITS,
          at,
          "%s %s %s is never true, because %s"
              .formatted(left.shown(), operator.word(), right.shown(), why(left, right)),
          left.shape() instanceof ValueShape.Constant
              ? orderHint(right, left)
              : orderHint(left, right));
    } else if (canBeText(left) && canBeText(right)) {
      meant(left, right).ifPresent(meant -> asTexts(at, left, operator, right, meant));
    }
  }

  private static String orderHint(Shaped value, Shaped bound) {
    return bound.kind() == Kind.DURATION
            && value.expr() instanceof Expr.Binary(var operator, var later, var earlier, _)
            && operator == Expr.BinaryOperator.SUBTRACT
        ? "two texts cannot be subtracted; write timestamp(%s) - timestamp(%s)"
            .formatted(ExpressionPrinter.shown(later), ExpressionPrinter.shown(earlier))
        : hint(value.shape());
  }

  private static boolean holds(Value left, Expr.BinaryOperator operator, Value right) {
    Value low = isLess(operator) ? left : right;
    Value high = isLess(operator) ? right : left;
    boolean strict =
        operator == Expr.BinaryOperator.LESS || operator == Expr.BinaryOperator.GREATER;
    return (strict ? Comparison.less(low, high) : Comparison.lessOrEqual(low, high)) == Truth.TRUE;
  }

  private static boolean isLess(Expr.BinaryOperator operator) {
    return operator == Expr.BinaryOperator.LESS || operator == Expr.BinaryOperator.LESS_OR_EQUAL;
  }

  /** False for values that can be a time or a duration, because these convert the other side. */
  private static boolean canBeText(Shaped value) {
    return value.kind() == Kind.TEXT || value.shape() == ValueShape.Unknown.DATA;
  }

  /** Says whether two texts contain times or durations, by their types, values or names. */
  private static Optional<Kind> meant(Shaped left, Shaped right) {
    return meant(left.shape())
        .or(() -> meant(right.shape()))
        .or(() -> Optional.of(Kind.TIME).filter(_ -> isTimeName(left) && isTimeName(right)));
  }

  private static Optional<Kind> meant(ValueShape shape) {
    if (shape instanceof ValueShape.Constant(Value.Text(var text))) {
      return text.length() > DATE_LENGTH && Times.instant(text).isPresent()
          ? Optional.of(Kind.TIME)
          : Times.length(text).map(_ -> Kind.DURATION);
    }
    return inText(shape);
  }

  private static boolean isTimeName(Shaped value) {
    if (value.expr() instanceof Expr.Member member) {
      return TIME_NAME.matcher(member.name()).matches();
    }
    return value.expr() instanceof Expr.Path path
        && path.segments().getLast() instanceof Expr.Segment.Name(var name)
        && TIME_NAME.matcher(name).matches();
  }

  private void asTexts(
      Expr at, Shaped left, Expr.BinaryOperator operator, Shaped right, Kind meant) {
    boolean sure = left.kind() == Kind.TEXT || right.kind() == Kind.TEXT;
    // A function would take the list of all elements, and one converted side converts the other.
    String first =
        ExpressionChecker.isAnyElement(left.expr()) ? left.shown() : left.convertedTo(meant);
    String second =
        ExpressionChecker.isAnyElement(right.expr()) ? right.shown() : right.convertedTo(meant);
    // Without a type, the sender may write all times in one form, whose texts have their order.
    boolean proven =
        meant == Kind.DURATION || inText(left.shape()).or(() -> inText(right.shape())).isPresent();
    warnings.warn(
        proven ? DiagnosticCode.TIME_AS_TEXT : DiagnosticCode.TIME_WITHOUT_TYPE,
        at,
        "%s and %s are compared by their characters%s, not as %s"
            .formatted(
                left.shown(),
                right.shown(),
                sure ? "" : " if they are texts",
                meant == Kind.TIME ? "times" : "durations"),
        textsHint(left, right)
            .orElse(
                "write %s %s %s%s"
                    .formatted(
                        first,
                        operator.word(),
                        second,
                        sure ? "" : "; if they are numbers, use number()")));
  }

  /** Returns the hint for the comparisons that a conversion cannot correct. */
  private static Optional<String> textsHint(Shaped left, Shaped right) {
    if (ExpressionChecker.isAnyElement(left.expr())
        && ExpressionChecker.isAnyElement(right.expr())) {
      return Optional.of("compare single elements, as in any(list, x => x.end > x.start)");
    }
    for (Shaped side : List.of(left, right)) {
      if (side.expr() instanceof Expr.Literal(Value.Text text, _)
          && TimeOperands.isOtherText(text)) {
        return Optional.of(
            IsoDurations.hasMonths(text.value())
                ? IsoDurations.MONTHS_HINT
                : side.shown()
                    + " is no time and no duration; write one such as @2026-01-15 or 12h");
      }
    }
    return Optional.empty();
  }
}

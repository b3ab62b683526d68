package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reports comparisons that can never be true, such as a number compared with a text. */
record ComparisonChecker(Scope scope, ItemDiagnostics diagnostics) {

  private static final Pattern NUMBER = Pattern.compile("-?[0-9][0-9_]*(\\.[0-9]+)?");

  /** Matches the texts that are probably meant as an IP network. */
  private static final Pattern NETWORK = Pattern.compile("[0-9a-fA-F]*[.:][0-9a-fA-F.:]*/[0-9]*");

  private static final Set<BinaryOperator> COMPARING_TEXTS =
      Set.of(
          BinaryOperator.EQUAL,
          BinaryOperator.NOT_EQUAL,
          BinaryOperator.IN,
          BinaryOperator.NOT_IN,
          BinaryOperator.CONTAINS,
          BinaryOperator.STARTS_WITH);

  void check(Expr.Binary binary, Kind left, Kind right) {
    if (COMPARING_TEXTS.contains(binary.operator())) {
      checkNetworks(binary);
    }
    switch (binary.operator()) {
      case EQUAL, NOT_EQUAL -> checkEqual(binary, left, right);
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
          checkOrder(binary.left(), left, binary.right(), right);
      case IN, NOT_IN -> checkIn(binary, left, right);
      case CONTAINS -> checkContains(binary, left, right);
      case STARTS_WITH, ENDS_WITH -> checkTexts(binary, left, right);
      case MATCHES -> {
        checkTexts(binary, left, right);
        checkPattern(binary.right());
      }
      case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE ->
          throw new IllegalArgumentException(
              "internal error: not a comparison: " + binary.operator());
    }
  }

  void checkRange(Expr.Between between, Kind operand, Kind low, Kind high) {
    checkOrder(between.operand(), operand, between.low(), low);
    checkOrder(between.operand(), operand, between.high(), high);
    if (between.low() instanceof Expr.Literal(Value from, _)
        && between.high() instanceof Expr.Literal(Value to, _)
        && Comparison.less(to, from) == Truth.TRUE) {
      diagnostics.warning(
          DiagnosticCode.EMPTY_RANGE,
          between.span(),
          "no value is between %s and %s"
              .formatted(
                  ExpressionPrinter.shown(between.low()), ExpressionPrinter.shown(between.high())),
          "write the lower value first");
    }
  }

  private void checkEqual(Expr.Binary binary, Kind left, Kind right) {
    if (left == Kind.NULL || right == Kind.NULL) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          binary.span(),
          "a comparison with null is never true",
          "write 'is null' or 'is not null'; in YAML, operator: is_null");
      return;
    }
    if (!left.canEqual(right)) {
      reportMismatch(binary.left(), left, binary.right(), right);
      return;
    }
    if (binary.left() instanceof Expr.Path path) {
      checkEnumValue(path, binary.right());
    }
  }

  private void checkOrder(Expr left, Kind leftKind, Expr right, Kind rightKind) {
    if (isNumberInText(right) && leftKind.isOneOf(Kind.ANY, Kind.NUMBER)) {
      reportNumberInText(right);
    } else if (isNumberInText(left) && rightKind.isOneOf(Kind.ANY, Kind.NUMBER)) {
      reportNumberInText(left);
    } else if (!leftKind.canOrder(leftKind)) {
      // Values of this type have no order, not even among themselves.
      reportUnordered(left, leftKind);
    } else if (!rightKind.canOrder(rightKind)) {
      reportUnordered(right, rightKind);
    } else if (!leftKind.canOrder(rightKind)) {
      if (left instanceof Expr.Literal) {
        reportMismatch(right, rightKind, left, leftKind);
      } else {
        reportMismatch(left, leftKind, right, rightKind);
      }
    }
  }

  private static boolean isNumberInText(Expr expr) {
    return expr instanceof Expr.Literal(Value.Text(String text), _)
        && NUMBER.matcher(text).matches();
  }

  private void reportNumberInText(Expr text) {
    diagnostics.error(
        DiagnosticCode.TYPE_MISMATCH,
        text.span(),
        ExpressionPrinter.shown(text) + " is text, which cannot be compared with a number",
        withoutQuotes(text));
  }

  private void reportUnordered(Expr expr, Kind kind) {
    diagnostics.error(
        DiagnosticCode.TYPE_MISMATCH,
        expr.span(),
        "%s is %s, which cannot be less or greater than another value"
            .formatted(ExpressionPrinter.shown(expr), kind.words()),
        "");
  }

  private void checkIn(Expr.Binary binary, Kind left, Kind right) {
    if (ExpressionChecker.isAnyElement(binary.right())) {
      diagnostics.error(
          DiagnosticCode.ANY_ELEMENT,
          binary.right().span(),
          "the right side of 'in' must be a list, but [*] selects single elements",
          (binary.operator() == BinaryOperator.NOT_IN ? "write not (%s == %s)" : "write %s == %s")
              .formatted(
                  ExpressionPrinter.shown(binary.right()), ExpressionPrinter.shown(binary.left())));
      return;
    }
    if (binary.right() instanceof Expr.Literal(Value.Text(String text), _)
        && (Network.parse(text) != null || NETWORK.matcher(text).matches())) {
      new FunctionChecker(diagnostics).checkNetwork(binary.right());
      checkText(binary.left(), left, binary);
      return;
    }
    if (!right.isOneOf(Kind.ANY, Kind.LIST)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          binary.right().span(),
          "the right side of 'in' must be a list, but %s is %s"
              .formatted(ExpressionPrinter.shown(binary.right()), right.words()),
          right == Kind.TEXT && !binary.isNetworkTest()
              ? "write [a, b]; for an IP network, write in_network(%s, %s)"
                  .formatted(
                      ExpressionPrinter.shown(binary.left()),
                      ExpressionPrinter.shown(binary.right()))
              : "write " + list(binary.right()) + ", or low..high for a range");
      return;
    }
    if (binary.right() instanceof Expr.ListOf(List<Expr> elements, _)) {
      for (Expr element : elements) {
        // checkEqual would report null as an error, but the other elements can still be equal.
        if (element instanceof Expr.Literal(Value value, _) && !(value instanceof Value.Null)) {
          checkEqual(
              new Expr.Binary(BinaryOperator.EQUAL, binary.left(), element, element.span()),
              left,
              Kind.of(value));
        }
      }
    }
  }

  /** Finds {@code ip in ["10.0.0.0/8"]}, which no address equals. */
  private void checkNetworks(Expr.Binary test) {
    boolean isList =
        test.operator() == BinaryOperator.IN || test.operator() == BinaryOperator.NOT_IN;
    Optional<String> right = test.isNetworkTest() ? Optional.empty() : network(test.right());
    Optional<String> left = isList ? Optional.empty() : network(test.left());
    Expr address = right.isPresent() ? test.left() : test.right();
    boolean searchesField = test.operator() == BinaryOperator.CONTAINS && right.isPresent();
    if (right.isPresent() == left.isPresent() || searchesField || network(address).isPresent()) {
      return;
    }
    boolean negated =
        test.operator() == BinaryOperator.NOT_EQUAL || test.operator() == BinaryOperator.NOT_IN;
    Expr networks = right.isPresent() ? test.right() : test.left();
    diagnostics.doubt(
        DiagnosticCode.NETWORK_AS_TEXT,
        test.span(),
        "'%s' compares the network \"%s\" as a text, so it finds no address in it"
            .formatted(test.operator().word(), right.or(() -> left).orElseThrow()),
        FixHint.INSTEAD.of(
            "%sin_network(%s, %s)"
                .formatted(
                    negated ? "not " : "",
                    ExpressionPrinter.print(address),
                    ExpressionPrinter.print(networks))));
  }

  private Optional<String> network(Expr expr) {
    return NetworkTexts.first(expr, scope::network);
  }

  /** Turns a text such as {@code "a, b"} into the list that its author probably meant. */
  private static String list(Expr expr) {
    return expr instanceof Expr.Literal(Value.Text(String text), _) && !text.isBlank()
        ? "[\"" + String.join("\", \"", text.strip().split("\\s*,\\s*")) + "\"]"
        : "[a, b]";
  }

  private void checkContains(Expr.Binary binary, Kind left, Kind right) {
    if (!left.isOneOf(Kind.ANY, Kind.TEXT, Kind.LIST)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          binary.left().span(),
          "the left side of 'contains' must be text or a list, but %s is %s"
              .formatted(ExpressionPrinter.shown(binary.left()), left.words()),
          "");
    } else if (left == Kind.TEXT && !right.isOneOf(Kind.ANY, Kind.TEXT)) {
      reportMismatch(binary.left(), left, binary.right(), right);
    }
  }

  private void checkTexts(Expr.Binary binary, Kind left, Kind right) {
    checkText(binary.left(), left, binary);
    checkText(binary.right(), right, binary);
  }

  private void checkText(Expr side, Kind kind, Expr.Binary binary) {
    if (!kind.isOneOf(Kind.ANY, Kind.TEXT)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          side.span(),
          "'%s' only compares text, but %s is %s"
              .formatted(binary.operator().word(), ExpressionPrinter.shown(side), kind.words()),
          side instanceof Expr.Literal ? "write it in quotes" : "");
    }
  }

  private void checkPattern(Expr pattern) {
    if (!(pattern instanceof Expr.Literal(Value.Text(String text), _))) {
      return;
    }
    Optional<String> fault = TextPattern.fault(text);
    if (fault.isPresent()) {
      diagnostics.error(
          DiagnosticCode.BAD_PATTERN,
          pattern.span(),
          "'" + text + "' is not a valid RE2 pattern: " + fault.get(),
          "to match a special character, write \\\\ before it in double quotes, or \\ in single"
              + " quotes; RE2 has no look-around and no back-references");
    }
  }

  private void reportMismatch(Expr left, Kind leftKind, Expr right, Kind rightKind) {
    boolean field = left instanceof Expr.Path path && scope.type(path).isPresent();
    String subject = field ? "field '%s'" : "%s";
    diagnostics.error(
        DiagnosticCode.TYPE_MISMATCH,
        right.span(),
        (subject + " is %s, but %s is %s")
            .formatted(
                ExpressionPrinter.shown(left),
                leftKind.words(),
                ExpressionPrinter.shown(right),
                rightKind.words()),
        leftKind == Kind.LIST && left instanceof Expr.Path && right instanceof Expr.Literal
            ? "to search the list, write %s contains %s"
                .formatted(ExpressionPrinter.shown(left), ExpressionPrinter.shown(right))
            : fix(leftKind, right));
  }

  private static String fix(Kind expected, Expr right) {
    if (expected == Kind.NUMBER && isNumberInText(right)) {
      return withoutQuotes(right);
    }
    if (expected == Kind.TIME && right instanceof Expr.Literal(Value.Num _, _)) {
      return "write a time such as \"2026-01-15T12:00:00Z\"";
    }
    if (expected.isTemporal() && right instanceof Expr.Literal(Value.Num _, _)) {
      String number = ExpressionPrinter.shown(right);
      return "add a unit: %ss, %sm, %sh or %sd".formatted(number, number, number, number);
    }
    if (expected == Kind.TEXT && right instanceof Expr.Literal(Value.Num _, _)) {
      // A code such as 00544 has more characters than the number 544.
      String number = ExpressionPrinter.shown(right);
      return Misreadings.width(right.span()) == number.length()
          ? FixHint.WITH_QUOTES.of("\"" + number + "\"")
          : "write it in quotes, with all its digits";
    }
    if (right instanceof Expr.ListOf) {
      return "to compare with the elements of the list, write 'in' or 'not in'";
    }
    return "";
  }

  private static String withoutQuotes(Expr text) {
    String shown = ExpressionPrinter.shown(text);
    return FixHint.WITHOUT_QUOTES.of(shown.substring(1, shown.length() - 1).replace("_", ""));
  }

  private void checkEnumValue(Expr.Path path, Expr value) {
    if (scope.type(path).orElse(null) instanceof Schema.Type.Enumeration(List<String> values)
        && value instanceof Expr.Literal(Value.Text(String text), _)
        && !values.contains(text)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          value.span(),
          "\"%s\" is not a possible value of field '%s'"
              .formatted(text, ExpressionPrinter.shown(path)),
          Suggestion.hint(text, values));
    }
  }
}

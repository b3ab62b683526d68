package io.distric.dsl.print;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.TimeOperands;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Prints an expression in the rule language, without unnecessary parentheses. Reading the text
 * returns an equal expression.
 *
 * <p>The text is a stored format: ids of windows, hashes of guards and the faults of conditions
 * contain it. Another spelling would empty windows, and would need a new engine level.
 */
public final class ExpressionPrinter {

  private ExpressionPrinter() {}

  /** Whether the compiler has inserted a call, see {@link TimeOperands}. */
  static boolean isInserted(Expr.Call call) {
    return (call.function().equals(TimeOperands.FUNCTION)
            || call.function().equals(Builtin.SETTLE_NAME))
        && !call.arguments().isEmpty();
  }

  /** Returns the expression that the author wrote in place of an inserted call. */
  static Expr written(Expr.Call inserted) {
    List<Expr> operands = inserted.arguments();
    return operands.size() == 1
        ? operands.getFirst()
        : new Expr.Binary(
            Expr.BinaryOperator.ADD, operands.getFirst(), operands.getLast(), inserted.span());
  }

  public static String print(Expr expr) {
    return switch (expr) {
      case Expr.Literal literal -> literal(literal.value());
      case Expr.Path path -> path(path);
      case Expr.At at -> target(at.target(), at.key()) + "[" + print(at.key()) + "]";
      case Expr.Member m -> target(m.target()) + PrintedNames.member(m.name());
      case Expr.Unary unary -> unary(unary);
      case Expr.Binary binary -> binary(binary);
      case Expr.Between b ->
          "%s %s %s..%s"
              .formatted(
                  at(b.operand(), Precedence.COALESCING),
                  b.negated() ? "not in" : "in",
                  at(b.low(), Precedence.COALESCING),
                  at(b.high(), Precedence.COALESCING));
      case Expr.Is is ->
          at(is.operand(), Precedence.COALESCING)
              + (is.negated() ? " is not " : " is ")
              + is.state().name().toLowerCase(java.util.Locale.ROOT);
      case Expr.Conditional conditional -> conditional(conditional);
      case Expr.Call call when isInserted(call) -> print(written(call));
      case Expr.Call(var function, _, _) when FactNames.isDecision(function) ->
          PrintedNames.head(FactNames.written(function));
      case Expr.Call call -> PrintedNames.head(call.function()) + "(" + arguments(call) + ")";
      case Expr.Lambda lambda -> PrintedNames.head(lambda.name()) + " => " + print(lambda.body());
      case Expr.Element element -> PrintedNames.head(element.name());
      case Expr.ListOf list -> "[" + listed(list.elements()) + "]";
      case Expr.MapOf map -> map(map);
      case Expr.Template template -> '"' + template(template, TextLiterals::escaped) + '"';
    };
  }

  /** Prints an expression for a message, with at most 60 characters. */
  public static String shown(Expr expr) {
    return shortened(print(expr), 60);
  }

  /** Replaces the end of a long text by an ellipsis. */
  public static String shortened(String text, int charactersMax) {
    return text.codePointCount(0, text.length()) <= charactersMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, charactersMax - 1)) + "…";
  }

  /** Prints a path, as in the YAML keys {@code field} and {@code ref}. */
  public static String path(Expr.Path path) {
    StringBuilder text = new StringBuilder();
    for (Expr.Segment segment : path.segments()) {
      switch (segment) {
        case Expr.Segment.Name name when text.isEmpty() ->
            text.append(PrintedNames.head(name.name()));
        case Expr.Segment.Name name -> text.append(PrintedNames.member(name.name()));
        case Expr.Segment.Index index -> text.append('[').append(index.position()).append(']');
        case Expr.Segment.Any _ -> text.append("[*]");
      }
    }
    return text.toString();
  }

  static String literal(Value value) {
    return switch (value) {
      case Value.Null _ -> "null";
      case Value.Bool bool -> Boolean.toString(bool.value());
      case Value.Num number -> number(number.value());
      case Value.Text text -> TextLiterals.literal(text.value());
      case Value.Time time -> "@" + time.value();
      case Value.Length length -> Times.spell(length.value());
      case Value.Missing _, Value.Items _, Value.Fields _ ->
          throw new IllegalArgumentException(
              "internal error: no literal can have the value " + value);
    };
  }

  /** Prints short numbers with plain digits and others with an exponent. */
  static String number(BigDecimal number) {
    boolean few = number.scale() > -20 && number.scale() < 40;
    return few ? number.toPlainString() : number.toString();
  }

  /** Prints several equal signs in a loop, because a thousand of them would overflow the stack. */
  private static String unary(Expr.Unary unary) {
    int signs = 1;
    Expr operand = unary.operand();
    while (operand instanceof Expr.Unary inner && inner.operator() == unary.operator()) {
      operand = inner.operand();
      signs++;
    }
    return switch (unary.operator()) {
      case NOT -> "not ".repeat(signs) + at(operand, Precedence.NEGATION);
      case NEGATE -> "-".repeat(signs) + negated(operand);
    };
  }

  /** A minus before a constant would be read as part of the constant. */
  private static String negated(Expr operand) {
    boolean constant =
        operand instanceof Expr.Literal(Value value, _)
            && (value instanceof Value.Num || value instanceof Value.Length)
            && !Precedence.isNegative(operand);
    return constant ? "(" + print(operand) + ")" : at(operand, Precedence.SIGNED);
  }

  /** Prints operators of the same precedence in a loop, like {@link #unary}. */
  private static String binary(Expr.Binary binary) {
    Precedence level = Precedence.of(binary.operator());
    if (level == Precedence.POWER) {
      return above(binary.left(), level) + " ** " + at(binary.right(), Precedence.SIGNED);
    }
    boolean comparison = level == Precedence.COMPARISON;
    List<Expr.Binary> row = new ArrayList<>(List.of(binary));
    while (!comparison
        && row.getLast().left() instanceof Expr.Binary inner
        && Precedence.of(inner.operator()) == level) {
      row.add(inner);
    }
    Expr first = row.getLast().left();
    StringBuilder text = new StringBuilder(comparison ? above(first, level) : at(first, level));
    for (Expr.Binary next : row.reversed()) {
      text.append(' ')
          .append(next.operator().word())
          .append(' ')
          .append(above(next.right(), level));
    }
    return text.toString();
  }

  /** Prints a row of alternatives in a loop, like {@link #unary}. */
  private static String conditional(Expr.Conditional first) {
    StringBuilder text = new StringBuilder();
    Expr rest = first;
    while (rest instanceof Expr.Conditional next) {
      text.append(at(next.condition(), Precedence.DISJUNCTION));
      text.append(" ? ").append(print(next.then())).append(" : ");
      rest = next.otherwise();
    }
    return text.append(print(rest)).toString();
  }

  /** Prints an operand, in parentheses if it binds less than a precedence. */
  static String at(Expr expr, Precedence least) {
    return parenthesized(expr, Precedence.of(expr).compareTo(least) < 0);
  }

  /** Prints an operand, in parentheses unless it binds more than a precedence. */
  static String above(Expr expr, Precedence level) {
    return parenthesized(expr, Precedence.of(expr).compareTo(level) <= 0);
  }

  private static String parenthesized(Expr expr, boolean needed) {
    return needed ? "(" + print(expr) + ")" : print(expr);
  }

  /**
   * Prints the value to which a key is applied. A path gets parentheses before a constant key,
   * which would otherwise be read as a part of the path.
   */
  private static String target(Expr target, Expr key) {
    boolean computed =
        !(key instanceof Expr.Literal(var value, _))
            || (value instanceof Value.Num(var number) && number.signum() < 0);
    return target instanceof Expr.Path path && computed ? path(path) : target(target);
  }

  private static String target(Expr target) {
    return target instanceof Expr.Path path
        ? "(" + path(path) + ")"
        : at(target, Precedence.POSTFIX);
  }

  /** A map that is the only argument is written as named arguments. */
  private static String arguments(Expr.Call call) {
    return call.arguments().size() == 1
            && call.arguments().getFirst() instanceof Expr.MapOf map
            && !map.entries().isEmpty()
            && map.entries().stream().allMatch(e -> PrintedNames.isWord(e.key()))
        ? pairs(map)
        : listed(call.arguments());
  }

  private static String listed(List<Expr> elements) {
    return elements.stream().map(ExpressionPrinter::print).collect(Collectors.joining(", "));
  }

  private static String map(Expr.MapOf map) {
    return map.entries().isEmpty() ? "{}" : "{ " + pairs(map) + " }";
  }

  private static String pairs(Expr.MapOf map) {
    return map.entries().stream()
        .map(e -> PrintedNames.key(e.key()) + ": " + print(e.value()))
        .collect(Collectors.joining(", "));
  }

  /**
   * Prints a text with expressions, without quotes.
   *
   * @param characters prints the characters between two expressions
   */
  static String template(Expr.Template template, UnaryOperator<String> characters) {
    StringBuilder text = new StringBuilder();
    for (Expr part : template.parts()) {
      if (part instanceof Expr.Literal(Value.Text(String literal), _)) {
        text.append(characters.apply(literal));
      } else {
        text.append("${").append(print(part)).append('}');
      }
    }
    return text.toString();
  }
}

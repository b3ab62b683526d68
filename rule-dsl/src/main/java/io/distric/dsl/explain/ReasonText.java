package io.distric.dsl.explain;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.ElementNames;
import io.distric.dsl.expand.ListExpression;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the sentences of an {@link Explanation}. */
final class ReasonText {

  private static final int SHOWN_MAX = 80;
  private static final int ALTERNATIVES_MAX = 4;

  private final Evaluator evaluator;
  private final Map<String, Expr> lets = new LinkedHashMap<>();

  ReasonText(Evaluator evaluator, List<Expr.Entry> lets) {
    this.evaluator = evaluator;
    lets.forEach(let -> this.lets.put(let.key(), let.value()));
  }

  /** Explains why a condition is not true. */
  String whyNot(Expr expr) {
    return switch (expr) {
      case Expr.Binary binary when binary.operator() == BinaryOperator.AND ->
          whyNot(evaluator.truth(binary.left()) == Truth.TRUE ? binary.right() : binary.left());
      case Expr.Binary binary when binary.operator() == BinaryOperator.OR -> noneHolds(binary);
      case Expr.Binary binary when binary.operator().isTest() -> test(binary);
      case Expr.Between between -> between(between);
      case Expr.Is is -> seen(is.operand()) + ", needs to be " + presence(is);
      case Expr.Unary(var operator, var operand, _) when operator == Expr.UnaryOperator.NOT ->
          negated(operand);
      case Expr.Path path when lets.containsKey(path.head()) && path.segments().size() == 1 ->
          named(path);
      case Expr.Conditional(var condition, var then, var otherwise, _) ->
          whyNot(evaluator.truth(condition) == Truth.TRUE ? then : otherwise);
      case Expr.Literal _, Expr.Path _, Expr.At _, Expr.Member _, Expr.Unary _, Expr.Binary _ ->
          seen(expr) + ", needs to be true";
      case Expr.Call call when ListExpression.isOne(call) ->
          seen(expr) + ", needs to be true" + firstFailure(call);
      case Expr.Call _,
          Expr.ListOf _,
          Expr.MapOf _,
          Expr.Template _,
          Expr.Lambda _,
          Expr.Element _ ->
          seen(expr) + ", needs to be true";
    };
  }

  /** Names the operand that makes the value of an expression missing. */
  String whyMissing(Expr expr) {
    if (expr instanceof Expr.Binary || expr instanceof Expr.Unary || expr instanceof Expr.Call) {
      for (Expr operand : SubExpressions.of(expr)) {
        if (!(operand instanceof Expr.Lambda) && Comparison.isAbsent(evaluator.value(operand))) {
          return whyMissing(operand);
        }
      }
    }
    return seen(expr);
  }

  /** Returns the fields and variables that an expression reads, without duplicates. */
  List<Explanation.Seen> values(Expr expr) {
    Map<String, Value> seen = new LinkedHashMap<>();
    for (Expr.Path path : ReadPaths.of(expr)) {
      if (!evaluator.names().isShared(path)) {
        seen.put(ExpressionPrinter.path(path), evaluator.value(path));
      }
    }
    List<Explanation.Seen> values = new ArrayList<>();
    seen.forEach((name, value) -> values.add(new Explanation.Seen(name, value)));
    return values;
  }

  /** Names the first element that prevents {@code all}, or that makes {@code any} unknown. */
  private String firstFailure(Expr.Call call) {
    Expr list = call.arguments().getFirst();
    int result = evaluator.truth(call);
    Value each = evaluator.value(new Expr.Call("map", call.arguments(), call.span()));
    if (each instanceof Value.Items(var results)
        && evaluator.value(list) instanceof Value.Items(var elements)) {
      for (int i = 0; i < results.size(); i++) {
        int truth = Truth.of(results.get(i));
        if (truth == result && (truth == Truth.UNKNOWN || call.function().equals("all"))) {
          return ": the condition is %s for element %d, %s"
              .formatted(truth == Truth.FALSE ? "false" : "not known", i, text(elements.get(i)));
        }
      }
    }
    return "";
  }

  /** Says that a list expression in an expression takes too many steps; empty if none does. */
  private String limitReason(Expr expr) {
    for (Expr.Call call : Calls.in(expr)) {
      if (ListExpression.isOne(call)
          && ElementNames.free(call).isEmpty()
          && evaluator.withinLimit(call).isEmpty()) {
        return ", because %s() takes more than %d steps"
            .formatted(call.function(), ListExpression.STEPS_MAX);
      }
    }
    return "";
  }

  private String noneHolds(Expr.Binary or) {
    List<Expr> alternatives = or.operands();
    String shown =
        alternatives.stream()
            .limit(ALTERNATIVES_MAX)
            .map(this::whyNot)
            .collect(Collectors.joining("; "));
    int more = alternatives.size() - ALTERNATIVES_MAX;
    return "none of %d alternatives holds: %s%s"
        .formatted(alternatives.size(), shown, more > 0 ? "; and " + more + " more" : "");
  }

  /** Negated conditions fail because their operand is true, so the reason shows the operand. */
  private String negated(Expr operand) {
    boolean unknown = evaluator.truth(operand) == Truth.UNKNOWN;
    String found = unknown ? " is not known" : " is true";
    return shown(operand) + found + where(operand) + ", needs to be false";
  }

  private String named(Expr.Path let) {
    Expr value = lets.get(let.head());
    Value found = evaluator.value(let);
    String own = shown(let) + " is " + text(found);
    boolean condition = found instanceof Value.Bool || found instanceof Value.Missing;
    return value == null || !condition ? own + ", needs to be true" : own + ": " + whyNot(value);
  }

  private String test(Expr.Binary test) {
    // The sentence begins with the field: for 5 < amount, it says that amount needs to be > 5.
    BinaryOperator mirrored = test.operator().mirrored();
    boolean turned =
        mirrored != null
            && test.left() instanceof Expr.Literal
            && !(test.right() instanceof Expr.Literal);
    Expr subject = turned ? test.right() : test.left();
    Expr other = turned ? test.left() : test.right();
    String sign = sign(turned && mirrored != null ? mirrored : test.operator());
    if (evaluator.truth(test) == Truth.UNKNOWN) {
      // A comparison is unknown if a value is missing or null, or if the types differ.
      String absent = absent(subject);
      if (absent.isEmpty()) {
        absent = absent(other);
      }
      // This part is only added to a sentence about the subject, not about another missing value.
      String needs = ", needs " + sign + " " + shown(other);
      return absent.isEmpty()
          ? seen(subject)
              + needs
              + (other instanceof Expr.Literal ? "" : ", which is " + of(other))
              + (test.isNetworkTest() ? ", but is no IP address" : "")
              + typeReason(subject, other)
          : absent
              + (absent.startsWith(shown(subject) + " is ") ? needs : "")
              + TypeReason.ofList(evaluator, subject);
    }
    return seen(subject)
        + ", needs "
        + sign
        + " "
        + shown(other)
        + (other instanceof Expr.Literal || other instanceof Expr.ListOf
            ? ""
            : " (" + of(other) + ")")
        + typeReason(subject, other);
  }

  /** Explains that two values have incompatible types; empty if they do not. */
  private String typeReason(Expr subject, Expr other) {
    return RuleVariables.isMany(subject) || RuleVariables.isMany(other)
        ? ""
        : TypeReason.of(evaluator.value(subject), evaluator.value(other));
  }

  private String between(Expr.Between between) {
    String absent = absent(between.operand());
    return (absent.isEmpty() ? seen(between.operand()) : absent)
        + ", needs "
        + (between.negated() ? "not in " : "")
        + shown(between.low())
        + ".."
        + shown(between.high());
  }

  /** Returns "x is missing" for the first missing value in an expression; else empty. */
  private String absent(Expr expr) {
    Value value = RuleVariables.isMany(expr) ? Value.Missing.MISSING : evaluator.value(expr);
    if (!Comparison.isAbsent(value)) {
      return "";
    }
    if (expr instanceof Expr.Path path) {
      return seen(path);
    }
    for (Expr.Path path : ReadPaths.of(expr)) {
      Value read = evaluator.value(path);
      if (Comparison.isAbsent(read)) {
        return shown(path) + " is " + text(read);
      }
    }
    return shown(expr) + " is " + text(value) + where(expr);
  }

  /** Returns the text of an expression with its value, such as "amount is 5". */
  private String seen(Expr expr) {
    String own = shown(expr) + " is " + of(expr);
    return expr instanceof Expr.Path || expr instanceof Expr.Literal ? own : own + where(expr);
  }

  /** Returns the fields of an expression and their values in brackets. */
  private String where(Expr expr) {
    String fields =
        values(expr).stream()
            .map(seen -> seen.name() + " is " + text(seen.value()))
            .collect(Collectors.joining(", "));
    return (fields.isEmpty() ? "" : " (" + fields + ")") + limitReason(expr);
  }

  private String of(Expr expr) {
    return text(evaluator.value(expr));
  }

  static String shown(Expr expr) {
    return ExpressionPrinter.shortened(ExpressionPrinter.print(expr), SHOWN_MAX);
  }

  /** Formats a value for users. */
  static String text(Value value) {
    return switch (value) {
      case Value.Missing _ -> "missing";
      case Value.Null _ -> "null";
      case Value.Time(var time) -> time.toString();
      case Value.Items(var elements) when elements.size() > SHOWN_MAX ->
          text(new Value.Items(elements.subList(0, SHOWN_MAX)));
      case Value.Fields(var fields) when fields.size() >= CompactRows.ROWS_MIN ->
          "an object with %d fields".formatted(fields.size());
      case Value.Bool _, Value.Num _, Value.Text _, Value.Length _, Value.Items _, Value.Fields _ ->
          ExpressionPrinter.shortened(Json.text(value), SHOWN_MAX);
    };
  }

  private static String presence(Expr.Is is) {
    return (is.negated() ? "not " : "") + is.state().name().toLowerCase(Locale.ROOT);
  }

  private static String sign(BinaryOperator operator) {
    return switch (operator) {
      case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, IN, NOT_IN ->
          operator.word();
      case CONTAINS -> "to contain";
      case STARTS_WITH -> "to start with";
      case ENDS_WITH -> "to end with";
      case MATCHES -> "to match";
      case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE -> "";
    };
  }
}

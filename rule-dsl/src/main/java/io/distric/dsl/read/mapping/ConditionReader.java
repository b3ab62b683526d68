package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.ConditionOperator;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.ExpressionDepth;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads conditions in YAML and JSON. A condition is a comparison, <code>{field, operator, value}
 * </code>, or an expression, as a text or as <code>{expr: "…"}</code>. A list means that all its
 * conditions must be true. {@code all}, {@code any} and {@code not} combine conditions.
 */
record ConditionReader(ReadContext context, ParameterReader parameters) {

  /** Lists of conditions up to this length cannot make an expression too deep. */
  private static final int SHORT_LIST = 8;

  /** The most conditions that an expression can join, which it does from left to right. */
  private static final int LONG_LIST = 1_001;

  private static final Set<String> COMPARISON = Keys.of("field", "operator", "value");
  private static final Set<String> FORMS = Keys.of("all", "any", "not", "expr", "ref", "field");
  private static final Map<String, String> SYMBOLS =
      Map.of(
          "==", "equals",
          "=", "equals",
          "!=", "not_equals",
          ">", "greater_than",
          ">=", "greater_or_equal",
          "<", "less_than",
          "<=", "less_or_equal");

  Expr condition(Node node) {
    return switch (node) {
      case Node.Items items -> joined(Expr.BinaryOperator.AND, items.elements(), node);
      case Node.Scalar scalar -> parameters.expression(scalar);
      case Node.Fields fields -> fields(fields);
      case Node.Written written -> written.expr();
    };
  }

  private Expr fields(Node.Fields fields) {
    String form = form(fields);
    if (form.equals("field")) {
      return comparison(fields);
    }
    Node value =
        CheckedMap.check(fields, "a condition", Keys.of(form), context).get(form).orElseThrow();
    return switch (form) {
      case "all" -> group(Expr.BinaryOperator.AND, value);
      case "any" -> group(Expr.BinaryOperator.OR, value);
      case "not" -> new Expr.Unary(Expr.UnaryOperator.NOT, condition(value), fields.span());
      case "ref" -> context.path(value, "ref");
      default -> parameters.expression(value);
    };
  }

  private static String form(Node.Fields fields) {
    for (Node.Member member : fields.members()) {
      if (FORMS.contains(member.key())) {
        return member.key();
      }
    }
    return "field";
  }

  private Expr group(Expr.BinaryOperator operator, Node value) {
    if (value instanceof Node.Items items) {
      return joined(operator, items.elements(), value);
    }
    context.wrongShape(
        value, operator == Expr.BinaryOperator.AND ? "all" : "any", "a list of conditions");
    return invalid(value);
  }

  private Expr joined(Expr.BinaryOperator operator, List<Node> operands, Node at) {
    if (operands.isEmpty()) {
      return new Expr.Literal(Value.Bool.of(operator == Expr.BinaryOperator.AND), at.span());
    }
    List<Expr> conditions = new ArrayList<>(operands.size());
    for (Node operand : operands) {
      conditions.add(condition(operand));
    }
    Expr left = tree(operator, conditions, at.span());
    if (operands.size() > SHORT_LIST && ExpressionDepth.of(left, _ -> 0) > ExpressionDepth.MAX) {
      context.error(
          DiagnosticCode.EXPRESSION_TOO_LARGE,
          at,
          "the condition is nested deeper than " + ExpressionDepth.MAX + " operators",
          "instead of many comparisons of one field, use the operator in with a list");
      return invalid(at);
    }
    return left;
  }

  /** Joins conditions from left to right. Halves a long list, so that the tree is not too deep. */
  private static Expr tree(Expr.BinaryOperator operator, List<Expr> conditions, Span span) {
    int size = conditions.size();
    if (size > LONG_LIST) {
      return new Expr.Binary(
          operator,
          tree(operator, conditions.subList(0, size / 2), span),
          tree(operator, conditions.subList(size / 2, size), span),
          span);
    }
    Expr left = conditions.getFirst();
    for (Expr right : conditions.subList(1, size)) {
      left = new Expr.Binary(operator, left, right, span);
    }
    return left;
  }

  private Expr comparison(Node.Fields fields) {
    CheckedMap section = CheckedMap.check(fields, "a condition", COMPARISON, context);
    Optional<Node> field = section.require("field", "the condition");
    Optional<Node> operator = section.require("operator", "the condition");
    if (field.isEmpty() || operator.isEmpty()) {
      return invalid(fields);
    }
    Expr.Path path = context.path(field.get(), "field");
    Optional<ConditionOperator> known = operator(operator.get());
    return known.isEmpty()
        ? invalid(fields)
        : comparison(path, known.get(), section.get("value").orElse(null), fields);
  }

  private Optional<ConditionOperator> operator(Node node) {
    String word = context.text(node, "operator");
    Optional<ConditionOperator> known = ConditionOperator.ofWord(word);
    if (known.isEmpty() && node instanceof Node.Scalar(Value.Text _, _, _)) {
      context.error(
          DiagnosticCode.UNKNOWN_OPERATOR,
          node,
          word.isBlank() ? "the operator is empty" : "there is no operator '" + word + "'",
          meant(word, node.span()));
    }
    return known;
  }

  private static String meant(String word, Span span) {
    if (span.endLine() > span.line()) {
      return "write greater_than; in YAML, > and | begin a text of several lines";
    }
    String meant = SYMBOLS.get(word);
    return meant == null
        ? Suggestion.hint(word, ConditionOperator.words())
        : FixHint.OPERATOR.of(meant);
  }

  private Expr comparison(
      Expr.Path path, ConditionOperator operator, @Nullable Node value, Node.Fields at) {
    if (operator.presence().isPresent()) {
      boolean negated = value != null && !context.bool(value, "value of " + operator.word());
      return new Expr.Is(path, operator.presence().get(), negated, at.span());
    }
    if (value == null) {
      context.error(
          DiagnosticCode.MISSING_KEY,
          at,
          "the condition with " + operator.word() + " has no value",
          "add value:");
      return invalid(at);
    }
    if (operator == ConditionOperator.BETWEEN) {
      return between(path, value, at);
    }
    Expr right = parameters.value(value);
    boolean member = operator == ConditionOperator.IN || operator == ConditionOperator.NOT_IN;
    boolean network =
        right instanceof Expr.Literal(Value.Text(var text), _) && Network.parse(text) != null;
    if (member && value instanceof Node.Scalar && !network) {
      context.wrongShape(value, "value of " + operator.word(), "a list, or {ref: NAME} of one");
    }
    return new Expr.Binary(operator.binary().orElseThrow(), path, right, at.span());
  }

  private Expr between(Expr.Path path, Node value, Node.Fields at) {
    if (value instanceof Node.Items items && items.elements().size() == 2) {
      return new Expr.Between(
          path,
          parameters.value(items.elements().get(0)),
          parameters.value(items.elements().get(1)),
          false,
          at.span());
    }
    context.wrongShape(value, "value of between", "a list of two, the lower end first");
    return invalid(at);
  }

  private static Expr invalid(Node at) {
    return new Expr.Literal(Value.Null.NULL, at.span());
  }
}

package io.distric.dsl.explain;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.input.NumberField;
import io.distric.dsl.input.NumberFields;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds a value that one rule cannot judge. Such a value counts only if the rule depends on it: a
 * rule whose other conditions fail has no doubt about the amount. Used once.
 */
final class RuleDoubts {

  /** After this number of list elements, a value of a wrong type counts without a proof. */
  private static final int ELEMENTS_MAX = 2_000;

  private static final Pattern NUMERAL =
      Pattern.compile("[+-]?(\\d{1,100}\\.?\\d{0,100}|\\.\\d{1,100})([eE][+-]?\\d{1,3})?");

  private final String reader;
  private final Set<NumberField> numbers;

  /** The values that should be numbers, with the JSON pointers of their fields. */
  private final Map<Value, String> suspects = new LinkedHashMap<>();

  /** The same for texts that are durations. Only a comparison of two of them is a doubt. */
  private final Map<Value, String> durations = new HashMap<>();

  /** The doubts about the values of lets and of windows. */
  private final Map<String, Optional<Violation>> lets = new HashMap<>();

  /** The conversions that have failed in lets. They count only where a let is compared. */
  private final Map<String, Optional<Violation>> unconverted = new HashMap<>();

  private Evaluator evaluator;
  private int elements;

  /**
   * Prepares the search.
   *
   * @param reader names the rule or window
   * @param names the names before the variables of the rule
   * @param wrongKeys the reasons why windows have no values, by the names of these values
   */
  RuleDoubts(
      String reader,
      Set<NumberField> numbers,
      RuleVariables names,
      Map<String, Violation> wrongKeys) {
    wrongKeys.forEach((name, why) -> lets.put(name, Optional.of(why)));
    this.reader = reader;
    this.numbers = numbers;
    this.evaluator = new Evaluator(names);
  }

  Optional<Violation> in(Rule rule) {
    RuleVariables before = evaluator.names();
    see(before);
    for (int i = 0; i < rule.lets().size(); i++) {
      Expr.Entry let = rule.lets().get(i);
      lets.put(let.key(), inValue(let.value()));
      unconverted.put(let.key(), first(NumberFields.converted(let.value()), this::inConversion));
      evaluator = new Evaluator(before.with(rule.lets().subList(0, i + 1), before.fields()));
    }
    Optional<Violation> doubt = rule.when().flatMap(it -> inCondition(it, Truth.TRUE));
    if (doubt.isEmpty() && rule.when().filter(it -> !holds(it, Truth.TRUE)).isPresent()) {
      return doubt;
    }
    for (Rule.Except except : rule.excepts()) {
      Optional<Violation> own = inCondition(except.when(), Truth.TRUE);
      if (own.isEmpty() && holds(except.when(), Truth.TRUE)) {
        return own;
      }
      doubt = doubt.isPresent() ? doubt : own;
    }
    return doubt.or(() -> first(rule.effects(), effect -> inAction(effect, rule)));
  }

  private void see(RuleVariables names) {
    evaluator = new Evaluator(names);
    for (NumberField field : numbers) {
      if (field.use() == NumberField.Use.PAIRED) {
        field.collect(names.message(), durations);
        field.other().collect(names.message(), durations);
      } else {
        field.collect(names.message(), suspects);
      }
    }
  }

  private Optional<Violation> inAction(Effect effect, Rule rule) {
    List<Expr> all = SubExpressions.of(rule.withEffects(List.of(effect)), StartOptions::isComputed);
    int conditions = SubExpressions.of(rule.withEffects(List.of()), _ -> true).size();
    Optional<Violation> doubt = first(all.subList(conditions, all.size()), this::inValue);
    if (effect instanceof Effect.Add add) {
      doubt = doubt.or(() -> asNumber(add.points()));
    } else if (effect instanceof Effect.Run run) {
      doubt = doubt.or(() -> first(StartOptions.required(run.options()), this::withoutValue));
    }
    see(evaluator.names().after(List.of(effect)));
    return doubt;
  }

  private Optional<Violation> withoutValue(Expr.Entry option) {
    String need = "must have a value, because " + reader + " uses it as ";
    return StartOptions.isValue(evaluator.value(option.value()))
        ? Optional.empty()
        : Optional.of(about(option.value(), need + option.key()));
  }

  /** Finds a doubt about whether a condition has the wanted truth value. */
  private Optional<Violation> inCondition(Expr expr, int wanted) {
    if (expr instanceof Expr.Unary(var operator, var operand, _)
        && operator == Expr.UnaryOperator.NOT) {
      return inCondition(operand, Truth.not(wanted));
    }
    if (!(expr instanceof Expr.Binary chain && isChain(chain))) {
      return inValue(expr);
    }
    boolean needsAll = (chain.operator() == BinaryOperator.AND) == (wanted == Truth.TRUE);
    Optional<Violation> doubt = Optional.empty();
    for (Expr operand : chain.operands()) {
      Optional<Violation> own = inCondition(operand, wanted);
      if (own.isEmpty() && holds(operand, wanted) != needsAll) {
        return own;
      }
      doubt = doubt.isPresent() ? doubt : own;
    }
    return doubt;
  }

  private boolean holds(Expr condition, int wanted) {
    return evaluator.truth(condition) == wanted;
  }

  private static boolean isChain(Expr.Binary binary) {
    return binary.operator() == BinaryOperator.AND || binary.operator() == BinaryOperator.OR;
  }

  private Optional<Violation> inValue(Expr expr) {
    return switch (expr) {
      case Expr.Path path -> lets.getOrDefault(path.head(), Optional.empty());
      case Expr.Binary read when DmnSource.isRead(read) -> inDmn(read);
      case Expr.Binary chain when isChain(chain) -> inCondition(chain, Truth.TRUE);
      case Expr.Binary(var operator, var left, var right, _)
          when operator == BinaryOperator.COALESCE ->
          inValue(left).or(() -> isAbsent(left) ? inValue(right) : Optional.empty());
      case Expr.Conditional(var condition, var then, var otherwise, _) ->
          inCondition(condition, Truth.TRUE)
              .or(() -> inValue(holds(condition, Truth.TRUE) ? then : otherwise));
      case Expr.Lambda _ -> Optional.empty();
      default ->
          first(SubExpressions.of(expr), this::inValue)
              .or(() -> inOperation(expr))
              .or(() -> first(NumberFields.conversions(expr), this::inConversion));
    };
  }

  private Optional<Violation> inConversion(Expr conversion) {
    if (conversion instanceof Expr.Path name) {
      return unconverted.getOrDefault(name.head(), Optional.empty());
    }
    Value given = evaluator.value(((Expr.Call) conversion).arguments().getFirst());
    return NumberField.Use.CONVERTED.suspects(given) ? asNumber(given) : Optional.empty();
  }

  private boolean isAbsent(Expr expr) {
    return Comparison.isAbsent(evaluator.value(expr));
  }

  private Optional<Violation> inDmn(Expr.Binary read) {
    return isAbsent(read.left())
        ? DmnSource.failure(evaluator.value(((Expr.Call) read.right()).arguments().getFirst()))
            .map(why -> new Violation("", why))
        : Optional.empty();
  }

  private Optional<Violation> inOperation(Expr expr) {
    return switch (expr) {
      case Expr.Binary(var operator, var left, var right, _) ->
          switch (operator) {
            case LESS, GREATER_OR_EQUAL -> inOrder(left, right, /* testsLess= */ true);
            case GREATER, LESS_OR_EQUAL -> inOrder(left, right, /* testsLess= */ false);
            case EQUAL, NOT_EQUAL, IN, NOT_IN, CONTAINS ->
                asEqual(left, right).or(() -> asEqual(right, left));
            case ADD -> inSum(expr, left, right);
            case SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER ->
                first(List.of(left, right), this::asNumber);
            case AND, OR, COALESCE, STARTS_WITH, ENDS_WITH, MATCHES -> Optional.empty();
          };
      case Expr.Between(var operand, var low, var high, _, _) ->
          inOrder(operand, low, /* testsLess= */ true)
              .or(() -> inOrder(operand, high, /* testsLess= */ false));
      case Expr.Unary(var operator, var operand, _) when operator == Expr.UnaryOperator.NEGATE ->
          asNumber(operand);
      case Expr.Call call -> inCall(call);
      default -> Optional.empty();
    };
  }

  /**
   * Two texts are a doubt only if the comparison has another result for numbers or durations.
   *
   * @param testsLess whether the result follows from {@code left < right}, or else from {@code left
   *     > right}
   */
  private Optional<Violation> inOrder(Expr left, Expr right, boolean testsLess) {
    Value one = evaluator.value(left);
    Value other = evaluator.value(right);
    Value lower = testsLess ? one : other;
    Value upper = testsLess ? other : one;
    String pointer = durations.get(one);
    if (pointer != null
        && durations.containsKey(other)
        && NumberField.changesOrder(lower, upper, Functions::durationOrSame)) {
      String reason =
          "is a duration, but "
              + reader
              + " compares it as a text; declare the field as a duration";
      return Optional.of(new Violation(pointer, reason));
    }
    if (suspects.containsKey(one) && suspects.containsKey(other)) {
      return NumberField.changesOrder(lower, upper, RuleDoubts::number)
          ? asNumber(left)
          : Optional.empty();
    }
    return besideNumber(List.of(left, right));
  }

  /** Two texts are joined, and the result is as suspect as they are. */
  private Optional<Violation> inSum(Expr sum, Expr left, Expr right) {
    String pointer = suspects.get(evaluator.value(left));
    if (pointer != null && evaluator.value(sum) instanceof Value.Text joined) {
      suspects.putIfAbsent(joined, pointer);
    }
    return besideNumber(List.of(left, right));
  }

  private Optional<Violation> besideNumber(List<Expr> operands) {
    return operands.stream()
            .flatMap(it -> values(it).stream())
            .anyMatch(Value.Num.class::isInstance)
        ? first(operands, this::asNumber)
        : Optional.empty();
  }

  private Optional<Violation> asEqual(Expr text, Expr other) {
    return first(
        values(text),
        value ->
            suspects.containsKey(value)
                    && number(value) instanceof Value.Num number
                    && values(other).contains(number)
                    && !values(other).contains(value)
                ? asNumber(value)
                : Optional.empty());
  }

  private static Value number(Value value) {
    return value instanceof Value.Text(var text) && NUMERAL.matcher(text.strip()).matches()
        ? new Value.Num(new BigDecimal(text.strip()))
        : Value.Missing.MISSING;
  }

  private Optional<Violation> asNumber(Expr operand) {
    return asNumber(evaluator.value(operand)).or(() -> first(values(operand), this::asNumber));
  }

  private Optional<Violation> asNumber(Value value) {
    return Optional.ofNullable(suspects.get(value))
        .map(it -> new Violation(it, "must be a number, because " + reader + " uses it as one"));
  }

  /** Returns the elements of a list, or else the value itself. */
  private List<Value> values(Expr expr) {
    Value value = evaluator.value(expr);
    return value instanceof Value.Items(var all) ? all : List.of(value);
  }

  private Optional<Violation> inCall(Expr.Call call) {
    Builtin function = Builtin.named(call.function()).orElse(null);
    if (function == null) {
      return DecisionRows.of(call, evaluator)
          .flatMap(DecisionRows::misfit)
          .or(() -> ModelCall.of(call, evaluator).flatMap(ModelCall::misfit))
          .map(it -> about(call.arguments().get(it.argument()), it.reason()));
    }
    List<Expr> operands = call.arguments();
    if (operands.size() == 2 && operands.getLast() instanceof Expr.Lambda lambda) {
      operands = new ArrayList<>();
      for (Value element : values(call.arguments().getFirst())) {
        if (++elements > ELEMENTS_MAX) {
          return first(List.copyOf(suspects.keySet()), this::asNumber);
        }
        operands.add(bound(lambda.body(), lambda.name(), element));
      }
      Optional<Violation> doubt = first(operands, this::inValue);
      if (doubt.isPresent()) {
        return doubt;
      }
    }
    if (function == Builtin.MIN || function == Builtin.MAX) {
      return besideNumber(operands);
    }
    return NumberFields.takesNumbers(function) ? first(operands, this::asNumber) : Optional.empty();
  }

  /** Replaces the element of a list expression by a value. */
  private static Expr bound(Expr expr, String name, Value value) {
    return switch (expr) {
      case Expr.Element(var own, var span) when own.equals(name) -> new Expr.Literal(value, span);
      case Expr.Lambda inner when inner.name().equals(name) -> inner;
      default -> ExpressionRewriter.parts(expr, part -> bound(part, name, value));
    };
  }

  /** Names the field that an expression is, or else the expression. */
  private Violation about(Expr expr, String reason) {
    if (expr instanceof Expr.Path path && evaluator.names().isField(path)) {
      String pointer =
          path.field().stream()
              .map(
                  step ->
                      switch (step) {
                        case Expr.Segment.Name(var name) -> Json.pointerTo(name);
                        case Expr.Segment.Index(int at) -> "/" + at;
                        case Expr.Segment.Any _ -> "/*";
                      })
              .collect(Collectors.joining());
      return new Violation(pointer, reason);
    }
    return new Violation("", "a computed value " + reason);
  }

  private static <T> Optional<Violation> first(
      List<T> all, Function<T, Optional<Violation>> search) {
    for (T each : all) {
      Optional<Violation> found = search.apply(each);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}

package io.distric.dsl.expand;

import static io.distric.dsl.expand.TimeType.Scalar.NONE;
import static io.distric.dsl.expand.TimeType.Scalar.TIME;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.TimeOperands;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Makes operators treat declared times and durations as such, although they are texts in JSON. It
 * inserts calls of {@link TimeOperands} only where a value is compared or calculated with. So a
 * value that is passed on keeps its spelling.
 *
 * <p>Replicas of a workflow must agree on the result. A change here needs a new engine level.
 * Confined to one thread.
 */
public final class TimeRewriter {

  private static final Set<String> TIME_FUNCTIONS =
      Set.of(
          "now",
          "today",
          "clock",
          "add_months",
          "add_days",
          "add_working_days",
          "timestamp",
          "duration",
          "from_epoch_seconds",
          "from_epoch_millis");

  private static final Set<String> AGGREGATES = Set.of("min", "max", "sum", "avg");
  private static final Set<String> REGROUPING =
      Set.of(
          "chunk", "flatten", "append", "concat", "slice", "sort", "reverse", "merge", "put",
          "remove");

  private final Function<Expr.Path, TimeType> paths;

  /** The elements of the surrounding lambdas. */
  private final Map<String, TimeType> elements = new TreeMap<>();

  private int conversions;

  /**
   * A rewritten expression.
   *
   * @param isConverted whether its value is a real time or duration, and not a text with one
   */
  private record Typed(Expr expr, TimeType type, boolean isConverted) {

    Typed(Expr expr, TimeType type) {
      this(expr, type, false);
    }

    boolean isTimeText() {
      return type == TIME && !isConverted;
    }
  }

  /**
   * Creates a rewriter.
   *
   * @param paths returns the type of a path; with {@code [*]}, that of one element
   */
  public TimeRewriter(Function<Expr.Path, TimeType> paths) {
    this.paths = paths;
  }

  /** Returns an expression with its conversions, or the same object if it needs none. */
  public Expr rewritten(Expr expr) {
    return typed(expr).expr();
  }

  public TimeType type(Expr expr) {
    return typed(expr).type();
  }

  private Typed typed(Expr expr) {
    int before = conversions;
    Typed typed =
        switch (expr) {
          case Expr.Literal(var value, _) -> new Typed(expr, TimeType.of(value), true);
          case Expr.Path path ->
              new Typed(
                  expr, isMany(path) ? TimeType.listOf(paths.apply(path)) : paths.apply(path));
          case Expr.Element(var name, _) -> new Typed(expr, elements.getOrDefault(name, NONE));
          case Expr.Binary binary -> row(binary);
          case Expr.Between between -> between(between);
          case Expr.Call call -> call(call);
          case Expr.Unary(var operator, var operand, _) -> {
            Typed inner = typed(operand);
            yield operator == Expr.UnaryOperator.NEGATE
                ? new Typed(with(expr, List.of(converted(inner))), inner.type(), true)
                : new Typed(with(expr, List.of(inner.expr())), NONE);
          }
          case Expr.At _, Expr.Member _, Expr.Conditional _, Expr.ListOf _, Expr.MapOf _ ->
              passedOn(expr);
          case Expr.Is _, Expr.Template _, Expr.Lambda _ -> passedOn(expr);
        };
    return conversions == before ? new Typed(expr, typed.type(), typed.isConverted()) : typed;
  }

  /** Rewrites an expression that does not convert its own parts. */
  private Typed passedOn(Expr expr) {
    List<Typed> parts = new ArrayList<>();
    Expr rewritten =
        ExpressionRewriter.parts(
            expr,
            part -> {
              parts.add(typed(part));
              return parts.getLast().expr();
            });
    return new Typed(rewritten, result(expr, parts.stream().map(Typed::type).toList()));
  }

  private static TimeType result(Expr expr, List<TimeType> parts) {
    return switch (expr) {
      case Expr.At(_, Expr.Literal(Value.Text(var name), _), _, _) -> parts.getFirst().field(name);
      case Expr.At _ -> parts.getFirst().anyPart();
      case Expr.Member member -> parts.getFirst().field(member.name());
      case Expr.Conditional _ -> parts.get(1).or(parts.get(2));
      case Expr.ListOf _ -> TimeType.listOf(TimeType.anyOf(parts.stream()));
      case Expr.MapOf(var entries, _) -> {
        Map<String, TimeType> fields = new TreeMap<>();
        for (int i = 0; i < parts.size(); i++) {
          fields.put(entries.get(i).key(), parts.get(i));
        }
        yield TimeType.mapOf(fields);
      }
      case Expr.Is _, Expr.Template _, Expr.Lambda _, Expr.Call _, Expr.Literal _ -> NONE;
      case Expr.Path _, Expr.Element _, Expr.Unary _, Expr.Binary _, Expr.Between _ -> NONE;
    };
  }

  /** Follows the left operands in a loop, because a thousand of them would overflow the stack. */
  private Typed row(Expr.Binary last) {
    List<Expr.Binary> row = new ArrayList<>();
    Expr first = last;
    while (first instanceof Expr.Binary next) {
      row.add(next);
      first = next.left();
    }
    Typed left = typed(first);
    for (Expr.Binary next : row.reversed()) {
      left = binary(next, left, typed(next.right()));
    }
    return left;
  }

  private Typed binary(Expr.Binary binary, Typed left, Typed right) {
    Expr same = with(binary, List.of(left.expr(), right.expr()));
    TimeType calculated = left.type() == TIME || right.type() == TIME ? TIME : NONE;
    return switch (binary.operator()) {
      case AND, OR, STARTS_WITH, ENDS_WITH, MATCHES, REMAINDER, POWER -> new Typed(same, NONE);
      case COALESCE -> new Typed(same, left.type().or(right.type()));
      case ADD ->
          left.isTimeText() || right.isTimeText()
              ? new Typed(inserted(binary, left.expr(), right.expr()), TIME)
              : new Typed(same, calculated, calculated == TIME);
      case SUBTRACT, MULTIPLY, DIVIDE -> {
        // A time or a duration converts the text that is subtracted from it.
        boolean done = binary.operator() == BinaryOperator.SUBTRACT && left.type() == TIME;
        List<Expr> operands = List.of(converted(left), done ? right.expr() : converted(right));
        yield new Typed(with(binary, operands), calculated, true);
      }
      case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> {
        if (comparesLists(left, right)) {
          yield new Typed(
              with(binary, List.of(inserted(left.expr()), inserted(right.expr()))), NONE);
        }
        Typed one = each(left);
        Typed other = each(right);
        yield new Typed(with(binary, List.of(compared(one, other), compared(other, one))), NONE);
      }
      case IN, NOT_IN ->
          new Typed(binary.isNetworkTest() ? same : member(binary, each(left), right), NONE);
      case CONTAINS -> {
        boolean inTimes = each(left).type().equals(TimeType.listOf(TIME)) && !isMany(right.expr());
        yield new Typed(
            inTimes ? with(binary, List.of(left.expr(), inserted(right.expr()))) : same, NONE);
      }
    };
  }

  /** Whether two lists are compared as a whole, and one has times. No element converts another. */
  private static boolean comparesLists(Typed left, Typed right) {
    TimeType times = TimeType.listOf(TIME);
    return !isMany(left.expr())
        && !isMany(right.expr())
        && (left.type().equals(times) || right.type().equals(times));
  }

  private Expr member(Expr.Binary test, Typed value, Typed list) {
    boolean times = value.isTimeText() || list.type().equals(TimeType.listOf(TIME));
    if (times && !isMany(value.expr())) {
      return with(test, List.of(inserted(value.expr()), list.expr()));
    }
    return with(
        test,
        List.of(value.expr(), times && !isMany(list.expr()) ? inserted(list.expr()) : list.expr()));
  }

  private Typed between(Expr.Between between) {
    Typed operand = each(typed(between.operand()));
    Typed low = typed(between.low());
    Typed high = typed(between.high());
    Typed bound = low.type() == TIME && low.isConverted() ? high : low;
    List<Expr> parts =
        List.of(compared(operand, bound), compared(low, operand), compared(high, operand));
    return new Typed(with(between, parts), NONE);
  }

  /** Returns one side of a comparison. A real time on the other side converts it by itself. */
  private Expr compared(Typed side, Typed other) {
    boolean converts = other.type() == TIME && other.isConverted();
    if (isMany(side.expr()) || converts || isOtherText(other.expr())) {
      return side.expr();
    }
    // A call would take the list of all elements, so the other side is converted instead.
    boolean needed = side.isTimeText() || (other.isTimeText() && isMany(other.expr()));
    return needed ? inserted(side.expr()) : side.expr();
  }

  /** A text such as "2026-02" can only be compared by its characters. */
  private static boolean isOtherText(Expr expr) {
    return expr instanceof Expr.Literal(var value, _) && TimeOperands.isOtherText(value);
  }

  /** In a comparison, {@code items[*]} is each element, and not the list. */
  private static Typed each(Typed side) {
    return isMany(side.expr()) ? new Typed(side.expr(), side.type().anyPart()) : side;
  }

  private static boolean isMany(Expr expr) {
    return expr instanceof Expr.Path path && path.segments().contains(Expr.Segment.Any.ANY);
  }

  private Typed call(Expr.Call call) {
    if (ListExpression.isOne(call)) {
      return listExpression(call, (Expr.Lambda) call.arguments().getLast());
    }
    if (call.function().equals(Builtin.SETTLE_NAME)) {
      Typed inner = typed(call.arguments().getFirst());
      return new Typed(with(call, List.of(inner.expr())), inner.type(), inner.isConverted());
    }
    if (REGROUPING.contains(call.function()) && !call.arguments().isEmpty()) {
      return regrouped(call);
    }
    if (!AGGREGATES.contains(call.function())) {
      boolean isTime = TIME_FUNCTIONS.contains(call.function());
      return new Typed(passedOn(call).expr(), isTime ? TIME : NONE, isTime);
    }
    List<Expr> arguments = new ArrayList<>();
    TimeType type = NONE;
    for (Expr argument : call.arguments()) {
      Typed typed = typed(argument);
      boolean times = typed.type().equals(TimeType.listOf(TIME));
      arguments.add(times ? inserted(typed.expr()) : converted(typed));
      type = times || typed.type() == TIME ? TIME : type;
    }
    // The result of min and max can be another argument, which is still a text.
    return new Typed(with(call, arguments), type);
  }

  /** Elements and fields keep their types in the lists and maps that functions build. */
  private Typed regrouped(Expr.Call call) {
    List<Typed> arguments = call.arguments().stream().map(this::typed).toList();
    List<Expr> parts = arguments.stream().map(Typed::expr).toList();
    List<TimeType> types = arguments.stream().map(Typed::type).toList();
    TimeType first = types.getFirst();
    if (call.function().equals("sort") && first.equals(TimeType.listOf(TIME))) {
      // Only the keys are converted, so that the elements keep their offsets and units.
      Expr element = new Expr.Element("it", call.span());
      Expr key = new Expr.Lambda("it", inserted(element), call.span());
      return new Typed(new Expr.Call("sort", List.of(parts.getFirst(), key), call.span()), first);
    }
    TimeType type =
        switch (call.function()) {
          case "chunk" -> TimeType.listOf(first);
          case "flatten" -> first.anyPart() instanceof TimeType.Items inner ? inner : first;
          case "append" -> first.or(TimeType.listOf(TimeType.anyOf(types.stream().skip(1))));
          case "concat", "merge" -> TimeType.anyOf(types.stream());
          case "put" -> first.or(added(parts, types.getLast()));
          default -> first;
        };
    return new Typed(with(call, parts), type);
  }

  /** Returns the type of a map with only the field that {@code put} adds. */
  private static TimeType added(List<Expr> arguments, TimeType value) {
    return arguments.size() > 1 && arguments.get(1) instanceof Expr.Literal(Value.Text(var key), _)
        ? TimeType.mapOf(Map.of(key, value))
        : TimeType.mapOf(Map.of(), value);
  }

  private Typed listExpression(Expr.Call call, Expr.Lambda lambda) {
    Typed list = typed(call.arguments().getFirst());
    TimeType hidden = elements.put(lambda.name(), list.type().anyPart());
    Typed body = typed(lambda.body());
    elements.put(lambda.name(), hidden == null ? NONE : hidden);
    boolean aggregates = AGGREGATES.contains(call.function());
    boolean compares = aggregates || call.function().equals("sort");
    Expr function = with(lambda, List.of(compares ? converted(body) : body.expr()));
    TimeType type =
        switch (call.function()) {
          case "map" -> TimeType.listOf(body.type());
          case "filter", "sort" -> list.type();
          default -> aggregates ? body.type() : NONE;
        };
    return new Typed(with(call, List.of(list.expr(), function)), type, aggregates);
  }

  private Expr converted(Typed operand) {
    return operand.isTimeText() ? inserted(operand.expr()) : operand.expr();
  }

  private Expr inserted(Expr operand) {
    conversions++;
    return new Expr.Call(TimeOperands.FUNCTION, List.of(operand), operand.span());
  }

  private Expr inserted(Expr sum, Expr left, Expr right) {
    conversions++;
    return new Expr.Call(TimeOperands.FUNCTION, List.of(left, right), sum.span());
  }

  /** Returns an expression with other direct parts. */
  private static Expr with(Expr expr, List<Expr> parts) {
    Iterator<Expr> next = parts.iterator();
    return ExpressionRewriter.parts(expr, _ -> next.next());
  }
}

package io.distric.dsl.input;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.input.NumberField.Use;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the undeclared fields that a rule compares with numbers, or calculates with. Used once. */
public final class NumberFields {

  /** Only the first elements of a constant list or table are searched for a number. */
  private static final int SEARCHED_MAX = 100;

  private static final Set<Expr.BinaryOperator> ORDERS =
      Set.of(
          Expr.BinaryOperator.LESS,
          Expr.BinaryOperator.LESS_OR_EQUAL,
          Expr.BinaryOperator.GREATER,
          Expr.BinaryOperator.GREATER_OR_EQUAL);

  /** The functions that give another form of the text in their first argument. */
  private static final Set<Builtin> TEXT_EDITS =
      Set.of(
          Builtin.LOWER,
          Builtin.UPPER,
          Builtin.TRIM,
          Builtin.NORMALIZE,
          Builtin.SUBSTRING,
          Builtin.REPLACE,
          Builtin.PAD_LEFT,
          Builtin.PAD_RIGHT,
          Builtin.NUMBER);

  private static final Origin MESSAGE = new Origin(Kind.OTHER, List.of(List.of()), List.of());

  private final List<Schema.Field> declared;
  private final Function<String, @Nullable Value> names;
  private final Map<String, Origin> lets = new HashMap<>();
  private final Map<String, Origin> convertedByLets = new HashMap<>();
  private final Set<NumberField> found = new LinkedHashSet<>();

  /** The type of a value, or of the elements of a list. */
  private enum Kind {
    NUMBER,
    OTHER,
    UNKNOWN
  }

  /**
   * The fields from which a value can come, and those from which its elements can come.
   *
   * @param samples some values that it can have, if it is a part of a constant or table
   */
  private record Origin(
      Kind kind, List<List<Segment>> fields, List<List<Segment>> elements, List<Value> samples) {

    Origin(Kind kind, List<List<Segment>> fields, List<List<Segment>> elements) {
      this(kind, fields, elements, List.of());
    }

    static Origin of(Kind kind, Stream<Value> samples) {
      return new Origin(kind, List.of(), List.of(), samples.limit(SEARCHED_MAX).toList());
    }

    static Origin of(Kind kind) {
      return new Origin(kind, List.of(), List.of());
    }

    Origin or(Origin other) {
      return new Origin(
          kind == Kind.UNKNOWN ? other.kind : kind,
          union(fields, other.fields),
          union(elements, other.elements));
    }

    private static List<List<Segment>> union(List<List<Segment>> one, List<List<Segment>> other) {
      return other.isEmpty()
          ? one
          : Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    boolean isNumber() {
      return kind == Kind.NUMBER || samples.stream().anyMatch(Value.Num.class::isInstance);
    }

    Origin asList() {
      return new Origin(kind, List.of(), fields);
    }
  }

  private NumberFields(List<Schema.Field> declared, Function<String, @Nullable Value> names) {
    this.declared = declared;
    this.names = names;
  }

  /**
   * Returns the fields of a rule.
   *
   * @param declared the fields of the rule's schema
   * @param names returns a value for each name that is no field, such as a constant or a score
   */
  public static Set<NumberField> of(
      Rule rule, List<Schema.Field> declared, Function<String, @Nullable Value> names) {
    NumberFields search = new NumberFields(declared, names);
    for (Expr.Entry let : rule.lets()) {
      search.convertedByLets.put(let.key(), search.texts(converted(let.value()), Map.of()));
      search.lets.put(let.key(), search.visit(let.value(), Map.of()));
    }
    SubExpressions.of(rule, _ -> true).stream()
        .skip(rule.lets().size())
        .forEach(expr -> search.visit(expr, Map.of()));
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Add add) {
        search.note(search.visit(add.points(), Map.of()), Use.NUMBER);
      }
    }
    return search.found;
  }

  /** Returns the fields that give a part of a window's key its value. See {@link #of}. */
  public static List<NumberField> ofKey(
      Expr part, List<Schema.Field> declared, Function<String, @Nullable Value> names) {
    NumberFields search = new NumberFields(declared, names);
    for (Expr source : keySources(part, it -> List.of(it.then(), it.otherwise()))) {
      search.note(search.visit(source, Map.of()), Use.KEY);
    }
    return search.found.stream().filter(it -> it.use() == Use.KEY).toList();
  }

  /**
   * Returns the expressions whose values become a part of a key.
   *
   * @param branches chooses the branches to follow
   */
  public static List<Expr> keySources(Expr part, Function<Expr.Conditional, List<Expr>> branches) {
    List<Expr> inner =
        switch (part) {
          case Expr.Call call
              when Builtin.named(call.function()).filter(TEXT_EDITS::contains).isPresent() ->
              List.of(call.arguments().getFirst());
          case Expr.Binary(var operator, var left, var right, _)
              when operator == Expr.BinaryOperator.COALESCE
                  || operator == Expr.BinaryOperator.ADD ->
              List.of(left, right);
          case Expr.Conditional choice -> branches.apply(choice);
          default -> List.of();
        };
    return inner.isEmpty()
        ? List.of(part)
        : inner.stream().flatMap(it -> keySources(it, branches).stream()).toList();
  }

  /** Whether a function takes only numbers, or lists of numbers. */
  public static boolean takesNumbers(Builtin function) {
    return switch (function) {
      case SETTLE, ROUND, FLOOR, CEIL, ABS, SQRT, DISTANCE, SUM, AVG -> true;
      default -> false;
    };
  }

  /** Returns the conversions that the operands of an order comparison need. */
  public static List<Expr> conversions(Expr expr) {
    boolean isOrder =
        expr instanceof Expr.Between
            || (expr instanceof Expr.Binary test && ORDERS.contains(test.operator()));
    return isOrder
        ? SubExpressions.of(expr).stream().flatMap(NumberFields::convertedIn).toList()
        : List.of();
  }

  /**
   * Returns the calls of {@code number} that a value needs. Also returns its names, because a let
   * can stand for such a call.
   */
  public static List<Expr> converted(Expr value) {
    return convertedIn(value).toList();
  }

  private static Stream<Expr> convertedIn(Expr operand) {
    return switch (operand) {
      case Expr.Path name -> Stream.of(name);
      case Expr.Call call when call.function().equals("number") && call.arguments().size() == 1 ->
          Stream.of(call);
      case Expr.Call call
          when Builtin.named(call.function()).filter(NumberFields::takesNumbers).isPresent() ->
          call.arguments().stream().flatMap(NumberFields::convertedIn);
      case Expr.Binary(var operator, var left, var right, _)
          when operator != Expr.BinaryOperator.COALESCE ->
          Stream.concat(convertedIn(left), convertedIn(right));
      default -> Stream.empty();
    };
  }

  private Origin visit(Expr expr, Map<String, Origin> elements) {
    if (DmnSource.isRead(expr)) {
      return Origin.of(Kind.UNKNOWN);
    }
    if (expr instanceof Expr.Call call) {
      return call(call, elements);
    }
    List<Origin> parts = SubExpressions.of(expr).stream().map(it -> visit(it, elements)).toList();
    note(texts(conversions(expr), elements), Use.CONVERTED);
    return switch (expr) {
      case Expr.Literal(var value, _) -> Origin.of(kind(value));
      case Expr.Path path -> path(path);
      case Expr.Element(var name, _) -> elements.getOrDefault(name, Origin.of(Kind.UNKNOWN));
      case Expr.Member(_, var name, _) -> at(parts.getFirst(), List.of(new Segment.Name(name)));
      case Expr.At _ -> element(parts.getFirst());
      case Expr.Conditional _ -> parts.get(1).or(parts.get(2));
      case Expr.ListOf _ -> any(parts).asList();
      case Expr.Binary binary -> binary(binary.operator(), parts.get(0), parts.get(1));
      case Expr.Between _ -> {
        ordered(parts.get(0), parts.get(1));
        ordered(parts.get(0), parts.get(2));
        paired(parts.get(0), parts.get(1));
        paired(parts.get(2), parts.get(0));
        yield Origin.of(Kind.OTHER);
      }
      case Expr.Unary(var operator, _, _) when operator == Expr.UnaryOperator.NEGATE ->
          calculated(parts);
      case Expr.Unary _, Expr.Is _, Expr.Template _ -> Origin.of(Kind.OTHER);
      case Expr.MapOf _, Expr.Lambda _, Expr.Call _ -> Origin.of(Kind.UNKNOWN);
    };
  }

  /** Returns the origin of the texts that some conversions read. */
  private Origin texts(List<Expr> conversions, Map<String, Origin> elements) {
    Origin all = Origin.of(Kind.UNKNOWN);
    for (Expr each : conversions) {
      if (each instanceof Expr.Call number) {
        all = all.or(visit(number.arguments().getFirst(), elements));
      } else if (each instanceof Expr.Path name) {
        all = all.or(convertedByLets.getOrDefault(name.head(), all));
      }
    }
    return all;
  }

  private Origin path(Expr.Path path) {
    Origin let = lets.get(path.head());
    if (let != null) {
      return at(let, path.segments().subList(1, path.segments().size()));
    }
    Value named = names.apply(path.head());
    if (named != null) {
      Origin whole = Origin.of(kind(named), Stream.of(named));
      return at(whole, path.segments().subList(1, path.segments().size()));
    }
    return FactNames.isFact(path.head()) ? Origin.of(Kind.UNKNOWN) : at(MESSAGE, path.field());
  }

  private Origin at(Origin outer, List<Segment> steps) {
    if (steps.isEmpty()) {
      return outer;
    }
    if (!outer.samples.isEmpty()) {
      Stream<Value> parts = outer.samples.stream().flatMap(it -> parts(it, steps.getFirst()));
      return at(Origin.of(Kind.UNKNOWN, parts), steps.subList(1, steps.size()));
    }
    Origin inner = fields(extended(outer.fields, steps));
    // A path with [*] is a list, but a comparison tests each of its values.
    return steps.contains(Segment.Any.ANY)
        ? new Origin(inner.kind, inner.fields, inner.fields)
        : inner;
  }

  private static Stream<Value> parts(Value whole, Segment step) {
    return switch (whole) {
      case Value.Fields(var all) when step instanceof Segment.Name(var name) ->
          Stream.ofNullable(all.get(name));
      case Value.Fields(var all) -> all.values().stream();
      case Value.Items(var all) -> all.stream();
      default -> Stream.empty();
    };
  }

  private Origin element(Origin list) {
    if (!list.samples.isEmpty()) {
      return at(list, List.of(Segment.Any.ANY));
    }
    return list.elements.isEmpty() ? Origin.of(Kind.UNKNOWN) : fields(list.elements);
  }

  private Origin fields(List<List<Segment>> paths) {
    Kind kind = paths.size() == 1 ? kind(paths.getFirst()) : Kind.UNKNOWN;
    return new Origin(kind, paths, extended(paths, List.of(Segment.Any.ANY)));
  }

  private static List<List<Segment>> extended(List<List<Segment>> paths, List<Segment> steps) {
    List<List<Segment>> all = new ArrayList<>(paths.size());
    for (List<Segment> path : paths) {
      List<Segment> longer = new ArrayList<>(path);
      longer.addAll(steps);
      all.add(longer);
    }
    return all;
  }

  private Origin binary(Expr.BinaryOperator operator, Origin left, Origin right) {
    switch (operator) {
      case COALESCE -> {
        return left.or(right);
      }
      case MULTIPLY, DIVIDE, REMAINDER, POWER -> {
        return calculated(List.of(left, right));
      }
      case ADD, SUBTRACT -> {
        Origin both = left.or(right);
        if (operator == Expr.BinaryOperator.ADD && both.kind == Kind.UNKNOWN) {
          // The use of the sum decides whether it adds numbers or joins texts.
          note(both, Use.EQUAL);
          return both;
        }
        ordered(left, right);
        return Origin.of(both.kind);
      }
      case LESS, GREATER_OR_EQUAL -> {
        ordered(left, right);
        paired(left, right);
      }
      case GREATER, LESS_OR_EQUAL -> {
        ordered(left, right);
        paired(right, left);
      }
      case EQUAL, NOT_EQUAL, IN, NOT_IN, CONTAINS -> {
        if (left.kind == Kind.NUMBER) {
          boolean isList =
              operator == Expr.BinaryOperator.IN || operator == Expr.BinaryOperator.NOT_IN;
          note(isList ? element(right) : right, Use.EQUAL);
        } else if (right.kind == Kind.NUMBER) {
          note(operator == Expr.BinaryOperator.CONTAINS ? element(left) : left, Use.EQUAL);
        }
      }
      case AND, OR, STARTS_WITH, ENDS_WITH, MATCHES -> {}
    }
    return Origin.of(Kind.OTHER);
  }

  private void ordered(Origin left, Origin right) {
    if (left.isNumber() || right.isNumber()) {
      note(left.or(right), Use.NUMBER);
    } else if (left.kind == Kind.UNKNOWN && right.kind == Kind.UNKNOWN) {
      note(left.or(right), Use.ORDERED);
    }
  }

  /** Notes the fields of a comparison whose result follows from {@code lower < upper}. */
  private void paired(Origin lower, Origin upper) {
    if (lower.isNumber() || upper.isNumber()) {
      return;
    }
    for (List<Segment> one : lower.fields) {
      for (List<Segment> other : upper.fields) {
        if (needs(one, Use.PAIRED) && needs(other, Use.PAIRED)) {
          found.add(new NumberField(one, Use.PAIRED, other));
        }
      }
    }
  }

  private Origin calculated(List<Origin> operands) {
    operands.forEach(it -> note(it, Use.NUMBER));
    // A duration can be multiplied too.
    boolean isOther = operands.stream().anyMatch(it -> it.kind == Kind.OTHER);
    return Origin.of(isOther ? Kind.OTHER : Kind.NUMBER);
  }

  private Origin call(Expr.Call call, Map<String, Origin> elements) {
    List<Origin> arguments = call.arguments().stream().map(it -> visitList(it, elements)).toList();
    Builtin function = Builtin.named(call.function()).orElse(null);
    if (function == null || arguments.isEmpty()) {
      return Origin.of(function == null ? Kind.UNKNOWN : Kind.OTHER);
    }
    Origin each = element(arguments.getFirst());
    boolean isList = function.takesLambda() && arguments.size() == 1;
    if (call.arguments().getLast() instanceof Expr.Lambda(var name, var body, _)) {
      Map<String, Origin> inner = new HashMap<>(elements);
      inner.put(name, each);
      each = visit(body, inner);
      isList = true;
    }
    List<Origin> operands = isList ? List.of(each) : arguments;
    return switch (function) {
      case MIN, MAX -> {
        operands.forEach(it -> ordered(it, any(operands)));
        yield any(operands);
      }
      case MAP -> each.asList();
      case FILTER, SORT, SLICE, REVERSE, CONCAT, APPEND -> any(arguments);
      case NUMBER, LENGTH, COUNT, HOUR, MINUTE, WEEKDAY, EPOCH_SECONDS, EPOCH_MILLIS ->
          Origin.of(Kind.NUMBER);
      default -> takesNumbers(function) ? calculated(operands) : Origin.of(Kind.OTHER);
    };
  }

  /** Leaves out a lambda, whose element is known only after its list. */
  private Origin visitList(Expr argument, Map<String, Origin> elements) {
    return argument instanceof Expr.Lambda ? Origin.of(Kind.UNKNOWN) : visit(argument, elements);
  }

  private static Origin any(Collection<Origin> origins) {
    return origins.stream().reduce(Origin.of(Kind.UNKNOWN), Origin::or);
  }

  private void note(Origin origin, Use use) {
    for (List<Segment> path : origin.fields) {
      if (needs(path, use)) {
        found.add(new NumberField(path, use));
      }
    }
  }

  /** Whether a path is a field that needs a check for a use. */
  private boolean needs(List<Segment> path, Use use) {
    return !path.isEmpty()
        && path.getFirst() instanceof Segment.Name
        && (kind(path) == Kind.UNKNOWN || (use == Use.CONVERTED && kind(path) == Kind.OTHER));
  }

  private Kind kind(List<Segment> path) {
    Schema.Type type = FieldPaths.type(declared, path).orElse(Schema.Type.Scalar.ANY);
    if (type == Schema.Type.Scalar.INT || type == Schema.Type.Scalar.DECIMAL) {
      return Kind.NUMBER;
    }
    return type == Schema.Type.Scalar.ANY ? Kind.UNKNOWN : Kind.OTHER;
  }

  private static Kind kind(Value value) {
    return switch (value) {
      case Value.Num _ -> Kind.NUMBER;
      case Value.Items(var all)
          when all.stream().limit(SEARCHED_MAX).anyMatch(Value.Num.class::isInstance) ->
          Kind.NUMBER;
      case Value.Missing _, Value.Null _, Value.Fields _ -> Kind.UNKNOWN;
      case Value.Text _, Value.Bool _, Value.Time _, Value.Length _, Value.Items _ -> Kind.OTHER;
    };
  }
}

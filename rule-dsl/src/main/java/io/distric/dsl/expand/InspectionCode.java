package io.distric.dsl.expand;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.expand.Inspection.Fault;
import io.distric.dsl.meaning.Counting;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.ElementTest;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.TimeOperands;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Converts the expression of an {@link Inspection} to a tree of functions. The part in which a
 * value first is absent reports it; the parts around it do not. Used once.
 */
final class InspectionCode {

  private final Function<Expr, String> printer;

  /** The elements of the list functions around the current part. */
  private List<String> names = new ArrayList<>();

  private int depth;
  private int invariants;

  /** Computes the value of a part of an expression. */
  interface Part {
    Value value(InspectionRun run);
  }

  /** Computes the operands on one side of a comparison: one, or several for {@code [*]}. */
  private interface Side {
    Value[] values(InspectionRun run);
  }

  /** Computes the truth of a comparison of two operands. */
  private interface Test {
    int of(InspectionRun run, Value left, Value right);
  }

  InspectionCode(Function<Expr, String> printer) {
    this.printer = printer;
  }

  int invariants() {
    return invariants;
  }

  /** Returns a part whose value must be true or false. */
  Part condition(Expr expr) {
    return typed(expr, Value.Bool.class, "true or false");
  }

  private Part innerCondition(Expr expr) {
    Part part = condition(expr);
    return run -> run.condition(part);
  }

  private Part typed(Expr expr, Class<? extends Value> type, String words) {
    Part part = part(expr);
    return run -> {
      Value value = part.value(run);
      if (!type.isInstance(value) && !Comparison.isAbsent(value)) {
        String found = "is " + OperandTypes.words(value) + ", and not " + words;
        run.report(new Fault(false, printer.apply(expr), found));
      }
      return value;
    };
  }

  Part part(Expr expr) {
    Value constant = Constants.of(expr, _ -> null);
    if (constant != null) {
      return _ -> constant;
    }
    return isInvariant(expr) ? invariant(expr) : computed(expr);
  }

  private boolean isInvariant(Expr expr) {
    return !names.isEmpty() && ElementNames.free(expr).isEmpty();
  }

  private Part invariant(Expr expr) {
    List<String> around = names;
    names = new ArrayList<>();
    Part part = computed(expr);
    names = around;
    int position = invariants++;
    return run -> run.invariant(position, part);
  }

  private Part computed(Expr expr) {
    return switch (expr) {
      case Expr.Path path when isMany(path) -> {
        Side all = side(path);
        yield run -> Paths.present(all.values(run));
      }
      case Expr.Path _, Expr.Element _, Expr.Member _, Expr.At _ -> read(expr);
      case Expr.Unary(var operator, var operand, _) ->
          operator == Expr.UnaryOperator.NOT
              ? not(condition(operand), true)
              : applied(expr, (_, values) -> Arithmetic.negate(values[0]));
      case Expr.Binary binary -> binary(binary);
      case Expr.Between between -> not(between(between), between.negated());
      case Expr.Is is -> not(presence(is), is.negated());
      case Expr.Conditional(var condition, var then, var otherwise, _) -> {
        Part test = innerCondition(condition);
        Part first = part(then);
        Part second = part(otherwise);
        yield run -> (Truth.of(test.value(run)) == Truth.TRUE ? first : second).value(run);
      }
      case Expr.Call call -> call(call);
      case Expr.ListOf _ -> applied(expr, (_, values) -> Functions.list(values));
      case Expr.MapOf(var entries, _) -> {
        String[] keys = entries.stream().map(Expr.Entry::key).toArray(String[]::new);
        yield applied(expr, (_, values) -> Functions.map(keys, values));
      }
      case Expr.Template _ -> applied(expr, (_, values) -> Functions.template(values));
      case Expr.Lambda _, Expr.Literal _ -> _ -> MISSING;
    };
  }

  /** Reports the whole of {@code rates[currency].buy}, whichever part of it is absent. */
  private Part read(Expr expr) {
    Part part = followed(expr);
    String text = printer.apply(expr);
    Fault missing = new Fault(true, text, "is missing");
    Fault isNull = new Fault(true, text, "is null");
    return run -> {
      int before = run.faults().size();
      Value value = part.value(run);
      if (run.lacks(value) && run.faults().size() == before) {
        run.report(value == MISSING ? missing : isNull);
      }
      return value;
    };
  }

  private Part followed(Expr expr) {
    if (expr instanceof Expr.Path path && !isMany(path)) {
      String head = path.head();
      Object[] steps = FieldPaths.steps(path.segments().subList(1, path.segments().size()));
      return run -> {
        Value value = run.scope.lookup(head);
        for (Object step : steps) {
          value =
              step instanceof String name
                  ? Paths.field(value, name)
                  : Paths.element(value, (int) step);
        }
        return value;
      };
    }
    if (expr instanceof Expr.Element(var name, _)) {
      int level = names.lastIndexOf(name);
      return run -> level < 0 ? MISSING : run.requireLoop().element(level);
    }
    if (expr instanceof Expr.Member(var target, var name, _)) {
      Part object = followed(target);
      return run -> Paths.field(object.value(run), name);
    }
    if (expr instanceof Expr.At at) {
      Part whole = followed(at.target());
      Part selector = part(at.key());
      Counting counting = at.counting();
      return run -> Paths.at(whole.value(run), run.paid(selector.value(run)), counting);
    }
    return part(expr);
  }

  /** Reports a part that has no value although all of its operands have one. */
  private Part explained(Expr expr, Part part) {
    return run -> {
      Value value = part.value(run);
      if (run.lacks(value) && run.faults().isEmpty()) {
        run.report(new Fault(true, printer.apply(expr), "has no value"));
      }
      return value;
    };
  }

  private Part applied(Expr expr, BiFunction<InspectionRun, Value[], Value> operation) {
    List<Expr> operands = SubExpressions.of(expr);
    Part[] parts = new Part[operands.size()];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = part(operands.get(i));
    }
    return explained(
        expr,
        run -> {
          Value[] values = new Value[parts.length];
          for (int i = 0; i < values.length; i++) {
            values[i] = run.paid(parts[i].value(run));
          }
          return operation.apply(run, values);
        });
  }

  private Part call(Expr.Call call) {
    if (ListExpression.isOne(call)) {
      return explained(call, loop(call));
    }
    if (call.function().equals(TimeOperands.FUNCTION)) {
      return applied(call, (_, values) -> TimeOperands.apply(values));
    }
    Builtin function = Builtin.named(call.function()).orElse(null);
    return applied(
        call,
        (run, values) -> function == null ? MISSING : function.apply(run.scope.now(), values));
  }

  private Part loop(Expr.Call call) {
    Builtin function = Builtin.named(call.function()).orElseThrow();
    Expr.Lambda lambda = (Expr.Lambda) call.arguments().getLast();
    Part list = typed(call.arguments().getFirst(), Value.Items.class, "a list");
    int level = names.size();
    names.add(lambda.name());
    depth = Math.max(depth, names.size());
    Part body = tests(call) ? innerCondition(lambda.body()) : element(function, lambda.body());
    names.removeLast();
    int levels = depth;
    return run -> {
      Value elements = list.value(run);
      ElementLoop loop = new ElementLoop(function, _ -> elements, _ -> body.value(run), level);
      if (level > 0) {
        return loop.value(run.requireLoop());
      }
      try {
        run.loop = new ListRun(new Value[0], levels);
        return loop.value(run.requireLoop());
      } catch (ListRun.Exhausted _) {
        return MISSING;
      } finally {
        run.loop = null;
      }
    };
  }

  /** Returns whether the lambda of a list function is a condition. */
  static boolean tests(Expr.Call call) {
    Builtin function = Builtin.named(call.function()).orElseThrow();
    return function.needsLambda() && function != Builtin.MAP;
  }

  private Part element(Builtin function, Expr expr) {
    Part part = part(expr);
    return function == Builtin.MAP ? part : run -> run.term(part);
  }

  private Part binary(Expr.Binary binary) {
    return switch (binary.operator()) {
      case AND -> chain(binary.operands(), Truth.FALSE);
      case OR -> chain(binary.operands(), Truth.TRUE);
      case ADD -> applied(binary, (_, both) -> Arithmetic.add(both[0], both[1]));
      case SUBTRACT -> applied(binary, (_, both) -> Arithmetic.subtract(both[0], both[1]));
      case MULTIPLY -> applied(binary, (_, both) -> Arithmetic.multiply(both[0], both[1]));
      case DIVIDE -> applied(binary, (_, both) -> Arithmetic.divide(both[0], both[1]));
      case POWER -> applied(binary, (_, both) -> Arithmetic.power(both[0], both[1]));
      case REMAINDER -> applied(binary, (_, both) -> Arithmetic.remainder(both[0], both[1]));
      case COALESCE -> coalesce(part(binary.left()), part(binary.right()));
      case IN, NOT_IN ->
          not(
              test(binary.isNetworkTest() ? ElementTest.IN_NETWORK : ElementTest.IN, binary),
              binary.operator() == BinaryOperator.NOT_IN);
      case NOT_EQUAL -> not(test(ElementTest.EQUAL, binary), true);
      case EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, CONTAINS, STARTS_WITH ->
          test(ElementTest.valueOf(binary.operator().name()), binary);
      case ENDS_WITH, MATCHES -> test(ElementTest.valueOf(binary.operator().name()), binary);
    };
  }

  private static Part coalesce(Part first, Part second) {
    return run -> {
      int before = run.faults().size();
      Value value = first.value(run);
      boolean absent = Comparison.isAbsent(value);
      run.handle(before, fault -> absent || fault.isMissing());
      return absent ? second.value(run) : value;
    };
  }

  private Part presence(Expr.Is is) {
    ElementTest test = ElementTest.valueOf("IS_" + is.state().name());
    Side operand = side(is.operand());
    Value[] nothing = {MISSING};
    return run -> {
      int before = run.faults().size();
      Value[] values = operand.values(run);
      boolean absent = values.length == 1 && Comparison.isAbsent(values[0]);
      run.handle(before, fault -> absent || fault.isMissing());
      return Truth.value(test.any(values, nothing));
    };
  }

  private Part chain(List<Expr> operands, int deciding) {
    List<Part> parts = operands.stream().map(this::condition).toList();
    List<List<String>> tested = operands.stream().map(it -> tested(it).toList()).toList();
    return run -> {
      int before = run.faults().size();
      int result = Truth.not(deciding);
      for (int i = 0; i < parts.size(); i++) {
        run.spend(1);
        int truth = Truth.of(parts.get(i).value(run));
        if (truth == deciding) {
          List<String> paths = tested.get(i);
          run.handle(before, fault -> fault.isMissing() && isBelow(fault.expression(), paths));
          return Truth.value(truth);
        }
        result = truth == Truth.UNKNOWN ? truth : result;
      }
      return Truth.value(result);
    };
  }

  /** Returns the values whose presence a condition tests. */
  private Stream<String> tested(Expr condition) {
    if (condition instanceof Expr.Is is) {
      return Stream.of(printer.apply(is.operand()));
    }
    return condition instanceof Expr.Unary not ? tested(not.operand()) : Stream.empty();
  }

  private static boolean isBelow(String value, List<String> paths) {
    return paths.stream()
        .anyMatch(
            it -> value.equals(it) || value.startsWith(it + ".") || value.startsWith(it + "["));
  }

  private Part test(ElementTest kind, Expr.Binary binary) {
    Side left = side(binary.left());
    Side right = side(binary.right());
    Test test = checked(kind, binary, comparison(kind, binary.right()));
    return explained(
        binary,
        run -> {
          int mark = ValueBudget.mark();
          Value[] ones = left.values(run);
          Value[] others = right.values(run);
          int truth = Truth.FALSE;
          for (Value one : ones) {
            for (Value other : others) {
              truth = Math.max(truth, test.of(run, one, other));
            }
          }
          return Truth.value(ValueBudget.tested(mark, truth));
        });
  }

  private Test comparison(ElementTest kind, Expr right) {
    if (kind == ElementTest.MATCHES && right instanceof Expr.Literal(Value.Text(var source), _)) {
      TextPattern pattern = TextPattern.compile(source).orElse(null);
      if (pattern != null) {
        return (run, one, _) -> Comparison.matches(run.paid(one), pattern);
      }
    }
    if (kind == ElementTest.IN && isInvariant(right) && !isMany(right)) {
      int position = invariants++;
      return (run, one, other) ->
          (one instanceof Value.Text || one instanceof Value.Num)
                  && other instanceof Value.Items list
              ? run.set(position, list).contains(run.paid(one))
              : kind.of(run.paid(one), run.paid(other));
    }
    return (run, one, other) -> {
      if (kind == ElementTest.MATCHES && other instanceof Value.Text(var pattern)) {
        run.spend((long) ElementCode.PATTERN_STEPS * pattern.length());
      }
      return kind.of(run.paid(one), run.paid(other));
    };
  }

  /** A comparison can only be true if the types of its operands fit. */
  private Test checked(ElementTest kind, Expr expr, Test test) {
    String text = printer.apply(expr);
    return (run, one, other) -> {
      int truth = test.of(run, one, other);
      String mismatch = truth == Truth.TRUE ? null : OperandTypes.mismatch(kind, one, other, run);
      if (mismatch != null) {
        run.report(new Fault(false, text, mismatch));
      }
      return truth;
    };
  }

  private Part between(Expr.Between between) {
    Side operand = side(between.operand());
    Part low = part(between.low());
    Part high = part(between.high());
    ElementTest from = ElementTest.GREATER_OR_EQUAL;
    ElementTest to = ElementTest.LESS_OR_EQUAL;
    Test above = checked(from, between, comparison(from, between.low()));
    Test below = checked(to, between, (run, one, other) -> to.of(one, run.paid(other)));
    return explained(
        between,
        run -> {
          Value[] values = operand.values(run);
          Value lowest = low.value(run);
          Value highest = high.value(run);
          int truth = Truth.FALSE;
          for (Value one : values) {
            int inside = Math.min(above.of(run, one, lowest), below.of(run, one, highest));
            truth = Math.max(truth, inside);
          }
          return Truth.value(truth);
        });
  }

  private Side side(Expr expr) {
    if (!(expr instanceof Expr.Path path && isMany(path))) {
      Part one = part(expr);
      return run -> new Value[] {one.value(run)};
    }
    List<Expr.Segment> segments = path.segments();
    int any = segments.indexOf(Expr.Segment.Any.ANY);
    Expr start = new Expr.Path(segments.subList(0, any), path.span());
    Part list = typed(start, Value.Items.class, "a list");
    Object[] steps = FieldPaths.steps(segments.subList(any, segments.size()));
    Fault fault = new Fault(true, printer.apply(path), "is missing or null in an element");
    return run -> {
      Value[] values = Paths.all(list.value(run), steps);
      run.spend(values.length);
      if (Arrays.stream(values).anyMatch(run::lacks)) {
        run.report(fault);
      }
      return values;
    };
  }

  private static boolean isMany(Expr expr) {
    return expr instanceof Expr.Path path && path.segments().contains(Expr.Segment.Any.ANY);
  }

  private static Part not(Part condition, boolean negated) {
    return negated ? run -> Truth.value(Truth.not(Truth.of(condition.value(run)))) : condition;
  }
}

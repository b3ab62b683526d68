package io.distric.dsl.expand;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.feel.FeelCall;
import io.distric.dsl.meaning.Counting;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.ElementSet;
import io.distric.dsl.value.ElementTest;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.TimeOperands;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link ListExpression} to a tree of functions. Each operation spends steps for the
 * size of its operands, so that the steps limit both time and memory. Used once.
 */
final class ElementCode {

  /** The steps for each character of a pattern that is compiled for a single test. */
  static final int PATTERN_STEPS = 100;

  private final Function<Expr, @Nullable ElementSet> sets;
  private final List<Expr> inputs = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private int depth;

  /** Computes the value of a part of an expression. */
  interface Part {
    Value value(ListRun run);
  }

  /** Computes the operands on one side of a comparison: one, or several for {@code [*]}. */
  private interface Side {
    Value[] values(ListRun run);
  }

  ElementCode(Function<Expr, @Nullable ElementSet> sets) {
    this.sets = sets;
  }

  List<Expr> inputs() {
    return List.copyOf(inputs);
  }

  /** The largest number of nested loops. */
  int depth() {
    return depth;
  }

  Part loop(Expr.Call call) {
    Part list = part(call.arguments().getFirst());
    Expr.Lambda lambda = (Expr.Lambda) call.arguments().getLast();
    names.add(lambda.name());
    depth = Math.max(depth, names.size());
    Part body = part(lambda.body());
    names.removeLast();
    return new ElementLoop(Builtin.named(call.function()).orElseThrow(), list, body, names.size());
  }

  private Part part(Expr expr) {
    if (expr instanceof Expr.Literal(var value, _)) {
      return _ -> value;
    }
    if (ElementNames.free(expr).isEmpty()) {
      int position = input(expr);
      return run -> run.input(position);
    }
    Part computed = computed(expr);
    return run -> {
      run.spend(1);
      return computed.value(run);
    };
  }

  private int input(Expr expr) {
    inputs.add(expr);
    return inputs.size() - 1;
  }

  private Part computed(Expr expr) {
    return switch (expr) {
      case Expr.Element(var name, _) -> {
        int level = names.lastIndexOf(name);
        yield run -> level < 0 ? MISSING : run.element(level);
      }
      case Expr.Member(var target, var name, _) -> {
        Part object = part(target);
        yield run -> Paths.field(object.value(run), name);
      }
      case Expr.At at -> at(at);
      case Expr.Unary(var operator, var operand, _) -> {
        Part inner = part(operand);
        yield operator == Expr.UnaryOperator.NOT
            ? not(inner, true)
            : run -> Arithmetic.negate(inner.value(run));
      }
      case Expr.Binary binary -> binary(binary);
      case Expr.Between between -> not(between(between), between.negated());
      case Expr.Is(var operand, var state, var negated, _) -> {
        ElementTest test = ElementTest.valueOf("IS_" + state.name());
        Part tested = part(operand);
        yield not(run -> Truth.value(test.of(tested.value(run), MISSING)), negated);
      }
      case Expr.Conditional conditional -> conditional(conditional);
      case Expr.Call call -> call(call);
      case Expr.ListOf(var elements, _) -> applied(elements, Functions::list);
      case Expr.MapOf(var entries, _) -> {
        String[] keys = entries.stream().map(Expr.Entry::key).toArray(String[]::new);
        yield applied(SubExpressions.of(expr), values -> Functions.map(keys, values));
      }
      case Expr.Template(var parts, _) -> applied(parts, Functions::template);
      // Only a list function evaluates a lambda, and the other two never contain an element.
      case Expr.Lambda _, Expr.Literal _, Expr.Path _ -> _ -> MISSING;
    };
  }

  private Part applied(List<Expr> operands, Function<Value[], Value> operation) {
    Part[] parts = new Part[operands.size()];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = part(operands.get(i));
    }
    return run -> {
      Value[] values = new Value[parts.length];
      for (int i = 0; i < values.length; i++) {
        values[i] = run.paid(parts[i].value(run));
      }
      return operation.apply(values);
    };
  }

  private Part call(Expr.Call call) {
    if (ListExpression.isOne(call)) {
      return loop(call);
    }
    if (call.function().equals(TimeOperands.FUNCTION)) {
      return applied(call.arguments(), TimeOperands::apply);
    }
    FeelCall feel = FeelCall.named(call.function()).orElse(null);
    if (feel != null) {
      return applied(call.arguments(), feel::apply);
    }
    Builtin function = Builtin.named(call.function()).orElse(null);
    if (function == null) {
      return _ -> MISSING;
    }
    // The functions that need the time have no arguments, and therefore are inputs.
    Part result = applied(call.arguments(), values -> function.apply(MISSING, values));
    return run -> run.paid(result.value(run));
  }

  private Part conditional(Expr.Conditional conditional) {
    Part condition = part(conditional.condition());
    Part then = part(conditional.then());
    Part otherwise = part(conditional.otherwise());
    return run -> (Truth.of(condition.value(run)) == Truth.TRUE ? then : otherwise).value(run);
  }

  private Part binary(Expr.Binary binary) {
    List<Expr> both = List.of(binary.left(), binary.right());
    return switch (binary.operator()) {
      case AND -> chain(binary.operands(), Truth.FALSE);
      case OR -> chain(binary.operands(), Truth.TRUE);
      case ADD -> applied(both, values -> Arithmetic.add(values[0], values[1]));
      case SUBTRACT -> applied(both, values -> Arithmetic.subtract(values[0], values[1]));
      case MULTIPLY -> applied(both, values -> Arithmetic.multiply(values[0], values[1]));
      case DIVIDE -> applied(both, values -> Arithmetic.divide(values[0], values[1]));
      case POWER -> applied(both, values -> Arithmetic.power(values[0], values[1]));
      case REMAINDER -> applied(both, values -> Arithmetic.remainder(values[0], values[1]));
      case COALESCE -> {
        Part first = part(binary.left());
        Part second = part(binary.right());
        yield run -> {
          Value value = first.value(run);
          return Comparison.isAbsent(value) ? second.value(run) : value;
        };
      }
      case IN, NOT_IN -> not(in(binary), binary.operator() == BinaryOperator.NOT_IN);
      case NOT_EQUAL -> not(test(ElementTest.EQUAL, binary), true);
      case MATCHES -> matches(binary);
      case EQUAL,
          LESS,
          LESS_OR_EQUAL,
          GREATER,
          GREATER_OR_EQUAL,
          CONTAINS,
          STARTS_WITH,
          ENDS_WITH ->
          test(ElementTest.valueOf(binary.operator().name()), binary);
    };
  }

  private Part chain(List<Expr> operands, int deciding) {
    List<Part> parts = operands.stream().map(this::part).toList();
    return run -> {
      int result = Truth.not(deciding);
      for (int i = 0; i < parts.size() && result != deciding; i++) {
        run.spend(1);
        int truth = Truth.of(parts.get(i).value(run));
        result = truth == Truth.not(deciding) ? result : truth;
      }
      return Truth.value(result);
    };
  }

  private Part test(ElementTest test, Expr.Binary binary) {
    Side left = side(binary.left());
    Side right = side(binary.right());
    return run -> {
      int truth = Truth.FALSE;
      Value[] others = right.values(run);
      for (Value one : left.values(run)) {
        for (Value other : others) {
          if (test == ElementTest.MATCHES && other instanceof Value.Text(var pattern)) {
            run.spend((long) PATTERN_STEPS * pattern.length());
          }
          truth = Math.max(truth, test.of(run.paid(one), run.paid(other)));
        }
      }
      return Truth.value(truth);
    };
  }

  private Part matches(Expr.Binary binary) {
    TextPattern pattern =
        binary.right() instanceof Expr.Literal(Value.Text(var source), _)
            ? TextPattern.compile(source).orElse(null)
            : null;
    return pattern == null
        ? test(ElementTest.MATCHES, binary)
        : applied(
            List.of(binary.left()), values -> Truth.value(Comparison.matches(values[0], pattern)));
  }

  /** Searches a list from outside in a hash table, so that its length costs no steps. */
  private Part in(Expr.Binary binary) {
    if (binary.isNetworkTest()) {
      return test(ElementTest.IN_NETWORK, binary);
    }
    if (!ElementNames.free(binary.right()).isEmpty()) {
      return test(ElementTest.IN, binary);
    }
    Part operand = part(binary.left());
    ElementSet shared = sets.apply(binary.right());
    int position = input(binary.right());
    return run -> {
      Value value = run.paid(operand.value(run));
      if (Comparison.isAbsent(value) || !(run.input(position) instanceof Value.Items list)) {
        return MISSING;
      }
      if (!(value instanceof Value.Text || value instanceof Value.Num)) {
        return Truth.value(Comparison.in(value, run.paid(list)));
      }
      ElementSet set = shared == null ? run.set(position, list) : shared;
      run.paid(set.others());
      return Truth.value(set.contains(value));
    };
  }

  private Part between(Expr.Between between) {
    Side operand = side(between.operand());
    Part low = part(between.low());
    Part high = part(between.high());
    return run -> {
      Value lowest = low.value(run);
      Value highest = high.value(run);
      int truth = Truth.FALSE;
      for (Value one : operand.values(run)) {
        truth =
            Math.max(truth, Comparison.between(run.paid(one), run.paid(lowest), run.paid(highest)));
      }
      return Truth.value(truth);
    };
  }

  private Side side(Expr expr) {
    int any = expr instanceof Expr.Path path ? path.segments().indexOf(Expr.Segment.Any.ANY) : -1;
    if (any < 0) {
      Part one = part(expr);
      return run -> new Value[] {one.value(run)};
    }
    List<Expr.Segment> segments = ((Expr.Path) expr).segments();
    Part list = part(new Expr.Path(segments.subList(0, any), expr.span()));
    Object[] steps = FieldPaths.steps(segments.subList(any, segments.size()));
    return run -> Paths.all(run.paid(list.value(run)), steps);
  }

  private static Part not(Part condition, boolean negated) {
    return negated ? run -> Truth.value(Truth.not(Truth.of(condition.value(run)))) : condition;
  }

  private Part at(Expr.At at) {
    Part whole = part(at.target());
    Part selector = part(at.key());
    Counting counting = at.counting();
    return run -> Paths.at(whole.value(run), run.paid(selector.value(run)), counting);
  }
}

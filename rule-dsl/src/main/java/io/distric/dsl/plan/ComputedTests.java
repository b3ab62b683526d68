package io.distric.dsl.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.plan.Literal.Test;
import io.distric.dsl.plan.Operand.Form;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts the tests that {@link FieldTests} cannot, by testing a computed {@link Operand}. For
 * {@code a + b > 5} this is {@code a + b}. If a test has no constant side, it is the whole test.
 */
record ComputedTests(FieldResolver fields) {

  /** The functions that are often compared with texts that look like times, and return texts. */
  private static final Set<String> TEXT_FUNCTIONS =
      Set.of("date", "text", "substring", "lower", "upper", "trim", "normalize", "replace");

  /** A literal without its slot. */
  private record Split(Operand operand, Test test, int wanted) {}

  /** Converts a test with these accepted results; empty if its operand has no slot. */
  Optional<Literal> literal(Expr expr, int wanted) {
    if (fields.known(expr) != null) {
      return Optional.empty();
    }
    Split split = split(expr, wanted);
    int slot = fields.computed(split == null ? new Operand(expr, Form.SAME) : split.operand);
    if (slot < 0) {
      return Optional.empty();
    }
    return Optional.of(
        split == null
            ? FieldTests.flag(slot, wanted)
            : new Literal(slot, split.test, split.wanted));
  }

  private @Nullable Split split(Expr expr, int wanted) {
    if (expr instanceof Expr.Binary binary && binary.operator().isTest()) {
      return binary(binary, wanted);
    }
    if (expr instanceof Expr.Is(var operand, var state, var negated, _) && !isMany(operand)) {
      return new Split(
          new Operand(operand, Form.SAME),
          new Test.Is(state),
          negated ? Literal.negated(wanted) : wanted);
    }
    return expr instanceof Expr.Between between
        ? between(between, between.negated() ? Literal.negated(wanted) : wanted)
        : null;
  }

  private @Nullable Split between(Expr.Between between, int wanted) {
    Expr operand = between.operand();
    Value least = fields.known(between.low());
    Value most = fields.known(between.high());
    if (!isMany(operand)
        && least != null
        && most != null
        && least.getClass() == most.getClass()
        && form(least).of(least) instanceof Value.Num(var from)
        && form(most).of(most) instanceof Value.Num(var to)) {
      return new Split(
          new Operand(operand, form(least)), new Test.Range(from, false, to, false), wanted);
    }
    return null;
  }

  private @Nullable Split binary(Expr.Binary binary, int wanted) {
    BinaryOperator operator = binary.operator();
    boolean negated = operator == BinaryOperator.NOT_EQUAL || operator == BinaryOperator.NOT_IN;
    int accepted = negated ? Literal.negated(wanted) : wanted;
    if (negated) {
      operator = operator == BinaryOperator.NOT_IN ? BinaryOperator.IN : BinaryOperator.EQUAL;
    }
    Value constant = fields.known(binary.right());
    if (constant != null) {
      return binary.isNetworkTest()
          ? network(binary.left(), constant, accepted)
          : compared(binary.left(), operator, constant, accepted);
    }
    BinaryOperator mirrored = operator.mirrored();
    Value first = fields.known(binary.left());
    return mirrored != null && first != null
        ? compared(binary.right(), mirrored, first, accepted)
        : null;
  }

  private static @Nullable Split network(Expr address, Value constant, int wanted) {
    Network network = constant instanceof Value.Text(var text) ? Network.parse(text) : null;
    if (network == null || network.numbers().isEmpty() || isMany(address)) {
      return null;
    }
    Test range =
        new Test.Range(network.numbers().getFirst(), false, network.numbers().getLast(), false);
    return new Split(
        new Operand(address, network.isVersion4() ? Form.IPV4 : Form.IPV6), range, wanted);
  }

  private static @Nullable Split compared(
      Expr operand, BinaryOperator operator, Value constant, int wanted) {
    Test test = FieldTests.test(operator, form(constant).of(constant), wanted);
    if (test == null) {
      return null;
    }
    if (isMany(operand)) {
      return ofElements(operand, test, constant, wanted);
    }
    if (test instanceof Test.Range) {
      return new Split(new Operand(operand, form(constant)), test, wanted);
    }
    // A computed time equals a text with the same time, which the index would not find.
    boolean text = operand instanceof Expr.Call call && TEXT_FUNCTIONS.contains(call.function());
    boolean equality = !test.constants().isEmpty() || test instanceof Test.Contains;
    boolean temporal =
        form(constant) != Form.SAME || (!text && equality && hasTimeInText(constant));
    return temporal ? null : new Split(new Operand(operand, Form.SAME), test, wanted);
  }

  /**
   * Converts a test with {@code [*]} to one of the list of all values. This keeps the result true,
   * but can exchange false and unknown.
   */
  private static @Nullable Split ofElements(Expr path, Test test, Value constant, int wanted) {
    if ((wanted != Literal.TRUE && wanted != Literal.NOT_TRUE) || form(constant) != Form.SAME) {
      return null;
    }
    if (test instanceof Test.Range range) {
      return new Split(
          new Operand(path, range.low() == null ? Form.LEAST : Form.GREATEST), test, wanted);
    }
    return test instanceof Test.Equal(Value.Text(var text)) && !hasTimeInText(constant)
        ? new Split(new Operand(path, Form.SAME), new Test.Contains(text), wanted)
        : null;
  }

  private static Form form(Value constant) {
    if (constant instanceof Value.Time) {
      return Form.EPOCH;
    }
    return constant instanceof Value.Length ? Form.SECONDS : Form.SAME;
  }

  private static boolean hasTimeInText(Value constant) {
    if (constant instanceof Value.Items(var elements)) {
      return elements.stream().anyMatch(ComputedTests::hasTimeInText);
    }
    return constant instanceof Value.Text(var text)
        && (Times.instant(text).isPresent() || Times.length(text).isPresent());
  }

  private static boolean isMany(Expr expr) {
    return expr instanceof Expr.Path path && path.segments().contains(Expr.Segment.Any.ANY);
  }
}

package io.distric.dsl.check.condition;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.check.condition.Atom.Test;
import io.distric.dsl.expand.Constants;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Splits conditions into {@link Atom}s, the operands of {@code and}. Replaces the names of lets and
 * constants by their values.
 */
public final class AtomReader {

  /** Maximum number of lets that are replaced inside each other. */
  private static final int DEPTH_MAX = 16;

  /** Maximum length of a list that is analysed. Each rule needs a copy of it. */
  private static final int LIST_LENGTH_MAX = 10_000;

  private final Map<String, Value> constants = new HashMap<>();

  public AtomReader(Model model) {
    model.constants().forEach(this::addConstant);
    model.lists().forEach(this::addConstant);
  }

  /** Evaluates a constant, which can only use those above it. */
  private void addConstant(Expr.Entry entry) {
    known(entry.value(), Map.of()).ifPresent(value -> constants.put(entry.key(), value));
  }

  /** The atoms of the condition of a rule. */
  public Conjunction when(Rule rule) {
    return rule.when().map(when -> of(when, rule)).orElseGet(() -> new Conjunction(List.of()));
  }

  /** The atoms of another condition in a rule, such as an exception. */
  public Conjunction of(Expr condition, Rule rule) {
    Map<String, Expr> lets = new HashMap<>();
    rule.lets().forEach(let -> lets.put(let.key(), let.value()));
    return of(condition, lets);
  }

  /**
   * The atoms of a condition in a workflow.
   *
   * @param own the names of its steps and elements, which hide constants
   */
  public Conjunction of(Expr condition, Set<String> own) {
    Map<String, Expr> lets = new HashMap<>();
    for (Expr.Path path : ReadPaths.of(condition)) {
      if (own.contains(path.head())) {
        lets.put(path.head(), new Expr.Path(path.segments().subList(0, 1), path.span()));
      }
    }
    return of(condition, lets);
  }

  private Conjunction of(Expr condition, Map<String, Expr> lets) {
    List<Atom> atoms = new ArrayList<>();
    add(condition, false, lets, 0, atoms);
    return new Conjunction(atoms);
  }

  private void add(
      Expr expr, boolean negated, Map<String, Expr> lets, int depth, List<Atom> atoms) {
    Expr let = lets.get(name(expr));
    if (let != null && depth < DEPTH_MAX) {
      add(let, negated, lets, depth + 1, atoms);
    } else if (expr instanceof Expr.Unary(var operator, var operand, _)
        && operator == Expr.UnaryOperator.NOT) {
      add(operand, !negated, lets, depth, atoms);
    } else if (expr instanceof Expr.Binary(var operator, var left, var right, _)
        && operator == (negated ? BinaryOperator.OR : BinaryOperator.AND)) {
      add(left, negated, lets, depth, atoms);
      add(right, negated, lets, depth, atoms);
    } else {
      test(expr, negated, lets, atoms);
    }
  }

  void test(Expr expr, boolean negated, Map<String, Expr> lets, List<Atom> atoms) {
    Expr whole = negated ? new Expr.Unary(Expr.UnaryOperator.NOT, expr, expr.span()) : expr;
    int before = atoms.size();
    switch (expr) {
      case Expr.Binary(var operator, var left, var right, _) -> {
        compare(negated ? opposite(operator) : operator, left, right, whole, lets, atoms);
      }
      case Expr.Between(var operand, var low, var high, var not, _) when not == negated -> {
        compare(BinaryOperator.GREATER_OR_EQUAL, operand, low, whole, lets, atoms);
        compare(BinaryOperator.LESS_OR_EQUAL, operand, high, whole, lets, atoms);
      }
      case Expr.Is(var operand, var state, var not, _) ->
          add(operand, presence(state, not != negated), whole, lets, atoms);
      case Expr.Path path ->
          add(path, new Test.OneOf(Set.of(Value.Bool.of(!negated))), whole, lets, atoms);
      case Expr.Lambda _, Expr.Element _ -> {}
      case Expr.Between _, Expr.Literal _, Expr.At _, Expr.Member _, Expr.Unary _ -> {}
      case Expr.Conditional _, Expr.Call _, Expr.ListOf _, Expr.MapOf _, Expr.Template _ -> {}
    }
    boolean range = expr instanceof Expr.Between between && between.negated() == negated;
    if (atoms.size() < before + (range ? 2 : 1)) {
      // Without this atom, the analysed part would seem to imply the whole condition.
      atoms.add(new Atom("(" + ExpressionPrinter.print(whole) + ")", Test.Opaque.OPAQUE, whole));
    }
  }

  private void compare(
      BinaryOperator operator,
      Expr left,
      Expr right,
      Expr whole,
      Map<String, Expr> lets,
      List<Atom> atoms) {
    Optional<Value> leftValue = known(left, lets);
    Optional<Value> rightValue = known(right, lets);
    if (rightValue.isPresent() && leftValue.isEmpty()) {
      test(operator, rightValue.get()).ifPresent(test -> add(left, test, whole, lets, atoms));
    } else if (leftValue.isPresent() && rightValue.isEmpty()) {
      Optional.ofNullable(operator.mirrored())
          .flatMap(mirror -> test(mirror, leftValue.get()))
          .ifPresent(test -> add(right, test, whole, lets, atoms));
    }
  }

  private static void add(
      Expr subject, Test test, Expr whole, Map<String, Expr> lets, List<Atom> atoms) {
    // Two tests with [*] can be true for different elements, so they cannot contradict each other.
    if (ReadPaths.of(subject).stream()
        .noneMatch(path -> path.segments().contains(Segment.Any.ANY))) {
      Expr value = lets.getOrDefault(name(subject), subject);
      atoms.add(new Atom(ExpressionPrinter.print(value), test, whole));
    }
  }

  static Optional<Test> test(BinaryOperator operator, Value value) {
    return switch (operator) {
      case EQUAL -> set(List.of(value)).map(Test.OneOf::new);
      case NOT_EQUAL -> set(List.of(value)).map(Test.NoneOf::new);
      case IN -> elements(value).map(Test.OneOf::new);
      case NOT_IN -> elements(value).map(Test.NoneOf::new);
      case GREATER, GREATER_OR_EQUAL ->
          value instanceof Value.Num(var number)
              ? Optional.of(new Test.AtLeast(number, operator == BinaryOperator.GREATER_OR_EQUAL))
              : Optional.empty();
      case LESS, LESS_OR_EQUAL ->
          value instanceof Value.Num(var number)
              ? Optional.of(new Test.AtMost(number, operator == BinaryOperator.LESS_OR_EQUAL))
              : Optional.empty();
      case CONTAINS, STARTS_WITH, ENDS_WITH, MATCHES, AND, OR -> Optional.empty();
      case ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE -> Optional.empty();
    };
  }

  /** Whether a value only equals itself. A time also equals a text with the same time. */
  private static boolean equalsOnlyItself(Value value) {
    return switch (value) {
      case Value.Num _, Value.Bool _ -> true;
      case Value.Text(var text) -> Times.instant(text).isEmpty() && Times.length(text).isEmpty();
      case Value.Missing _, Value.Null _, Value.Time _, Value.Length _ -> false;
      case Value.Items _, Value.Fields _ -> false;
    };
  }

  private static Optional<Set<Value>> elements(Value list) {
    return list instanceof Value.Items(var values) && values.size() <= LIST_LENGTH_MAX
        ? set(values)
        : Optional.empty();
  }

  private static Optional<Set<Value>> set(List<Value> values) {
    return values.stream().allMatch(AtomReader::equalsOnlyItself)
        ? Optional.of(Set.copyOf(values))
        : Optional.empty();
  }

  /** The value of a constant expression without lets, or else the expression. */
  public Object valueOf(Expr expr) {
    return known(expr, Map.of()).<Object>map(value -> value).orElse(expr);
  }

  /** The value of a constant expression. Lets hide constants with the same name. */
  Optional<Value> known(Expr expr, Map<String, Expr> lets) {
    return Optional.ofNullable(
        Constants.of(
            expr, path -> lets.containsKey(name(path)) ? null : constants.get(name(path))));
  }

  private static Test presence(Expr.Presence state, boolean negated) {
    return switch (state) {
      case MISSING -> negated ? Test.Presence.PRESENT : Test.Presence.MISSING;
      case PRESENT -> negated ? Test.Presence.MISSING : Test.Presence.PRESENT;
      case NULL -> negated ? Test.Presence.NOT_NULL : Test.Presence.NULL;
    };
  }

  /** The negated operator. Operators that the linter does not analyse are returned unchanged. */
  static BinaryOperator opposite(BinaryOperator operator) {
    return switch (operator) {
      case EQUAL -> BinaryOperator.NOT_EQUAL;
      case NOT_EQUAL -> BinaryOperator.EQUAL;
      case LESS -> BinaryOperator.GREATER_OR_EQUAL;
      case LESS_OR_EQUAL -> BinaryOperator.GREATER;
      case GREATER -> BinaryOperator.LESS_OR_EQUAL;
      case GREATER_OR_EQUAL -> BinaryOperator.LESS;
      case IN -> BinaryOperator.NOT_IN;
      case NOT_IN -> BinaryOperator.IN;
      case CONTAINS, STARTS_WITH, ENDS_WITH, MATCHES -> operator;
      case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE -> operator;
    };
  }

  /** The name that an expression consists of; empty for other expressions. */
  private static String name(Expr expr) {
    return expr instanceof Expr.Path path && path.segments().size() == 1 ? path.head() : "";
  }
}

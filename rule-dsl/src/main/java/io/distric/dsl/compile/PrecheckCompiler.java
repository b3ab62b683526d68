package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.SLOTS;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.Need;
import io.distric.dsl.match.rule.Prechecks;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compiles the {@link Prechecks} of a catalog. Used once. */
final class PrecheckCompiler {

  /** For a value of more rules, a trial with the index is faster than testing their conditions. */
  private static final int CONDITIONS_MAX = 100;

  /** For more values, a trial of each message is faster than testing them. */
  private static final int VALUES_MAX = 1000;

  /** Limits the conditions of all values together, because each edit compiles them again. */
  private static final int ALL_CONDITIONS_MAX = 2000;

  private static final Value FRACTION = new Value.Num(new BigDecimal("0.5"));

  private final Environment environment;
  private final SlotTable slots;
  private final Set<Expr.Segment> changed;
  private final DispatchClassWriter writer = new DispatchClassWriter(SLOTS);

  /** The numbers of the compiled conditions. The columns of a decision have the same ones. */
  private final Map<Condition, Integer> numbers = new HashMap<>();

  private record Condition(Optional<String> on, Expr expr) {}

  /**
   * Creates a compiler.
   *
   * @param changed the first steps of the fields that rules set
   */
  PrecheckCompiler(Environment environment, SlotTable slots, Set<Expr.Segment> changed) {
    this.environment = environment;
    this.slots = slots;
    this.changed = Set.copyOf(changed);
  }

  /** Takes the values with the rules that need them. */
  Prechecks compile(Map<NeededValue, List<Rule>> values) {
    List<Map.Entry<NeededValue, List<Rule>>> tested =
        values.entrySet().stream()
            .filter(it -> needsTest(it.getKey()))
            .limit(VALUES_MAX + 1)
            .toList();
    if (tested.size() > VALUES_MAX) {
      return Prechecks.ALWAYS_FAIL;
    }
    int rulesMax = Math.min(CONDITIONS_MAX, ALL_CONDITIONS_MAX / Math.max(1, tested.size()));
    List<Prechecks.Check> checks = new ArrayList<>();
    for (Map.Entry<NeededValue, List<Rule>> value : tested) {
      List<Rule> rules = value.getValue();
      checks.add(check(value.getKey(), rules.size() > rulesMax ? List.of() : conditions(rules)));
    }
    return new Prechecks(checks, RuleCompiler.load(writer));
  }

  private boolean needsTest(NeededValue needed) {
    return isKnownEarly(needed.value()) && !alwaysFits(needed.value(), needed.need());
  }

  /** Whether an expression has its value before windows count and rules run. */
  private boolean isKnownEarly(Expr expr) {
    return ReadPaths.of(expr).stream()
        .noneMatch(
            path ->
                FactNames.isFact(path.head())
                    || slots.scores().containsKey(path.head())
                    || path.field().stream().limit(1).anyMatch(changed::contains));
  }

  private static boolean alwaysFits(Expr expr, Need need) {
    return sample(expr).filter(need::accepts).isPresent() && need.accepts(Value.Missing.MISSING);
  }

  /** Returns a value of the type that an operator gives, besides the missing value. */
  private static Optional<Value> sample(Expr expr) {
    if (!(expr instanceof Expr.Binary binary)) {
      return expr instanceof Expr.Is || expr instanceof Expr.Between
          ? Optional.of(Value.Bool.TRUE)
          : Optional.empty();
    }
    return switch (binary.operator()) {
      case ADD, COALESCE -> Optional.empty();
      case SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER -> Optional.of(FRACTION);
      case AND, OR, EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
          Optional.of(Value.Bool.TRUE);
      case IN, NOT_IN, CONTAINS, STARTS_WITH, ENDS_WITH, MATCHES -> Optional.of(Value.Bool.TRUE);
    };
  }

  private Prechecks.Check check(NeededValue needed, List<Expr> early) {
    RuleNameWriter names =
        new RuleNameWriter(environment, slots, needed.on(), List.of(), List.of(), new BitSet());
    int slot = needed.value() instanceof Expr.Path path ? names.slot(path) : -1;
    int value = slot < 0 ? writer.value(names, code -> code.returning(needed.value())) : -1;
    List<Integer> conditions =
        early.stream()
            .map(
                it -> numbers.computeIfAbsent(new Condition(needed.on(), it), _ -> test(names, it)))
            .toList();
    SchemaMark schema = needed.on().map(slots::mark).orElse(SchemaMark.ANY);
    return new Prechecks.Check(schema, needed.need(), slot, value, conditions);
  }

  private int test(RuleNameWriter names, Expr condition) {
    return writer.test(names, code -> code.conditions().returnIs(condition, Truth.TRUE));
  }

  /** Returns conditions of which one holds if any of the rules applies; none if that is open. */
  private List<Expr> conditions(List<Rule> rules) {
    List<Optional<Expr>> all = rules.stream().map(this::earlyCondition).distinct().toList();
    return all.contains(Optional.empty())
        ? List.of()
        : all.stream().flatMap(Optional::stream).toList();
  }

  private Optional<Expr> earlyCondition(Rule rule) {
    return rule.when().stream()
        .flatMap(when -> when.operands(BinaryOperator.AND).stream())
        .flatMap(part -> NeededValue.withoutLets(part, rule))
        .filter(part -> isKnownEarly(part) && !NeededValue.decides(part))
        .reduce((one, other) -> new Expr.Binary(BinaryOperator.AND, one, other, Span.NONE));
  }
}

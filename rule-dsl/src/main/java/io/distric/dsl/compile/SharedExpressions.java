package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.SLOTS;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.match.index.RuleIndex;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.RuleCode;
import io.distric.dsl.match.rule.SharedValue;
import io.distric.dsl.plan.FieldResolver;
import io.distric.dsl.plan.IndexCondition;
import io.distric.dsl.plan.Operand;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Plans the conditions of rules that are compiled together, and gives slots to the expressions that
 * they share. Such an expression is computed for each message, so it only gets a slot if the rules
 * would otherwise compute it more often. Used once.
 */
final class SharedExpressions {

  /** The estimated number of evaluations for each message from which an expression is shared. */
  private static final double EVALUATIONS_MIN = 2;

  private final List<RuleWriter> rules;
  private final SlotTable slots;

  /** The positions of the rules that test each operand. */
  private final Map<Key, List<Integer>> users = new LinkedHashMap<>();

  private final Map<Key, SharedValue> shared = new HashMap<>();

  /** The schema is a part of the key, because it converts fields to times. */
  private record Key(Operand operand, Optional<String> schema) {}

  /** The condition of a rule for the index, and the shared values that it tests. */
  record Plan(IndexCondition condition, List<SharedValue> shared) {}

  private record Resolver(RuleWriter rule, ToIntFunction<Key> computed) implements FieldResolver {

    @Override
    public int slot(Expr.Path path) {
      return rule.names().slot(path);
    }

    @Override
    public @Nullable Value known(Expr expr) {
      return rule.names().known(expr);
    }

    @Override
    public int computed(Operand operand) {
      return LetInliner.inlined(operand.expr(), rule.rule().lets())
          .map(
              expr ->
                  computed.applyAsInt(new Key(new Operand(expr, operand.form()), rule.rule().on())))
          .orElse(-1);
    }
  }

  private SharedExpressions(List<RuleWriter> rules, SlotTable slots) {
    this.rules = rules;
    this.slots = slots;
  }

  /** Returns a plan for each rule. */
  static List<Plan> plan(List<RuleWriter> rules, SlotTable slots) {
    return new SharedExpressions(rules, slots).plan();
  }

  private List<Plan> plan() {
    List<Plan> plans = new ArrayList<>(rules.size());
    for (RuleWriter rule : rules) {
      plans.add(
          new Plan(
              rule.condition(new Resolver(rule, key -> register(key, plans.size()))), List.of()));
    }
    users.values().removeIf(list -> list.size() < EVALUATIONS_MIN);
    if (users.isEmpty()) {
      return plans;
    }
    double[] shares = RuleIndex.shares(plans.stream().map(Plan::condition).toList());
    users
        .values()
        .removeIf(list -> list.stream().mapToDouble(rule -> shares[rule]).sum() < EVALUATIONS_MIN);
    List<Key> keys = List.copyOf(users.keySet());
    for (int from = 0; from < keys.size(); from += RuleCompiler.GROUP_RULES) {
      compile(keys.subList(from, Math.min(keys.size(), from + RuleCompiler.GROUP_RULES)));
    }
    users.values().stream()
        .flatMap(List::stream)
        .distinct()
        .forEach(rule -> plans.set(rule, withShared(rules.get(rule))));
    return plans;
  }

  private int register(Key key, int rule) {
    users.computeIfAbsent(key, _ -> new ArrayList<>()).add(rule);
    return -1;
  }

  private void compile(List<Key> keys) {
    DispatchClassWriter writer = new DispatchClassWriter(SLOTS);
    List<BitSet> reads = new ArrayList<>();
    for (Key key : keys) {
      reads.add(new BitSet());
      RuleWriter user = rules.get(Objects.requireNonNull(users.get(key)).getFirst());
      writer.value(
          user.names().withoutLets(reads.getLast()), code -> code.returning(key.operand.expr()));
    }
    RuleCode code = writer.define(RuleCode.class);
    for (int i = 0; i < keys.size(); i++) {
      Key key = keys.get(i);
      SchemaMark schema = key.schema.map(slots::mark).orElse(SchemaMark.ANY);
      shared.put(
          key,
          new SharedValue(
              slots.addComputed(),
              schema,
              code,
              i,
              key.operand.form(),
              reads.get(i).stream().toArray()));
    }
  }

  private Plan withShared(RuleWriter rule) {
    List<SharedValue> tested = new ArrayList<>();
    ToIntFunction<Key> slot =
        key -> {
          SharedValue value = shared.get(key);
          if (value == null) {
            return -1;
          }
          tested.add(value);
          value.collectSlots(rule.names().used());
          return value.slot();
        };
    return new Plan(rule.condition(new Resolver(rule, slot)), tested);
  }
}

package io.distric.dsl.compile;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.WindowRead;
import io.distric.dsl.explain.RuleJudge;
import io.distric.dsl.input.KeyPart;
import io.distric.dsl.input.NumberField;
import io.distric.dsl.input.NumberFields;
import io.distric.dsl.input.SetField;
import io.distric.dsl.input.ValidityTests;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.Admission;
import io.distric.dsl.match.rule.Prechecks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The requirements of a catalog's rules for messages. Immutable.
 *
 * @param numbers the fields that rules use as numbers. Edits only add fields
 * @param special the rules that set a field, test validity, or have actions to check, by their ids
 * @param needing the rules that give values to decisions, models or options, by their ids
 */
record RuleDemands(
    Set<NumberField> numbers, Map<String, Demand> special, Map<String, Needs> needing) {

  static final RuleDemands NONE = new RuleDemands(Set.of(), Map.of(), Map.of());

  /** A rule, and the values that can refuse its messages. */
  record Needs(Rule rule, List<NeededValue> values) {}

  /**
   * What one rule demands, so that an edit need not read the other rules again.
   *
   * @param on the schema of the rule
   * @param checksActions whether an action can lack a value, or read a decision or model
   */
  record Demand(
      Optional<String> on, List<SetField> sets, boolean testsValidity, boolean checksActions) {

    static Demand of(Rule rule) {
      var calls = Calls.names(rule);
      boolean checksActions =
          calls.stream().anyMatch(FactNames::isDecision)
              || rule.effects().stream()
                  .anyMatch(
                      it ->
                          it instanceof Effect.Run run
                              && !StartOptions.required(run.options()).isEmpty());
      return new Demand(
          rule.on(), SetField.of(rule), calls.contains(ValidityTests.FUNCTION), checksActions);
    }

    boolean testsValidityOf(String schema) {
      return testsValidity && on.orElse(schema).equals(schema);
    }
  }

  /**
   * Returns the demands in the next version of the catalog.
   *
   * @param replaced ids of removed and changed rules
   * @param rules new and changed rules, in the form that is compiled
   */
  RuleDemands after(
      Set<String> replaced,
      List<Rule> rules,
      Environment environment,
      FactUses uses,
      SlotTable slots) {
    if (!environment.isUpgraded()) {
      return NONE;
    }
    boolean hasWindows = !uses.windows().isEmpty();
    Set<NumberField> fields = new HashSet<>(numbers);
    Map<String, Demand> kept = new HashMap<>(special);
    replaced.forEach(kept::remove);
    Map<String, Needs> needs = new HashMap<>(needing);
    replaced.forEach(needs::remove);
    Function<Rule, Set<NumberField>> search = search(environment, slots);
    for (Rule rule : rules) {
      if (!rule.shadow()) {
        fields.addAll(search.apply(rule));
        Demand demand = Demand.of(rule);
        if (!demand.sets.isEmpty() || demand.testsValidity || demand.checksActions) {
          kept.put(rule.id(), demand);
        }
        List<NeededValue> values = hasWindows ? NeededValue.of(rule, environment) : List.of();
        if (!values.isEmpty()) {
          needs.put(rule.id(), new Needs(rule, values));
        }
      }
    }
    return new RuleDemands(fields, kept, needs);
  }

  private static Function<Rule, Set<NumberField>> search(Environment environment, SlotTable slots) {
    Set<String> scores = Set.copyOf(slots.scores().keySet());
    return rule ->
        NumberFields.of(
            rule,
            environment.fields(rule.on()),
            name -> scores.contains(name) ? Scores.START : environment.constant(name));
  }

  private static List<KeyPart> keys(Environment environment, FactUses uses) {
    List<KeyPart> keys = new ArrayList<>();
    for (WindowRead read : uses.differentReads()) {
      Optional<String> on = read.messages();
      for (Expr part : read.keyParts()) {
        var fields = NumberFields.ofKey(part, environment.fields(on), environment::constant);
        keys.add(new KeyPart(read.name(), on, part, fields));
      }
    }
    return keys;
  }

  private Prechecks prechecks(Environment environment, List<SetField> set, SlotTable slots) {
    Map<NeededValue, List<Rule>> users = new HashMap<>();
    for (Needs needs : needing.values()) {
      needs.values.forEach(it -> users.computeIfAbsent(it, _ -> new ArrayList<>()).add(needs.rule));
    }
    return new PrecheckCompiler(environment, slots, SetField.firstSteps(set)).compile(users);
  }

  /** Returns the checks of a matcher, and assigns slots to their fields. */
  Admission admission(Environment environment, FactUses uses, SlotTable slots) {
    if (!environment.isUpgraded()) {
      return Admission.NONE;
    }
    List<Rule> windows =
        uses.facts().windows().stream()
            .map(it -> environment.prepared(it.asCountingRule()))
            .toList();
    Function<Rule, Set<NumberField>> search = search(environment, slots);
    Set<NumberField> fields = new HashSet<>(numbers);
    windows.forEach(window -> fields.addAll(search.apply(window)));
    List<KeyPart> keys = keys(environment, uses);
    Set<Demand> all = new HashSet<>(special.values());
    Set<String> enforced =
        environment.schemas().stream()
            .filter(_ -> environment.validation() == Validation.UNLESS_TESTED)
            .map(Schema::name)
            .filter(name -> all.stream().noneMatch(it -> it.testsValidityOf(name)))
            .collect(Collectors.toSet());
    List<SetField> set = all.stream().flatMap(it -> it.sets.stream()).toList();
    return new Admission(
        new RuleJudge(
            environment.shared(),
            environment.values(),
            slots.scores().keySet(),
            uses.facts(),
            new RuleJudge.Windows(windows, keys),
            search),
        environment.schemas(),
        enforced,
        new Admission.Fields(List.copyOf(fields), keys, set, prechecks(environment, set, slots)),
        all.stream().anyMatch(Demand::checksActions),
        slots);
  }
}

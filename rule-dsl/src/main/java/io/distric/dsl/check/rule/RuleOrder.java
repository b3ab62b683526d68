package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.check.condition.Atom;
import io.distric.dsl.check.condition.AtomReader;
import io.distric.dsl.check.condition.Conjunction;
import io.distric.dsl.check.condition.Overlaps;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.rule.Claims.Claim;
import io.distric.dsl.check.rule.Claims.Kind;
import io.distric.dsl.check.rule.Claims.Target;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds rules of one priority whose order decides a result, rules that read a score too early, and
 * rules that start a workflow although their reply is overruled. Each changed rule in a file is
 * compared with all rules that can match the same message. Both rules of a pair get a finding,
 * because a catalog refuses only the rule whose text has changed.
 */
public final class RuleOrder {

  /** For so few changed rules, a quick test is cheaper than reading the cases of all others. */
  private static final int EDITS_MAX = 8;

  /** A special case comes before a general rule. Otherwise the order of the file is proposed. */
  private static final Comparator<Case> SPECIAL_FIRST =
      Comparator.<Case>comparingInt(it -> -it.tests())
          .thenComparingInt(it -> it.rule().span().line())
          .thenComparing(it -> it.rule().id());

  /** A prime, because priorities are often multiples of ten. */
  private static final int BUCKETS = 31;

  private static final RulesById.Lookup BY_BUCKET =
      new RulesById.Lookup(it -> Set.of(bucket(it.priority())));

  private static final Function<Model, Stream<Rule>> STARTING_REPLIERS =
      RulesById.Lookup.passing(it -> replies(it) && Claims.started(it).isPresent());

  /** The changed rules that have no finding yet. */
  private final Set<String> open;

  private final Claims claims;
  private final RuleCases cases;
  private final Function<Rule, ItemDiagnostics> diagnostics;

  /**
   * A case in which a rule has a claim.
   *
   * @param tests the number of tests in the condition
   * @param isAfter whether this describes the message after the actions of the rule
   */
  private record Case(
      Claim claim, int tests, Conjunction when, List<Conjunction> exceptions, boolean isAfter) {
    Rule rule() {
      return claim.rule();
    }

    boolean meets(Case other) {
      return !(isAfter && other.isAfter)
          && !when.excludes(other.when)
          && Stream.concat(exceptions.stream(), other.exceptions.stream())
              .noneMatch(
                  it ->
                      it.atoms().stream()
                          .allMatch(atom -> when.implies(atom) || other.when.implies(atom)));
    }
  }

  private RuleOrder(
      Model expanded,
      Set<String> changed,
      DeclaredNames declared,
      Function<Rule, ItemDiagnostics> diagnostics) {
    AtomReader atoms = new AtomReader(expanded);
    this.open = changed;
    this.claims = new Claims(declared, atoms);
    this.cases = new RuleCases(expanded, atoms);
    this.diagnostics = diagnostics;
  }

  /** Checks the changed rules of a model without errors. */
  public static void check(
      Model model,
      ChangedRules fresh,
      DeclaredNames declared,
      Function<Rule, ItemDiagnostics> diagnostics) {
    List<Rule> own =
        fresh.rules().stream()
            .filter(it -> it.enabled() && diagnostics.apply(it).showsWarnings())
            .toList();
    if (own.isEmpty()) {
      return;
    }
    Map<String, Chain> chains = chainsByRule(model);
    List<Rule> peers = withPrioritiesOf(own, model);
    Set<Integer> priorities = contested(peers, chains);
    Set<String> others = new HashSet<>(chains.keySet());
    if (declared.hasScores()) {
      Stream.concat(fresh.readers().stream(), fresh.setters().stream())
          .forEach(it -> others.add(it.id()));
    }
    if (priorities.isEmpty() && !declared.hasScores()) {
      return;
    }
    Set<String> repliers = repliersIfOneStarts(model, own);
    others.addAll(repliers);
    Set<String> stoppers = repliers.isEmpty() ? Set.of() : stoppers(model, chains);
    others.addAll(stoppers);
    List<Rule> read =
        (others.isEmpty() ? peers : model.rules())
            .stream()
                .filter(
                    it ->
                        it.enabled()
                            && (priorities.contains(it.priority()) || others.contains(it.id())))
                .filter(
                    it ->
                        own.size() > EDITS_MAX
                            || chains.containsKey(it.id())
                            || !own.stream().allMatch(edit -> RuleCases.areApart(edit, it)))
                .toList();
    Model expanded = Expansion.of(model.withRules(read));
    Set<String> changed = own.stream().map(Rule::id).collect(Collectors.toCollection(HashSet::new));
    chains.values().removeIf(chain -> chain.mode() != Chain.Mode.FIRST);
    RuleOrder order = new RuleOrder(expanded, changed, declared, diagnostics);
    List<Rule> rules = expanded.rules().stream().map(RuleCases::withoutLets).toList();
    if (declared.hasScores()) {
      order.claims.ofScores(rules).forEach(order::check);
    }
    rules.stream()
        .filter(it -> priorities.contains(it.priority()) && !it.shadow() && !it.effects().isEmpty())
        .filter(it -> !it.comments().intends(DiagnosticCode.OVERLAPPING.code()))
        .collect(Collectors.groupingBy(Rule::priority, TreeMap::new, Collectors.toList()))
        .forEach((_, tied) -> order.claims.ofTied(tied, chains).forEach(order::check));
    order.checkOverruled(withIds(rules, repliers), withIds(rules, stoppers), chains);
  }

  private static Map<String, Chain> chainsByRule(Model model) {
    Map<String, Chain> chains = new HashMap<>();
    for (Chain chain : model.chains()) {
      for (Chain.Edge edge : chain.edges()) {
        chains.put(edge.from(), chain);
        chains.put(edge.to(), chain);
      }
    }
    return chains;
  }

  private static List<Rule> withPrioritiesOf(List<Rule> own, Model model) {
    Set<Integer> priorities = own.stream().map(Rule::priority).collect(Collectors.toSet());
    Set<String> buckets = priorities.stream().map(RuleOrder::bucket).collect(Collectors.toSet());
    return BY_BUCKET
        .find(model.rules(), buckets)
        .filter(it -> priorities.contains(it.priority()))
        .toList();
  }

  /** Priorities share a few keys, or the lookup would take memory for each rule. */
  private static String bucket(int priority) {
    return Integer.toString(priority % BUCKETS);
  }

  /** The ids of all rules that reply; none unless one is changed, and one starts a workflow. */
  private static Set<String> repliersIfOneStarts(Model model, List<Rule> own) {
    return own.stream().anyMatch(RuleOrder::replies)
            && STARTING_REPLIERS.apply(model).findAny().isPresent()
        ? model.rules().stream()
            .filter(RuleOrder::replies)
            .map(Rule::id)
            .collect(Collectors.toSet())
        : Set.of();
  }

  private static boolean replies(Rule rule) {
    return !rule.shadow() && rule.effects().stream().anyMatch(Effect.Reply.class::isInstance);
  }

  /** The ids of the rules whose condition alone decides that they stop. */
  private static Set<String> stoppers(Model model, Map<String, Chain> chains) {
    return model.rules().stream()
        .filter(it -> Claims.stops(it) && !it.shadow() && it.excepts().isEmpty())
        .map(Rule::id)
        .filter(id -> !chains.containsKey(id))
        .collect(Collectors.toSet());
  }

  private static List<Rule> withIds(List<Rule> rules, Set<String> ids) {
    return rules.stream().filter(it -> ids.contains(it.id())).toList();
  }

  private void checkOverruled(
      List<Rule> repliers, List<Rule> stoppers, Map<String, Chain> firstChains) {
    // A rule that changes a field or a score can keep the later rule from matching.
    Predicate<Case> goesOn =
        it ->
            !Claims.stops(it.rule())
                && !firstChains.containsKey(it.rule().id())
                && Claims.changed(it.rule()).isEmpty()
                && it.rule().effects().stream().noneMatch(Effect.Add.class::isInstance);
    claims
        .ofVerdicts(repliers)
        .forEach(
            (target, all) ->
                forEachGroup(
                    target,
                    all,
                    group -> {
                      List<Case> firsts = group.stream().filter(goesOn).toList();
                      group.forEach(it -> reportOverruled(target, firsts, it, stoppers));
                    }));
  }

  private void reportOverruled(Target target, List<Case> firsts, Case second, List<Rule> stoppers) {
    Rule late = second.rule();
    String workflow = Claims.started(late).orElse("");
    DiagnosticCode code = DiagnosticCode.OVERRULED_START;
    for (Case first : workflow.isEmpty() ? List.<Case>of() : firsts) {
      Rule early = first.rule();
      if (early.priority() > late.priority()
          && !first.claim().use().equals(second.claim().use())
          && Stream.of(early, late).noneMatch(it -> it.comments().intends(code.code()))
          && first.meets(second)
          && !isStopped(first, second, stoppers)) {
        for (Rule rule : List.of(early, late)) {
          if (open.remove(rule.id())) {
            diagnostics
                .apply(rule)
                .doubt(
                    code,
                    rule.span(),
                    "rule '%s' overrules the field '%s' in the reply of rule '%s', which still starts '%s'"
                        .formatted(early.id(), target.name(), late.id(), workflow),
                    "add `stop` as the last action of '%s'".formatted(early.id()));
          }
        }
      }
    }
  }

  /** Whether a rule before the second one stops each message that both cases match. */
  private boolean isStopped(Case first, Case second, List<Rule> stoppers) {
    Conjunction both =
        new Conjunction(
            Stream.concat(first.when().atoms().stream(), second.when().atoms().stream()).toList());
    return stoppers.stream()
        .filter(it -> it.priority() > second.rule().priority())
        .flatMap(it -> cases.when(it).stream())
        .anyMatch(both::implies);
  }

  /** The priorities at which one of these rules can influence another one. */
  private static Set<Integer> contested(List<Rule> rules, Map<String, Chain> chains) {
    return rules.stream()
        .filter(
            it ->
                chains.containsKey(it.id())
                    || it.effects().stream().anyMatch(RuleOrder::influences))
        .map(Rule::priority)
        .collect(Collectors.toSet());
  }

  private static boolean influences(Effect effect) {
    return effect instanceof Effect.Reply
        || effect instanceof Effect.Stop
        || !Claims.changed(effect).isEmpty();
  }

  private void check(Target target, List<Claim> all) {
    forEachGroup(target, all, group -> compare(target, group));
  }

  private void forEachGroup(Target target, List<Claim> all, Consumer<List<Case>> action) {
    if (!matter(all, it -> it)) {
      return;
    }
    List<Case> found = new ArrayList<>();
    all.forEach(claim -> addCases(target, claim, found));
    new Overlaps<Case>(Case::when, group -> matter(group, Case::claim)).forEachGroup(found, action);
  }

  private <T> boolean matter(List<T> items, Function<T, Claim> claim) {
    return items.stream().map(claim).anyMatch(it -> open.contains(it.rule().id()))
        && items.stream()
            .map(claim)
            .anyMatch(it -> !it.use().equals(claim.apply(items.getFirst()).use()));
  }

  private void addCases(Target target, Claim claim, List<Case> found) {
    Rule rule = claim.rule();
    List<Conjunction> exceptions =
        rule.excepts().stream().flatMap(it -> cases.of(it.when()).stream()).toList();
    for (Conjunction when : cases.when(rule)) {
      found.add(new Case(claim, when.atoms().size(), when, exceptions, false));
      if (claim.changes() && (target.kind() == Kind.FIELD || target.kind() == Kind.SCORE)) {
        found.add(new Case(claim, when.atoms().size(), after(rule, when), List.of(), true));
      }
    }
  }

  /** A change can make another rule match whose condition excludes that of this rule. */
  private Conjunction after(Rule rule, Conjunction before) {
    List<Atom> atoms = new ArrayList<>(before.atoms());
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Add add) {
        atoms.removeIf(it -> reads(it.expr(), List.of(new Expr.Segment.Name(add.score()))));
      }
      Claims.changed(effect).forEach(path -> atoms.removeIf(it -> reads(it.expr(), path.field())));
      if (effect instanceof Effect.SetField(var path, Expr.Literal value, var span)) {
        Expr equal = new Expr.Binary(Expr.BinaryOperator.EQUAL, path, value, span);
        cases.of(equal).forEach(it -> atoms.addAll(it.atoms()));
      }
    }
    return new Conjunction(atoms);
  }

  private static boolean reads(Expr test, List<Expr.Segment> field) {
    return ReadPaths.of(test).stream().anyMatch(path -> SetOrder.touch(path.field(), field));
  }

  private void compare(Target target, List<Case> group) {
    Map<Object, List<Case>> byUse = new LinkedHashMap<>();
    group.forEach(it -> byUse.computeIfAbsent(it.claim().use(), _ -> new ArrayList<>()).add(it));
    for (Case one : group) {
      if (open.contains(one.rule().id())) {
        compare(target, one, byUse);
      }
    }
  }

  /** Reports the first conflict of a case. */
  private void compare(Target target, Case one, Map<Object, List<Case>> byUse) {
    for (Map.Entry<Object, List<Case>> others : byUse.entrySet()) {
      for (Case other :
          others.getKey().equals(one.claim().use()) ? List.<Case>of() : others.getValue()) {
        boolean isFirst = belongsBefore(one, other, target);
        Case first = isFirst ? one : other;
        Case second = isFirst ? other : one;
        if (conflicts(target, first, second)) {
          open.remove(one.rule().id());
          report(target, first.claim(), second.claim(), isFirst);
          return;
        }
      }
    }
  }

  /** Proposes an order. Of two values for a field the last one stays, and in a reply the first. */
  private static boolean belongsBefore(Case one, Case other, Target target) {
    if (one.claim().changes() != other.claim().changes()) {
      return one.claim().changes();
    }
    boolean isSpecial = SPECIAL_FIRST.compare(one, other) < 0;
    return switch (target.kind()) {
      case STOP, REPLY -> isSpecial;
      case FIELD -> one.tests() == other.tests() ? isSpecial : !isSpecial;
      case SCORE ->
          one.claim().use().equals(Claims.ADDS)
              || (isSpecial && !other.claim().use().equals(Claims.ADDS));
    };
  }

  private boolean conflicts(Target target, Case first, Case second) {
    Rule one = first.rule();
    Rule other = second.rule();
    String code = code(target, first.claim(), second.claim()).code();
    // A rule that adds to a score reads a subtotal on purpose.
    boolean isLate = one.priority() < other.priority() && !second.claim().changes();
    return (isLate || (one.priority() == other.priority() && !other.shadow()))
        && !one.comments().intends(code)
        && !other.comments().intends(code)
        && first.meets(second)
        && (target.kind() != Kind.STOP
            || claims.hides(first.claim(), second.claim())
            || claims.hides(second.claim(), first.claim()))
        && (isLate || !(cases.leadsTo(one, other) || cases.leadsTo(other, one)));
  }

  private static DiagnosticCode code(Target target, Claim first, Claim second) {
    return target.kind() == Kind.SCORE
            && !second.changes()
            && Rule.ORDER.compare(second.rule(), first.rule()) < 0
        ? DiagnosticCode.READ_BEFORE_ADD
        : DiagnosticCode.OVERLAPPING;
  }

  /** Reports at the first rule if the hint raises its priority, and else at the second one. */
  private void report(Target target, Claim first, Claim second, boolean raises) {
    Rule one = first.rule();
    Rule other = second.rule();
    DiagnosticCode code = code(target, first, second);
    Rule moved = raises ? one : other;
    String message =
        code == DiagnosticCode.READ_BEFORE_ADD
            ? "rule '%s' (priority %d) reads '%s' before rule '%s' (priority %d) adds to it"
                .formatted(other.id(), other.priority(), target.name(), one.id(), one.priority())
            : "rules '%s' and '%s' have priority %d and can match the same message, so the order of their names decides %s"
                .formatted(one.id(), other.id(), one.priority(), decided(target, first, second));
    long priority = raises ? other.priority() + 1L : one.priority() - 1L;
    String change =
        moved.priority() == 0
            ? FixHint.CLAUSE.of("priority " + priority)
            : "give '%s' priority %d".formatted(moved.id(), priority);
    boolean needsStop =
        target.kind() == Kind.REPLY
            && !Claims.stops(one)
            && other.effects().stream()
                .anyMatch(it -> !(it instanceof Effect.Reply || it instanceof Effect.Stop));
    String stop =
        needsStop
            ? ", and add `stop` to '%s', or the other actions of '%s' still run"
                .formatted(one.id(), other.id())
            : "";
    Span span = raises ? first.span() : second.span();
    diagnostics
        .apply(moved)
        .doubt(
            code,
            span,
            message,
            "%s, so that '%s' comes before '%s'".formatted(change, one.id(), other.id()) + stop);
  }

  private static String decided(Target target, Claim first, Claim second) {
    return switch (target.kind()) {
      case STOP -> "whether '%s' stops '%s'".formatted(first.rule().id(), second.rule().id());
      case REPLY -> "the field '%s' of the reply".formatted(target.name());
      case FIELD, SCORE ->
          target.kind() == Kind.FIELD && second.changes()
              ? "the value of '%s'".formatted(target.name())
              : "which value of '%s' rule '%s' reads".formatted(target.name(), second.rule().id());
    };
  }
}

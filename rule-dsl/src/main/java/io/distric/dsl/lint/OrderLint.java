package io.distric.dsl.lint;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Scores;
import io.distric.dsl.check.condition.AtomReader;
import io.distric.dsl.check.condition.Conjunction;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.check.rule.Claims;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds rules that are never evaluated, or that repeat another rule. */
final class OrderLint {

  private final LintBudget budget;
  private final Findings findings;
  private final List<Ranked> order = new ArrayList<>();

  /**
   * For each field of the message, the ranks of the rules that set or remove it or a part of it.
   */
  private final Map<String, List<Integer>> settersByField = new HashMap<>();

  private final long begin;
  private long pairs;
  private boolean exhausted;

  /**
   * A rule with its condition.
   *
   * @param rank position in the order of evaluation
   * @param chained whether the rule is in a chain, and may therefore be skipped
   * @param shown whether findings about the rule are reported
   */
  private record Ranked(int rank, Rule rule, Conjunction when, boolean chained, boolean shown) {

    boolean isComparedWith(Ranked other) {
      return shown || other.shown;
    }
  }

  OrderLint(Model model, AtomReader atoms, LintBudget budget, Findings findings) {
    this.budget = budget;
    this.findings = findings;
    this.begin = budget.nanoClock().getAsLong();
    Set<String> members = new HashSet<>();
    for (Chain chain : model.chains()) {
      chain.edges().forEach(edge -> members.addAll(List.of(edge.from(), edge.to())));
    }
    List<Rule> rules = model.rules().stream().filter(Rule::enabled).sorted(Rule.ORDER).toList();
    for (Rule rule : rules) {
      int rank = order.size();
      if (budget.endsAfter(rank, begin)) {
        exhausted = true;
        break;
      }
      order.add(
          new Ranked(
              rank, rule, atoms.when(rule), members.contains(rule.id()), findings.shows(rule)));
      for (Expr.Path path : Claims.changed(rule)) {
        settersByField.computeIfAbsent(topField(path), _ -> new ArrayList<>()).add(rank);
      }
      for (String score : Scores.of(List.of(rule))) {
        settersByField.computeIfAbsent(score, _ -> new ArrayList<>()).add(rank);
      }
    }
  }

  void check() {
    findUnreachable();
    findTwins();
    if (exhausted) {
      findings.hint(
          DiagnosticCode.LINT_BUDGET,
          "not all rules were compared with each other, only %d pairs".formatted(pairs),
          "check parts of the rules separately, or increase --pairs and --seconds");
    }
  }

  /** Finds rules that only match messages for which an earlier rule stops the evaluation. */
  private void findUnreachable() {
    List<Ranked> stops = order.stream().filter(OrderLint::stopsAlways).toList();
    for (Ranked stop : stops) {
      for (Ranked later : order.subList(stop.rank() + 1, order.size())) {
        // The checker compares the rules of one priority.
        if (!stop.isComparedWith(later) || stop.rule().priority() == later.rule().priority()) {
          continue;
        }
        if (!spend()) {
          return;
        }
        if (seesAllMessagesOf(stop.rule(), later.rule())
            && later.when().implies(stop.when())
            && isStable(stop, later)) {
          reportUnreachable(stop.rule(), later.rule());
        }
      }
    }
  }

  private static boolean stopsAlways(Ranked ranked) {
    Rule rule = ranked.rule();
    return !ranked.chained()
        && !rule.shadow()
        && rule.excepts().isEmpty()
        && rule.effects().stream().anyMatch(Effect.Stop.class::isInstance);
  }

  private static boolean seesAllMessagesOf(Rule earlier, Rule later) {
    return earlier.on().isEmpty() || earlier.on().equals(later.on());
  }

  /**
   * Whether neither the earlier rule nor one between the two changes a field that the earlier one
   * reads.
   */
  private boolean isStable(Ranked earlier, Ranked later) {
    for (Expr.Path path : earlier.rule().when().map(ReadPaths::of).orElse(List.of())) {
      for (int rank : settersByField.getOrDefault(topField(path), List.of())) {
        if (rank >= earlier.rank() && rank < later.rank()) {
          return false;
        }
      }
    }
    return true;
  }

  private void reportUnreachable(Rule stop, Rule later) {
    boolean always = stop.when().isEmpty();
    DiagnosticCode hidden = always ? DiagnosticCode.UNREACHABLE : DiagnosticCode.SHADOWED;
    if (stop.comments().intends(hidden.code()) || later.comments().intends(hidden.code())) {
      return;
    }
    // No action is lost if both rules do the same.
    boolean same = stop.lets().equals(later.lets()) && stop.effects().equals(later.effects());
    findings.addOfPair(
        later,
        stop,
        same ? DiagnosticCode.TWINS : hidden,
        "rule '%s' (priority %d) never matches, because rule '%s' (priority %d) matches %s first and stops the evaluation"
            .formatted(
                later.id(),
                later.priority(),
                stop.id(),
                stop.priority(),
                always ? "every message" : "the same messages"),
        same
            ? "remove one of them"
            : hidden.unlessIntended(
                "give '%s' a priority above %d, or add a condition to '%s'"
                    .formatted(later.id(), stop.priority(), stop.id())));
  }

  /** Finds rules with the same conditions and actions. */
  private void findTwins() {
    Map<List<Object>, Rule> seen = new HashMap<>();
    for (Ranked ranked : order) {
      Rule rule = ranked.rule();
      List<Object> content =
          List.of(rule.on(), rule.lets(), rule.when(), rule.excepts(), rule.effects());
      Rule first = seen.putIfAbsent(content, rule);
      if (first != null) {
        findings.addOfPair(
            rule,
            first,
            DiagnosticCode.TWINS,
            "rules '%s' and '%s' match the same messages and do the same"
                .formatted(first.id(), rule.id()),
            "remove one of them");
      }
    }
  }

  /** Counts a comparison, and returns whether the budget allows it. */
  private boolean spend() {
    pairs++;
    boolean late =
        pairs % 1024 == 0 && budget.nanoClock().getAsLong() - begin > budget.timeMax().toNanos();
    exhausted |= late || pairs > budget.pairsMax();
    return !exhausted;
  }

  /** The first name of a path after {@code msg}. */
  private static String topField(Expr.Path path) {
    int first = path.head().equals("msg") && path.segments().size() > 1 ? 1 : 0;
    return path.segments().get(first) instanceof Expr.Segment.Name(var name) ? name : "";
  }
}

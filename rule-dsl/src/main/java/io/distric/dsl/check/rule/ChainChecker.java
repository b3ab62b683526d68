package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.check.report.Cycle;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Checks that the rules of chains exist, and that edges follow the order of evaluation. */
public final class ChainChecker {

  private static final int EDGES_MAX = 2_000;

  private final RulesById rules;

  /** For each rule, the first chain that contains it. */
  private final Map<String, Chain> chainOf = new HashMap<>();

  private ChainChecker(List<Rule> all) {
    this.rules = RulesById.of(all);
  }

  public static void check(
      List<Chain> chains, List<Rule> rules, Function<Chain, ItemDiagnostics> diagnostics) {
    if (chains.isEmpty()) {
      return;
    }
    ChainChecker checker = new ChainChecker(rules);
    chains.forEach(chain -> checker.check(chain, diagnostics.apply(chain)));
  }

  private void check(Chain chain, ItemDiagnostics diagnostics) {
    if (chain.edges().size() > EDGES_MAX) {
      diagnostics.error(
          DiagnosticCode.TOO_MANY_EDGES,
          chain.span(),
          "chain '%s' has %d edges; at most %d are allowed"
              .formatted(chain.id(), chain.edges().size(), EDGES_MAX),
          "split it into two chains");
      return;
    }
    // The first edge of each rule, for the position of errors.
    Map<String, Chain.Edge> edgeOf = new LinkedHashMap<>();
    for (Chain.Edge edge : chain.edges()) {
      edgeOf.putIfAbsent(edge.from(), edge);
      edgeOf.putIfAbsent(edge.to(), edge);
    }
    edgeOf.forEach((rule, edge) -> checkMember(rule, edge, chain, diagnostics));
    checkRepeatedEdges(chain, diagnostics);
    List<String> cycle = checkCycle(chain, diagnostics);
    for (Chain.Edge edge : chain.edges()) {
      // The edges of a cycle are reported already, and cannot all have the right order.
      if (!cycle.contains(edge.from()) || !cycle.contains(edge.to())) {
        checkOrder(edge, chain, diagnostics);
      }
    }
  }

  private void checkMember(String rule, Chain.Edge edge, Chain chain, ItemDiagnostics diagnostics) {
    if (rules.find(rule) == null) {
      diagnostics.error(
          DiagnosticCode.UNKNOWN_RULE,
          edge.span(),
          "chain '%s' names rule '%s', which does not exist".formatted(chain.id(), rule),
          Suggestion.hint(rule, rules.stream().map(Rule::id).toList()));
      return;
    }
    Chain other = chainOf.putIfAbsent(rule, chain);
    if (other != null && !other.id().equals(chain.id())) {
      diagnostics.error(
          DiagnosticCode.CHAIN_TWICE,
          edge.span(),
          "rule '%s' is in chain '%s' and in chain '%s'".formatted(rule, other.id(), chain.id()),
          "a rule can be in only one chain: remove it from one of them, or join the two chains");
    }
  }

  private static void checkRepeatedEdges(Chain chain, ItemDiagnostics diagnostics) {
    Map<List<String>, Chain.Edge> seen = new HashMap<>();
    for (Chain.Edge edge : chain.edges()) {
      Chain.Edge first = seen.putIfAbsent(List.of(edge.from(), edge.to()), edge);
      if (first != null) {
        String problem =
            first.on() == edge.on()
                ? "is declared twice"
                : "is taken whether rule '" + edge.from() + "' matches or not";
        diagnostics.warning(
            DiagnosticCode.CHAIN_TWICE,
            edge.span(),
            "the edge %s -> %s %s".formatted(edge.from(), edge.to(), problem),
            "remove one of the two declarations");
      }
    }
  }

  private static List<String> checkCycle(Chain chain, ItemDiagnostics diagnostics) {
    Map<String, Set<String>> edges = new LinkedHashMap<>();
    for (Chain.Edge edge : chain.edges()) {
      edges.computeIfAbsent(edge.from(), _ -> new LinkedHashSet<>()).add(edge.to());
    }
    List<String> cycle = Cycle.find(edges);
    chain.edges().stream()
        .filter(edge -> cycle.contains(edge.from()) && cycle.contains(edge.to()))
        .findFirst()
        .ifPresent(
            edge ->
                diagnostics.error(
                    DiagnosticCode.CHAIN_CYCLE,
                    edge.span(),
                    "the edges of chain '%s' form a cycle: %s"
                        .formatted(chain.id(), Cycle.shown(cycle)),
                    "remove one of these edges"));
    return cycle;
  }

  private void checkOrder(Chain.Edge edge, Chain chain, ItemDiagnostics diagnostics) {
    Rule from = rules.find(edge.from());
    Rule to = rules.find(edge.to());
    if (from != null && to != null && Rule.ORDER.compare(from, to) >= 0) {
      diagnostics.error(
          DiagnosticCode.CHAIN_ORDER,
          edge.span(),
          "chain '%s' has an edge from rule '%s' (priority %d) to rule '%s' (priority %d), but '%s' is evaluated first"
              .formatted(chain.id(), from.id(), from.priority(), to.id(), to.priority(), to.id()),
          SetOrder.priorityHint(from, to));
    }
  }
}

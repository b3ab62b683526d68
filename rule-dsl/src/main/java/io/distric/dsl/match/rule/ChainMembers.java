package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RulesById;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rules that belong to chains, with the edges that lead to them. Immutable; any thread. */
public final class ChainMembers {

  /** For a model without chains. */
  public static final ChainMembers NONE = new ChainMembers(Model.EMPTY);

  private final Map<String, Member> byRule = new HashMap<>();
  private final int chains;

  private ChainMembers(Model model) {
    chains = model.chains().size();
    RulesById rules = RulesById.of(model.rules());
    for (int number = 0; number < chains; number++) {
      Chain chain = model.chains().get(number);
      for (Chain.Edge edge : chain.edges()) {
        Member from = member(edge.from(), number, chain, rules);
        Member to = member(edge.to(), number, chain, rules);
        to.edges.add(new Edge(from, edge.on() == Chain.On.MATCHED));
      }
    }
  }

  /** Collects the chains of a checked model, in which all edges lead to later rules. */
  public static ChainMembers of(Model model) {
    return model.chains().isEmpty() ? NONE : new ChainMembers(model);
  }

  private Member member(String id, int number, Chain chain, RulesById rules) {
    return byRule.computeIfAbsent(
        id,
        _ -> {
          Rule rule = rules.find(id);
          // In mode FIRST, a match that starts a workflow, signals, emits or replies ends the
          // chain.
          boolean ends =
              chain.mode() == Chain.Mode.FIRST
                  && rule != null
                  && rule.effects().stream()
                      .anyMatch(
                          e ->
                              e instanceof Effect.Run
                                  || e instanceof Effect.Emit
                                  || e instanceof Effect.Signal
                                  || e instanceof Effect.StartingSignal
                                  || e instanceof Effect.Cancel
                                  || e instanceof Effect.Reply);
          return new Member(byRule.size(), number, chain.id(), id, new ArrayList<>(), ends);
        });
  }

  /** The chain member of a rule, or null if the rule is in no chain. */
  @Nullable Member member(String rule) {
    return byRule.get(rule);
  }

  int members() {
    return byRule.size();
  }

  int chains() {
    return chains;
  }

  /**
   * An edge to a member.
   *
   * @param from the member at which the edge starts
   * @param ifMatched true if the edge is followed after a match of that rule, false if it is
   *     followed when the rule did not match
   */
  record Edge(Member from, boolean ifMatched) {}

  /**
   * A rule in a chain.
   *
   * @param number number among all members
   * @param chainNumber number of the chain
   * @param edges edges that lead to the rule
   * @param ends whether a match of the rule ends the chain
   */
  record Member(
      int number, int chainNumber, String chain, String rule, List<Edge> edges, boolean ends) {}
}

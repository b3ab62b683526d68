package io.distric.verticle.catalog;

import io.distric.protocol.Question;
import io.distric.protocol.RuleUse;
import io.distric.verticle.cluster.Coordinators;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Sums the matches of rules over all coordinators. Thread-safe; blocks. */
record RuleUses(Coordinators coordinators) {

  /**
   * The sums.
   *
   * @param uses one for each rule of the query
   * @param missing the coordinators that have not answered
   */
  record Sums(List<RuleUse> uses, List<String> missing) {}

  Sums sum(RuleUse.Query query) throws InterruptedException {
    Coordinators.Answers answers =
        coordinators.ask(new Question(Question.RULE_USES, query.toBytes()));
    List<RuleUse> sums = new ArrayList<>(Collections.nCopies(query.rules().size(), RuleUse.NONE));
    for (byte[] answer : answers.byNode().values()) {
      List<RuleUse> uses = RuleUse.listOf(answer);
      for (int i = 0; i < sums.size(); i++) {
        sums.set(i, sums.get(i).plus(uses.get(i)));
      }
    }
    return new Sums(sums, answers.missing());
  }
}

package io.distric.workflow.ledger;

import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.TestWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A random workflow that takes claims in a loop, has them approved, pays them, and carries their
 * sum. Each claim has another power of two as its amount, so a sum tells which claims it counts.
 */
final class Claims implements Plot {

  /** Whether approvals and starts have the forms of engine level 10. */
  final boolean hasNewForms;

  /** Whether the signal {@code ended} cuts the loop short. */
  final boolean hasMonth;

  private final String text;
  private final Workflow workflow;

  Claims(SplittableRandom random, int level) {
    hasNewForms = EngineFeature.NAMED_WAITS.isIn(level);
    hasMonth = random.nextBoolean();
    int rounds = random.nextBoolean() ? 50 : 1 + random.nextInt(3);
    String loop =
        "repeat claims: until claims.round == %d with { max: 50 } {\n%s}"
            .formatted(rounds, round(random).indent(2));
    List<String> parts = new ArrayList<>();
    parts.add(
        hasMonth
            ? "wait month: signal(\"ended\") with { ends_with_steps: true } while {\n"
                + loop.indent(2)
                + "}"
            : loop);
    if (random.nextBoolean()) {
      parts.add("task close: mail.send after " + (hasMonth ? "month" : "claims"));
    }
    if (random.nextInt(3) == 0) {
      parts.add("on failure { compensate }");
    }
    parts.add("state { sum: claims.sum }");
    text = "workflow main {\n" + String.join("\n", parts).indent(2) + "}\n";
    workflow = TestWorld.read(text).getFirst();
  }

  private String round(SplittableRandom random) {
    List<String> steps = new ArrayList<>();
    steps.add("carry sum: 0 then claims.sum + claim.result.amount");
    steps.add("wait claim: signal(\"claimed\")");
    steps.add(payment("refund", random));
    if (random.nextInt(3) == 0) {
      steps.add(payment("voucher", random));
    }
    String last = "refund";
    if (random.nextInt(4) == 0) {
      steps.add("finish repaid: {} after refund if claim.result.amount == 4");
      last = "repaid";
    }
    if (random.nextInt(3) == 0) {
      steps.add("task notify: mail.send after " + last);
    }
    if (random.nextInt(3) == 0) {
      steps.add("wait rest: 1s after " + last);
    }
    return String.join("\n", steps);
  }

  /** The request of an approved payment has the answer, which names what the person has seen. */
  private String payment(String id, SplittableRandom random) {
    String steps = "task ID: bank.pay { at: \"ID\", amount: claim.result.amount } after claim";
    if (random.nextInt(3) > 0) {
      String wait =
          hasNewForms
              ? "approval(\"reviewed\") after claim with { roles: [\"finance\"], show: { amount:"
                  + " claim.result.amount } }"
              : "signal(\"reviewed\") after claim with { roles: [\"finance\"] }";
      steps =
          """
          wait ask_ID: %s
          task ID: bank.pay { at: "ID", amount: claim.result.amount, answer: ask_ID.result } after ask_ID\
          """
              .formatted(wait);
    }
    if (random.nextInt(4) == 0) {
      steps += " with { idempotency_key: \"ID/${claim.result.amount}\" }";
    }
    if (random.nextInt(4) > 0) {
      steps += " undo { task ID_back: bank.undo { at: \"ID\", amount: claim.result.amount } }";
    }
    return steps.replace("ID", id);
  }

  @Override
  public Journal tell(Partition partition, SplittableRandom random, int firstLevel, int lastLevel) {
    return new ClaimStory(this, partition, random).run(lastLevel);
  }

  @Override
  public String text(int version) {
    return text;
  }

  @Override
  public Workflow read(Entry.Definition definition) {
    return workflow;
  }
}

package io.distric.workflow.decide;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Retry;
import io.distric.command.Retry.Repair;
import io.distric.command.TaggedFields;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.KeyHistory;
import io.distric.workflow.state.Outcome;
import java.util.Arrays;
import java.util.BitSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Continues failed instances when an operator retries them. Steps that did not complete run again.
 * If an undo has failed, only the undo tasks run again.
 */
final class Retries {

  private final EngineState state;

  Retries(EngineState state) {
    this.state = state;
  }

  void decide(Decision decision, Command.RetryInstance retry) {
    InstanceState failed = state.deadLetters.get(retry.instance());
    if (failed == null) {
      refuseUnknown(decision, retry.instance());
      return;
    }
    decide(decision, failed, retry);
  }

  /** Continues a dead letter from a state, which a move in the same decision can have changed. */
  void decide(Decision decision, InstanceState failed, Command.RetryInstance retry) {
    EffectRules rules = EffectRules.of(failed.effects);
    boolean undoes = rules.retriesOnlyUndos(failed);
    String step = retry.way() instanceof Retry.From named ? named.step() : null;
    PlanNode from = step == null ? null : failed.header.plan.named(step);
    if (step != null && (undoes || from == null || from.part() != Part.MAIN)) {
      String why =
          undoes
              ? "its tasks were undone; retry it without a step to repeat the failed undo tasks"
              : whyNoStart(failed.header.plan, step);
      refuse(decision, retry.instance(), " from step '" + step + "': " + why);
      return;
    }
    Outcome refusal = keyInUse(failed);
    if (refusal != null) {
      decision.outcome = refusal;
      return;
    }
    BitSet anew = from == null ? new BitSet() : failed.header.plan.followers(from.ordinal());
    InstanceDraft ended = new InstanceDraft(decision, failed);
    String obstacle = rules.retryObstacle(ended, anew);
    if (obstacle != null) {
      String place = from == null ? "" : " from step '" + step + "'";
      refuse(decision, retry.instance(), place + ": " + obstacle);
      return;
    }
    Guards guards = new Guards(decision.context, decision.context.definitions());
    Guards.Verdict verdict = guards.retry(failed, anew, retry.requester());
    verdict = ApprovedValues.ofRetry(decision, failed, anew, retry.requester(), verdict);
    if (verdict.refusal() != null) {
      String why = "instance " + retry.instance() + " cannot be retried: " + verdict.refusal();
      decision.rejected(Outcome.Reason.APPROVAL_AVOIDED, why);
      return;
    }
    KeyHistory history = rules.historyForRetry(ended, anew);
    InstanceHeader header = failed.header.retriedAt(decision.context.now(), history);
    InstanceState next = failed.with(header).with(failed.attempts.with(verdict.approvals()));
    next = HeldAnswers.dropped(decision, next, anew);
    if (retry.way() instanceof Repair repair && state.has(EngineFeature.REPAIRS)) {
      next = new Repairs(decision, repair, retry.requester()).apply(next, guards, state.values);
    }
    if (next != null) {
      HeldAnswers.report(decision, failed, next);
      UnrecordedAnswer.add(state.values, decision, failed.header, verdict);
      Starts.retry(decision.draft(rules.retried(decision.context, next, undoes, anew)), state.keys);
    }
  }

  /** Returns the rejection of a retry if other instances have the business key, or null. */
  @Nullable Outcome keyInUse(InstanceState failed) {
    if (state.has(EngineFeature.QUEUED_RETRIES)
        || EffectRules.of(failed.effects).retriesOnlyUndos(failed)
        || state.keys.mayStart(failed.header)) {
      return null;
    }
    String key = "'" + failed.header.fields.text(TaggedFields.Field.BUSINESS_KEY) + "'";
    String why = ": other instances with the business key " + key + " are open; ";
    return refusal(failed.header.id(), why + "wait until they have ended, or cancel them");
  }

  private static String whyNoStart(WorkflowPlan plan, String step) {
    for (PlanNode node : plan.nodes) {
      if (node.part() == Part.MAIN && isInLoop(step, node)) {
        String loop = "'" + node.id() + "'";
        return "this step is inside the loop "
            + loop
            + "; retry from "
            + loop
            + ", or without a step";
      }
    }
    return "its workflow '" + plan.workflow + "' has no such step";
  }

  private static boolean isInLoop(String step, PlanNode node) {
    PlanNode[] inside =
        switch (node.work()) {
          case PlanNode.Foreach loop -> loop.body().nodes;
          case PlanNode.Repeat loop -> loop.body().nodes;
          case PlanNode.Block block -> block.body().nodes;
          default -> new PlanNode[0];
        };
    return Arrays.stream(inside).anyMatch(each -> each.id().equals(step) || isInLoop(step, each));
  }

  private void refuseUnknown(Decision decision, UUID id) {
    if (state.instances.get(id) == null) {
      decision.rejected(
          Outcome.Reason.NOT_FOUND, "there is no failed workflow instance with the id " + id);
    } else {
      refuse(decision, id, ": it has not failed");
    }
  }

  private static void refuse(Decision decision, UUID id, String why) {
    decision.outcome = refusal(id, why);
  }

  private static Outcome refusal(UUID id, String why) {
    return new Outcome.Rejection(
        Outcome.Reason.NOT_POSSIBLE, "instance " + id + " cannot be retried" + why);
  }
}

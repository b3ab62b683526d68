package io.distric.workflow.decide.effects;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.steps.NestedRuns;
import java.util.Comparator;
import java.util.stream.Stream;

/** Gives the failure of an instance its type and its reason. */
public final class Failings {

  private Failings() {}

  /**
   * Returns how an instance ends after a failure.
   *
   * @param ordinal the step that has failed, or -1
   */
  public static End of(InstanceDraft instance, int ordinal, Event.Failure cause) {
    if (ordinal < 0) {
      boolean isLate = cause.code().equals(Causes.DEADLINE.code());
      return new End.Failed(
          new EndReason(isLate ? EndReason.Kind.DEADLINE : EndReason.Kind.ERROR, ""));
    }
    PlanNode node = instance.node(ordinal);
    if (node.part() == PlanNode.Part.UNDO) {
      return new End.Escalated(reason(instance, node, EndReason.Kind.STEP));
    }
    if (node.work() instanceof PlanNode.Fail step && !isOfCondition(node, cause)) {
      return step.escalates()
          ? new End.Escalated(reason(instance, node, EndReason.Kind.ESCALATE))
          : new End.Failed(reason(instance, node, EndReason.Kind.FAIL));
    }
    boolean timedOut = node.work() instanceof PlanNode.Wait && cause.code().equals(Causes.TIMEOUT);
    End own =
        new End.Failed(
            reason(instance, node, timedOut ? EndReason.Kind.TIMEOUT : EndReason.Kind.STEP));
    return causes(instance, node)
        .map(it -> ofNested(instance, node, it))
        .max(
            Comparator.comparing((End it) -> it instanceof End.Escalated)
                .thenComparing(End::isAccident))
        .orElse(own);
  }

  private static boolean isOfCondition(PlanNode node, Event.Failure cause) {
    return node.probe() != null && node.probe().hasCaused(cause);
  }

  /** Returns how an instance ends whose step fails because of the end of a nested instance. */
  public static End ofNested(InstanceDraft instance, PlanNode node, EndCause nested) {
    End end = nested.requireEnd();
    EndReason reason = end.reason();
    if (reason == null || end instanceof End.Finished) {
      reason = reason(instance, node, EndReason.Kind.STEP);
    } else if (node.work() instanceof PlanNode.RunWorkflow) {
      reason = reason.inChild(node.id());
    }
    boolean isPutOff =
        node.work() instanceof PlanNode.Foreach loop
            && loop.keepGoing() > 0
            && reason.kind() != EndReason.Kind.ESCALATE;
    return !isPutOff && (end instanceof End.Escalated || nested.isTroubled())
        ? new End.Escalated(reason)
        : new End.Failed(reason);
  }

  /** Returns whether the end of a loop's run or of a child has left something wrong. */
  static boolean hasTroubledRun(InstanceDraft instance, PlanNode node) {
    return causes(instance, node, Integer.MAX_VALUE)
        .anyMatch(it -> it.isTroubled() || it.end() instanceof End.Escalated);
  }

  /**
   * Returns the ends of the nested instances of a step that can have failed it, the last one first.
   */
  private static Stream<EndCause> causes(InstanceDraft instance, PlanNode node) {
    NestedRuns runs = NestedRuns.of(instance.find(node.ordinal()));
    // An element that a retry has not reached yet still has its earlier end.
    int started =
        runs != null && node.work() instanceof PlanNode.Foreach && runs.failedElements().isNone()
            ? runs.next()
            : Integer.MAX_VALUE;
    return causes(instance, node, started);
  }

  /** Does the same for the instances below a number. */
  private static Stream<EndCause> causes(InstanceDraft instance, PlanNode node, int started) {
    return !(node.work() instanceof PlanNode.RunNested)
        ? Stream.empty()
        : instance.record().ended().list().reversed().stream()
            .filter(run -> run.place().step().equals(node.id()) && run.place().number() < started)
            .flatMap(run -> Stream.ofNullable(run.record().cause()))
            .filter(
                it ->
                    it.isTroubled()
                        || (it.requireEnd().reason() != null && !it.requireEnd().isStop()));
  }

  /** The block of a wait has the name of the wait. */
  private static EndReason reason(InstanceDraft instance, PlanNode node, EndReason.Kind kind) {
    PlanNode named =
        node.work() instanceof PlanNode.Block block ? instance.node(block.owner()) : node;
    return new EndReason(kind, named.shownId());
  }
}

package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.Finishing;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.Nesting;
import io.distric.workflow.state.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * Handles the step {@code finish}. It stops the instances of its workflow as {@link Blocks#stop}
 * does. The details of their error mark this reason, see {@link Finishing}.
 */
final class Finishes {

  private Finishes() {}

  /** Starts the step. It ends the workflow when the other steps of this moment have started. */
  static void start(InstanceDraft instance, PlanNode node, PlanNode.Finish work) {
    byte[] output = instance.counted(work.output().bind(instance.scope()));
    instance.awaitFollowUp(node, new FollowUp.Finish(instance.id(), node.ordinal(), output));
  }

  /** Stops the instance of the step and those around it together, so that none of them goes on. */
  static void stopWorkflow(InstanceDraft instance, FollowUp.Finish finish) {
    Decision decision = instance.decision;
    decision.currentTask = finish.ordinal();
    List<InstanceDraft> lineage = new ArrayList<>(List.of(instance));
    while (lineage.getLast().plan.body != null) {
      UUID outer = Objects.requireNonNull(lineage.getLast().header.nesting).outer();
      InstanceState state = decision.instances.get(outer);
      if (state == null) {
        return;
      }
      lineage.add(new InstanceDraft(decision, state));
    }
    // An earlier failure or finish has cancelled the step, or is about to.
    if (instance.ended(finish.ordinal()) || lineage.stream().anyMatch(it -> it.error != null)) {
      return;
    }
    decision.drafts.addAll(lineage.subList(1, lineage.size()));
    instance.complete(finish.ordinal(), finish.output());
    String step = instance.header.stepPrefix() + instance.plan.node(finish.ordinal()).id();
    String reason = "step '" + step + "' has finished the workflow";
    int ordinal = finish.ordinal();
    for (InstanceDraft each : lineage) {
      SignalWork.stops(each, ordinal, false);
      Nesting nesting = each.header.nesting;
      ordinal = nesting == null ? -1 : nesting.ordinal();
    }
    for (InstanceDraft each : lineage) {
      String details =
          each.plan.body == null ? Finishing.withOutput(finish.output()) : Finishing.AROUND;
      Flow.failInstance(each, -1, new Event.Failure(Blocks.INTERRUPTED, reason, details));
    }
  }

  /** Stops a nested instance of a finished workflow. One that is ending goes on with that. */
  static void stop(InstanceDraft instance, String reason) {
    SignalWork.stops(instance, -1, false);
    if (instance.error == null) {
      Flow.failInstance(
          instance, -1, new Event.Failure(Blocks.INTERRUPTED, reason, Finishing.NESTED));
    }
  }

  /** Returns whether an instance ends because of a {@code finish}. */
  static boolean isStopping(InstanceDraft instance) {
    return Blocks.isStopping(instance)
        && !Objects.requireNonNull(instance.error).details().isEmpty();
  }

  /**
   * Returns whether an instance is a round that contains the {@code finish} that has stopped it.
   */
  static boolean isLastRound(InstanceDraft instance) {
    return instance.plan.body != null
        && instance.plan.body.until() != null
        && instance.error != null
        && instance.error.details().equals(Finishing.AROUND);
  }

  /**
   * Completes a workflow that a {@code finish} has stopped. Returns false for other instances, and
   * if a stopped step was undoing its tasks and could not: that needs an operator.
   */
  static boolean complete(InstanceDraft instance) {
    byte[] output = isStopping(instance) ? Finishing.output(instance.error) : null;
    if (output == null || hasFailedUndo(instance)) {
      return false;
    }
    instance.error = null;
    instance.compensating = false;
    instance.effects = instance.record().withCause(null);
    instance.finish(Status.COMPLETED, output);
    return true;
  }

  private static boolean hasFailedUndo(InstanceDraft instance) {
    for (PlanNode node : instance.plan.nodes) {
      TaskState task = instance.tasks[node.ordinal()];
      if (task != null
          && !Resets.isFinished(node, task)
          && FailedUndos.inStep(instance.record(), node.id()) != null) {
        return true;
      }
    }
    return false;
  }
}

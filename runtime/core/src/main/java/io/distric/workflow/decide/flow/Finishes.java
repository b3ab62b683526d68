package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.instance.Finishing;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Handles the step {@code finish}. It stops the instances of its workflow. */
public final class Finishes {

  private Finishes() {}

  /** Starts the step. It ends the workflow when the other steps of this moment have started. */
  static void start(InstanceDraft instance, PlanNode node, PlanNode.Finish work) {
    if (new CatchUps(instance).holdsFinish()) {
      return;
    }
    byte[] output = instance.counted(work.output().bind(instance.scope()));
    instance.step(node).await(new FollowUp.Finish(instance.id(), node.ordinal(), output));
  }

  /** Stops the instance of the step and those around it together, so that none of them goes on. */
  public static void stopWorkflow(InstanceDraft instance, FollowUp.Finish finish) {
    Decision decision = instance.decision();
    decision.processes(finish.ordinal());
    List<InstanceDraft> lineage = new ArrayList<>(List.of(instance));
    while (lineage.getLast().plan().body != null) {
      UUID outer = Objects.requireNonNull(lineage.getLast().header().nesting).outer();
      InstanceState state = decision.instances.get(outer);
      if (state == null) {
        return;
      }
      lineage.add(decision.view(state));
    }
    // An earlier failure or finish has cancelled the step, or is about to.
    if (instance.ended(finish.ordinal()) || lineage.stream().anyMatch(it -> it.error() != null)) {
      return;
    }
    decision.drafts.addAll(lineage.subList(1, lineage.size()));
    Steps.complete(instance, finish.ordinal(), finish.output());
    String step = instance.header().stepPrefix() + instance.node(finish.ordinal()).id();
    String reason = "step '" + step + "' has finished the workflow";
    int ordinal = finish.ordinal();
    End finished =
        new End.Finished(
            new EndReason(EndReason.Kind.FINISH, instance.node(ordinal).id()), finish.output());
    for (InstanceDraft each : lineage) {
      SignalWork.stops(each, ordinal, false);
      Nesting nesting = each.header().nesting;
      ordinal = nesting == null ? -1 : nesting.ordinal();
    }
    for (InstanceDraft each : lineage) {
      boolean isWorkflow = each.plan().body == null;
      String details = isWorkflow ? Finishing.withOutput(finish.output()) : Finishing.AROUND;
      Endings.begin(
          each,
          -1,
          new Event.Failure(Causes.INTERRUPTED, reason, each.decidesOnce() ? "" : details),
          isWorkflow ? finished : new End.Stopped(End.By.OWN_FINISH));
    }
  }
}

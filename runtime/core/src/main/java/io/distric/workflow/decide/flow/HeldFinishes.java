package io.distric.workflow.decide.flow;

import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.FailedElements;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds a {@code finish} back while a retry runs elements that {@link FailedElements#comeFirst}. It
 * would stop them again at once. As in a pause, the step has not begun meanwhile.
 */
final class HeldFinishes {

  private final InstanceDraft own;

  /** The instance, and those around it. */
  private final List<InstanceDraft> lineage = new ArrayList<>();

  HeldFinishes(InstanceDraft instance) {
    this.own = instance;
    for (InstanceDraft each = instance; each != null; ) {
      lineage.add(each);
      Nesting nesting = each.header().nesting;
      each = nesting == null ? null : open(nesting.outer());
    }
  }

  private @Nullable InstanceDraft open(UUID id) {
    if (id.equals(own.id())) {
      return own;
    }
    InstanceState state = own.decision().instances.get(id);
    return state == null ? null : own.decision().view(state);
  }

  /** Returns whether a {@code finish} of the instance has to wait. */
  boolean mustWait() {
    for (InstanceDraft each : lineage) {
      // The failure of such a loop has left a commit in each record around it.
      if (each.effects() != null && !each.record().commits().isEmpty() && holds(each)) {
        return true;
      }
      if (each.plan().body == null) {
        break;
      }
    }
    return false;
  }

  private boolean holds(InstanceDraft instance) {
    return Arrays.stream(instance.plan().nodes)
        .filter(node -> !instance.ended(node.ordinal()))
        .anyMatch(node -> holds(node, instance.find(node.ordinal())));
  }

  /** A block or an optional step can end without its elements, and would release nothing. */
  private boolean holds(@Nullable PlanNode node, @Nullable TaskState task) {
    NestedRuns runs = NestedRuns.of(task);
    if (node == null
        || task == null
        || runs == null
        || node.optional()
        || node.work() instanceof PlanNode.Block) {
      return false;
    }
    if (runs.failedElements().comeFirst()
        && lineage.stream().noneMatch(it -> runs.open().contains(it.id()))) {
      return true;
    }
    WorkflowPlan inner = node.innerPlan(own.scope());
    for (int number = 0; inner != null && number < runs.stopped().byNumber().size(); number++) {
      StoppedRun run = runs.stopped().get(number);
      if (run != null
          && (task.stage() != TaskState.Stage.NESTED || runs.open().contains(run.id()))
          && run.steps().stream().anyMatch(it -> holds(inner.named(it.id()), it.task()))) {
        return true;
      }
    }
    for (UUID id : runs.open()) {
      InstanceDraft nested = open(id);
      if (nested != null && holds(nested)) {
        return true;
      }
    }
    return false;
  }

  /** Lets each {@code finish} in the family of the instance try again. */
  void release() {
    release(lineage.getLast());
  }

  private void release(InstanceDraft instance) {
    if (Arrays.stream(instance.plan().nodes).anyMatch(it -> it.work() instanceof PlanNode.Finish)) {
      own.follow(new FollowUp.StartRunnable(instance.id()));
    }
    for (PlanNode node : instance.plan().nodes) {
      NestedRuns runs = NestedRuns.of(instance.find(node.ordinal()));
      for (UUID id : runs == null ? List.<UUID>of() : runs.open()) {
        InstanceDraft nested = open(id);
        if (nested != null) {
          release(nested);
        }
      }
    }
  }
}

package io.distric.workflow.decide.values;

import io.distric.api.InstanceRecord;
import io.distric.api.ShownState;
import io.distric.command.TaggedFields;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.Binding;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The variables of the clause {@code state}. They are those of the output, but the steps in the
 * block of a wait have their results while the block still runs, and {@link InnerLoops} have their
 * newest values.
 */
public record StateScope(InstanceDraft instance) implements Scope, ChildPlans {

  /** Computes the state; empty if the workflow declares none. It never fails the instance. */
  public static Optional<ShownState> compute(InstanceDraft instance) {
    Binding state = instance.plan().state;
    if (state == null) {
      return Optional.empty();
    }
    int bytesMax = instance.context().limits().resultBytesMax();
    try {
      byte[] json = state.bind(new StateScope(instance));
      return json.length <= bytesMax
          ? Optional.of(new ShownState(json, null))
          : tooLarge("has more than " + bytesMax + " bytes (execute.resultBytesMax)");
    } catch (ValueTooLargeException _) {
      return tooLarge("computes values that exceed the budget of a step");
    } catch (RuntimeException bug) {
      // The last resort after an internal error also ends the instance, and must not throw.
      return Optional.of(new ShownState(null, "internal error: " + bug.getClass().getName()));
    }
  }

  private static Optional<ShownState> tooLarge(String reason) {
    return Optional.of(
        new ShownState(null, "the state " + reason + "; show fewer or smaller values"));
  }

  /** Adds the state and the open signals to the record of an instance that ends. */
  public static InstanceRecord addTo(InstanceRecord ended, InstanceDraft instance) {
    WorkflowPlan plan = instance.plan();
    // A round of a workflow with only a reply can also have signals that were sent to its id.
    boolean tracks =
        plan.state != null
            || !plan.source.state().isEmpty()
            || (plan.body != null
                && !instance.toState().signals.isEmpty()
                && plan.source.replies());
    if (!tracks) {
      return ended;
    }
    TaggedFields fields = SignalFate.addTo(ended.fields(), instance.toState(), ended.status());
    return ended.with(compute(instance).map(state -> state.addTo(fields)).orElse(fields));
  }

  @Override
  public Value lookup(String name) {
    PlanNode node = instance.plan().named(name);
    InstanceState block = node == null || node.id().equals(name) ? null : openBlock(node);
    return block == null
        ? new InnerLoops(instance, name).update(instance.scope().lookup(name))
        : new StateScope(instance.decision().view(block)).lookup(name);
  }

  private @Nullable InstanceState openBlock(PlanNode node) {
    TaskState task = instance.find(node.ordinal());
    if (!(node.work() instanceof PlanNode.Block) || task == null || task.runs() == null) {
      return null;
    }
    return task.runs().open().stream()
        .findFirst()
        .map(instance.decision().instances::get)
        .orElse(null);
  }

  @Override
  public Value now() {
    return instance.scope().now();
  }

  @Override
  public @Nullable WorkflowPlan child(String workflow) {
    return instance.scope().child(workflow);
  }
}

package io.distric.workflow.decide.draft;

import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.StoppedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The steps of an instance, or of a {@link StoppedRun} in it, while an operation changes them. Used
 * once, on the apply thread.
 */
public final class StepSet {

  public final WorkflowPlan plan;

  /** One for each node of the plan. */
  public final @Nullable TaskState[] tasks;

  /** The ordinals of the steps that the instance did not have when it last ran. */
  public final BitSet added = new BitSet();

  /** The beginning of the places of the steps, such as {@code each[3].}. */
  public final String prefix;

  /** The steps that contain these, and the step that runs them; null for the instance itself. */
  public final @Nullable Outer outer;

  private AttemptHistory attempts;

  /** A step, and one of its nested instances. */
  public record Outer(StepSet steps, PlanNode node, int number, StoppedRun run) {}

  private StepSet(
      WorkflowPlan plan,
      @Nullable TaskState[] tasks,
      AttemptHistory attempts,
      String prefix,
      @Nullable Outer outer) {
    this.plan = plan;
    this.tasks = tasks;
    this.attempts = attempts;
    this.prefix = prefix;
    this.outer = outer;
  }

  /** Returns a copy of the steps of an instance. */
  public static StepSet of(InstanceState instance) {
    return new StepSet(instance.header.plan, instance.tasks.copy(), instance.attempts, "", null);
  }

  /** Returns an instance with these steps. */
  public InstanceState writtenTo(InstanceState instance) {
    return instance.withSteps(tasks).with(attempts);
  }

  /** Keeps the error of a step that is about to be replaced. */
  public void keepLastError(PlanNode node, TaskState task) {
    attempts = attempts.withLastError(node.id(), task);
  }

  /** Applies a change to these steps, and then to those of the stopped runs at any depth. */
  public void edit(ChildPlans children, Consumer<StepSet> change) {
    change.accept(this);
    for (PlanNode node : plan.nodes) {
      TaskState task = tasks[node.ordinal()];
      NestedRuns runs = NestedRuns.of(task);
      WorkflowPlan inner = runs == null ? null : node.innerPlan(children);
      if (task == null || runs == null || inner == null) {
        continue;
      }
      StoppedRuns stopped = runs.stopped();
      for (int number = 0; number < stopped.byNumber().size(); number++) {
        StoppedRun run = stopped.get(number);
        if (run != null) {
          StepSet steps = of(run, inner, node, number);
          steps.edit(children, change);
          stopped = stopped.with(number, steps.writtenTo(run));
        }
      }
      tasks[node.ordinal()] = task.with(runs.with(stopped));
    }
  }

  private StepSet of(StoppedRun run, WorkflowPlan inner, PlanNode node, int number) {
    String place = prefix + Nesting.step(node, number) + ".";
    @Nullable TaskState[] states = new TaskState[inner.nodes.length];
    StepSet steps =
        new StepSet(inner, states, run.attempts(), place, new Outer(this, node, number, run));
    Map<String, Integer> positions = positions(run);
    for (PlanNode each : inner.nodes) {
      Integer position = positions.get(StoppedRun.name(inner, each));
      states[each.ordinal()] = position == null ? null : run.steps().get(position).task();
      steps.added.set(each.ordinal(), position == null);
    }
    return steps;
  }

  /** The steps keep their positions, because the numbers of attempts belong to these. */
  private StoppedRun writtenTo(StoppedRun run) {
    List<StoppedRun.Step> steps = new ArrayList<>(run.steps());
    Map<String, Integer> positions = positions(run);
    for (PlanNode node : plan.nodes) {
      StoppedRun.Step step =
          new StoppedRun.Step(StoppedRun.name(plan, node), tasks[node.ordinal()]);
      Integer position = positions.get(step.name());
      if (position == null) {
        steps.add(step);
      } else {
        steps.set(position, step);
      }
    }
    return new StoppedRun(
        run.id(),
        List.copyOf(steps),
        run.signals(),
        attempts,
        run.cause(),
        run.undoFailure(),
        run.flags());
  }

  private static Map<String, Integer> positions(StoppedRun run) {
    Map<String, Integer> positions = new TreeMap<>();
    run.steps().forEach(step -> positions.put(step.name(), positions.size()));
    return positions;
  }
}

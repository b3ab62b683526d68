package io.distric.workflow.decide.repair;

import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.effects.EarlierRuns;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the rounds, values and signals that a retry forgets, because their steps begin again. Used
 * once.
 */
final class ForgottenProgress {

  private final WorkflowPlan plan;
  private final ChildPlans children;
  private final String prefix;
  private final @Nullable EffectRecord record;
  private final List<MoveEffect> effects = new ArrayList<>();

  private ForgottenProgress(StepSet steps, @Nullable EffectRecord record, ChildPlans children) {
    this.plan = steps.plan;
    this.prefix = steps.prefix;
    this.record = record;
    this.children = children;
  }

  /** Compares a dead letter with the state from which its retry continues. */
  static List<MoveEffect> of(InstanceState failed, InstanceState reset, ChildPlans children) {
    ForgottenProgress forgotten =
        new ForgottenProgress(StepSet.of(failed), failed.effects, children);
    for (PlanNode node : failed.header.plan.nodes) {
      TaskState before = failed.tasks.get(node.ordinal());
      TaskState after = reset.tasks.get(node.ordinal());
      boolean runsAgain = after == null || after.stage() == Stage.RESET;
      if (before != null && runsAgain && node.part() == PlanNode.Part.MAIN) {
        forgotten.compare(node, before, NestedRuns.of(after));
      }
    }
    StepSet.of(reset)
        .edit(
            children, steps -> forgotten.effects.addAll(ofStopped(steps, reset.effects, children)));
    return forgotten.effects;
  }

  /** In a run that the retry continues, a child workflow without a stopped state begins again. */
  private static List<MoveEffect> ofStopped(
      StepSet steps, @Nullable EffectRecord outermost, ChildPlans children) {
    List<PlanNode> again =
        Arrays.stream(steps.plan.nodes).filter(node -> beginsAgain(steps, node)).toList();
    if (steps.outer == null || again.isEmpty() || !continues(steps)) {
      return List.of();
    }
    ForgottenProgress forgotten = new ForgottenProgress(steps, record(steps, outermost), children);
    again.forEach(node -> forgotten.addAll(node, NestedRuns.none()));
    return forgotten.effects;
  }

  private static boolean beginsAgain(StepSet steps, PlanNode node) {
    TaskState task = steps.tasks[node.ordinal()];
    NestedRuns runs = NestedRuns.of(task);
    return node.work() instanceof PlanNode.RunWorkflow
        && node.part() == PlanNode.Part.MAIN
        && task != null
        && !task.isFinished(node)
        && runs != null
        && runs.next() > 0
        && runs.stopped().get(0) == null;
  }

  /** Returns whether the retry continues the run that has these steps. */
  static boolean continues(StepSet steps) {
    StepSet.Outer outer = steps.outer;
    if (outer == null) {
      return true;
    }
    TaskState around = Objects.requireNonNull(outer.steps().tasks[outer.node().ordinal()]);
    boolean runs =
        outer.steps().outer == null
            ? around.stage() == Stage.RESET
            : !around.isFinished(outer.node());
    return runs && continues(outer.steps());
  }

  static @Nullable EffectRecord record(StepSet steps, @Nullable EffectRecord outermost) {
    StepSet.Outer outer = steps.outer;
    if (outer == null) {
      return outermost;
    }
    EffectRecord around = record(outer.steps(), outermost);
    NestedRuns runs = NestedRuns.of(outer.steps().tasks[outer.node().ordinal()]);
    if (around == null || runs == null) {
      return null;
    }
    EndedRun run =
        around
            .ended()
            .get(
                RunPlace.of(
                    outer.steps().plan, outer.node(), runs.label(outer.number()), outer.number()));
    return run == null ? null : run.record();
  }

  private void compare(PlanNode node, TaskState before, @Nullable NestedRuns kept) {
    NestedRuns runs = before.runs();
    if (runs == null || runs.next() == 0) {
      if (node.work() instanceof PlanNode.Wait
          && before.stage() == Stage.COMPLETED
          && before.worker() != null) {
        String name = before.worker().session();
        addSignals(node, name.isEmpty() ? signals(node).toList() : List.of(name), "it has");
      }
    } else if (kept == null) {
      addAll(node, runs);
    } else if (node.work() instanceof PlanNode.Repeat
        && kept.next() < runs.next()
        && kept.stopped().get(kept.next()) == null) {
      add(node, "round " + kept.next() + ", which begins again", "a round, which begins again");
      addSignals(node, signalsInside(node), "this round has");
    }
  }

  private void addAll(PlanNode node, NestedRuns runs) {
    if (node.work() instanceof PlanNode.Repeat) {
      add(node, runs.next() == 1 ? "its round" : "its " + runs.next() + " rounds", "its rounds");
      MissingValues.readsOfLastRound(plan, node)
          .forEach(
              path -> add(node, "the value " + node.id() + ".result." + String.join(".", path)));
      addCarried(node, node);
    }
    for (PlanNode inner : node.inside(children)) {
      if (inner.work() instanceof PlanNode.Repeat) {
        add(node, "the rounds of '" + inner.id() + "'");
        addCarried(node, inner);
      }
    }
    addSignals(node, signalsInside(node), "its steps have");
    if (record != null) {
      effects.addAll(EarlierRuns.doubts(record, prefix, node.id()));
    }
  }

  private void addCarried(PlanNode node, PlanNode loop) {
    ((PlanNode.Repeat) loop.work())
        .first().stream()
            .map(it -> "the value " + loop.id() + "." + it.name())
            .forEach(
                it -> effects.add(new MoveEffect(MoveEffect.Kind.RESET, prefix + node.id(), it)));
  }

  private List<String> signalsInside(PlanNode node) {
    return node.inside(children).stream().flatMap(ForgottenProgress::signals).distinct().toList();
  }

  private static Stream<String> signals(PlanNode node) {
    return node.work() instanceof PlanNode.Wait wait ? wait.signals().stream() : Stream.empty();
  }

  private void addSignals(PlanNode node, List<String> names, String taker) {
    if (!names.isEmpty()) {
      add(node, "each signal '" + String.join("' or '", names) + "' that " + taker + " taken");
    }
  }

  private void add(PlanNode node, String what) {
    add(node, what, "");
  }

  private void add(PlanNode node, String what, String subject) {
    effects.add(new MoveEffect(MoveEffect.Kind.FORGET, prefix + node.id(), what, 0, 0, subject));
  }
}

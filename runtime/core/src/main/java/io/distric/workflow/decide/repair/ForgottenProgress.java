package io.distric.workflow.decide.repair;

import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the rounds, values and signals that a retry forgets, because their steps begin again. Used
 * once.
 */
final class ForgottenProgress {

  private final StepSet steps;
  private final ChildPlans children;
  private final List<MoveEffect> effects;

  private ForgottenProgress(StepSet steps, ChildPlans children, List<MoveEffect> effects) {
    this.steps = steps;
    this.children = children;
    this.effects = effects;
  }

  /** Compares a dead letter with the state from which its retry continues. */
  static List<MoveEffect> of(EntryContext context, InstanceState failed, InstanceState reset) {
    ChildPlans children = context.definitions().childrenOf(failed.header.fields);
    List<MoveEffect> effects = new ArrayList<>();
    new ForgottenProgress(StepSet.of(failed), children, effects).compareWith(reset);
    if (reset.effects != null && reset.error == null) {
      StepSet.of(reset)
          .edit(
              children,
              steps ->
                  new ForgottenProgress(steps, children, effects).predict(context, reset.header));
    }
    return effects;
  }

  private void compareWith(InstanceState reset) {
    for (PlanNode node : steps.plan.nodes) {
      TaskState before = steps.tasks[node.ordinal()];
      TaskState after = reset.tasks[node.ordinal()];
      if (before != null
          && (after == null || after.stage() == Stage.RESET)
          && node.part() == PlanNode.Part.MAIN) {
        compare(node, before, NestedRuns.of(after));
      }
    }
  }

  /** The steps of a stopped run are only reset when it continues. */
  private void predict(EntryContext context, InstanceHeader outermost) {
    if (steps.outer == null || !continues(steps)) {
      return;
    }
    for (PlanNode node : steps.plan.nodes) {
      TaskState task = steps.tasks[node.ordinal()];
      if (task != null && !task.isFinished(node) && node.part() == PlanNode.Part.MAIN) {
        compare(node, task, Resets.progress(context, outermost, node, task));
      }
    }
  }

  private static boolean continues(StepSet steps) {
    StepSet.Outer outer = steps.outer;
    return outer == null
        || (!Objects.requireNonNull(outer.steps().tasks[outer.node().ordinal()])
                .isFinished(outer.node())
            && continues(outer.steps()));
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
      add(node, "round " + kept.next() + ", which begins again");
      addSignals(node, signalsInside(node), "this round has");
    }
  }

  private void addAll(PlanNode node, NestedRuns runs) {
    if (node.work() instanceof PlanNode.Repeat) {
      add(node, runs.next() == 1 ? "its round" : "its " + runs.next() + " rounds");
      MissingValues.readsOfLastRound(steps.plan, node)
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
  }

  private void addCarried(PlanNode node, PlanNode loop) {
    ((PlanNode.Repeat) loop.work())
        .first()
        .forEach(it -> add(node, "the value " + loop.id() + "." + it.name()));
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
    effects.add(new MoveEffect(MoveEffect.Kind.FORGET, steps.prefix + node.id(), what));
  }
}

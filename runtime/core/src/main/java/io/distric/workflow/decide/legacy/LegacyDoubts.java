package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.dsl.ast.Step;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Doubts;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.effects.Requests;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.StepTerms;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the risks of the retries and moves that would need a record, for an instance whose record
 * {@link LegacyRecords} cannot derive.
 */
final class LegacyDoubts {

  private LegacyDoubts() {}

  /** Finds out whether a retry could repeat an effect, or go on from one that was undone. */
  static void ofRetry(InstanceDraft failed, BitSet anew, Doubts doubts) {
    if (LegacyResets.hasUndone(failed.toState())) {
      return;
    }
    Event.Failure error = failed.error();
    if (failed.header().compensates()
        && error != null
        && error.code().equals(Causes.COMPENSATION_FAILED)) {
      doubts.addUnavoidable("", "a retry could go on from an effect that was undone");
    }
    for (PlanNode node : failed.plan().nodes) {
      TaskState task = failed.find(node.ordinal());
      if (task != null
          && anew.get(node.ordinal())
          && (task.runs() != null || (node.undo() >= 0 && task.attempt() > 0))) {
        String risk = "it would forget what '" + node.id() + "' has done";
        doubts.add(node.id(), risk, "retry it without a step");
      }
    }
    forRestarts(
        failed,
        (place, node, undone) -> {
          if (readsResults(node, failed.scope(), new TreeSet<>())
              || (undone && hasTaskBehindUndo(node, failed.scope(), new TreeSet<>()))) {
            String risk = "it cannot tell which tasks of '" + place + "' need new keys";
            doubts.addUnavoidable(place, risk);
          }
        });
  }

  /** Gets a step that starts a nested instance again, of which nothing was kept. */
  private interface Restart {
    void accept(String place, PlanNode node, boolean undone);
  }

  private static void forRestarts(InstanceDraft instance, Restart action) {
    StepSet.of(instance.toState()).edit(instance.scope(), steps -> forRestarts(steps, action));
  }

  private static void forRestarts(StepSet steps, Restart action) {
    for (PlanNode node : steps.plan.nodes) {
      TaskState task = steps.tasks[node.ordinal()];
      NestedRuns runs = task == null || task.isFinished(node) ? null : task.runs();
      if (task == null || runs == null || node.part() != Part.MAIN) {
        continue;
      }
      boolean undone = runs.undone().size() > 0;
      boolean fromFirstRound =
          node.work() instanceof PlanNode.Repeat loop
              && task.stage() == Stage.FAILED
              && !(runs.failure() == null
                  && loop.body().waits()
                  && Resets.hasFailedBetweenRounds(task))
              && runs.next() > 0
              && !canContinue(runs.stopped().get(runs.next() - 1));
      if (undone || fromFirstRound || runs.hasDroppedEffects()) {
        action.accept(steps.prefix + node.id(), node, undone);
      }
    }
  }

  private static boolean canContinue(@Nullable StoppedRun run) {
    return run != null && !run.hasCompleted();
  }

  /** Returns whether a task inside a step can send something else in each run. */
  static boolean readsResults(PlanNode node, ChildPlans children, Set<String> visited) {
    WorkflowPlan plan = node.innerPlan(children);
    List<PlanNode> steps = inside(node, children, visited).toList();
    Predicate<String> isInner =
        name -> name.equals(node.id()) || (plan != null && plan.named(name) != null);
    return steps.stream()
        .anyMatch(
            step ->
                step.work() instanceof PlanNode.RunTask task
                    ? !Requests.isHarmless(task)
                        && task.reads().stream().map(List::getFirst).anyMatch(isInner)
                    : step.work() instanceof PlanNode.RunNested
                        && (step.before().length > 0 || readsResults(step, children, visited)));
  }

  private static boolean hasTaskBehindUndo(
      PlanNode node, ChildPlans children, Set<String> visited) {
    WorkflowPlan plan = node.innerPlan(children);
    for (PlanNode step : inside(node, children, visited).toList()) {
      BitSet behind = Objects.requireNonNull(plan).followers(step.ordinal());
      behind.set(step.ordinal(), step.work() instanceof PlanNode.Repeat);
      if (hasTaskBehindUndo(step, children, visited)
          || (hasUndo(step, children, new TreeSet<>())
              && behind.stream()
                  .anyMatch(it -> lacksUndo(plan.node(it), children, new TreeSet<>())))) {
        return true;
      }
    }
    return false;
  }

  private static boolean lacksUndo(PlanNode node, ChildPlans children, Set<String> visited) {
    return (node.work() instanceof PlanNode.RunTask task
            && task.undo() < 0
            && !Requests.isHarmless(task))
        || inside(node, children, visited).anyMatch(it -> lacksUndo(it, children, visited));
  }

  /** Adds a doubt if a move could change an undo, or the request that an old key identifies. */
  static void ofMove(InstanceDraft old, InstanceDraft moved, Doubts doubts) {
    if (!undoTerms(old).equals(undoTerms(moved))) {
      doubts.add(
          "",
          "its undo tasks could get other values than their tasks had",
          "move it to a version with the same undo tasks, constants and 'compensate'");
    }
    List<String> again = new ArrayList<>();
    forRestarts(old, (_, node, _) -> again.add(node.id()));
    if (!again.isEmpty() && !taskTerms(moved).containsAll(taskTerms(old))) {
      for (String step : again) {
        doubts.add(
            step,
            "tasks of '" + step + "' could send other parameters with their old keys",
            "keep the parameters of tasks without an undo");
      }
    }
  }

  /** Returns the parameters of the tasks without an undo, and the inputs of the children. */
  private static Set<String> taskTerms(InstanceDraft instance) {
    Set<String> terms = new TreeSet<>();
    for (WorkflowPlan plan : plans(instance)) {
      StepTerms steps = new StepTerms(plan, instance.language());
      for (Step step : plan.source.allSteps()) {
        if (!(step instanceof Step.Task task && task.undo().isPresent())) {
          long hash =
              step instanceof Step.Task ? steps.parameters(step.id()) : steps.settings(step.id());
          terms.add(plan.workflow + " " + step.id() + " " + hash);
        }
      }
    }
    return terms;
  }

  private static List<WorkflowPlan> plans(InstanceDraft instance) {
    Stream<WorkflowPlan> children =
        instance.context().definitions().allChildren(instance.header().fields);
    return Stream.concat(Stream.of(instance.plan()), children).toList();
  }

  /** Returns everything that decides what the undos of an instance and its children do. */
  private static Set<String> undoTerms(InstanceDraft instance) {
    Set<String> terms = new TreeSet<>();
    for (WorkflowPlan plan : plans(instance)) {
      if (Arrays.stream(plan.nodes)
          .anyMatch(it -> hasUndo(it, instance.scope(), new TreeSet<>()))) {
        long hash = new StepTerms(plan, instance.language()).undos();
        terms.add(plan.workflow + " " + plan.compensates + " " + hash);
      }
    }
    return terms;
  }

  /**
   * Returns whether a step, or one inside it, has an undo.
   *
   * @param visited the child workflows that were searched
   */
  static boolean hasUndo(PlanNode node, ChildPlans children, Set<String> visited) {
    return node.undo() >= 0
        || inside(node, children, visited).anyMatch(it -> hasUndo(it, children, visited));
  }

  /** Returns the main steps that a step runs; none for a child workflow that was visited. */
  static Stream<PlanNode> inside(PlanNode node, ChildPlans children, Set<String> visited) {
    WorkflowPlan plan = node.innerPlan(children);
    return plan == null || (plan.body == null && !visited.add(plan.workflow))
        ? Stream.empty()
        : Arrays.stream(plan.nodes).filter(it -> it.part() == Part.MAIN);
  }
}

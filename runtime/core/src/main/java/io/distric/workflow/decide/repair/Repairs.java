package io.distric.workflow.decide.repair;

import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.command.Retry.Repair;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.EffectRules;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.HandOvers;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.decide.effects.Requests;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.effects.UncountedRounds;
import io.distric.workflow.decide.guards.ApprovedValues;
import io.distric.workflow.decide.guards.Guards;
import io.distric.workflow.decide.guards.Interventions;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.decide.guards.Protections;
import io.distric.workflow.decide.guards.Verdict;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.ClusterValues;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TakenSignals;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the failures of steps in a dead letter, before its retry. Changes no state. Used once.
 */
final class Repairs {

  private final Decision decision;
  private final EffectRules rules;
  private final Repair repair;
  private final Requester sender;
  private final Interventions interventions = new Interventions();

  /** The places of all failed steps, and of those that were repaired. */
  private final SequencedSet<String> failed = new LinkedHashSet<>();

  private final SequencedSet<String> repaired = new LinkedHashSet<>();

  /** The ways to the rounds with carried values that no retry continues after the repair. */
  private final List<List<TakenSignals.Step>> droppedRounds = new ArrayList<>();

  private @Nullable String fault;

  /** The record after the repair; null if the instance has none. */
  private @Nullable EffectRecord record;

  Repairs(Decision decision, EffectRules rules, Repair repair, Requester sender) {
    this.decision = decision;
    this.rules = rules;
    this.repair = repair;
    this.sender = sender;
  }

  /** Returns the repaired instance. Returns null if it has rejected the command. */
  @Nullable InstanceState apply(InstanceState instance, ClusterValues values) {
    StepSet own = StepSet.of(instance);
    boolean undoes = rules.retriesOnlyUndos(instance);
    record =
        instance.effects == null
            ? null
            : FailedUndos.doneByHand(decision.context(), instance.effects, "", this::isNamed);
    if (decision.has(EngineFeature.CUT_ROUNDS)) {
      own.edit(decision.view(instance).scope(), this::noteDroppedRound);
    }
    own.edit(
        decision.view(instance).scope(), steps -> repairIn(steps, !undoes && continues(steps)));
    String refused = "instance " + instance.header.id() + " cannot be repaired: ";
    String why = whyImpossible();
    if (why != null) {
      decision.reject(Outcome.Reason.NOT_POSSIBLE, refused + why);
      return null;
    }
    List<Protections.Loss> lost =
        interventions.affected(
            new Guards(decision.context()).protections(instance.header),
            "it replaces the outcome of '" + repaired.getFirst() + "'");
    Verdict verdict =
        Guards.avoid(instance.header, instance.attempts.approvals(), lost, sender, "this repair");
    InstanceState changed = own.writtenTo(instance);
    verdict =
        new ApprovedValues(decision, changed, sender, verdict)
            .repair(interventions.skipped(), repair.result() != null);
    if (verdict.refusal() != null) {
      decision.reject(Outcome.Reason.APPROVAL_AVOIDED, refused + verdict.refusal());
      return null;
    }
    PendingAuditEntry.add(values, decision, instance.header, verdict);
    TakenSignals taken = changed.attempts.taken().interrupted(this::isInDroppedRound);
    changed = changed.with(changed.attempts.with(verdict.approvals()).with(taken));
    return record == null ? changed : changed.with(record);
  }

  /** Returns the places of the steps and undos that {@link #apply} has repaired. */
  Set<String> places() {
    return repaired;
  }

  /** Marks a stopped round inside the repaired step. It can have failed at a lower engine level. */
  private void noteDroppedRound(StepSet round) {
    if (record == null || round.outer == null || !UncountedRounds.carries(round.plan)) {
      return;
    }
    List<TakenSignals.Step> way = new ArrayList<>();
    boolean dropped = false;
    for (StepSet.Outer outer = round.outer; outer != null; outer = outer.steps().outer) {
      String id = outer.node().id();
      way.addFirst(new TakenSignals.Step(id, outer.number()));
      dropped |= repair.step().equals(id) || repair.step().equals(outer.steps().prefix + id);
    }
    NestedRuns runs = NestedRuns.of(round.outer.steps().tasks[round.outer.node().ordinal()]);
    boolean counts = runs != null && runs.carried() != null && runs.carried().afterFinish() != null;
    if (dropped && !counts) {
      droppedRounds.add(way);
      record = inRun(record, round.outer.run().id(), it -> it.uncounted(true));
    }
  }

  private boolean isInDroppedRound(TakenSignals.Taken signal) {
    return droppedRounds.stream()
        .anyMatch(way -> Collections.indexOfSubList(signal.path(), way) == 0);
  }

  /** Returns whether a retry continues some steps, and does not only repeat their undo tasks. */
  private static boolean continues(StepSet steps) {
    StepSet.Outer outer = steps.outer;
    if (outer == null) {
      return true;
    }
    TaskState around = Objects.requireNonNull(outer.steps().tasks[outer.node().ordinal()]);
    return !around.isFinished(outer.node())
        && outer.run().undoFailure() == null
        && continues(outer.steps());
  }

  private void repairIn(StepSet steps, boolean continues) {
    for (PlanNode node : steps.plan.nodes) {
      TaskState task = steps.tasks[node.ordinal()];
      if (task == null || !hasFailed(node, task, continues)) {
        continue;
      }
      String place = steps.prefix + node.id();
      // The record knows the failed undos. Their steps only show the repair.
      boolean shows = record != null && node.part() == Part.UNDO;
      if (shows ? repaired.contains(place) : isNamed(node.id(), place)) {
        replace(steps, node, task);
      }
    }
    if (continues && (record == null || !record.decidesOnce())) {
      keepDoubts(steps);
    }
  }

  /** The other tasks run again too, but the operator has not ruled out their effects. */
  private void keepDoubts(StepSet steps) {
    for (PlanNode node : steps.plan.nodes) {
      TaskState task = steps.tasks[node.ordinal()];
      if (record != null
          && task != null
          && node.part() == Part.MAIN
          && !task.isFinished(node)
          && steps.plan.handlesRefusal(node.id())) {
        record = in(record, steps, it -> Refusals.unsettled(it, node.id()));
      }
    }
  }

  /** Notes a failed step. Returns whether the repair names it. */
  private boolean isNamed(String id, String place) {
    boolean named = repair.step().equals(place) || repair.step().equals(id);
    failed.add(place);
    if (named) {
      repaired.add(place);
    }
    return named;
  }

  /** The block of a wait fails only by the steps in it. */
  private static boolean hasFailed(PlanNode node, TaskState task, boolean continues) {
    return task.stage() == Stage.FAILED
        && switch (node.part()) {
          case UNDO -> true;
          case MAIN ->
              continues && !task.isFinished(node) && !(node.work() instanceof PlanNode.Block);
          case ON_FAILURE -> false;
        };
  }

  private void replace(StepSet steps, PlanNode node, TaskState task) {
    boolean isTask = node.work() instanceof PlanNode.RunTask;
    String json = repair.result();
    if (json != null && !isTask && !(node.work() instanceof PlanNode.RunWorkflow)) {
      fault = "step '" + node.id() + "' is no task or child workflow, so it can only be skipped";
    }
    if (node.unnamed() != null) {
      fault =
          "a condition cannot be skipped or replaced; move the instance to a version that corrects"
              + " it, or retry it from an earlier step";
    }
    String obstacle = rules.repairObstacle(node, task);
    fault = obstacle == null ? fault : obstacle;
    if (node.part() == Part.MAIN && runsAnew(steps, node)) {
      fault =
          "step '"
              + node.id()
              + "' depends on tasks that were undone; retry the instance, which runs them again";
    }
    if (json != null && node.part() == Part.MAIN && hasFailedUndo(steps, node)) {
      fault =
          "the undo of step '"
              + node.id()
              + "' has failed, and may have arrived; retry the instance, which repeats that undo";
    }
    steps.keepLastError(node, task);
    // Compensation repeats each undo task that has not completed.
    byte[] none = node.part() == Part.UNDO ? InstanceDraft.NOTHING : null;
    byte[] result = json == null ? none : json.getBytes(StandardCharsets.UTF_8);
    TaskState after = task.repaired(sender.name(), decision.now(), result);
    steps.tasks[node.ordinal()] = rules.repaired(decision.context(), node, task, after);
    if (record != null && json != null && isTask && node.part() == Part.MAIN) {
      record =
          in(
              record,
              steps,
              it -> Requests.supplied(decision.context(), steps.plan, it, node, json));
    }
    if (record != null && record.decidesOnce()) {
      record = in(record, steps, it -> settled(it, node.id(), isTask && steps.outer != null));
    }
    interventions.skip(steps.plan, node);

    for (StepSet.Outer outer = steps.outer; outer != null; outer = outer.steps().outer) {
      interventions.change(outer.steps().plan, outer.node());
    }
  }

  /**
   * Returns a record in which a repaired step does not go on, although it was undone in part.
   *
   * @param isNestedTask such a task can also have failed in doubt, and be wholly undone
   */
  private static EffectRecord settled(EffectRecord record, String step, boolean isNestedTask) {
    EffectRecord run = HandOvers.withoutEnds(record, step);
    UndoLimit limit = run.limit();
    if (limit == null) {
      return run;
    }
    Effect last = run.last(step);
    boolean isSettled = isNestedTask && (last == null || !last.hasFailedUndo());
    List<String> steps = isSettled ? without(limit.steps(), step) : limit.steps();
    return run.with(
        new UndoLimit(limit.point(), steps, without(limit.continued(), step), limit.isForDoubt()));
  }

  private static List<String> without(List<String> steps, String step) {
    return steps.stream().filter(it -> !it.equals(step)).toList();
  }

  /** Returns whether the retry runs a step from its beginning, and so would drop its repair. */
  private boolean runsAnew(StepSet steps, PlanNode node) {
    StepSet.Outer outer = steps.outer;
    return Resets.undoneSteps(steps.plan, steps.tasks, recordOf(steps)).get(node.ordinal())
        || (outer != null && runsAnew(outer.steps(), outer.node()));
  }

  private boolean hasFailedUndo(StepSet steps, PlanNode node) {
    EffectRecord own = recordOf(steps);
    Effect last = own == null || !own.decidesOnce() ? null : own.last(node.id());
    return last != null && last.hasFailedUndo();
  }

  private @Nullable EffectRecord recordOf(StepSet steps) {
    StepSet.Outer outer = steps.outer;
    if (outer == null) {
      return record;
    }
    EffectRecord around = recordOf(outer.steps());
    NestedRuns runs = NestedRuns.of(outer.steps().tasks[outer.node().ordinal()]);
    if (around == null || runs == null) {
      return null;
    }
    int number = outer.number();
    EndedRun run =
        around
            .ended()
            .get(RunPlace.of(outer.steps().plan, outer.node(), runs.label(number), number));
    return run == null ? null : run.record();
  }

  /** Changes the record of some steps inside that of the outermost instance. */
  private static EffectRecord in(
      EffectRecord outermost, StepSet steps, UnaryOperator<EffectRecord> change) {
    StepSet.Outer outer = steps.outer;
    return outer == null ? change.apply(outermost) : inRun(outermost, outer.run().id(), change);
  }

  private static EffectRecord inRun(
      EffectRecord record, UUID id, UnaryOperator<EffectRecord> change) {
    return record.mapEnded(
        run ->
            run.with(
                run.steps() != null && run.steps().id().equals(id)
                    ? change.apply(run.record())
                    : inRun(run.record(), id, change)));
  }

  private @Nullable String whyImpossible() {
    if (repaired.isEmpty()) {
      return "it has no failed step '"
          + Failures.shortened(repair.step(), 200)
          + (failed.isEmpty() ? "'; retry it instead" : "'; these have failed: " + some(failed));
    }
    String json = repair.result();
    if (json == null) {
      return fault;
    }
    if (repaired.size() > 1) {
      return "a result belongs to one step; name one of " + some(repaired);
    }
    int bytesMax = decision.context().limits().resultBytesMax();
    return json.getBytes(StandardCharsets.UTF_8).length > bytesMax
        ? "the result has more than " + bytesMax + " bytes"
        : fault;
  }

  private static String some(Set<String> places) {
    return Failures.shortened(String.join(", ", places), 500);
  }
}

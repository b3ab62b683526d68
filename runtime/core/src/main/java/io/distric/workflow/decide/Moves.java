package io.distric.workflow.decide;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.KeyHistory;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.Nesting;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.Outcome;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.TaskState.Stage;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Moves instances to another version of their workflow. This is possible if the steps that have
 * started exist in that version too. With {@link EngineFeature#SAFE_MOVES}, {@link SafeMoves}
 * decides.
 */
final class Moves {

  private final EngineState state;

  /** The header and the approvals of an instance after a move. */
  private record Allowed(InstanceHeader header, Guards.Verdict verdict) {}

  Moves(EngineState state) {
    this.state = state;
  }

  void decide(Decision decision, Command.MoveInstance move) {
    InstanceState open = state.instances.get(move.instance());
    InstanceState instance = open == null ? state.deadLetters.get(move.instance()) : open;
    if (instance == null) {
      decision.outcome = notFound(move);
      return;
    }
    // The definitions are added even if the move is refused.
    var added = state.definitions.planUnknown(move.definitions(), decision.context.index());
    decision.define(state.definitions, added);
    NestedStarts.Definitions definitions = decision.context.definitions();
    Allowed allowed = check(decision, instance, move, definitions, open != null);
    if (allowed == null) {
      return;
    }
    state.definitions.requireAll(allowed.header, added.keySet());
    UnrecordedAnswer.add(state.values, decision, instance.header, allowed.verdict);
    InstanceState moved =
        moved(decision, instance, allowed.header, open != null)
            .with(instance.attempts.with(allowed.verdict.approvals()));
    if (open == null) {
      decision.change(state.deadLetters, new DeadLetters.Replaced(moved));
    } else {
      decision.change(state.open, new OpenInstances.Moved(open, moved));
    }
  }

  static Outcome notFound(Command.MoveInstance move) {
    return new Outcome.Rejection(
        Outcome.Reason.NOT_FOUND,
        "there is no open or failed workflow instance with the id " + move.instance());
  }

  /** Returns null after it has rejected the move. */
  private @Nullable Allowed check(
      Decision decision,
      InstanceState instance,
      Command.MoveInstance move,
      NestedStarts.Definitions definitions,
      boolean open) {
    DefinitionTable.Use use = definitions.get(instance.header.plan.workflow, move.version());
    if (use == null || use.plan == null) {
      decision.outcome = refused(instance, move.version(), whyUnusable(use));
      return null;
    }
    KeyHistory history = instance.header.history;
    String obstacle = instanceObstacle(instance, use.plan.readsMessage);
    obstacle = obstacle == null ? stepObstacle(state, instance, use.plan, open) : obstacle;
    if (obstacle == null && state.has(EngineFeature.KEYS_SURVIVE_MOVES)) {
      LegacyMovedEffects effects =
          new LegacyMovedEffects(decision.context, new NestedStarts(state, definitions), history);
      InstanceHeader header = header(instance, use.plan, children(move), history);
      Decision unused = new Decision(decision.context, state.instances, 0);
      obstacle = effects.obstacle(instance, moved(unused, instance, header, open));
      history = effects.history();
    }
    if (obstacle != null) {
      decision.outcome = refused(instance, move.version(), obstacle);
      return null;
    }
    InstanceHeader header = header(instance, use.plan, children(move), history);
    Guards.Verdict verdict =
        new Guards(decision.context, definitions).move(instance, header, move.requester());
    if (verdict.refusal() != null) {
      decision.rejected(
          Outcome.Reason.APPROVAL_AVOIDED,
          refused(instance, move.version(), verdict.refusal()).message());
      return null;
    }
    return new Allowed(
        header.relabelled(decision.context.level(), decision.context.language()), verdict);
  }

  private InstanceHeader header(
      InstanceState instance, WorkflowPlan plan, TaggedFields children, KeyHistory history) {
    boolean reusesIds = reusesIds(instance, plan);
    if (!state.has(EngineFeature.KEYS_SURVIVE_MOVES)) {
      return instance.header.movedTo(plan, children, reusesIds);
    }
    return instance.header.movedTo(
        plan, children, reusesIds ? LegacyKeys.beforeMove(instance, history) : history);
  }

  /** Returns the fields that name the child workflows of the new version. */
  static TaggedFields children(Command.MoveInstance move) {
    SortedMap<String, Long> versions = new TreeMap<>();
    // The first definition is that of the workflow itself.
    move.definitions().stream()
        .skip(1)
        .forEach(child -> versions.put(child.workflow(), child.version()));
    return TaggedFields.NONE.with(
        TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(versions).toText());
  }

  static Outcome.Rejection refused(InstanceState instance, long version, String why) {
    return new Outcome.Rejection(
        Outcome.Reason.NOT_POSSIBLE,
        "instance "
            + instance.header.id()
            + " cannot be moved to version "
            + version
            + " of workflow '"
            + instance.header.plan.workflow
            + "': "
            + why);
  }

  static String whyUnusable(DefinitionTable.@Nullable Use use) {
    return use == null ? "this version is unknown" : "this version cannot be run: " + use.fault;
  }

  static String belongsTo(Nesting nesting) {
    return "it belongs to instance " + nesting.outer() + "; move that one";
  }

  /** Returns why an instance cannot continue with another plan, whatever its steps are; or null. */
  static @Nullable String instanceObstacle(InstanceState instance, boolean readsMessage) {
    if (instance.header.nesting != null) {
      return belongsTo(instance.header.nesting);
    }
    if (readsMessage && instance.header.message == null) {
      return "that version reads the message of the instance, which was not kept";
    }
    return null;
  }

  /** Returns why a step of an instance cannot continue with another plan, or null if all can. */
  static @Nullable String stepObstacle(
      EngineState state, InstanceState instance, WorkflowPlan plan, boolean open) {
    boolean movesNested = state.has(EngineFeature.SAFE_MOVES);
    for (PlanNode old : instance.header.plan.nodes) {
      TaskState task = instance.tasks[old.ordinal()];
      if (task == null || (!open && mayChange(old, task)) || (movesNested && hasNeverRun(task))) {
        continue;
      }
      PlanNode node = find(plan, old);
      if (state.has(EngineFeature.MOVES_BEFORE_ATTEMPTS)
          && UntriedTasks.mayBecome(old, task, node)) {
        continue;
      }
      String step = "step '" + old.id() + "' ";
      if (node == null) {
        return step + "has started, but does not exist in that version";
      }
      if (!node.kind().equals(old.kind())) {
        return step
            + "has started as "
            + old.kind()
            + ", but is "
            + node.kind()
            + " in that version";
      }
      if (task.stage() == Stage.NESTED && !movesNested) {
        return step + "is running other steps; try again when the step has ended";
      }
      if (open && task.runs() != null && task.runs().hasHeld() && !movesNested) {
        // The nested instances refer to the step by its position, and have the steps of its body.
        return step + "has run tasks that may have to be undone with the old version";
      }
      if (state.has(EngineFeature.REDUCED_LOOP_RESULTS) && lacksResults(old, task, node)) {
        return step + "has not kept the parts of its results that this version reads";
      }
      if (task.stage() == Stage.RUNNING && node.ordinal() != old.ordinal()) {
        return step
            + "is running, and has another position in that version; try again when the step has"
            + " ended";
      }
    }
    return null;
  }

  private static boolean hasNeverRun(TaskState task) {
    boolean unused =
        task.stage() == Stage.SKIPPED
            || task.stage() == Stage.CANCELLED
            || task.stage() == Stage.RESET;
    return unused && task.startedAt() == 0 && task.worker() == null && task.runs() == null;
  }

  /** Returns whether another version reads results of a {@code foreach} that were not kept. */
  private static boolean lacksResults(PlanNode old, TaskState task, PlanNode node) {
    NestedRuns runs = task.runs();
    return runs != null
        && runs.results().size() > 0
        && old.work() instanceof PlanNode.Foreach before
        && node.work() instanceof PlanNode.Foreach after
        && (runs.isReduced() || !before.reads().isRead())
        && !before.reads().result().contains(after.reads().result());
  }

  /** Returns whether a step of a failed instance has not started, or runs again after any retry. */
  private static boolean mayChange(PlanNode old, TaskState task) {
    boolean unused = task.stage() == Stage.CANCELLED || task.stage() == Stage.SKIPPED;
    return old.part() == Part.ON_FAILURE
        || (old.part() == Part.MAIN && unused && task.startedAt() == 0);
  }

  /** Returns whether another task can get the id of a task that has started. */
  static boolean reusesIds(InstanceState instance, WorkflowPlan plan) {
    for (PlanNode old : instance.header.plan.nodes) {
      TaskState task = instance.tasks[old.ordinal()];
      if (task != null && task.attempt() > 0) {
        PlanNode node = find(plan, old);
        if (node == null || node.ordinal() != old.ordinal()) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the step of a plan that corresponds to a step of another version, or null. */
  static @Nullable PlanNode find(WorkflowPlan plan, PlanNode old) {
    for (PlanNode node : plan.nodes) {
      if (node.id().equals(old.id()) && node.part() == old.part()) {
        return node;
      }
    }
    return null;
  }

  static InstanceState moved(
      Decision decision, InstanceState instance, InstanceHeader header, boolean open) {
    WorkflowPlan plan = header.plan;
    @Nullable TaskState[] tasks = new TaskState[plan.nodes.length];
    int failedTask = -1;
    for (PlanNode node : plan.nodes) {
      PlanNode old = find(instance.header.plan, node);
      if (old != null && !UntriedTasks.isDropped(old, instance.tasks[old.ordinal()], node)) {
        TaskState task = instance.tasks[old.ordinal()];
        // A new position makes the old entry in the ready queue invalid.
        boolean ready = open && task != null && task.stage() == Stage.READY;
        tasks[node.ordinal()] = ready ? TaskState.ready(task, decision.takePosition()) : task;
        failedTask = old.ordinal() == instance.failedTask ? node.ordinal() : failedTask;
      }
    }
    TaskState.continueAttempts(plan, instance.tasks, tasks);
    // Some steps of a failed instance may not exist in the new version.
    long ended = Arrays.stream(tasks).filter(task -> task != null && task.order() > 0).count();
    return new InstanceState(
        header,
        instance.phase,
        instance.compensating,
        instance.error,
        failedTask,
        open ? instance.ended : (int) ended,
        tasks,
        instance.signals,
        instance.attempts,
        instance.effects);
  }
}

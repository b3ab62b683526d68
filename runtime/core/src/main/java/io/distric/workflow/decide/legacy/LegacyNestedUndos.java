package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tells outer instances that nested ones were undone. Their status and the idempotency keys of a
 * retry depend on this.
 */
final class LegacyNestedUndos {

  private LegacyNestedUndos() {}

  /** Returns whether an ending instance has undone all tasks that can be undone. */
  static boolean wasUndone(InstanceDraft instance) {
    return instance.isCompensating() && Causes.compensates(instance) && !instance.isAborted();
  }

  /** Returns the idempotency key of an undone instance, or else the keys of its undone parts. */
  static List<String> keys(InstanceDraft ending) {
    if (!ending.has(EngineFeature.NESTED_UNDOS)) {
      return List.of();
    }
    if (wasUndone(ending)) {
      return List.of(
          Objects.requireNonNull(ending.header().idempotencyKey, "nested ones have a key"));
    }
    List<String> keys = keys(ending.tasks());
    if (ending.has(EngineFeature.KEYS_AFTER_PARTIAL_UNDOS)) {
      keys.addAll(keysOfUndoneTasks(ending));
    }
    return keys;
  }

  /**
   * Records what the open nested instances have undone so far. An instance that ends at once does
   * not receive their reports.
   */
  static void collectFromOpen(InstanceDraft ending) {
    if (!ending.has(EngineFeature.KEYS_AFTER_PARTIAL_UNDOS)) {
      return;
    }
    for (int i = 0; i < ending.plan().nodes.length; i++) {
      TaskState task = ending.find(i);
      NestedRuns runs = NestedRuns.of(task);
      if (task != null && runs != null) {
        ending.step(i).progress(runs.withUndone(keysOfOpen(ending.decision(), runs)));
      }
    }
  }

  private static List<String> keysOfOpen(Decision decision, NestedRuns runs) {
    List<@Nullable UUID> ids = new ArrayList<>(runs.open());
    if (runs.hasHeld()) {
      // Compensation works on the last held instance.
      ids.add(runs.held().get(runs.held().size() - 1));
    }
    List<String> keys = new ArrayList<>(0);
    for (UUID id : ids) {
      InstanceState state = id == null ? null : decision.instances.get(id);
      if (state != null && state.phase != Phase.HELD) {
        InstanceDraft nested = decision.view(state);
        collectFromOpen(nested);
        keys.addAll(keys(nested.tasks()));
        keys.addAll(keysOfUndoneTasks(nested));
      }
    }
    return keys;
  }

  /**
   * Includes the keys of the undo tasks, because a new effect needs a new undo. A running undo
   * counts, because its worker can still finish it.
   */
  private static List<String> keysOfUndoneTasks(InstanceDraft ending) {
    return keysOfUndos(ending, true);
  }

  /** Returns the keys of the tasks whose undo has completed, and those of their undo tasks. */
  static List<String> keysOfCompletedUndos(InstanceDraft instance) {
    return keysOfUndos(instance, false);
  }

  private static List<String> keysOfUndos(InstanceDraft ending, boolean alsoRunning) {
    List<String> keys = new ArrayList<>(0);
    for (PlanNode node : ending.plan().nodes) {
      if (node.work() instanceof PlanNode.RunTask task && task.undo() >= 0) {
        TaskState undo = ending.find(task.undo());
        if (undo != null
            && (undo.stage() == TaskState.Stage.COMPLETED
                || (alsoRunning && undo.stage() == TaskState.Stage.RUNNING))) {
          keys.add(LegacyKeys.place(ending.header(), node));
          keys.add(LegacyKeys.place(ending.header(), ending.node(task.undo())));
        }
      }
    }
    return keys;
  }

  /** Returns the idempotency keys of the nested instances of some steps that were undone. */
  static List<String> keys(List<@Nullable TaskState> tasks) {
    List<String> keys = new ArrayList<>(0);
    for (TaskState task : tasks) {
      if (task != null && task.runs() != null) {
        task.runs().undone().forEach(keys::add);
      }
    }
    return keys;
  }

  /**
   * Decides whether an instance that has undone no task of its own ends as {@code compensated}. The
   * retry of such an instance starts from the beginning. So an instance without {@code compensate}
   * gets this status only if nothing else has had an effect.
   */
  static void setStatus(InstanceDraft instance) {

    Event.Failure error = instance.error();
    String step = firstUndone(instance);
    if (step == null || error == null || error.code().equals(Causes.COMPENSATION_FAILED)) {
      instance.stopCompensating();
      return;
    }
    if (Causes.compensates(instance) || !leavesEffects(instance)) {
      instance.beginCompensating(error);
      return;
    }
    instance.stopCompensating();
    if (instance.header().nesting == null) {
      String note = "; tasks of '" + step + "' were undone, and other tasks were not";
      instance.restateFailure(
          new Event.Failure(error.code(), error.message() + note, error.details()));
    }
  }

  private static @Nullable String firstUndone(InstanceDraft instance) {
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      if (task != null && task.runs() != null && task.runs().undone().size() > 0) {
        return node.id();
      }
    }
    return null;
  }

  /** Returns whether an instance that ends at once, and so keeps no state, may leave effects. */
  static boolean dropsEffects(InstanceDraft ending) {
    if (!ending.isAborted() || !ending.has(EngineFeature.DROPPED_EFFECTS)) {
      return false;
    }
    for (TaskState task : ending.tasks()) {
      // These instances end later, when nobody can receive their reports.
      if (task != null && task.runs() != null && !task.runs().open().isEmpty()) {
        return true;
      }
    }
    return leavesEffects(ending);
  }

  /** Returns whether a step may have had an effect, or has used a signal. Ignores its own undo. */
  static boolean leavesEffects(InstanceDraft instance) {
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      if (task != null
          && node.part() == Part.MAIN
          && (hadEffect(node, task) || hadUnknownAttempt(instance, node, task))) {
        return true;
      }
    }
    return false;
  }

  /** After a retry, only the past attempts tell that a task may have had an effect. */
  private static boolean hadUnknownAttempt(InstanceDraft instance, PlanNode node, TaskState task) {
    return instance.has(EngineFeature.EFFECT_RECORD)
        && node.work() instanceof PlanNode.RunTask
        && LegacyMovedEffects.isUnknown(task, node.id(), instance.attempts().past());
  }

  static boolean hadEffect(PlanNode node, TaskState task) {
    boolean completed = task.stage() == TaskState.Stage.COMPLETED;
    NestedRuns runs = task.runs();
    return switch (node.work()) {
      case PlanNode.RunTask _ ->
          completed
              || task.mayHaveTakenEffect()
              || (task.stage() == TaskState.Stage.CANCELLED && task.attempt() > 0);
      case PlanNode.Wait wait -> completed && !wait.signals().isEmpty();
      case PlanNode.RunNested _ ->
          runs != null
              && (runs.results().size() > 0
                  || runs.stopped().haveEffects()
                  || runs.hasDroppedEffects());
      case PlanNode.Choose _, PlanNode.Fail _, PlanNode.Finish _, PlanNode.Detach _ -> false;
    };
  }
}

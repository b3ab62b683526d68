package io.distric.workflow.decide.legacy;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers effects that compensation cannot reach, because a retry from a step has replaced their
 * state. {@link KeyHistory#effects} has the step of a task under its idempotency key, and a loop or
 * child workflow under its own id.
 */
final class LegacyEarlierEffects {

  private LegacyEarlierEffects() {}

  /** Returns the effects after a retry that runs some steps again from their beginning. */
  static SortedMap<String, String> beforeRetry(InstanceDraft failed, BitSet anew) {
    KeyHistory history = failed.header().history;
    SortedMap<String, String> effects = new TreeMap<>(history.effects());
    if (!failed.has(EngineFeature.KEYS_FOLLOW_DATA)) {
      return effects;
    }
    for (int ordinal : anew.stream().toArray()) {
      PlanNode node = failed.node(ordinal);
      TaskState task = failed.find(ordinal);
      if (task == null || node.part() != Part.MAIN || !LegacyNestedUndos.hadEffect(node, task)) {
        continue;
      }
      NestedRuns runs = task.runs();
      if (node.work() instanceof PlanNode.RunTask) {
        effects.put(LegacyKeys.of(failed, node), node.id());
        String firstKey = LegacyKeys.place(failed.header(), node);
        if (history.inputs().containsKey(firstKey)) {
          effects.put(firstKey, node.id());
        }
      } else if (runs != null && (!failed.header().compensates() || runs.stopped().haveEffects())) {
        effects.put(node.id(), node.id());
      }
    }
    return effects;
  }

  /** Returns a step with an earlier effect that compensation has not undone, or null. */
  static @Nullable PlanNode remaining(InstanceDraft instance) {
    if (instance.header().nesting != null) {
      return null;
    }
    for (Map.Entry<String, String> effect : instance.header().history.effects().entrySet()) {
      PlanNode node = instance.plan().named(effect.getValue());
      if (node != null && mayHaveUndo(node) && !wasUndone(instance, node, effect.getKey())) {
        return node;
      }
    }
    return null;
  }

  private static boolean wasUndone(InstanceDraft instance, PlanNode node, String key) {
    TaskState undo =
        node.work() instanceof PlanNode.RunTask task ? instance.find(task.undo()) : null;
    return undo != null
        && undo.stage() == TaskState.Stage.COMPLETED
        && LegacyKeys.of(instance, node).equals(key);
  }

  /** The plan does not contain the steps of child workflows, so each of them may have an undo. */
  private static boolean mayHaveUndo(PlanNode node) {
    if (node.work() instanceof PlanNode.WithBody step) {
      return Arrays.stream(step.body().nodes).anyMatch(LegacyEarlierEffects::mayHaveUndo);
    }
    return node.undo() >= 0 || node.work() instanceof PlanNode.RunWorkflow;
  }
}

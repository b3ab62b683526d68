package io.distric.workflow.decide.draft;

import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.Undoing;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Computes {@code TASK.effect_stands} from the record of effects. A task has this field only if an
 * expression names it, so that other workflows keep their values.
 */
final class StandingTasks {

  private static final String FIELD = WorkflowConstants.EFFECT_STANDS;

  private StandingTasks() {}

  /** Adds the field to the value of a name, if the name is such a task. */
  static Value addTo(Value step, InstanceDraft instance, String name) {
    PlanNode node =
        instance.plan().askedEffects.contains(name) ? instance.plan().named(name) : null;
    if (node == null) {
      return step;
    }
    SequencedMap<String, Value> fields =
        step instanceof Value.Fields(var known)
            ? new LinkedHashMap<>(known)
            : new LinkedHashMap<>();
    fields.put(FIELD, Value.Bool.of(stands(instance, node, name, fields)));
    return new Value.Fields(fields);
  }

  /** A task in a block or round has the value from its end, until that block or loop is undone. */
  private static boolean stands(
      InstanceDraft instance, PlanNode node, String name, Map<String, Value> stored) {
    EffectRecord record = instance.effects();
    boolean completed = new Value.Text("completed").equals(stored.get("status"));
    if (record == null) {
      return completed;
    }
    if (node.id().equals(name)) {
      Effect last = record.last(name);
      return last != null && last.stands();
    }
    // The stored steps lack the field if a move has added the expression.
    boolean stood =
        stored.containsKey(FIELD) ? Value.Bool.TRUE.equals(stored.get(FIELD)) : completed;
    EndedRun block =
        node.work() instanceof PlanNode.Block
            ? record.ended().get(RunPlace.of(instance.plan(), node, "0", 0))
            : null;
    EffectRecord around = block == null ? record : block.record();
    return stood && (around.undoing() == Undoing.NONE || standsIn(around, name));
  }

  private static boolean standsIn(EffectRecord record, String name) {
    return record.own().stream().anyMatch(it -> it.step().equals(name) && it.stands())
        || record.counted().entrySet().stream()
            .anyMatch(it -> it.getKey().endsWith("." + name) && it.getValue().count() > 0)
        || !record
            .ended()
            .allMatch(
                run -> run.place().kind() == RunPlace.Kind.CHILD || !standsIn(run.record(), name));
  }
}

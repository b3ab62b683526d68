package io.distric.workflow.decide;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.TaskOwners;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.StateHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Raises the engine level of a partition. */
final class LevelProcessor {

  private LevelProcessor() {}

  /** Gives open instances the plans of the new level, as a replica has them after a restart. */
  @SuppressWarnings("ReferenceEquality") // a plan that does not depend on the level stays the same
  static void raise(Decision decision, EngineState state, int level) {
    if (level <= state.level) {
      return;
    }
    SortedMap<DefinitionTable.Key, DefinitionTable.Use> plans = state.definitions.plansAt(level);
    List<InstanceState> instances = new ArrayList<>();
    for (InstanceState open : state.instances.all()) {
      // A valid plan is the same at all levels that have nested instances.
      if (open.header.nesting != null) {
        continue;
      }
      WorkflowPlan old = open.header.plan;
      DefinitionTable.Use use = plans.get(new DefinitionTable.Key(old.workflow, old.version));
      if (use != null && use.plan != null && use.plan != old) {
        instances.add(open.with(open.header.movedTo(use.plan, TaggedFields.NONE, false)));
      }
    }
    decision.change(
        state.header, new StateHeader.LevelRaised(level, List.copyOf(plans.values()), instances));
    if (EngineFeature.TASK_OWNERS.isIn(level) && !state.has(EngineFeature.TASK_OWNERS)) {
      markOwnTaskTypes(decision, state, TaskOwners.TYPES, TaskOwners.undecided(true));
    }
    if (EngineFeature.DECISION_TASKS.isIn(level) && !state.has(EngineFeature.DECISION_TASKS)) {
      markOwnTaskTypes(decision, state, TaskOwners.LATER_TYPES, TaskOwners.laterUndecided());
    }
  }

  /** Workflows of older releases cannot mean the built-in tasks that begin with this level. */
  private static void markOwnTaskTypes(
      Decision decision, EngineState state, List<String> types, Command.SetValue undecided) {
    if (state.level == EngineFeature.LEVEL_MIN && state.definitions.size() == 0) {
      // The partition is new.
      return;
    }
    Set<String> used = state.definitions.taskTypes();
    types.stream()
        .filter(used::contains)
        .forEach(type -> decision.change(state.values, TaskOwners.mark(type, true)));
    decision.change(state.values, undecided);
  }
}

package io.distric.workflow.decide;

import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.TaskOwners;
import io.distric.dsl.meaning.Meaning;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.effects.WithheldSignals;
import io.distric.workflow.decide.values.OldValues;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.KeyOrigin;
import io.distric.workflow.state.StateHeader;
import io.distric.workflow.state.StoredMeaning;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.messages.RefusedRecords;
import io.distric.workflow.state.requests.DeadRequests.Added;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Raises the engine level of a partition. */
final class LevelProcessor {

  private LevelProcessor() {}

  /** Gives open instances the plans of the new level, as a replica has them after a restart. */
  static void raise(Decision decision, EngineState state, int level) {
    if (level <= state.level) {
      return;
    }
    SortedMap<DefinitionTable.Key, DefinitionTable.Use> plans = state.definitions.plansAt(level);
    List<InstanceState> instances = new ArrayList<>();
    for (InstanceState open : state.instances.withPlan(old -> changed(plans, old) != null)) {
      WorkflowPlan plan = changed(plans, open.header.plan);
      // A valid plan is the same at all levels that have nested instances.
      if (plan != null && open.header.nesting == null) {
        instances.add(open.with(open.header.movedTo(plan, TaggedFields.NONE, false)));
      }
    }
    decision.change(
        state.header, new StateHeader.LevelRaised(level, List.copyOf(plans.values()), instances));
    keepMeaning(decision, state, level);
    keepDefaultKeys(decision, state, level);
    if (EngineFeature.DEAD_REQUESTS.isIn(level)) {
      state.refused.all().forEach(it -> decision.change(state.deadRequests, Added.of(it)));
      decision.change(state.refused, new RefusedRecords.Expired(Long.MAX_VALUE));
    }
    if (EngineFeature.WITHHELD_SIGNALS.isIn(level)
        && !state.has(EngineFeature.WITHHELD_SIGNALS)
        && state.has(EngineFeature.EFFECT_RECORD)) {
      decision.change(state.values, WithheldSignals.tracedFrom(state.nextSequence));
    }
    if (state.has(EngineFeature.COMPUTED_SCHEDULING)
        && !state.has(EngineFeature.RENEWED_PLANS)
        && state.definitions.hasOldPlans()) {
      decision.change(state.values, OldValues.enforced());
    }
    for (TaskOwners.Group group : TaskOwners.GROUPS) {
      if (group.feature().isIn(level) && !state.has(group.feature())) {
        markOwnTaskTypes(decision, state, group);
      }
    }
  }

  /** Stores the meaning that the workflows have had so far. */
  private static void keepMeaning(Decision decision, EngineState state, int level) {
    if (EngineFeature.STORED_MEANINGS.isIn(level)
        && !state.has(EngineFeature.STORED_MEANINGS)
        && state.level > EngineFeature.LEVEL_MIN) {
      decision.change(state.values, StoredMeaning.OF_WORKFLOWS.set(Meaning.ofLevel(state.level)));
    }
    if (EngineFeature.DATES_AS_DAYS.isIn(level)
        && !state.has(EngineFeature.DATES_AS_DAYS)
        && state.level > EngineFeature.LEVEL_MIN) {
      decision.change(state.values, StoredMeaning.daysFrom(state.nextSequence));
    }
  }

  /** Returns the plan that replaces another one, or null. */
  @SuppressWarnings("ReferenceEquality") // a plan that does not depend on the level stays the same
  private static @Nullable WorkflowPlan changed(
      SortedMap<DefinitionTable.Key, DefinitionTable.Use> plans, WorkflowPlan old) {
    DefinitionTable.Use use = plans.get(new DefinitionTable.Key(old.workflow, old.version));
    return use == null || use.plan == old || old.body != null ? null : use.plan;
  }

  /**
   * Data that has never had the keys of messages does not get them by an upgrade. Each release
   * raises its data above the lowest level, so a partition that has this level is new, also if it
   * has run workflows while it waited for a coordinator.
   */
  private static void keepDefaultKeys(Decision decision, EngineState state, int level) {

    if (EngineFeature.CHOSEN_KEYS.isIn(level)
        && !state.has(EngineFeature.KEYS_OF_MESSAGES)
        && state.level > EngineFeature.LEVEL_MIN) {
      decision.change(state.values, KeyOrigin.INSTANCE.toCommand());
    }
  }

  /** Workflows of older releases cannot mean the built-in tasks that begin with this level. */
  private static void markOwnTaskTypes(
      Decision decision, EngineState state, TaskOwners.Group group) {
    if (state.level == EngineFeature.LEVEL_MIN && state.definitions.size() == 0) {
      // The partition is new.
      return;
    }
    Set<String> used = state.definitions.taskTypes();
    group.types().stream()
        .filter(used::contains)
        .forEach(type -> decision.change(state.values, TaskOwners.mark(type, true)));
    decision.change(state.values, group.undecided());
  }
}

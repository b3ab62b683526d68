package io.distric.workflow.decide.flow;

import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.StartedWorkflows;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.tables.InstanceTable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds a detached workflow that an earlier run has already started, so that a retry or a restart
 * does not start it twice. Each such workflow is given to only one step: two equal starts stay two.
 * Used once, on the apply thread.
 */
final class EarlierStarts {

  private final InstanceTable instances;
  private final Lineage lineage;

  /** Searches for the first instance of a lineage. */
  EarlierStarts(InstanceTable instances, Lineage lineage) {
    this.instances = instances;
    this.lineage = lineage;
  }

  /** Returns the id of an unused instance with an identity, or null. */
  @Nullable String find(long identity) {
    List<String> ids = new ArrayList<>();
    for (InstanceState each : lineage.instances()) {
      if (each.effects != null) {
        ids.addAll(StartedWorkflows.findUnused(each.effects, identity));
      }
    }
    ids.addAll(StartedWorkflows.find(lineage.outermost().header.fields, identity));
    return ids.stream().filter(id -> isUnused(identity, id)).findFirst().orElse(null);
  }

  boolean isUnused(long identity, String id) {
    return uses(lineage.outermost(), identity, id) == 0;
  }

  /** Counts in an instance and in its open nested ones, of whose records it has older copies. */
  private int uses(InstanceState instance, long identity, String id) {
    EffectRecord record = instance.effects == null ? EffectRecord.EMPTY : instance.effects;
    int sum = StartedWorkflows.uses(record, identity, id);
    for (TaskState task : instance.tasks) {
      NestedRuns runs = NestedRuns.of(task);
      for (UUID open : runs == null ? List.<UUID>of() : runs.open()) {
        InstanceState nested = instances.get(open);
        RunPlace place = nested == null || nested.effects == null ? null : nested.effects.place();
        if (nested != null && place != null) {
          EndedRun copy = record.ended().get(place);
          sum += uses(nested, identity, id);
          sum -= copy == null ? 0 : StartedWorkflows.uses(copy.record(), identity, id);
        }
      }
    }
    return sum;
  }
}

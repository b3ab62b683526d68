package io.distric.workflow;

import io.distric.api.InstanceRecord;
import io.distric.command.Entry;
import io.distric.workflow.decide.guards.ReachedStarts;
import io.distric.workflow.plan.BadDefinitionException;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.DeepStack;
import io.distric.workflow.state.effects.StartedWorkflows;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Says which detached instances a new start of an ended instance keeps. Thread-safe. */
public final class DetachedInstances {

  private DetachedInstances() {}

  /** Returns the ids of those that it has started, or has taken over in an earlier restart. */
  public static List<String> of(InstanceRecord ended) {
    return StartedWorkflows.all(ended.fields());
  }

  /**
   * Returns the ids of the detached steps that a changed input reaches.
   *
   * @param definitions the workflow, and then those that it can start
   */
  public static Set<String> reachedBy(
      List<Entry.Definition> definitions, WorkflowLanguage language, byte[] before, byte[] after) {
    if (definitions.isEmpty() || Arrays.equals(before, after)) {
      return Collections.emptySet();
    }
    try {
      return DeepStack.get(() -> ReachedStarts.of(definitions, language, before, after));
    } catch (BadDefinitionException _) {
      // The new instance fails, and reports the fault of its workflow.
      return Collections.emptySet();
    }
  }
}

package io.distric.workflow.state.views;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.steps.TaskState;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the limits that are reached, each as the event for which its tasks wait.
 *
 * @param types by task type
 * @param connections by the name of the connection
 */
public record LimitReasons(Map<String, String> types, Map<String, String> connections) {

  /** Returns the event for which a ready task waits, or null if no limit holds it back. */
  @Nullable String of(InstanceHeader instance, PlanNode node, TaskState task) {
    String reason = types.get(node.task().type());
    return reason != null ? reason : connections.get(instance.connection(node.ordinal(), task));
  }
}

package io.distric.verticle.workers;

import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.TaskLimit;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.util.Set;
import java.util.SortedMap;

/** Limits how often the tasks of a type start, and how many run at once. Thread-safe. */
record Limits(PartitionGateway gateway, InstanceQueries queries) {

  /** Returns the number of partitions. Each gets an equal part of a limit. */
  int shares() {
    return gateway.partitions();
  }

  /** Returns the limits by task type. */
  SortedMap<String, TaskLimit> all() {
    return queries.taskLimits();
  }

  /** Sets or replaces the limit of a task type. */
  Changed<TaskLimit> set(String type, TaskLimit limit) {
    return new Changed<>(limit, gateway.submitToAll(new Command.LimitTasks(type, limit, shares())));
  }

  /** Removes the limit of a task type, which must have one. */
  Changed<TaskLimit> remove(String type) throws IOException {
    return gateway.confirmed(
        () -> {
          Set<String> limited = all().keySet();
          if (!limited.contains(type)) {
            String others =
                limited.isEmpty() ? "" : "; limits exist for " + String.join(", ", limited);
            throw new RefusedException(
                ProblemCode.PATH_NOT_FOUND.problem(
                    "the task type '%s' has no limit%s".formatted(type, others)));
          }
          return set(type, TaskLimit.NONE);
        });
  }
}

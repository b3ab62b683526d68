package io.distric.verticle.workers;

import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.partition.PartitionMachine;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.state.steps.UnendedAttempt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Releases the attempts that hang, so that they do not count for limits any longer. Thread-safe.
 *
 * @param machines the state of each partition
 */
record HangingAttempts(List<PartitionMachine> machines, PartitionGateway gateway) {

  /** Releases those of one task, which must have some. Returns their numbers. */
  Changed<List<Integer>> release(UUID task) throws IOException {
    return gateway.confirmed(() -> releaseKnown(task));
  }

  private Changed<List<Integer>> releaseKnown(UUID task) {
    List<Integer> released = new ArrayList<>();
    String position = null;
    for (int partition = 0; partition < machines.size(); partition++) {
      for (UnendedAttempt attempt : machines.get(partition).gauges().unended().values()) {
        if (attempt.id().task().equals(task)) {
          position =
              gateway.submit(partition, new Command.ConfirmEnd(task, attempt.id().attempt()));
          released.add(attempt.id().attempt());
        }
      }
    }
    if (position == null) {
      throw new RefusedException(
          ProblemCode.PATH_NOT_FOUND.problem(
              "task "
                  + task
                  + " has no attempt that should have ended and still counts; use the id that"
                  + " 'distric doctor' names, not that of the instance"));
    }
    return new Changed<>(released, position);
  }
}

package io.distric.verticle.workers;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.partition.PartitionMachine;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import io.distric.workflow.state.steps.UnendedAttempt;
import java.util.List;
import java.util.UUID;

/**
 * The route with which an operator releases the attempts of a task that hang, so that they do not
 * count for limits any longer.
 *
 * @param machines the state of each partition
 */
record UnendedAttemptRoute(
    List<PartitionMachine> machines, PartitionGateway gateway, BlockingReads threads)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("releaseTask", this::release);
  }

  private void release(Call call) {
    UUID task = task(call.pathParam("id"));
    threads.json(call, () -> gateway.confirmed(() -> release(task)));
  }

  private static UUID task(String id) {
    try {
      return UUID.fromString(id);
    } catch (IllegalArgumentException invalid) {
      throw RefusedException.badParameter(
          "'" + id + "' is not the id of a task; 'distric doctor' names the tasks that hang", "id");
    }
  }

  private JsonText release(UUID task) {
    JsonText out =
        new JsonText(256)
            .object()
            .name("task_instance_id")
            .text(task.toString())
            .name("attempts")
            .list();
    String position = null;
    for (int partition = 0; partition < machines.size(); partition++) {
      for (UnendedAttempt attempt : machines.get(partition).gauges().unended().values()) {
        if (attempt.id().task().equals(task)) {
          position =
              gateway.submit(partition, new Command.ConfirmEnd(task, attempt.id().attempt()));
          out.number(attempt.id().attempt());
        }
      }
    }
    if (position == null) {
      throw new RefusedException(
          ProblemCode.PATH_NOT_FOUND.problem(
              "task "
                  + task
                  + " has no attempt that should have ended and still counts; to stop a running"
                  + " task, cancel its instance"));
    }
    return PositionJson.add(out.endList().endObject(), position);
  }
}

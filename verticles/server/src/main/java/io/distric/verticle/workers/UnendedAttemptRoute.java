package io.distric.verticle.workers;

import io.distric.codec.JsonText;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import java.util.List;
import java.util.UUID;

/** The route with which an operator releases the attempts of a task that hang. */
record UnendedAttemptRoute(HangingAttempts attempts, BlockingReads threads) implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("releaseTask", this::release);
  }

  private void release(Call call) {
    UUID task = task(call.pathParam("id"));
    threads.json(call, () -> json(task, attempts.release(task)));
  }

  private static UUID task(String id) {
    try {
      return UUID.fromString(id);
    } catch (IllegalArgumentException invalid) {
      throw RefusedException.badParameter(
          "'" + id + "' is not the id of a task; 'distric doctor' names the tasks that hang", "id");
    }
  }

  private static JsonText json(UUID task, Changed<List<Integer>> released) {
    JsonText out = new JsonText(256).object().name("task_instance_id").text(task.toString());
    out.name("attempts").list();
    released.value().forEach(attempt -> out.number(attempt));
    return PositionJson.add(out.endList().endObject(), released.position());
  }
}

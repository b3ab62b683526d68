package io.distric.verticle.instances;

import io.distric.api.InstanceRecord;
import io.distric.config.IngestConfig;
import io.distric.verticle.http.Refused;
import io.distric.verticle.http.WaitTimeout;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.InstanceWaits;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.Routes;
import java.io.IOException;
import java.util.UUID;

/**
 * The route that shows one instance, at once or when it has ended. Thread-safe.
 *
 * @param answers writes instances as JSON
 * @param config has the limits for waiting requests
 */
record InstanceRoute(
    Instances instances, InstanceRoutes answers, BlockingReads reads, IngestConfig config)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    InstanceWaits<UUID> waits =
        InstanceWaits.forEnds(handlers.vertx().eventBus(), config.inflightMax());
    handlers.on("getInstance", call -> show(call, waits));
  }

  private void show(Call call, InstanceWaits<UUID> waits) {
    String wait = call.request().getParam("wait");
    if (wait != null && !wait.equals("result") && !wait.equals("accepted")) {
      throw RefusedException.badParameter(
          "wait must be 'accepted' or 'result', not '" + wait + "'", "wait");
    }
    long timeoutMillis = timeoutMillis(call, config);
    UUID id = PathIds.parse(call.pathParam("id"));
    if ("result".equals(wait)) {
      new InstanceWait(call, id, () -> read(call, id), reads, waits).begin(timeoutMillis);
    } else {
      reads.json(call, () -> answers.liveJson(call, instances.findFor(call.client(), id)));
    }
  }

  static long timeoutMillis(Call call, IngestConfig config) {
    try {
      return WaitTimeout.millis(call.request(), config);
    } catch (Refused refused) {
      throw new RefusedException(refused.problem());
    }
  }

  private InstanceWait.State read(Call call, UUID id) throws IOException {
    InstanceRecord instance = instances.findFor(call.client(), id);
    return new InstanceWait.State(answers.json(call, instance), instance.status().terminal());
  }
}

package io.distric.verticle.instances;

import io.distric.api.InstanceRecord;
import io.distric.codec.JsonText;
import io.distric.config.IngestConfig;
import io.distric.verticle.http.Refused;
import io.distric.verticle.http.WaitTimeout;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.InstanceWaits;
import io.distric.verticle.route.OutputsWait;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.Routes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The routes that show one instance, at once or when it has ended, and the outputs of several.
 * Thread-safe.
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
    handlers.on("awaitOutputs", call -> outputs(call, waits));
  }

  private void outputs(Call call, InstanceWaits<UUID> waits) {
    long timeoutMillis = timeoutMillis(call, config);
    boolean hasIds = call.request().getParam("instances") != null;
    List<UUID> ids =
        OutputsWait.ids(hasIds ? call.request().params().getAll("instances") : List.of());
    OutputsWait wait =
        new OutputsWait(
            call,
            ids,
            waits,
            event -> Instances.mayRead(call.client(), event.workflow(), event.fields()));
    // Listens first, so that an end between the read and the wait is not missed.
    wait.listen();
    reads.run(call, () -> ends(call, ids), ends -> wait.begin(ends, timeoutMillis));
  }

  private List<OutputsWait.End> ends(Call call, List<UUID> ids) throws IOException {
    List<OutputsWait.End> ends = new ArrayList<>();
    for (UUID id : ids) {
      instances
          .localFor(call.client(), id)
          .filter(it -> it.status().terminal())
          .ifPresent(it -> ends.add(OutputsWait.End.of(id, it.status(), it.output())));
    }
    return ends;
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
      new InstanceWait(call, id, alsoIfOpen -> read(call, id, alsoIfOpen), reads, waits)
          .begin(timeoutMillis);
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

  private Optional<JsonText> read(Call call, UUID id, boolean alsoIfOpen) throws IOException {
    InstanceRecord instance = instances.findFor(call.client(), id);
    return alsoIfOpen || instance.status().terminal()
        ? Optional.of(answers.json(call, instance))
        : Optional.empty();
  }
}

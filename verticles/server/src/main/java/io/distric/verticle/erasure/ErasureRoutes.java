package io.distric.verticle.erasure;

import io.distric.codec.JsonText;
import io.distric.command.Erasure;
import io.distric.verticle.bulk.BulkSender;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.login.NodeAccess;
import io.distric.verticle.route.AuditedActions;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import java.util.List;

/** The route that starts an erasure. Thread-safe. */
record ErasureRoutes(ErasureActions erasures, NodeAccess clients, BlockingReads threads)
    implements Routes {

  private static final int BYTES_MAX = 4 << 10;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("startErasure", this::start);
  }

  private void start(Call call) {
    String key = Parameters.idempotencyKey(call.request());
    BulkSender sender = BulkSender.of(call, clients);
    JsonBody.read(
        call,
        BYTES_MAX,
        ErasureRequest.KEYS,
        threads,
        body -> {
          Changed<ErasureActions.Action> started =
              erasures.start(ErasureRequest.read(body), sender, key);
          AuditedActions.describe(call, List.of(record(started.value().order())));
          return json(started);
        });
  }

  /** Has neither the value nor its hash, because the audit log cannot be changed. */
  private static String record(ErasureOrder order) {
    Erasure erasure = order.erasure();
    return "done: start erasure %s%s by %s%s%s"
        .formatted(
            order.id(),
            order.dryRun() ? " as a dry run" : "",
            erasure.kind().word(),
            erasure.name().isEmpty() ? "" : " (" + erasure.name() + ")",
            order.cancels() ? ", which cancels open instances" : "");
  }

  static JsonText json(Changed<ErasureActions.Action> changed) {
    return PositionJson.add(
        ErasureJson.write(new JsonText(1024), changed.value()), changed.position());
  }
}

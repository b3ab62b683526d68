package io.distric.verticle.monitoring;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.verticle.data.GivenUpHistory;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;

/** The route by which an operator gives up the history that the database lacks. */
record HistoryRoute(RunningNamespace namespace) implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on("giveUpHistory", this::giveUp);
  }

  private void giveUp(Call call) {
    boolean accepted = Parameters.flag(call.request(), "accept_loss");
    if (!namespace.config.history().enabled()) {
      throw refusal(
          "there is no history database (history.store), so the journal keeps nothing for one");
    }
    if (!accepted) {
      throw refusal(
          "the journal would delete ended instances that the history database lacks at the moment"
              + " when it needs their room, and they would be missing for good. Repair the database"
              + " or raise journal.retentionBytes instead, or repeat the request with --accept-loss"
              + " (accept_loss=true)");
    }
    namespace.reads.json(call, this::store);
  }

  private JsonText store() {
    String position =
        namespace.gateway.submit(
            ClusterTable.PARTITION, GivenUpHistory.of(namespace.partitions.journals()));
    return new JsonText(64).object().name("position").text(position).endObject();
  }

  private static RefusedException refusal(String reason) {
    return new RefusedException(
        ProblemCode.NOT_POSSIBLE.problem("nothing was given up: " + reason));
  }
}

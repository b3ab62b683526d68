package io.distric.verticle.admin;

import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.codec.JsonText;
import io.distric.protocol.MemberChange.Action;
import io.distric.verticle.RefusedException;
import io.distric.verticle.cluster.MemberCommands;
import io.distric.verticle.cluster.Upgrade;
import io.distric.verticle.http.BlockingReads;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes that change the members of a cluster. They answer with its new state. */
public final class MemberRoutes {

  private static final int INFLIGHT_MAX = 8;

  private static final Map<String, Action> ACTIONS =
      Map.of(
          "add", Action.ADD,
          "remove", Action.REMOVE,
          "transfer-leader", Action.LEAD,
          "drain", Action.DRAIN);

  private final MemberCommands commands;
  private final Upgrade upgrade;
  private final Supplier<ClusterStatus> cluster;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);

  /**
   * Creates the routes of a node.
   *
   * @param cluster returns the state of the cluster
   */
  public MemberRoutes(MemberCommands commands, Upgrade upgrade, Supplier<ClusterStatus> cluster) {
    this.commands = commands;
    this.upgrade = upgrade;
    this.cluster = cluster;
  }

  public void mount(Router router) {
    ACTIONS.forEach(
        (name, action) ->
            router
                .post("/api/v1/cluster/nodes/:id/" + name)
                .handler(
                    context -> {
                      String node = Objects.requireNonNull(context.pathParam("id"));
                      change(context, () -> commands.run(action, node));
                    }));
    router
        .post("/api/v1/cluster/finish-upgrade")
        .handler(context -> change(context, upgrade::finish));
  }

  private void change(RoutingContext context, Callable<@Nullable Problem> change) {
    threads.json(
        context,
        () -> {
          RefusedException.ifPresent(change.call());
          JsonText out = new JsonText(1024);
          ClusterJson.status(out, cluster.get());
          return out;
        });
  }
}

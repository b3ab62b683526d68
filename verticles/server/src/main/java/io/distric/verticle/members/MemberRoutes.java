package io.distric.verticle.members;

import io.distric.api.Problem;
import io.distric.protocol.MemberChange.Action;
import io.distric.verticle.cluster.MemberCommands;
import io.distric.verticle.cluster.Upgrade;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes that change the members of a cluster. They answer with its new state. */
final class MemberRoutes implements Routes {

  private static final int INFLIGHT_MAX = 8;

  private final MemberCommands commands;
  private final Upgrade upgrade;
  private final NodeRoutes cluster;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);

  /**
   * Creates the routes of a node.
   *
   * @param cluster returns the state of the cluster
   */
  MemberRoutes(MemberCommands commands, Upgrade upgrade, NodeRoutes cluster) {
    this.commands = commands;
    this.upgrade = upgrade;
    this.cluster = cluster;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.beforeAudit("addCoordinator", this::restoreMajority);
    handlers.on("addCoordinator", call -> change(call, Action.ADD));
    handlers.on("removeCoordinator", call -> change(call, Action.REMOVE));
    handlers.on("transferLeader", call -> change(call, Action.LEAD));
    handlers.on("drainCoordinator", call -> change(call, Action.DRAIN));
    handlers.on("finishUpgrade", this::finishUpgrade);
  }

  private void restoreMajority(Call call, Runnable then) {
    String node = call.pathParam("id");
    String client = call.author().who();
    threads.run(call, () -> commands.restoreMajority(node, client), _ -> then.run());
  }

  private void finishUpgrade(Call call) {
    boolean withCatalogs = !Parameters.flag(call.request(), "keep_catalogs");
    change(call, () -> upgrade.finish(withCatalogs));
  }

  private void change(Call call, Action action) {
    String node = call.pathParam("id");
    Set<String> confirmed =
        call.request().params().getAll("confirm").stream()
            .flatMap(names -> Stream.of(names.split(",")))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .collect(Collectors.toSet());
    change(call, () -> commands.run(action, node, confirmed));
  }

  private void change(Call call, Callable<@Nullable Problem> change) {
    threads.json(
        call,
        () -> {
          RefusedException.ifPresent(change.call());
          return cluster.status(call.client().administersCluster());
        });
  }
}

package io.distric.verticle.members;

import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.protocol.MemberChange.Action;
import io.distric.verticle.cluster.MemberCommands;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import io.distric.verticle.workers.ConnectedWorkers;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Creates the routes of this package without a node. */
public final class MemberFixture {

  private MemberFixture() {}

  public static List<Routes> routes(
      BlockingReads reads, ConnectedWorkers workers, Supplier<ClusterStatus> status) {
    NodeRoutes nodes =
        new NodeRoutes(
            status,
            () -> "message",
            List::of,
            reads,
            workers,
            new MachineReport("n1", new CoordinatorHosts(), List::of));
    MemberCommands commands =
        new MemberCommands() {
          @Override
          public Problem run(Action action, String node, Set<String> confirmed) {
            return null;
          }

          @Override
          public boolean restoreMajority(String node, String client) {
            return true;
          }
        };
    return List.of(nodes, new MemberRoutes(commands, _ -> null, nodes));
  }
}

package io.distric.verticle.members;

import io.distric.api.ClusterStatus;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import io.distric.verticle.workers.ConnectedWorkers;
import java.util.List;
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
    return List.of(nodes, new MemberRoutes((_, _, _) -> null, _ -> null, nodes));
  }
}

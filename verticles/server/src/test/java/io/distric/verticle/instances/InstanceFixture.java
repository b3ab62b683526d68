package io.distric.verticle.instances;

import io.distric.api.ClusterStatus;
import io.distric.api.InstanceJson;
import io.distric.config.NodeConfig;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.http.RateLimits;
import io.distric.verticle.repair.RepairWarnings;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import io.distric.verticle.workers.ConnectedWorkers;
import io.distric.workflow.InstanceQueries;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Creates the routes of this package without a node. */
public final class InstanceFixture {

  private InstanceFixture() {}

  public static List<Routes> routes(
      PartitionGateway gateway,
      InstanceQueries queries,
      BlockingReads reads,
      InstanceRoutes reading) {
    Instances instances = instances(gateway, queries);
    InstanceRepairs repairs =
        new InstanceRepairs(
            instances,
            gateway,
            queries,
            _ -> WorkflowMoves.Target.NONE,
            new RepairWarnings(List::of),
            () -> true);
    return List.of(
        reading,
        new InstanceRoute(instances, reading, reads, NodeConfig.defaults().ingest()),
        new MoveAllRoute(new WorkflowMoves(repairs), reads),
        new OperatorRoutes(repairs, reading, reads),
        new SignalRoutes(
            new Signals(gateway, queries, instances),
            new States(gateway, queries, List::of),
            reading,
            id -> Set.of(),
            new RateLimits(0, 1),
            reads,
            NodeConfig.defaults().ingest()),
        new DeadLetterRoutes(new DeadLetters(repairs), List::of, reads, new FilterNames(List::of)));
  }

  public static Instances instances(PartitionGateway gateway, InstanceQueries queries) {
    return new Instances(gateway, queries, _ -> WorkflowMoves.Target.NONE);
  }

  public static InstanceRoutes reading(
      PartitionGateway gateway,
      InstanceQueries queries,
      BlockingReads reads,
      ConnectedWorkers workers,
      Supplier<ClusterStatus> status) {
    return new InstanceRoutes(
        queries,
        instances(gateway, queries),
        reads,
        workers,
        status,
        new InstanceJson(client -> client),
        new InstanceNotes(queries, _ -> Optional.empty()),
        new FilterNames(List::of),
        (instance, _) -> instance);
  }
}

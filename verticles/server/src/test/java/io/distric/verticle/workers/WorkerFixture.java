package io.distric.verticle.workers;

import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import io.distric.workflow.InstanceQueries;
import java.util.List;

/** Creates the routes of this package without a node. */
public final class WorkerFixture {

  private WorkerFixture() {}

  public static List<Routes> routes(
      PartitionGateway gateway,
      InstanceQueries queries,
      BlockingReads reads,
      ConnectedWorkers workers) {
    return List.of(
        new TaskLimitRoutes(new Limits(gateway, queries), reads),
        new WorkerRoutes(workers),
        new WorkerTaskRoute(List.of(), queries, reads),
        new TaskTypeRoute(type -> null, reads));
  }
}

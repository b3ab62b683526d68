package io.distric.verticle.pauses;

import io.distric.dsl.ast.Model;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.instances.InstanceFixture;
import io.distric.verticle.instances.InstanceRoutes;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import io.distric.workflow.InstanceQueries;

/** Creates the routes of this package without a node. */
public final class PauseFixture {

  private PauseFixture() {}

  public static Routes routes(
      PartitionGateway gateway,
      InstanceQueries queries,
      BlockingReads reads,
      InstanceRoutes reading) {
    return new PauseRoutes(
        new PausedWork(gateway, queries, () -> Model.EMPTY, type -> null),
        InstanceFixture.instances(gateway, queries),
        reading,
        reads);
  }
}

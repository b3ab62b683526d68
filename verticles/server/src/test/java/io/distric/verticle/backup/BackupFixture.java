package io.distric.verticle.backup;

import io.distric.api.ClusterStatus;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates the routes of this package without a node. */
public final class BackupFixture {

  private BackupFixture() {}

  public static Routes release(
      PartitionGateway gateway, BlockingReads reads, Supplier<ClusterStatus> status) {
    return new ReleaseRoute(new ClusterHold(gateway, status), reads);
  }

  public static Routes emptyBackup() {
    return new BackupRoutes((out, order) -> {}, _ -> Optional.empty());
  }
}

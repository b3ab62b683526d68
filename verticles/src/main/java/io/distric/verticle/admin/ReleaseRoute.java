package io.distric.verticle.admin;

import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.codec.JsonText;
import io.distric.command.Hold;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.Handlers;
import io.distric.verticle.http.Routes;
import io.vertx.core.eventbus.EventBus;
import java.util.function.Supplier;

/** The route that ends the {@link Hold} of a restored cluster. */
public final class ReleaseRoute implements Routes {

  private final Supplier<ClusterStatus> cluster;
  private final int partitions;
  private final BlockingReads threads;

  public ReleaseRoute(Supplier<ClusterStatus> cluster, int partitions, BlockingReads threads) {
    this.cluster = cluster;
    this.partitions = partitions;
    this.threads = threads;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "releaseCluster", call -> threads.json(call, () -> release(call.vertx().eventBus())));
  }

  private JsonText release(EventBus bus) throws Exception {
    ClusterStatus before = cluster.get();
    // Level 0: this node has no data yet, and cannot know whether the cluster is held.
    if (before.held() || before.engineLevel().used() == 0) {
      for (int partition = 0; partition < partitions; partition++) {
        OperatorRequests.submit(bus, partition, Hold.release());
      }
      OperatorRequests.awaitApplied(() -> !cluster.get().held());
    }
    JsonText out = new JsonText(1024);
    ClusterJson.status(out, cluster.get());
    return out;
  }
}

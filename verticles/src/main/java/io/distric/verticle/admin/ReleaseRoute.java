package io.distric.verticle.admin;

import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.codec.JsonText;
import io.distric.command.Hold;
import io.distric.verticle.http.BlockingReads;
import io.vertx.core.eventbus.EventBus;
import io.vertx.ext.web.Router;
import java.util.function.Supplier;

/** The route that ends the {@link Hold} of a restored cluster. */
final class ReleaseRoute {

  private final Supplier<ClusterStatus> cluster;
  private final int partitions;
  private final BlockingReads threads;

  ReleaseRoute(Supplier<ClusterStatus> cluster, int partitions, BlockingReads threads) {
    this.cluster = cluster;
    this.partitions = partitions;
    this.threads = threads;
  }

  void mount(Router router) {
    router
        .post("/api/v1/cluster/release")
        .handler(
            context -> {
              EventBus bus = context.vertx().eventBus();
              threads.json(context, () -> release(bus));
            });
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

package io.distric.verticle.webhooks;

import io.distric.api.ClusterCursors;
import io.distric.config.NodeConfig;
import io.distric.task.run.TaskRegistry;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.route.Routes;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Creates the routes of this package without a node. */
public final class WebhookFixture {

  private WebhookFixture() {}

  public static Routes routes(PartitionGateway gateway) {
    NodeConfig config = NodeConfig.defaults();
    return new WebhookRoutes(
        new Webhooks(
            gateway,
            config.webhook(),
            TreeMap::new,
            List.of(),
            new ClusterCursors("c1"),
            Objects.requireNonNull(TaskRegistry.load(config.execute()).find("http.post"))));
  }
}

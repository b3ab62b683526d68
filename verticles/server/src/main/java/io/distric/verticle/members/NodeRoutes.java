package io.distric.verticle.members;

import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.codec.JsonText;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.verticle.workers.ConnectedWorkers;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/** Routes for the state of the cluster. */
record NodeRoutes(
    Supplier<ClusterStatus> cluster,
    Supplier<String> defaultKeys,
    Supplier<List<String>> partitionBy,
    BlockingReads reads,
    ConnectedWorkers workers,
    MachineReport machines)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "getClusterStatus",
        call -> reads.json(call, () -> status(call.client().administersCluster())));
    handlers.on("listNodes", call -> reads.json(call, this::members));
  }

  /** Returns the state of the cluster, also with the nodes that gossip does not know. */
  private ClusterStatus complete() {
    ClusterStatus status = cluster.get();
    return status.withNodes(allNodes(status));
  }

  JsonText status(boolean withNamespaces) {
    ClusterStatus status = complete();
    JsonText out = new JsonText(1024).object();
    ClusterJson.statusFields(out, withNamespaces ? status : status.withNamespaces(List.of()));
    out.name("default_keys").text(defaultKeys.get());
    if (!partitionBy.get().isEmpty()) {
      out.name("partition_by").texts(partitionBy.get());
    }
    machines.fields(out, status);
    return out.endObject();
  }

  JsonText members() {
    ClusterStatus status = complete();
    JsonText out = new JsonText(1024);
    ClusterJson.nodes(out, status.nodes(), status.pausedWorkers());
    return out;
  }

  private List<ClusterStatus.Node> allNodes(ClusterStatus status) {
    long millis = InstantSource.system().millis();
    List<ClusterStatus.Node> nodes = workers.addTo(status.nodes(), System.nanoTime(), millis);
    return ConnectedCoordinators.addTo(nodes, status.coordinators(), millis);
  }
}

package io.distric.verticle.members;

import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.codec.JsonText;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Operations;
import io.distric.verticle.route.Routes;
import io.distric.verticle.workers.ConnectedWorkers;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Routes for the state of the cluster and the descriptions of the API. */
public final class NodeRoutes implements Routes {

  private final Supplier<ClusterStatus> cluster;
  private final BlockingReads reads;
  private final ConnectedWorkers workers;
  private final Buffer openApi = resource("openapi.json");

  public NodeRoutes(
      Supplier<ClusterStatus> cluster, BlockingReads reads, ConnectedWorkers workers) {
    this.cluster = cluster;
    this.reads = reads;
    this.workers = workers;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on(
        "getClusterStatus",
        call -> reads.json(call, () -> status(call.client().administersCluster())));
    handlers.on("listNodes", call -> reads.json(call, this::members));
    handlers.on("getOpenApi", call -> sendJson(call, openApi));
    handlers.on(
        "getAsyncApi", call -> reads.run(call, AsyncApi::document, text -> sendJson(call, text)));
  }

  public JsonText status(boolean withNamespaces) {
    ClusterStatus status = cluster.get();
    JsonText out = new JsonText(1024);
    ClusterJson.status(out, withNamespaces ? status : status.withNamespaces(List.of()));
    return out;
  }

  public JsonText members() {
    ClusterStatus status = cluster.get();
    JsonText out = new JsonText(1024);
    ClusterJson.nodes(out, allNodes(status), status.pausedWorkers());
    return out;
  }

  private List<ClusterStatus.Node> allNodes(ClusterStatus status) {
    long millis = InstantSource.system().millis();
    List<ClusterStatus.Node> nodes = workers.addTo(status.nodes(), System.nanoTime(), millis);
    return ConnectedCoordinators.addTo(nodes, status.coordinators(), millis);
  }

  private static void sendJson(Call call, Buffer text) {
    call.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/json").end(text);
  }

  /** Reads the operations of the OpenAPI document. */
  public static Operations operations() {
    return new Operations(new JsonObject(resource("openapi.json")));
  }

  /** Reads a document of the API. */
  public static Buffer resource(String name) {
    try (InputStream in = Operations.class.getResourceAsStream(name)) {
      return Buffer.buffer(Objects.requireNonNull(in, name).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

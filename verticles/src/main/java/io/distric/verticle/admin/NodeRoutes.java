package io.distric.verticle.admin;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.ClientAddress;
import io.distric.verticle.http.HttpResponses;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Routes for health, metrics, the cluster and the descriptions of the API. */
final class NodeRoutes {

  private final AdminParts parts;
  private final BlockingReads reads;
  private final MonitoringRoutes monitoring;
  private final ConnectedWorkers workers;
  private final Buffer openApi = resource("openapi.json");

  NodeRoutes(AdminParts parts, BlockingReads reads, ConnectedWorkers workers) {
    this.parts = parts;
    this.reads = reads;
    this.monitoring =
        new MonitoringRoutes(parts.health(), parts.registry(), parts.config().tracing(), reads);
    this.workers = workers;
  }

  void mount(Router router) {
    monitoring.mountHealth(router);
    router.get("/metrics").handler(this::checkClient).handler(monitoring::metrics);
    router.get("/api/v1/cluster/status").handler(context -> cluster(context, false));
    router.get("/api/v1/cluster/nodes").handler(context -> cluster(context, true));
    router.get("/api/v1/openapi.json").handler(context -> sendJson(context, openApi));
    router
        .get("/api/v1/asyncapi.json")
        .handler(
            context -> reads.run(context, AsyncApi::document, text -> sendJson(context, text)));
  }

  /** Clients on other machines need a key to read the metrics. */
  private void checkClient(RoutingContext context) {
    Problem refusal = local(context) ? null : refusal(parts.clients().apply(context.request()));
    if (refusal == null) {
      context.next();
    } else {
      HttpResponses.problem(context.request(), refusal);
    }
  }

  private static @Nullable Problem refusal(@Nullable Client client) {
    return client == null
        ? ProblemCode.UNAUTHORIZED.problem(
            "requests for metrics from other hosts need a valid key; send it in the header"
                + " Authorization: Bearer dk_…")
        : client.refusal(Role.CLIENTS);
  }

  private void cluster(RoutingContext context, boolean nodes) {
    reads.json(
        context,
        () -> {
          ClusterStatus status = parts.cluster().get();
          JsonText out = new JsonText(1024);
          if (nodes) {
            ClusterJson.nodes(out, allNodes(status), status.pausedWorkers());
          } else {
            ClusterJson.status(out, status);
          }
          return out;
        });
  }

  private List<ClusterStatus.Node> allNodes(ClusterStatus status) {
    long millis = InstantSource.system().millis();
    List<ClusterStatus.Node> nodes = workers.addTo(status.nodes(), System.nanoTime(), millis);
    return ConnectedCoordinators.addTo(nodes, status.coordinators(), millis);
  }

  private static void sendJson(RoutingContext context, Buffer text) {
    context.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/json").end(text);
  }

  private static boolean local(RoutingContext context) {
    String host = ClientAddress.of(context.request());
    return host != null && (host.startsWith("127.") || host.equals("0:0:0:0:0:0:0:1"));
  }

  /** Reads a file of this package. */
  static Buffer resource(String name) {
    try (InputStream in = NodeRoutes.class.getResourceAsStream(name)) {
      return Buffer.buffer(Objects.requireNonNull(in, name).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

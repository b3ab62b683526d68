package io.distric.verticle.monitoring;

import io.distric.api.ProblemCode;
import io.distric.config.NodeConfig;
import io.distric.config.ServerConfig;
import io.distric.security.NodeTls;
import io.distric.telemetry.Health;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.vertx.ServerTls;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP server of a worker, which has only the health checks and the metrics, or of a
 * coordinator that cannot start yet, which has only the health checks.
 */
public final class MonitoringVerticle extends VerticleBase {

  private static final int RETRY_SECONDS = 5;

  private final ServerConfig config;
  private final @Nullable NodeTls tls;
  private final MonitoringRoutes routes;
  private final boolean starting;
  private int connections;
  private volatile int port;

  /**
   * Creates a server that starts when it is deployed.
   *
   * @param tls certificates of the worker; null: it has none
   */
  MonitoringVerticle(
      NodeConfig config, @Nullable NodeTls tls, Health health, PrometheusMeterRegistry registry) {
    this(config, config.http().port(), false, tls, health, registry);
  }

  /** Creates the server for a port of a coordinator that waits for free disk space. */
  public static MonitoringVerticle ofStartingNode(
      NodeConfig config,
      int port,
      @Nullable NodeTls tls,
      Health health,
      PrometheusMeterRegistry registry) {
    return new MonitoringVerticle(config, port, true, tls, health, registry);
  }

  private MonitoringVerticle(
      NodeConfig config,
      int port,
      boolean starting,
      @Nullable NodeTls tls,
      Health health,
      PrometheusMeterRegistry registry) {
    this.config = config.http();
    this.port = port;
    this.starting = starting;
    this.tls = tls;
    this.routes =
        new MonitoringRoutes(
            health,
            registry,
            config.tracing(),
            new BlockingReads(config.http().readsInflightMax()),
            NamespaceMetrics.none());
  }

  @Override
  public Future<?> start() {
    Router router = Router.router(vertx);
    router.get("/health/live").handler(context -> routes.live(Call.withoutKey(context)));
    router.get("/health/ready").handler(context -> routes.ready(Call.withoutKey(context)));
    if (!starting) {
      router.get("/metrics").handler(context -> routes.metrics(Call.withoutKey(context)));
    }
    for (Route route : router.getRoutes()) {
      route.method(HttpMethod.HEAD);
    }
    router.errorHandler(
        404, starting ? MonitoringVerticle::notReady : MonitoringVerticle::notFound);
    return vertx
        .createHttpServer(options())
        .connectionHandler(this::onConnection)
        .requestHandler(router)
        .listen(port, config.host())
        .onSuccess(server -> port = server.actualPort());
  }

  /** The port that is open. Any thread. */
  public int actualPort() {
    return port;
  }

  private HttpServerOptions options() {
    HttpServerOptions options =
        new HttpServerOptions()
            .setHttp2ClearTextEnabled(false)
            .setIdleTimeout(Math.toIntExact(Math.max(1, config.idleTimeout().toSeconds())))
            .setIdleTimeoutUnit(TimeUnit.SECONDS);
    if (config.tls()) {
      NodeTls files =
          Objects.requireNonNull(tls, "http.tls is set, but the certificate was not loaded");
      ServerTls.use(options.setUseAlpn(true), files, ClientAuth.NONE);
    }
    return options;
  }

  private void onConnection(HttpConnection connection) {
    if (connections >= config.connectionsMax()) {
      connection.close();
      return;
    }
    connections++;
    connection.closeHandler(closed -> connections--);
  }

  private static void notReady(RoutingContext context) {
    HttpResponses.problem(
        context.request(),
        ProblemCode.NOT_READY.retry(
            "this node does not start before its disk has enough space; see /health/ready",
            RETRY_SECONDS));
  }

  private static void notFound(RoutingContext context) {
    HttpResponses.problem(
        context.request(),
        ProblemCode.PATH_NOT_FOUND.problem(
            "this is a worker, which has only /health/live, /health/ready and /metrics; send other"
                + " requests to a coordinator"));
  }
}

package io.distric.verticle.admin;

import io.distric.codec.JsonText;
import io.distric.config.TracingConfig;
import io.distric.telemetry.Health;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.HttpResponses;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Sends the results of the health checks, and the metrics in the format of Prometheus. */
final class MonitoringRoutes {

  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
  private static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";

  private final Health health;
  private final PrometheusMeterRegistry registry;
  private final boolean exemplars;
  private final BlockingReads reads;

  /**
   * Creates the routes.
   *
   * @param tracing whether the metrics can contain exemplars, which are the traces of some values
   * @param reads runs the collection of the metrics
   */
  MonitoringRoutes(
      Health health, PrometheusMeterRegistry registry, TracingConfig tracing, BlockingReads reads) {
    this.health = health;
    this.registry = registry;
    this.exemplars = tracing.enabled();
    this.reads = reads;
  }

  void mountHealth(Router router) {
    router.get("/health/live").handler(context -> send(context, health.vitalReport()));
    router.get("/health/ready").handler(context -> send(context, health.report()));
  }

  private static void send(RoutingContext context, Health.Report report) {
    JsonText out = new JsonText(256);
    out.object().name("status").text(word(report.up())).name("checks").list();
    for (Health.Check check : report.checks()) {
      out.object();
      out.name("name").text(check.name());
      out.name("status").text(word(check.result().up()));
      out.name("detail").text(check.result().detail());
      out.endObject();
    }
    out.endList().endObject();
    HttpResponses.json(context.request(), report.up() ? 200 : 503, out);
  }

  void metrics(RoutingContext context) {
    // Only OpenMetrics can contain exemplars.
    String accepted = context.request().getHeader(HttpHeaders.ACCEPT);
    String type =
        exemplars && accepted != null && accepted.contains("application/openmetrics-text")
            ? OPEN_METRICS
            : PROMETHEUS;
    reads.run(
        context,
        () -> Buffer.buffer(registry.scrape(type)),
        text -> context.response().putHeader(HttpHeaders.CONTENT_TYPE, type).end(text));
  }

  private static String word(boolean up) {
    return up ? "up" : "down";
  }
}

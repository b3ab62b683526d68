package io.distric.verticle.monitoring;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.config.TracingConfig;
import io.distric.telemetry.Health;
import io.distric.verticle.diagnosis.Finding;
import io.distric.verticle.http.Clients;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Routes;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sends the results of the health checks, and the metrics in the format of Prometheus.
 *
 * @param tracing whether the metrics can contain exemplars, which are the traces of some values
 * @param reads runs the collection of the metrics
 * @param namespaces the metrics of other namespaces, which only {@code default} has
 */
public record MonitoringRoutes(
    Health health,
    PrometheusMeterRegistry registry,
    TracingConfig tracing,
    BlockingReads reads,
    NamespaceMetrics namespaces) {

  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
  private static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";
  private static final Problem NO_KEY =
      ProblemCode.UNAUTHORIZED.problem(
          "metrics need a valid key; create one with 'distric token create prometheus --role"
              + " metrics:read', and send it in the header Authorization: Bearer dk_…");

  /**
   * Returns the routes for the port of clients, on which the metrics need a key.
   *
   * @param clients returns the client that sent a request; null if its key is invalid
   */
  public Routes forClients(Clients clients) {
    return handlers -> {
      handlers.on("getLiveness", this::live);
      handlers.on("getReadiness", this::ready);
      handlers.on(
          "getMetrics",
          call -> {
            Client client = clients.identify(call.request());
            if (client == null) {
              throw new RefusedException(NO_KEY);
            }
            RefusedException.ifPresent(client.refusal(Role.MONITORS));
            // Labels name the rules and task types of each namespace.
            metrics(call, client.administersCluster() || client.has(Set.of(Role.METRICS)));
          });
    };
  }

  void live(Call call) {
    send(call, health.vitalReport());
  }

  void ready(Call call) {
    List<Health.Check> checks = new ArrayList<>(health.report().checks());
    String wanted = call.request().getParam("namespaces");
    if (wanted != null && !wanted.equals("false")) {
      checks.addAll(failedChecksOfNamespaces());
    }
    send(call, new Health.Report(checks));
  }

  /** The details have no names of namespaces, because everyone can read them. */
  private List<Health.Check> failedChecksOfNamespaces() {
    List<Health.Check> failed = new ArrayList<>();
    if (!namespaces.haveOpened()) {
      String detail = "this node has not caught up with all its namespaces since its start";
      failed.add(new Health.Check("namespaces-open", Health.Result.down(detail)));
    }
    long cutOff = namespaces.cutOff();
    if (cutOff > 0) {
      String detail = "this node cannot reach a leader in %d of its namespaces".formatted(cutOff);
      failed.add(new Health.Check("namespaces-leaders", Health.Result.down(detail)));
    }
    return failed;
  }

  public JsonText readiness() {
    return json(health.report());
  }

  private static void send(Call call, Health.Report report) {
    HttpResponses.json(call.request(), report.up() ? 200 : 503, json(report));
  }

  private static JsonText json(Health.Report report) {
    JsonText out = new JsonText(256);
    out.object().name("status").text(word(report.up())).name("checks").list();
    for (Health.Check check : report.checks()) {
      out.object();
      out.name("name").text(check.name());
      out.name("status").text(word(check.result().up()));
      out.name("detail").text(check.result().detail());
      if (!check.result().parts().isEmpty()) {
        out.name("parts").object();
        new TreeMap<>(check.result().parts()).forEach((name, text) -> out.name(name).text(text));
        out.endObject();
      }
      out.endObject();
    }
    return out.endList().endObject();
  }

  /** Returns the metrics for {@code doctor}, in the text format of Prometheus. Blocks. */
  public String metrics() {
    return namespaces.addTo(registry.scrape(PROMETHEUS), PROMETHEUS, false);
  }

  public List<Finding> namespaceFaults() {
    return namespaces.faults();
  }

  public void metrics(Call call) {
    metrics(call, false);
  }

  private void metrics(Call call, boolean withNamespaces) {
    // Only OpenMetrics can contain exemplars.
    String accepted = call.request().getHeader(HttpHeaders.ACCEPT);
    String type =
        tracing.enabled() && accepted != null && accepted.contains("application/openmetrics-text")
            ? OPEN_METRICS
            : PROMETHEUS;
    reads.run(
        call,
        () ->
            Buffer.buffer(
                withNamespaces
                    ? namespaces.addTo(registry.scrape(type), type, true)
                    : registry.scrape(type)),
        text -> call.response().putHeader(HttpHeaders.CONTENT_TYPE, type).end(text));
  }

  private static String word(boolean up) {
    return up ? "up" : "down";
  }
}

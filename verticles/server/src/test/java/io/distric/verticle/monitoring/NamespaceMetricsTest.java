package io.distric.verticle.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.access.NamespaceInfo;
import io.distric.telemetry.Health;
import io.distric.verticle.diagnosis.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NamespaceMetricsTest {

  @Test
  void shouldGiveDoctorTheOverloadOfANamespaceWithAnyClient() {
    // given
    NamespaceInfo pay =
        new NamespaceInfo(
            "pay", "1", List.of("n2"), List.of(), NamespaceInfo.State.READY, 10, 0, 0);
    NamespaceMetrics metrics = new NamespaceMetrics("n1", () -> Map.of("pay", pay), () -> 0);
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Gauge.builder("distric.ingest.overload.seconds", () -> 9)
        .tag("client", "a\rb")
        .register(registry);
    Gauge.builder("distric.tasks.waiting.seconds", () -> 7).register(registry);
    Gauge.builder("distric.tasks.ready", () -> 1).register(registry);
    metrics.add("1", new NamespaceMetrics.Open(registry, new Health(), () -> false));

    // when
    String text = metrics.addTo("", "text/plain", false);

    // then
    Map<String, String> labels = Map.of("namespace", "pay");
    assertEquals(
        List.of(
            new Metrics.Sample(
                "distric_ingest_overload_seconds", Map.of("namespace", "pay", "client", "a\rb"), 9),
            new Metrics.Sample("distric_tasks_waiting_seconds", labels, 7),
            new Metrics.Sample("distric_namespace_unsettled_seconds", labels, 0)),
        Metrics.parse(text).samples());
  }
}

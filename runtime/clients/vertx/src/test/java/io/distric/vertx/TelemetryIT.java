package io.distric.vertx;

import static io.distric.vertx.SharedNode.PATIENCE;
import static io.distric.vertx.SharedNode.errorCode;
import static io.distric.vertx.SharedNode.until;
import static io.distric.vertx.SharedNode.with;
import static io.vertx.core.Future.succeededFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.InstanceHandle;
import io.distric.client.RunOptions;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.WebClient;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertx.tracing.opentelemetry.OpenTelemetryTracingFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class TelemetryIT {

  @RegisterExtension static final SharedNode NODE = new SharedNode();

  private final InMemorySpanExporter spans = InMemorySpanExporter.create();
  private final OpenTelemetrySdk sdk =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(spans))
                  .build())
          .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
          .build();
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Vertx vertx =
      Vertx.builder()
          .with(
              new VertxOptions()
                  .setMetricsOptions(
                      new MicrometerMetricsOptions().setRegistryName("shop").setEnabled(true)))
          .withMetrics(new MicrometerMetricsFactory(registry))
          .withTracer(new OpenTelemetryTracingFactory(sdk))
          .build();
  private final Vertx plain = Vertx.vertx();

  @AfterEach
  void close() {
    Future.join(vertx.close(), plain.close()).await();
    Metrics.removeRegistry(registry);
    sdk.close();
  }

  @Test
  void shouldPassTheTraceOfEachTaskThroughAWebClient() {
    // given
    int port = answerTwoRequestsTogether();
    WebClient web = WebClient.create(vertx);
    TaskHandler<JsonObject> call =
        (_, _) ->
            vertx
                .timer(1)
                .compose(_ -> web.get(port, "127.0.0.1", "/").send())
                .map(
                    response ->
                        List.of(
                            response.bodyAsString().substring(3, 35),
                            Span.current().getSpanContext().getTraceId()));
    vertx.deployVerticle(NODE.verticle("app.traced", JsonObject.class, call)).await();

    // when
    Map<String, InstanceHandle> instances =
        Stream.of("a".repeat(32), "b".repeat(32))
            .collect(Collectors.toMap(trace -> trace, trace -> runInTrace("app.traced {}", trace)));

    // then
    instances.forEach(
        (trace, instance) -> {
          assertEquals(Map.of("r", List.of(trace, trace)), instance.result(PATIENCE));
          SpanData task = span(trace, "app.traced");
          assertEquals(task.getSpanId(), span(trace, "GET").getParentSpanId());
          assertTrue(task.getAttributes().asMap().containsValue(instance.id()));
        });
  }

  @Test
  void shouldRecordAFailureWithoutItsMessage() {
    // given
    vertx.deployVerticle(new ConformanceVerticle().connectTo(NODE.get().worker())).await();

    // when
    InstanceHandle instance =
        runInTrace("conformance.throw { message: \"s3cr3t\" }", "c".repeat(32));

    // then
    assertEquals("plugin_error", errorCode(instance));
    String event =
        span("c".repeat(32), "conformance.throw").getEvents().getFirst().getAttributes().toString();
    assertTrue(event.contains("java.io.IOException"), event);
    assertFalse(event.contains("s3cr3t"), event);
  }

  @Test
  void shouldKeepMetersInTheRegistryOfVertx() {
    // given
    String id =
        vertx
            .deployVerticle(
                new ConformanceVerticle().connectTo(NODE.get().worker()), with("slots", 7))
            .await();

    // when
    NODE.run("conformance.echo { value: 1 }").await(PATIENCE);
    NODE.run("conformance.fail { code: \"no\", message: \"\", retryable: false }").await(PATIENCE);
    InstanceHandle waiting = NODE.run("conformance.chatter { lines: 0, millis: 600000 }");

    // then
    assertEquals(1, attempts("conformance.echo", "completed"));
    assertEquals(1, attempts("conformance.fail", "failed"));
    until(() -> gauge("running") == 1 && gauge("slots") == 7);
    assertEquals(1, registry.get("distric.worker.coordinators").gauge().value());
    waiting.acceptEffects().cancelNow("test");
    until(() -> attempts("conformance.chatter", "cancelled") == 1 && gauge("running") == 0);
    vertx.undeploy(id).await();
    assertNull(registry.find("distric.worker.slots").gauge());
  }

  @Test
  void shouldUseTheGlobalRegistryWithoutMetricsOfVertx() {
    // given
    Metrics.addRegistry(registry);
    plain
        .deployVerticle(NODE.verticle("app.global", JsonObject.class, (_, _) -> succeededFuture()))
        .await();

    // when
    NODE.run("app.global {}").await(PATIENCE);

    // then
    assertEquals(1, attempts("app.global", "completed"));
  }

  /** Returns the port of a server that answers with the header traceparent. */
  private int answerTwoRequestsTogether() {
    List<HttpServerRequest> requests = new ArrayList<>();
    return plain
        .createHttpServer()
        .requestHandler(
            request -> {
              requests.add(request);
              if (requests.size() == 2) {
                requests.forEach(
                    held -> held.response().end(String.valueOf(held.getHeader("traceparent"))));
              }
            })
        .listen(0, "127.0.0.1")
        .await()
        .actualPort();
  }

  private static InstanceHandle runInTrace(String task, String trace) {
    return NODE.get()
        .client()
        .run(
            NODE.workflow(task),
            Map.of(),
            RunOptions.NONE.traceParent("00-" + trace + "-1a2b3c4d5e6f7081-01"));
  }

  private SpanData span(String trace, String name) {
    Supplier<Optional<SpanData>> found =
        () ->
            spans.getFinishedSpanItems().stream()
                .filter(span -> span.getTraceId().equals(trace) && span.getName().equals(name))
                .findFirst();
    until(() -> found.get().isPresent());
    return found.get().orElseThrow();
  }

  private long attempts(String type, String outcome) {
    return registry
        .find("distric.worker.attempts")
        .tags("type", type, "outcome", outcome)
        .timers()
        .stream()
        .mapToLong(timer -> timer.count())
        .sum();
  }

  private double gauge(String name) {
    return registry
        .find("distric.worker." + name)
        .tag("type", "conformance.chatter")
        .gauges()
        .stream()
        .mapToDouble(gauge -> gauge.value())
        .sum();
  }
}

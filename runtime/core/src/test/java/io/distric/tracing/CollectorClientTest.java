package io.distric.tracing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.config.ProxyConfig;
import io.distric.tracing.CollectorClient.Loss;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the requests with the classes that OpenTelemetry generates from its protocol. */
final class CollectorClientTest {

  private static final SpanContext PARENT =
      SpanContext.createFromRemoteParent(
          "4bf92f3577b34da6a3ce929d0e0e4736",
          "00f067aa0ba902b7",
          TraceFlags.getSampled(),
          TraceState.builder().put("b", "2").put("a", "1").build());

  private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
  private final Queue<ExportTraceServiceRequest> requests = new ConcurrentLinkedQueue<>();
  private final SpanData span = span();
  private volatile byte[] body = {};
  private volatile String retryAfter = "0";
  private HttpServer server;

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(ExportTraceServiceRequest.parseFrom(exchange.getRequestBody()));
          boolean known = "secret".equals(exchange.getRequestHeaders().getFirst("login"));
          exchange.getResponseHeaders().set("Retry-After", retryAfter);
          exchange.sendResponseHeaders(known ? statuses.remove() : 401, 0);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  @Test
  void shouldSendAllPartsOfASpanAfterATemporaryError() throws Exception {
    // given
    statuses.addAll(List.of(503, 200));
    Span.Builder expected = Span.newBuilder();
    TextFormat.merge(
        """
        name: "größe" kind: SPAN_KIND_CLIENT flags: 0x301 trace_state: "a=1,b=2"
        start_time_unix_nano: 1800000000000000000 end_time_unix_nano: 1800000002000000000
        attributes { key: "a" value { int_value: -300 } }
        events {
          name: "seen" time_unix_nano: 1800000001000000000
          attributes { key: "b" value { bool_value: false } }
          attributes { key: "c" value { double_value: 0.5 } }
          attributes { key: "d" value { array_value { values { string_value: "x" } } } }
        }
        status { code: STATUS_CODE_ERROR message: "refused" }
        """,
        expected);
    ByteString trace = ByteString.fromHex(PARENT.getTraceId());
    ByteString parent = ByteString.fromHex(PARENT.getSpanId());
    expected
        .setTraceId(trace)
        .setParentSpanId(parent)
        .setSpanId(ByteString.fromHex(span.getSpanId()));
    expected
        .addLinksBuilder()
        .setTraceId(trace)
        .setSpanId(parent)
        .setFlags(0x301)
        .setTraceState("a=1,b=2");

    // when
    Optional<String> problem = send("secret");

    // then
    assertEquals(Optional.empty(), problem);
    assertEquals(2, requests.size());
    var scope = requests.element().getResourceSpans(0).getScopeSpans(0);
    assertEquals("distric", scope.getScope().getName());
    assertEquals(List.of(expected.build()), scope.getSpansList());
  }

  @Test
  @Tag("slow")
  void shouldWaitAsLongAsTheCollectorAsks() throws Exception {
    // given
    statuses.addAll(List.of(429, 200));
    retryAfter = "3";
    long began = System.nanoTime();

    // then
    assertEquals(Optional.empty(), send("secret"));
    assertTrue(Duration.ofNanos(System.nanoTime() - began).toMillis() >= 2990);
  }

  @Test
  void shouldSendNoOtherBatchDuringALongWait() throws Exception {
    // given
    statuses.add(503);
    retryAfter = "3600";

    try (CollectorClient client = client("secret")) {
      // when
      assertEquals(1, client.send(List.of(span)).orElseThrow().spans());
      Loss next = client.send(List.of(span)).orElseThrow();

      // then
      assertTrue(next.reason().startsWith("it has asked to wait"), next.reason());
      assertEquals(1, requests.size());
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 2", "99, 3", "-1, 0"})
  void shouldCountTheSpansThatAPartialSuccessRejects(long rejected, int lost) throws Exception {
    // given
    statuses.add(200);
    var response = ExportTraceServiceResponse.newBuilder();
    response.getPartialSuccessBuilder().setRejectedSpans(rejected).setErrorMessage("too old");
    body = response.build().toByteArray();

    try (CollectorClient client = client("secret")) {
      // when
      Loss loss = client.send(List.of(span, span, span)).orElseThrow();

      // then
      assertEquals(
          new Loss(lost, "it accepted " + (3 - lost) + " of 3 spans: 'too old'. Check its log"),
          loss);
    }
  }

  @Test
  void shouldAcceptASuccessWithALongForeignBody() throws Exception {
    // given
    statuses.add(200);
    body = "<html>".repeat(50_000).getBytes(StandardCharsets.UTF_8);

    // then
    assertEquals(Optional.empty(), send("secret"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bad key\nsecret", "\010\003\022\016bad key secret\032\002\012\000"})
  void shouldQuoteATextOrStatusWithoutTheLogin(String answer) throws Exception {
    // given
    statuses.add(400);
    body = answer.getBytes(StandardCharsets.UTF_8);

    // then
    assertTrue(send("secret").orElseThrow().contains("(400): 'bad key ***'."));
  }

  @Test
  void shouldNotRepeatARefusedRequest() throws Exception {
    assertTrue(send("wrong").orElseThrow().startsWith("it answered with an HTTP error (401)"));
    assertEquals(1, requests.size());
  }

  @Test
  void shouldNotQuoteAnInvalidHeader() throws Exception {
    assertFalse(send("secret\nline").orElseThrow().contains("secret"));
  }

  @Test
  @Tag("all")
  void shouldGiveUpIfTheCollectorClosesEachConnection() throws Exception {
    // given
    server.removeContext("/");
    server.createContext("/", HttpExchange::close);

    // then
    assertTrue(send("secret").orElseThrow().startsWith("the connection failed"));
  }

  private Optional<String> send(String login) throws InterruptedException {
    try (CollectorClient client = client(login)) {
      return client.send(List.of(span)).map(Loss::reason);
    }
  }

  private CollectorClient client(String login) {
    String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/v1/traces";
    return new CollectorClient(url, Map.of("login", login), ProxyConfig.NONE);
  }

  private static SpanData span() {
    Instant start = Instant.ofEpochSecond(1_800_000_000);
    try (SdkTracerProvider provider =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(SpanExporter.composite()))
            .build()) {
      var span =
          provider
              .get("distric")
              .spanBuilder("größe")
              .setParent(Context.root().with(io.opentelemetry.api.trace.Span.wrap(PARENT)))
              .setSpanKind(SpanKind.CLIENT)
              .setStartTimestamp(start)
              .setAttribute("a", -300)
              .addLink(PARENT)
              .startSpan();
      span.addEvent(
          "seen",
          Attributes.builder().put("b", false).put("c", 0.5).put("d", new String[] {"x"}).build(),
          start.plusSeconds(1));
      span.setStatus(StatusCode.ERROR, "refused").end(start.plusSeconds(2));
      return ((ReadableSpan) span).toSpanData();
    }
  }
}

package io.distric.qa.operations;

import static io.distric.qa.fixtures.TraceCollector.attribute;
import static io.distric.qa.fixtures.TraceCollector.id;
import static io.distric.qa.fixtures.TraceCollector.parent;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.TraceCollector;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the traces that an OpenTelemetry collector receives from a node. */
final class TracesTest {

  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String CLIENT = "00f067aa0ba902b7";

  /** Traces of messages that are sent at once, by their number. */
  private static final String TRACE_OF_MANY = "abcd%028d";

  private static final String CATALOG =
      """
      rules: [{id: paid, when: {expr: "amount > 0"}, actions: [{workflow: pay}]}]
      workflows:
        - id: pay
          tasks:
            - id: charge
              task: http.post
              params: {url: "URL/charge?key=secret", body: {order: {ref: message.message_id}}}
      """;

  @TempDir private static Path dir;

  /** The trace headers of each request to the other system, by its body. */
  private static final Map<String, String> CALLS = new ConcurrentHashMap<>();

  /** Ends the wait of orders with the name "held". */
  private static final CountDownLatch HELD = new CountDownLatch(1);

  private static HttpServer other;
  private static TraceCollector collector;
  private static String[] settings;
  private static LocalNode node;
  private static LocalWorker worker;

  @BeforeAll
  static void start() throws Exception {
    other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    other.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    other.createContext(
        "/",
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          String trace = exchange.getRequestHeaders().getFirst("traceparent");
          String state = exchange.getRequestHeaders().getFirst("tracestate");
          CALLS.put(body, trace == null ? "" : trace + " " + state);
          if (body.contains("held")) {
            await(HELD);
          }
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    other.start();
    collector = TraceCollector.start();
    int port = FreePorts.find(1).getFirst();
    settings =
        new String[] {
          "ports.grpc", String.valueOf(port),
          // All tasks run on the worker.
          "execute.capacity", "0",
          "gossip.enabled", "false",
          // No lease ends while the node starts again.
          "coordinate.leaseDuration", "1h",
          "tracing.endpoint", collector.url(),
          "tracing.interval", "100ms",
          "tracing.ratio", "0",
          "tracing.service", "shop"
        };
    node = startNode();
    worker =
        LocalWorker.start(
            "w1",
            "127.0.0.1:" + port,
            // The HTTP server above closes idle connections if there are more than 200.
            "execute.capacity",
            "100",
            "coordinate.leaseDuration",
            "1h",
            "tracing.interval",
            "100ms",
            "tracing.service",
            "shop",
            "tracing.endpoint",
            collector.url());
  }

  private static LocalNode startNode() throws Exception {
    String url = "http://127.0.0.1:" + other.getAddress().getPort();
    return LocalNode.start(dir, CATALOG.replace("URL", url), settings);
  }

  @AfterAll
  static void stop() {
    HELD.countDown();
    worker.close();
    node.close();
    collector.close();
    other.stop(0);
  }

  @Test
  void shouldTraceAMessageFromTheClientToTheOutgoingCall() throws Exception {
    // when
    HttpResponse<String> answer =
        node.post(
            "/api/v1/messages?wait=result",
            "application/json",
            "{\"message_id\":\"m1\",\"amount\":5}".getBytes(UTF_8),
            "traceparent",
            "00-" + TRACE + "-" + CLIENT + "-01",
            "tracestate",
            "a=1");

    // then
    assertEquals(200, answer.statusCode(), answer::body);
    LocalCluster.await("the trace is complete", () -> collector.trace(TRACE).size() >= 6);
    Span message = span("receive message");
    assertEquals(CLIENT, parent(message));
    assertEquals("m1", attribute(message, "messaging.message.id"));
    Span evaluation = span("evaluate rules");
    assertEquals(id(message), parent(evaluation));
    assertEquals("paid", attribute(evaluation, "distric.rule.ids"));
    Span commit = span("commit log entry");
    assertEquals(id(message), parent(commit));
    assertEquals("tasks-0", attribute(commit, "distric.log"));
    Span workflow = span("run workflow pay");
    assertEquals(id(message), parent(workflow));
    assertEquals("completed", attribute(workflow, "distric.instance.status"));
    Span task = span("run http.post");
    assertEquals(id(workflow), parent(task));
    assertEquals("charge", attribute(task, "distric.task.step"));
    Span call = span("POST");
    assertEquals(id(task), parent(call));
    assertEquals(Span.SpanKind.SPAN_KIND_CLIENT, call.getKind());
    assertEquals("204", attribute(call, "http.response.status_code"));
    assertEquals("00-" + TRACE + "-" + id(call) + "-01 a=1", CALLS.get("{\"order\":\"m1\"}"));
    collector.trace(TRACE).forEach(it -> assertEquals("a=1", it.getTraceState(), it.getName()));
    assertEquals("shop", collector.resource("service.name"));
  }

  @Test
  void shouldNameTheTraceOfAResponseTimeInTheMetrics() {
    String trace = "e".repeat(32);
    // The metrics keep the trace of another message for some seconds, so this can take several.
    LocalCluster.await(
        "the trace of a response time",
        () -> {
          node.post(
              "/api/v1/messages",
              "application/json",
              "{}".getBytes(UTF_8),
              "traceparent",
              client("e"));
          return node.get("/metrics", "Accept", "application/openmetrics-text")
              .body()
              .lines()
              .anyMatch(line -> line.startsWith("distric_receipt_") && line.contains(trace));
        });
  }

  @Test
  void shouldKeepTheTracesOfMessagesApartThatArriveAtOnce() throws Exception {
    // given
    int messages = 1000;
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    for (int i = 2; i < messages + 2; i++) {
      // Every fourth message has no trace: its header forbids one, or it has no header.
      String flags = i % 8 == 0 ? "00" : "01";
      String header = i % 8 == 4 ? "" : "traceparent: " + reference(i, flags);
      header += header.isEmpty() ? "" : "\ntracestate: n=" + i;
      String message = "{\"message_id\":\"many-" + i + "\",\"amount\":1}";
      frames.writeBytes(FrameClient.frame(i, FrameClient.MESSAGES, header, message));
    }

    // when
    try (FrameClient client = FrameClient.open(node.node())) {
      client.write(frames.toByteArray());
      for (int i = 0; i < messages; i++) {
        assertEquals(202, client.read().status());
      }
    }

    // then
    LocalCluster.await("all calls have arrived", () -> allHaveArrived(messages));
    LocalCluster.await(
        "all traces are complete",
        () ->
            collector.spans().stream().filter(TracesTest::isOfMany).count()
                >= messages * 3 / 4 * 6L);
    Map<String, List<Span>> traces =
        collector.spans().stream()
            .filter(TracesTest::isOfMany)
            .collect(groupingBy(TraceCollector::trace));
    for (int i = 2; i < messages + 2; i++) {
      String call = CALLS.getOrDefault("{\"order\":\"many-" + i + "\"}", "no call");
      List<Span> trace = traces.getOrDefault(TRACE_OF_MANY.formatted(i), List.of());
      if (i % 4 == 0) {
        assertEquals(i % 8 == 0 ? reference(i, "00") + " n=" + i : "", call);
        assertEquals(List.of(), trace);
        continue;
      }
      Set<String> ids = trace.stream().map(TraceCollector::id).collect(toSet());
      assertEquals(6, ids.size(), trace::toString);
      assertEquals(6, trace.size(), trace::toString);
      assertEquals(
          Set.of("many-" + i),
          trace.stream()
              .map(span -> attribute(span, "messaging.message.id"))
              .filter(id -> !id.isEmpty())
              .collect(toSet()));
      assertTrue(
          trace.stream()
              .allMatch(span -> ids.contains(parent(span)) || parent(span).equals(CLIENT)));
      assertTrue(call.startsWith("00-" + TRACE_OF_MANY.formatted(i)), call);
    }
  }

  private static boolean allHaveArrived(int messages) {
    assertEquals(
        "[]", node.json("/api/v1/instances?status=failed").getJsonArray("instances").encode());
    return CALLS.keySet().stream().filter(body -> body.contains("many-")).count() == messages;
  }

  private static boolean isOfMany(Span span) {
    return TraceCollector.trace(span).startsWith("abcd");
  }

  private static String reference(int number, String flags) {
    return "00-" + TRACE_OF_MANY.formatted(number) + "-" + CLIENT + "-" + flags;
  }

  @Test
  void shouldContinueTheTraceAfterARestart() throws Exception {
    // given
    String trace = "5".repeat(32);
    String order = "{\"order\":\"held\"}";
    HttpResponse<String> answer =
        node.post(
            "/api/v1/messages",
            "application/json",
            "{\"message_id\":\"held\",\"amount\":5}".getBytes(UTF_8),
            "traceparent",
            "00-" + trace + "-" + CLIENT + "-01");
    assertEquals(202, answer.statusCode(), answer::body);
    LocalCluster.await("the task runs", () -> CALLS.containsKey(order));

    // when
    node.close();
    node = startNode();
    HELD.countDown();

    // then
    LocalCluster.await("the trace is complete", () -> collector.trace(trace).size() >= 6);
    Span workflow = span(trace, "run workflow pay");
    assertEquals(id(span(trace, "receive message")), parent(workflow));
    Span task = span(trace, "run http.post");
    assertEquals(id(workflow), parent(task));
    assertEquals(id(task), parent(span(trace, "POST")));
  }

  @Test
  void shouldReadTheReferenceOfEachKindOfMessage() throws Exception {
    // given
    String event =
        "{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"/\",\"type\":\"t\",\"traceparent\":\"%s\"}";
    String events =
        "["
            + event.formatted("a", client("a"))
            + ","
            + event.formatted("b", client("b"))
            + ",{\"specversion\":\"1.0\",\"id\":\"d\",\"source\":\"/\",\"type\":\"t\"}]";
    SendRequest request =
        SendRequest.newBuilder()
            .setPayload(ByteString.copyFromUtf8("{}"))
            .putHeaders("traceparent", client("c"))
            .build();

    // when
    HttpResponse<String> answer =
        node.post(
            "/api/v1/messages",
            "application/cloudevents-batch+json",
            events.getBytes(UTF_8),
            "traceparent",
            client("d"));
    try (GrpcClient client = new GrpcClient(node.node())) {
      client
          .call(
              "distric.v1.Ingest",
              "Send",
              "",
              MessageReceipt.getDefaultInstance(),
              List.of(request))
          .next();
    }

    // then
    assertEquals(202, answer.statusCode(), answer::body);
    for (String digit : List.of("a", "b", "c", "d")) {
      assertTraced(digit);
    }
  }

  @Test
  void shouldReadTheReferenceOfARequestWithAnEventInItsHeaders() throws Exception {
    // when
    HttpResponse<String> answer =
        node.post(
            "/api/v1/messages",
            "application/json",
            "{}".getBytes(UTF_8),
            "ce-specversion",
            "1.0",
            "ce-id",
            "f",
            "ce-source",
            "/",
            "ce-type",
            "t",
            "traceparent",
            client("f"));

    // then
    assertEquals(202, answer.statusCode(), answer::body);
    assertTraced("f");
  }

  private static void assertTraced(String digit) {
    String trace = digit.repeat(32);
    LocalCluster.await("trace " + digit, () -> collector.trace(trace).size() >= 2);
    Span message = span(trace, "receive message");
    assertEquals(CLIENT, parent(message));
    assertEquals(id(message), parent(span(trace, "evaluate rules")));
  }

  /** Returns the header {@code traceparent} for a trace whose id repeats a digit. */
  private static String client(String digit) {
    return "00-" + digit.repeat(32) + "-" + CLIENT + "-01";
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Span span(String name) {
    return span(TRACE, name);
  }

  private static Span span(String trace, String name) {
    List<Span> found =
        collector.trace(trace).stream().filter(span -> span.getName().equals(name)).toList();
    assertEquals(1, found.size(), name);
    return found.getFirst();
  }
}

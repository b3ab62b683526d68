package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.distric.grpc.reflection.v1.ServerReflectionRequest;
import io.distric.grpc.reflection.v1.ServerReflectionResponse;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.distric.grpc.v1.StreamEvent;
import io.distric.grpc.v1.SubscribeRequest;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gRPC services for clients. */
final class GrpcClientsTest {

  private static final String CATALOG =
      """
      rules:
        - id: large
          when: {expr: amount > 1000}
          actions: [{workflow: review}]
        - id: from_shop
          when: {expr: message_source == "/shop" and message_headers.unit == "euro"}
          actions: [{emit: shop}]
      workflows:
        - id: review
          tasks: [{id: note, task: core.noop}]
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static GrpcClient client;
  private static String key;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG, "http.insecure", "false");
    client = new GrpcClient(node.node());
    key = node.node().key().orElseThrow();
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  @Test
  void shouldAnswerMessagesLikeOverHttp() throws Exception {
    // when
    GrpcClient.Call<MessageReceipt> first = send("{\"message_id\":\"p1\",\"amount\":1500}");
    MessageReceipt receipt = first.next();

    // then
    assertEquals(GrpcStatus.OK, first.end().status());
    assertTrue(receipt.getAccepted());
    assertEquals(List.of("large"), receipt.getMatchedList());
    assertEquals(1, receipt.getInstancesCount());
    assertTrue(send("{\"message_id\":\"p1\", \"amount\":1500}").next().getDuplicate());
    assertFalse(send("{\"amount\":1}").next().getAccepted());
    assertRefused(
        GrpcStatus.ALREADY_EXISTS, "DC-1009", send("{\"message_id\":\"p1\",\"amount\":1501}"));
    assertRefused(GrpcStatus.INVALID_ARGUMENT, "DC-1001", send("{\"amount\":"));
    assertRefused(GrpcStatus.INVALID_ARGUMENT, "DC-1014", send(""));
    assertRefused(GrpcStatus.INVALID_ARGUMENT, "DC-1007", send(" ".repeat(1 << 20) + "{}"));
    assertRefused(GrpcStatus.INVALID_ARGUMENT, "DC-1007", send(" ".repeat(3 << 20)));
    assertRefused(GrpcStatus.UNAUTHENTICATED, "DC-5003", send("{}", "dk_wrong"));
  }

  @Test
  void shouldAcceptMessagePackWithHeaders() throws Exception {
    // given
    byte[] packed = HexFormat.of().parseHex("81a6616d6f756e74cd05dc");
    SendRequest request =
        SendRequest.newBuilder()
            .setPayload(ByteString.copyFrom(packed))
            .setFormat(SendRequest.Format.MESSAGE_PACK)
            .setSource("/shop")
            .putHeaders("unit", "euro")
            .build();

    // when
    MessageReceipt receipt = send(request, key).next();

    // then
    assertEquals(List.of("from_shop", "large"), receipt.getMatchedList());
    assertRefused(
        GrpcStatus.INVALID_ARGUMENT,
        "DC-1016",
        send(SendRequest.newBuilder(request).setTime("today").build(), key));
  }

  @Test
  void shouldAnswerEachMessageOfAStream() throws Exception {
    // given
    int count = 3000;
    List<SendRequest> requests =
        IntStream.range(0, count)
            .mapToObj(i -> request(i % 100 == 7 ? "[]" : "{\"amount\":" + i + "}", i))
            .toList();

    // when
    GrpcClient.Call<SendResponse> call =
        client.call(
            "distric.v1.Ingest", "SendStream", key, SendResponse.getDefaultInstance(), requests);

    // then
    Set<Long> answered = new HashSet<>();
    for (int i = 0; i < count; i++) {
      SendResponse answer = call.next();
      assertTrue(answered.add(answer.getId()));
      assertEquals(answer.getId() % 100 == 7, answer.hasError(), answer::toString);
      assertEquals(
          answer.getId() > 1000 && !answer.hasError(),
          answer.getReceipt().getAccepted(),
          answer::toString);
    }
    assertEquals(GrpcStatus.OK, call.end().status());
  }

  @Test
  void shouldSendEvents() throws Exception {
    // given
    send("{\"message_id\":\"e1\",\"amount\":1500}").next();

    // when
    GrpcClient.Call<StreamEvent> call = subscribe("start");

    // then
    assertEquals("subscribed", new JsonObject(call.next().getFrame()).getString("op"));
    StreamEvent accepted = call.next();
    assertEquals("message.accepted", new JsonObject(accepted.getFrame()).getString("type"));
    GrpcClient.Call<StreamEvent> next = subscribe(accepted.getCursor());
    next.next();
    String type = new JsonObject(next.next().getFrame()).getString("type");
    assertEquals("instance.started", type);
    assertRefused(GrpcStatus.INVALID_ARGUMENT, "DC-4002", subscribe("yesterday"));
  }

  @Test
  void shouldForgetSubscribersThatDisconnect() throws Exception {
    // given
    double before = streamsOpen();
    try (GrpcClient leaving = new GrpcClient(node.node())) {
      subscribe(leaving, "now").next();
      LocalCluster.await("the subscription", () -> streamsOpen() == before + 1);
    }

    // when, then
    LocalCluster.await("the end of the subscription", () -> streamsOpen() == before);
  }

  private static double streamsOpen() throws Exception {
    return node.get("/metrics", "X-API-Key", key)
        .body()
        .lines()
        .filter(line -> line.startsWith("distric_streams_open "))
        .mapToDouble(line -> Double.parseDouble(line.split(" ", 2)[1]))
        .sum();
  }

  @Test
  void shouldRefuseWorkersWithALaterProtocol() throws Exception {
    // when
    GrpcClient.End later = connectWorker(2).end();

    // then
    assertEquals(GrpcStatus.INVALID_ARGUMENT, later.status());
    assertTrue(later.message().contains("not version 2"), later::message);
    assertTrue(connectWorker(0).next().hasWelcome());
  }

  private static GrpcClient.Call<CoordinatorMessage> connectWorker(int protocol) {
    Hello hello = Hello.newBuilder().setProtocol(protocol).setWorker("w").setBoot("1").build();
    return client.call(
        "distric.v1.Workers",
        "Connect",
        key,
        CoordinatorMessage.getDefaultInstance(),
        List.of(WorkerMessage.newBuilder().setHello(hello).build()));
  }

  @Test
  void shouldDescribeItsServices() throws Exception {
    for (String version : List.of("v1", "v1alpha")) {
      // when
      GrpcClient.Call<ServerReflectionResponse> call =
          client.call(
              "grpc.reflection." + version + ".ServerReflection",
              "ServerReflectionInfo",
              key,
              ServerReflectionResponse.getDefaultInstance(),
              List.of(
                  ServerReflectionRequest.newBuilder().setListServices("*").build(),
                  ServerReflectionRequest.newBuilder()
                      .setFileContainingSymbol("distric.v1.Ingest.Send")
                      .build(),
                  ServerReflectionRequest.newBuilder()
                      .setFileContainingSymbol("google.rpc.ErrorInfo")
                      .build(),
                  ServerReflectionRequest.newBuilder().setFileByFilename("x").build()));

      // then
      assertTrue(call.next().toString().contains("distric.v1.Results"));
      ByteString file = call.next().getFileDescriptorResponse().getFileDescriptorProto(0);
      assertEquals("distric/v1/clients.proto", FileDescriptorProto.parseFrom(file).getName());
      assertTrue(call.next().hasFileDescriptorResponse());
      assertEquals(GrpcStatus.NOT_FOUND.code, call.next().getErrorResponse().getErrorCode());
      assertEquals(GrpcStatus.OK, call.end().status());
    }
  }

  @Test
  void shouldDescribeItselfToClientsThatReadSlowly() throws Exception {
    // given
    ServerReflectionRequest question =
        ServerReflectionRequest.newBuilder()
            .setFileContainingSymbol("distric.v1.Ingest.Send")
            .build();
    int count = 2000;

    // when
    GrpcClient.Call<ServerReflectionResponse> call =
        client.call(
            "grpc.reflection.v1.ServerReflection",
            "ServerReflectionInfo",
            key,
            ServerReflectionResponse.getDefaultInstance(),
            Collections.nCopies(count, question));

    // then
    for (int i = 0; i < count; i++) {
      assertTrue(call.next().hasFileDescriptorResponse());
    }
    assertEquals(GrpcStatus.OK, call.end().status());
  }

  @Test
  void shouldSubscribeOncePerCall() throws Exception {
    // given
    double before = streamsOpen();
    SubscribeRequest wrong = SubscribeRequest.newBuilder().setFrom("yesterday").build();

    // when
    GrpcClient.Call<StreamEvent> call =
        client.call(
            "distric.v1.Results",
            "Subscribe",
            key,
            StreamEvent.getDefaultInstance(),
            List.of(wrong, SubscribeRequest.getDefaultInstance()));

    // then
    assertRefused(GrpcStatus.INVALID_ARGUMENT, "DC-4002", call);
    send("{}").next();
    assertEquals(before, streamsOpen());
  }

  @Test
  void shouldRefuseOtherRequestsThanGrpc() throws Exception {
    // given
    URI address = URI.create("http://127.0.0.1:" + client.port() + "/health/ready");

    // when
    HttpResponse<String> answer =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());

    // then
    assertEquals(415, answer.statusCode());
    assertTrue(answer.body().contains("http.port"), answer.body());
  }

  @Test
  void shouldTellWhenToRetryAfterTheRateLimit(@TempDir Path other) throws Exception {
    try (LocalNode limited =
            LocalNode.start(other, CATALOG, "ingest.ratePerSecond", "1", "ingest.rateBurst", "1");
        GrpcClient caller = new GrpcClient(limited.node())) {
      // when
      GrpcClient.Call<SendResponse> call =
          caller.call(
              "distric.v1.Ingest",
              "SendStream",
              "",
              SendResponse.getDefaultInstance(),
              IntStream.range(0, 20).mapToObj(i -> request("{}", i)).toList());

      // then
      SendResponse last = call.next();
      while (!last.hasError()) {
        last = call.next();
      }
      assertEquals(GrpcStatus.RESOURCE_EXHAUSTED.code, last.getError().getStatus());
      assertEquals(1, last.getError().getRetryAfterSeconds());
    }
  }

  @Test
  void shouldShareTheRateLimitWithHttp(@TempDir Path other) throws Exception {
    try (LocalNode limited =
            LocalNode.start(other, CATALOG, "ingest.ratePerSecond", "1", "ingest.rateBurst", "1");
        GrpcClient caller = new GrpcClient(limited.node())) {
      // given: the client has used its rate for the next 1000 seconds
      HttpResponse<String> accepted = limited.send("[{}" + ",{}".repeat(999) + "]");
      assertEquals(202, accepted.statusCode());
      String left = accepted.headers().firstValue("RateLimit").orElseThrow();
      assertTrue(left.startsWith("\"messages\";r=0;t="), left);

      // when
      GrpcClient.Call<MessageReceipt> call =
          caller.call(
              "distric.v1.Ingest",
              "Send",
              "",
              MessageReceipt.getDefaultInstance(),
              List.of(request("{}", 0)));

      // then
      assertRefused(GrpcStatus.RESOURCE_EXHAUSTED, "DC-1011", call);
    }
  }

  private static GrpcClient.Call<StreamEvent> subscribe(String from) {
    return subscribe(client, from);
  }

  private static GrpcClient.Call<StreamEvent> subscribe(GrpcClient caller, String from) {
    return caller.call(
        "distric.v1.Results",
        "Subscribe",
        key,
        StreamEvent.getDefaultInstance(),
        List.of(SubscribeRequest.newBuilder().setMessageId("e1").setFrom(from).build()));
  }

  private static GrpcClient.Call<MessageReceipt> send(String payload) {
    return send(payload, key);
  }

  private static GrpcClient.Call<MessageReceipt> send(String payload, String withKey) {
    return send(request(payload, 0), withKey);
  }

  private static GrpcClient.Call<MessageReceipt> send(SendRequest request, String withKey) {
    return client.call(
        "distric.v1.Ingest",
        "Send",
        withKey,
        MessageReceipt.getDefaultInstance(),
        List.of(request));
  }

  private static SendRequest request(String payload, long id) {
    return SendRequest.newBuilder().setId(id).setPayload(ByteString.copyFromUtf8(payload)).build();
  }

  private static void assertRefused(GrpcStatus status, String code, GrpcClient.Call<?> call)
      throws Exception {
    GrpcClient.End end = call.end();
    assertEquals(status, end.status(), end::toString);
    assertTrue(end.message().startsWith(code), end::toString);
    String details =
        new String(Base64.getDecoder().decode(end.details()), StandardCharsets.ISO_8859_1);
    assertTrue(details.contains("google.rpc.ErrorInfo"), details);
  }
}

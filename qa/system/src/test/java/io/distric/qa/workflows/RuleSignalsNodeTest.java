package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.client.Client;
import io.distric.client.model.SignalReceipt;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.qa.fixtures.EventPage;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends messages whose rules signal instances, over all transports. */
final class RuleSignalsNodeTest {

  private static final String CATALOG =
      """
      rules:
        - {id: placed, when: placed is present, actions: [{workflow: order, params: {id: {ref: placed}}}]}
        - id: shipped
          when: shipped is present
          actions:
            - {signal: shipped, to: order, payload: {code: {ref: code}}, key: {ref: shipped}, keep: 1h} # intended: R492
        - id: brief
          when: brief is present
          actions:
            - {signal: shipped, to: order, key: {ref: brief}, keep: 50ms} # intended: R492
            - {signal: shipped, to: order, key: {ref: brief}}
      workflows:
        - id: order
          key: {ref: input.id} # intended: R490
          tasks: [{id: shipping, wait: {signal: shipped}}]
          output: {code: {ref: shipping.result.code}}
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG, "ports.tcp", "0", "coordinate.keptSignalBytesMax", "64Ki");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldAnswerWithTheResultOfTheInstanceThatGotTheSignal() throws Exception {
    // given
    String order = place("http");

    // when
    JsonObject result = node.result("{\"shipped\": \"http\", \"code\": 7}");

    // then
    assertEquals(order, result.getString("workflow_instance_id"));
    assertEquals(JsonObject.of("code", 7), result.getJsonObject("output"));
  }

  @Test
  void shouldKeepASignalOfTheJavaClientForItsInstance() throws Exception {
    // given
    Client client = Client.builder().url(node.node().url()).build();
    SignalReceipt signal = client.send(Map.of("shipped", 17, "code", 8)).signals().getFirst();

    // when
    JsonObject result = node.result("{\"placed\": \"17\"}");

    // then
    assertEquals(
        "order shipped kept", signal.workflow() + " " + signal.name() + " " + signal.status());
    assertTrue(signal.instance().isEmpty());
    assertEquals(JsonObject.of("code", 8), result.getJsonObject("output"));
  }

  @Test
  void shouldNameTheInstanceOverTcpAlsoForARepeatedMessage() throws Exception {
    // given
    String order = place("tcp");
    String message = "{\"message_id\": \"tcp\", \"shipped\": \"tcp\"}";
    try (FrameClient client = FrameClient.open(node.node())) {
      for (boolean duplicate : List.of(false, true)) {
        // when
        JsonObject receipt = new JsonObject(client.message(message).body());

        // then
        assertEquals("accepted", receipt.getString("status"));
        assertEquals(duplicate, receipt.getBoolean("duplicate"));
        assertEquals(JsonArray.of(order), receipt.getJsonArray("instances"));
        assertEquals(
            JsonArray.of(
                JsonObject.of(
                    "workflow_id",
                    "order",
                    "signal",
                    "shipped",
                    "status",
                    "delivered",
                    "workflow_instance_id",
                    order)),
            receipt.getJsonArray("signals"));
      }
    }
  }

  @Test
  void shouldNameTheInstanceOverGrpc() throws Exception {
    // given
    String order = place("grpc");
    SendRequest request =
        SendRequest.newBuilder()
            .setPayload(ByteString.copyFromUtf8("{\"shipped\": \"grpc\"}"))
            .build();
    try (GrpcClient client = new GrpcClient(node.node())) {

      // when
      MessageReceipt receipt =
          client
              .call(
                  "distric.v1.Ingest",
                  "Send",
                  "",
                  MessageReceipt.getDefaultInstance(),
                  List.of(request))
              .next();

      // then
      assertEquals(List.of(order), receipt.getInstancesList());
      assertEquals("delivered", receipt.getSignals(0).getStatus());
      assertEquals(order, receipt.getSignals(0).getInstance());
    }
  }

  @Test
  void shouldPublishAndCountLostSignals() throws Exception {
    // when
    node.send("{\"message_id\": \"lost\", \"brief\": \"nobody\"}");

    // then
    List<JsonObject> events =
        EventPage.read(
            node,
            "type=signal.*&message_id=lost",
            "",
            event -> event.getString("type").equals("signal.expired"));
    assertEquals(
        List.of("signal.kept", "signal.unmatched", "signal.expired"),
        events.stream().map(event -> event.getString("type")).toList());
    assertEquals("order.shipped", events.getLast().getString("subject"));
    assertEquals("nobody", events.getLast().getJsonObject("data").getString("business_key"));
    LocalCluster.await(
        "the counter",
        () -> node.get("/metrics").body().contains("distric_signals_total{status=\"expired\"} 1"));
  }

  @Test
  void shouldRefuseAMessageWhoseSignalCannotBeKept() throws Exception {
    // given
    String large = JsonObject.of("shipped", "large", "code", "x".repeat(20_000)).encode();
    assertEquals(202, node.send(large).statusCode());

    // when
    HttpResponse<String> response = node.send(large);

    // then
    assertEquals(429, response.statusCode(), response::body);
    assertTrue(response.body().contains("coordinate.keptSignalBytesMax"), response::body);
  }

  @Test
  void shouldShowSignalsInATrial() throws Exception {
    // given
    byte[] request =
        "{\"message\": {\"placed\": 4, \"shipped\": 5, \"code\": 1}}"
            .getBytes(StandardCharsets.UTF_8);

    // when
    JsonObject trial =
        LocalNode.object(node.post("/api/v1/catalog/trial", "application/json", request));

    // then
    assertEquals(
        "[{'rule_id':'shipped','workflow_id':'order','signal':'shipped','business_key':'5','keep_millis':3600000,'payload':{'code':1}}]",
        trial.getJsonArray("signals").encode().replace('"', '\''));
    assertEquals("4", trial.getJsonArray("workflows").getJsonObject(0).getString("business_key"));
  }

  @Test
  void shouldAcceptAMessageWhoseSignalCanNeverBeKept() throws Exception {
    // when
    JsonObject receipt =
        LocalNode.object(
            node.send(JsonObject.of("shipped", "huge", "code", "x".repeat(40_000)).encode()));

    // then
    assertEquals("refused", receipt.getJsonArray("signals").getJsonObject(0).getString("status"));
  }

  private static String place(String order) throws Exception {
    return LocalNode.object(node.send(JsonObject.of("placed", order).encode()))
        .getJsonArray("instances")
        .getString(0);
  }
}

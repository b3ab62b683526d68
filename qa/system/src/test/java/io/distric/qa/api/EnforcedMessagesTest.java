package io.distric.qa.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the declaration {@code message} at the entrances of a node that checks no schemas. */
final class EnforcedMessagesTest {

  private static final String CATALOG =
      """
      // intended: R512
      endpoint shop { verify bearer(secret("s")) }
      message Placed match type == "placed" { type: string  id: string  amount: decimal }
      message Paid match type == "paid" subject who { type: string  who: string  card: string }
      window orders { key id  over 1h }
      rule placed { on Placed  reply { seen: orders.count }  emit "placed" }
      rule paid { on Paid  remove card  emit "paid" { who: who } }
      rule relay { when type == "relay"  run relay }
      workflow relay { task send: message.send { message: { type: "placed", id: "r" } } }
      """;
  private static final String INVALID = order("x", "1");
  private static final String FAULT = "/amount must be a number";

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("s"), "right");
    node =
        LocalNode.start(
            dir, "rules: []", "secrets.dir", secrets.toString(), "ingest.validation", "off");
    run(0, "apply -f " + write("shop.distric", CATALOG) + " --url " + node.node().url());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldTakeTheCorrectedMessageAsTheFirst() throws Exception {
    // when
    HttpResponse<String> refused = node.send(order("a", "1"), "Message-Type", "Other");
    HttpResponse<String> corrected = node.send(order("a", 1), "Message-Type", "Other");

    // then
    assertEquals(422, refused.statusCode(), refused::body);
    assertEquals("/amount", LocalNode.object(refused).getString("pointer"));
    assertEquals(202, corrected.statusCode(), corrected::body);
    assertEquals(JsonObject.of("seen", 1), LocalNode.object(corrected).getJsonObject("reply"));
  }

  @Test
  void shouldRefuseOnlyTheInvalidElementOfABatch() throws Exception {
    HttpResponse<String> answer = node.send("[" + order("b", "1") + "," + order("b", 1) + "]");

    assertContains(FAULT, LocalNode.array(answer).getJsonObject(0).encode());
    assertEquals("accepted", LocalNode.array(answer).getJsonObject(1).getString("status"));
  }

  @Test
  void shouldRefuseOnEachConnection() throws Exception {
    try (FrameClient tcp = FrameClient.open(node.node());
        GrpcClient grpc = new GrpcClient(node.node());
        HttpClient http = HttpClient.newHttpClient()) {
      assertContains(FAULT, tcp.message(INVALID).body());

      List<SendRequest> sent =
          List.of(SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8(INVALID)).build());
      SendResponse answer =
          grpc.call("distric.v1.Ingest", "SendStream", "", SendResponse.getDefaultInstance(), sent)
              .next();
      assertContains(FAULT, answer.getError().getDetail());

      SocketAnswers answers = new SocketAnswers();
      URI uri = URI.create((node.node().url() + "/api/v1/messages").replace("http:", "ws:"));
      WebSocket socket = http.newWebSocketBuilder().buildAsync(uri, answers).join();
      try {
        socket.sendText(INVALID, true).join();
        assertContains(FAULT, answers.next());
      } finally {
        socket.abort();
      }
    }
  }

  @Test
  void shouldShowARefusedWebhookInTheDoctor() throws Exception {
    HttpResponse<String> answer =
        node.post(
            "/hooks/shop",
            "application/json",
            INVALID.getBytes(UTF_8),
            "Authorization",
            "Bearer right");

    assertContains(FAULT, answer.body());
    assertContains(
        "requests or elements that are invalid", run(1, "doctor --url " + node.node().url()));
  }

  @Test
  void shouldRefuseTheMessageOfAWorkflow() throws Exception {
    assertContains(
        "refused the message: /amount is missing", node.result("{\"type\":\"relay\"}").encode());
  }

  @Test
  void shouldRefuseInATrial() throws Exception {
    byte[] body = ("{\"message\":" + INVALID + "}").getBytes(UTF_8);

    assertContains("DC-1021", node.post("/api/v1/catalog/trial", "application/json", body).body());
  }

  @Test
  void shouldExplainAndEraseAMessageWhoseDeclaredFieldWasRemoved() throws Exception {
    // given
    String paid =
        JsonObject.of("message_id", "p", "type", "paid", "who", "ann", "card", "4").encode();
    assertEquals(202, node.send(paid, "Message-Type", "Other").statusCode());
    assertContains("the rule has no condition", node.get("/api/v1/messages/p/explain").body());

    // when
    run(0, "erase --subject ann --url " + node.node().url());

    // then
    String after = node.get("/api/v1/messages/p/explain").body();
    assertFalse(after.contains("\"ann\""), after);
  }

  @Test
  void shouldRefuseInEvaluationsAndReplaysWithoutANode() throws Exception {
    String files = " -f " + dir.resolve("shop.distric") + " -m " + write("past.jsonl", INVALID);
    String tolerant = "rule invalid { on Placed  when not is_valid()  emit \"invalid\" }";
    Path old = write("old.distric", CATALOG.replace("message Placed", "schema Placed") + tolerant);

    assertContains(FAULT, run(1, "eval" + files));
    assertContains("refused by the new catalog", run(1, "replay" + files + " --against " + old));
  }

  @Test
  void shouldGoOnWithAStoryAfterARefusal() throws Exception {
    // given
    String stories =
        """
        message Any match true { type: string }
        test "expected" {
          given { type: "placed", message_id: "a", id: "a", amount: "1" } with { refused: true }
          given { type: "placed", message_id: "a", id: "a", amount: 1 }
          expect reply { seen: 1 }
        }
        test "unexpected" { given { type: "placed", amount: 1 }  expect no match }
        test "sent" { given { type: "relay" }  expect workflow relay failed }
        test "removed" {
          given { type: "paid", who: "ann", card: "4" }
          expect emit "paid" { who: "ann" }
        }
        """;

    // when
    String report = run(0, "test -f " + write("stories.distric", CATALOG + stories));

    // then
    assertContains("a message was refused: /id is missing", report);
    assertFalse(report.contains(FAULT), report);
  }

  private static String order(String id, Object amount) {
    return JsonObject.of("type", "placed", "message_id", id, "id", id, "amount", amount).encode();
  }

  private static Path write(String name, String text) throws Exception {
    return Files.writeString(dir.resolve(name), text);
  }

  private static String run(int exitCode, String command) {
    Console console = new Console();
    assertEquals(exitCode, console.run(command), () -> console.out() + console.err());
    return console.out() + console.err();
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}

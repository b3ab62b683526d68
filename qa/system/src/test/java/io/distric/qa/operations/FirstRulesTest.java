package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.protobuf.ByteString;
import io.distric.command.EngineFeature;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.qa.fixtures.EventPage;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.distric.verticle.cli.Console;
import io.distric.verticle.launch.Node;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that nodes confirm no messages without rules, and report rejected rules. */
final class FirstRulesTest {

  private static final String READY = "/health/ready";
  private static final String MESSAGE = "{\"amount\":5}";
  private static final String RULE = "rule small { when amount < 10 emit \"small\" }";
  private static final String BROKEN = "rule small { when amount < }";
  private static final String TOKEN = "b41f0c77d2aa4e19";
  private static final String ENDPOINTS =
      """

      // intended: R512
      endpoint one { verify bearer(secret("hook")) }
      // intended: R512
      endpoint many { verify bearer(secret("hook"))  each items  id id }
      """;

  @TempDir private Path dir;

  @Test
  void shouldRefuseMessagesOnEachTransportUntilThereAreRules() throws Exception {
    // given
    String grpc = FreePorts.find(1).getFirst().toString();
    String[] cluster = {
      "catalog.dir",
      "",
      "ports.tcp",
      "0",
      "ports.grpc",
      grpc,
      "cluster.coordinators",
      "127.0.0.1:" + grpc,
      "replica.port",
      FreePorts.find(1).getFirst().toString(),
      "gossip.enabled",
      "false"
    };
    try (LocalNode node = LocalNode.start(dir, "", cluster)) {
      apply(node, "workflow note { task look: core.noop }");

      // when
      List<HttpResponse<String>> refused =
          List.of(
              post(node, "/api/v1/messages", "application/json"),
              node.post(
                  "/api/v1/messages",
                  "application/json",
                  "[{},{}]".getBytes(StandardCharsets.UTF_8)),
              post(node, "/api/v1/messages", "application/x-ndjson"),
              post(node, "/api/v1/messages?wait=result", "application/json"),
              post(node, "/api/v1/workflows/later/run", "application/json"));

      // then
      refused.forEach(FirstRulesTest::assertWaitsForRules);
      assertRefusedWithoutHttp(node);
      assertEquals(202, post(node, "/api/v1/workflows/note/run", "application/json").statusCode());
      assertTrue(doctor(node.node().url(), 0).contains("has no rules yet"));
      apply(node, RULE);
      assertEquals("accepted", LocalNode.object(node.send(MESSAGE)).getString("status"));
      assertEquals("No problems found.", doctor(node.node().url(), 0).strip());
    }
  }

  @Test
  void shouldRefuseMessagesOnEachTransportOfASingleNodeWhileItHasNoRules() throws Exception {
    // given
    String grpc = FreePorts.find(1).getFirst().toString();
    Path secrets = Files.createDirectory(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("hook"), TOKEN);
    String[] settings = {
      "catalog.dir", "", "ports.tcp", "0", "ports.grpc", grpc, "secrets.dir", secrets.toString()
    };
    try (LocalNode node = LocalNode.start(dir, "", settings)) {
      assertWaitsForRules(node.send(MESSAGE));
      apply(node, RULE + ENDPOINTS + "workflow note { task look: core.noop }");
      assertEquals("accepted", LocalNode.object(node.send(MESSAGE)).getString("status"));
      assertEquals(404, hook(node, "other", MESSAGE).statusCode());

      // when
      assertEquals(200, node.request("DELETE", "/api/v1/rules/small", new byte[0]).statusCode());

      // then
      List.of(
              node.send(MESSAGE),
              node.send("[{},{}]"),
              post(node, "/api/v1/messages", "application/x-ndjson"),
              post(node, "/api/v1/messages?wait=result", "application/json"),
              hook(node, "one", MESSAGE),
              hook(node, "many", "{\"items\": [{\"id\": 1}, {\"id\": 2}]}"),
              hook(node, "other", MESSAGE))
          .forEach(FirstRulesTest::assertWaitsForRules);
      assertRefusedWithoutHttp(node);
      assertEquals(200, node.get(READY).statusCode());
      assertEquals(202, post(node, "/api/v1/workflows/note/run", "application/json").statusCode());
      assertEquals(404, post(node, "/api/v1/workflows/none/run", "application/json").statusCode());
    }
  }

  @Test
  void shouldRefuseMessagesWhileTheWatchedFolderIsEmpty() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      assertWaitsForRules(node.send(MESSAGE));

      // when
      Files.writeString(dir.resolve("catalog/test.yaml"), LocalNode.NO_MATCH);

      // then: a disabled rule is the choice of its author
      LocalCluster.await("a receipt", () -> node.send(MESSAGE).body().contains("\"unmatched\""));
    }
  }

  private static HttpResponse<String> hook(LocalNode node, String name, String body)
      throws Exception {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    return node.post(
        "/hooks/" + name, "application/json", bytes, "Authorization", "Bearer " + TOKEN);
  }

  @Test
  void shouldWaitForAFolderThatWasNeverAppliedWhateverTheApiAdds() throws Exception {
    // given
    Path rules = Files.createDirectory(dir.resolve("rules"));
    Path file = Files.writeString(rules.resolve("r.distric"), BROKEN);
    NodeConfig config =
        ConfigLoader.with(
            Map.of(
                "node.data", dir.resolve("data").toString(),
                "catalog.dir", rules.toString(),
                "catalog.versionsKept", "2",
                "http.port", "0",
                "replica.port", "0",
                "http.insecure", "true"));
    CompletableFuture<String> waiting = new CompletableFuture<>();
    FutureTask<Node> start =
        new FutureTask<>(
            () -> Node.start(config, EngineFeature.LEVEL_MAX, it -> waiting.complete(it.url())));
    Thread.ofPlatform().daemon().start(start);
    try {
      String url = waiting.get(2, TimeUnit.MINUTES);

      // when
      applyOther(url, 0);

      // then
      HttpResponse<String> refused = send(url);
      assertWaitsForRules(refused);
      assertFalse(refused.body().contains("distric apply"), refused::body);
      assertEquals(503, call(HttpRequest.newBuilder(URI.create(url + READY))).statusCode());
      String findings = doctor(url, 1);
      assertTrue(findings.contains("r.distric:1:"), findings);
      assertFalse(findings.contains("Recovery from faults"), findings);

      // when: the folder is applied, and later versions replace the one that it created
      Files.writeString(file, RULE);
      start.get(2, TimeUnit.MINUTES);
      applyOther(url, 1);
      applyOther(url, 2);
    } finally {
      Files.writeString(file, RULE);
      start.get(2, TimeUnit.MINUTES).stop();
    }
    Files.writeString(file, BROKEN);
    Node again = Node.start(config, EngineFeature.LEVEL_MAX, _ -> fail("the node waits"));

    // then
    try {
      assertEquals("accepted", LocalNode.object(send(again.url())).getString("status"));
    } finally {
      again.stop();
    }
  }

  private static void applyOther(String url, int number) throws Exception {
    HttpResponse<String> response =
        call(
            HttpRequest.newBuilder(URI.create(url + "/api/v1/catalog"))
                .header("Content-Type", "text/x-distric")
                .POST(
                    BodyPublishers.ofString("rule other { when n == " + number + " emit \"n\" }")));
    assertEquals(200, response.statusCode(), response::body);
  }

  @Test
  @Tag("all")
  void shouldRefuseMessagesAtEachCoordinatorAndReportTheRejectedFolder() throws Exception {
    // given: only n2 watches a folder
    Path rules = Files.createDirectory(dir.resolve("rules"));
    Path file = Files.writeString(rules.resolve("r.distric"), BROKEN);
    try (LocalCluster cluster = new LocalCluster(dir, "", "catalog.dir", "")) {
      var _ = cluster.startLater(2, "catalog.dir", rules.toString());
      cluster.start(0, 1);
      String watching = cluster.urls().get(2);
      try {
        // when
        JsonObject first = rejections(cluster.node(0), 0).getFirst();

        // then
        assertEquals("rules", first.getString("subject"));
        assertEquals("n2", first.getJsonObject("data").getString("node_id"));
        assertTrue(first.getJsonObject("data").getString("reason").contains("r.distric:1:"));
        for (String url : cluster.urls()) {
          assertWaitsForRules(send(url));
        }
      } finally {
        // The start of n2 ends only when its folder is applied.
        Files.writeString(file, RULE);
        cluster.node(2);
      }
      for (String url : cluster.urls()) {
        LocalCluster.await("rules at " + url, () -> !send(url).body().contains("no rules yet"));
      }

      // when
      Files.writeString(file, BROKEN);

      // then
      assertEquals(2, rejections(cluster.node(1), 1).size());
      String findings = doctor(watching, 1);
      assertTrue(findings.contains("does not apply its watched folder"), findings);
      assertTrue(findings.contains("r.distric:1:"), findings);
      assertEquals("accepted", LocalNode.object(cluster.node(2).send(MESSAGE)).getString("status"));
      Files.writeString(file, RULE);
      LocalCluster.await("no problem", () -> new Console().run("doctor --url " + watching) == 0);
    }
  }

  /** Reads the events up to the first one with a catalog version. */
  private static List<JsonObject> rejections(LocalNode node, long version) throws Exception {
    return EventPage.read(
        node,
        "type=catalog.rejected",
        "",
        event -> event.getJsonObject("data").getLong("catalog_version") == version);
  }

  private static void assertRefusedWithoutHttp(LocalNode node) throws Exception {
    try (FrameClient tcp = FrameClient.open(node.node());
        GrpcClient grpc = new GrpcClient(node.node());
        HttpClient http = HttpClient.newHttpClient()) {
      assertEquals(503, tcp.message(MESSAGE).status());
      SendRequest request =
          SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8(MESSAGE)).build();
      GrpcClient.Call<MessageReceipt> call =
          grpc.call(
              "distric.v1.Ingest",
              "Send",
              "",
              MessageReceipt.getDefaultInstance(),
              List.of(request));
      assertEquals(GrpcStatus.UNAVAILABLE, call.end().status());
      SocketAnswers answers = new SocketAnswers();
      URI uri = URI.create(node.node().url().replace("http", "ws") + "/api/v1/messages");
      http.newWebSocketBuilder().buildAsync(uri, answers).join().sendText(MESSAGE, true).join();
      String answer = answers.next();
      http.shutdownNow();
      assertTrue(answer.contains("has no rules") && answer.contains("retry_after"), answer);
    }
  }

  private static void assertWaitsForRules(HttpResponse<String> response) {
    assertEquals(503, response.statusCode(), response::body);
    assertTrue(response.headers().firstValue("Retry-After").isPresent());
    assertTrue(response.body().contains("has no rules"), response::body);
  }

  private static HttpResponse<String> post(LocalNode node, String path, String type)
      throws Exception {
    return node.post(path, type, MESSAGE.getBytes(StandardCharsets.UTF_8));
  }

  private static HttpResponse<String> send(String url) throws Exception {
    return call(
        HttpRequest.newBuilder(URI.create(url + "/api/v1/messages"))
            .POST(BodyPublishers.ofString(MESSAGE)));
  }

  private static HttpResponse<String> call(HttpRequest.Builder request) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request.build(), BodyHandlers.ofString());
    }
  }

  private static void apply(LocalNode node, String text) throws Exception {
    HttpResponse<String> response =
        node.post("/api/v1/catalog", "text/x-distric", text.getBytes(StandardCharsets.UTF_8));
    assertEquals(200, response.statusCode(), response::body);
  }

  private static String doctor(String url, int exitCode) {
    Console console = new Console();
    assertEquals(exitCode, console.run("doctor --url " + url), console::out);
    return console.out();
  }
}

package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static io.distric.qa.fixtures.LocalNode.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which messages a partition takes when three waiting instances fill it. */
final class FullPartitionTest {

  private static final String SHOP =
      """
      rule placed { when type == "placed"  run order { id: order_id } }
      rule shipped {
        when type == "shipped"
        signal order.shipped { note: note } with { key: order_id, keep: 1h } // intended: R492
      }
      rule dropped { when type == "dropped"  cancel order with { key: order_id } }
      rule closed { when type == "closed"  cancel order with { labels: { customer: order_id } } }
      rule noted { when type == "noted"  emit "noted" }
      rule swapped {
        when type == "swapped"
        run order { id: "new" }
        cancel order with { key: order_id }
      }
      rule relayed { when type == "relayed"  run relay { id: order_id } }
      workflow order {
        input { id: string }
        key input.id // intended: R490
        labels { customer: "of-" + input.id }
        wait shipping: signal("shipped") with { timeout: 3d }
      }
      workflow relay {
        input { id: string }
        key input.id // intended: R490
        wait go: signal("go")
        task tell: message.send { message: { type: "shipped", order_id: input.id } } after go
      }
      """;

  private static final String MARKED =
      """
      rule marked { when type == "marked"  signal order.shipped with { key: order_id, start: { id: order_id } } }
      """;

  private static final String WINDOW =
      """
      window seen { key order_id  over 1h }
      rule count { when type == "count" and seen.count > 0  reply { count: seen.count } }
      """;

  private static final String SECRET = "the secret of the carrier";
  private static final String LIMIT = "coordinate.openInstancesMax";

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({"shipped 1, completed", "dropped 1, cancelled", "closed of-1, cancelled"})
  void shouldTakeAMessageThatEndsAnInstance(String message, String status) throws Exception {
    try (LocalNode node = full(SHOP)) {
      // given
      assertEquals(429, node.send(json("placed 4")).statusCode());

      // when
      HttpResponse<String> response = node.send(json(message));

      // then
      assertEquals(202, response.statusCode(), response::body);
      await("the end of the instance", () -> node.count(status) == 1);
      await("room", () -> node.send(json("placed 4")).statusCode() == 202);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTheOrderOfEachKey(boolean windows) throws Exception {
    try (LocalNode node = full(windows ? SHOP + WINDOW : SHOP)) {
      assertOrderOfBatches(node);
      if (windows) {
        // Of the two attempts, windows have counted only the accepted one.
        assertEquals(
            2, object(node.send(json("count 5"))).getJsonObject("reply").getInteger("count"));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldTakeASignalWithStartOnlyForAnInstanceThatExists(boolean windows) throws Exception {
    try (LocalNode node = full(SHOP + MARKED + (windows ? WINDOW : ""))) {
      // when
      List<Integer> statuses = batch(node, "marked 4", "shipped 4", "marked 5", "marked 1");

      // then
      assertEquals(List.of(429, 429, 429, 202), statuses);
      await("room", () -> node.send(json("marked 4")).statusCode() == 202);
      await("both ends", () -> node.count("completed") == 2);
      if (windows) {
        // Windows have not counted the refused start.
        assertEquals(
            1, object(node.send(json("count 5"))).getJsonObject("reply").getInteger("count"));
      }
    }
  }

  private static void assertOrderOfBatches(LocalNode node) throws Exception {
    assertEquals(
        List.of(429, 429, 429, 429, 202),
        batch(node, "placed 4", "shipped 4", "noted 9", "placed 5", "shipped 1"));
    await("room", () -> node.count("completed") == 1);
    HttpResponse<String> early = node.send(json("dropped 4"));
    assertEquals(429, early.statusCode(), early::body);
    assertTrue(early.body().contains("an earlier message") && early.body().contains(LIMIT));
    assertEquals(List.of(202, 202, 202), batch(node, "placed 4", "shipped 4", "placed 5"));
    await("the signal after its start", () -> node.count("completed") == 2);
  }

  @Test
  void shouldBeAProblemForDoctorUntilThereIsRoom() throws Exception {
    try (LocalNode node = full(SHOP)) {
      // given
      String finding = "so that new workflows are refused";
      await("the finding", () -> problems(node).contains(finding));

      // when
      assertEquals(202, node.send(json("shipped 1")).statusCode());

      // then
      await("the end of the finding", () -> !problems(node).contains(finding));
    }
  }

  /** Returns the output of doctor if it has found a problem. */
  private static String problems(LocalNode node) {
    Console console = new Console();
    return console.run("doctor --url " + node.node().url()) == 1 ? console.out() : "";
  }

  @Test
  void shouldHoldActionsThatCouldReachARefusedMessage() throws Exception {
    try (LocalNode node = full(SHOP)) {
      // when
      List<Integer> both = batch(node, "swapped 1", "shipped 1", "shipped new", "shipped 8");
      List<Integer> byLabels = batch(node, "placed 4", "closed of-9", "closed of-4", "shipped 2");

      // then
      assertEquals(List.of(429, 429, 429, 202), both);
      assertEquals(List.of(429, 202, 429, 429), byLabels);
    }
  }

  @Test
  void shouldRefuseFramesInFlightOnlyOnTheConnectionOfTheStart() throws Exception {
    try (LocalNode node = full(SHOP, "ports.tcp", "0");
        FrameClient client = FrameClient.open(node.node())) {
      // given
      ByteArrayOutputStream frames = new ByteArrayOutputStream();
      List<String> messages = List.of("placed 4", "shipped 1", "shipped 4");
      for (int id = 0; id < messages.size(); id++) {
        frames.write(FrameClient.frame(id, FrameClient.MESSAGES, "", json(messages.get(id))));
      }

      // when
      client.write(frames.toByteArray());

      // then
      Map<Integer, Integer> statuses = new TreeMap<>();
      while (statuses.size() < messages.size()) {
        FrameClient.Answer answer = client.read();
        statuses.put(answer.id(), answer.status());
      }
      assertEquals(List.of(429, 202, 429), List.copyOf(statuses.values()));
      assertEquals(202, node.send(json("shipped 4")).statusCode());
    }
  }

  @Test
  void shouldNotHoldASignalBehindTheRepetitionOfAnAcceptedStart() throws Exception {
    try (LocalNode node = start(SHOP)) {
      // given
      for (String id : List.of("1", "2", "3")) {
        assertEquals(202, node.send(json("placed " + id), "Idempotency-Key", id).statusCode());
      }

      // when
      HttpResponse<String> again = node.send(json("placed 1"), "Idempotency-Key", "1");

      // then
      assertTrue(again.body().contains("duplicate"), again::body);
      assertEquals(202, node.send(json("shipped 1")).statusCode());
    }
  }

  @Test
  void shouldTakeTheSignalOfAnEndpoint() throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("carrier"), SECRET);
    String endpoint =
        """
        // intended: R512
        endpoint carrier {
          verify hmac_sha256(secret("carrier"), header: "X-Sig", encoding: "base64")
          id false
        }
        """;
    try (LocalNode node = full(SHOP + endpoint, "secrets.dir", secrets.toString())) {
      // when
      List<Integer> statuses =
          List.of(hook(node, "placed 4"), hook(node, "shipped 4"), hook(node, "shipped 1"));

      // then
      assertEquals(List.of(429, 429, 202), statuses);
      await("the end of the instance", () -> node.count("completed") == 1);
    }
  }

  @Test
  void shouldTakeTheSignalOfAWorkflow() throws Exception {
    try (LocalNode node = start(SHOP)) {
      // given
      assertEquals(List.of(202, 202), batch(node, "placed 1", "placed 2"));
      String relay = object(node.send(json("relayed 1"))).getJsonArray("instances").getString(0);
      assertEquals(429, node.send(json("placed 4")).statusCode());

      // when
      node.post(
          "/api/v1/instances/" + relay + "/signals",
          "application/json",
          bytes("{\"name\": \"go\"}"));

      // then
      await("the end of both instances", () -> node.count("completed") == 2);
    }
  }

  @Test
  void shouldKeepTheLimitOfKeptSignals() throws Exception {
    try (LocalNode node = full(SHOP, "coordinate.keptSignalBytesMax", "4Ki")) {
      // when
      HttpResponse<String> response = node.send(json("shipped 10"));
      for (int id = 11; id < 30 && response.statusCode() == 202; id++) {
        response = node.send(json("shipped " + id));
      }

      // then
      assertEquals(429, response.statusCode());
      assertTrue(response.body().contains("coordinate.keptSignalBytesMax"), response::body);
    }
  }

  @Test
  void shouldLimitTheSignalsThatInstancesBuffer() throws Exception {
    // Instances with a running task stay in the heap.
    String rules =
        SHOP.replace("with { timeout: 3d }", "after pack\ntask pack: core.sleep { duration: 5m }");
    try (LocalNode node = full(rules, "coordinate.openBytesMax", "100Ki")) {
      // when
      HttpResponse<String> response = node.send(json("shipped 1"));
      for (int i = 0; i < 90 && response.statusCode() == 202; i++) {
        JsonObject large = new JsonObject(json("shipped " + (1 + i % 2)));
        response = node.send(large.put("note", "x".repeat(200_000)).encode());
      }

      // then
      assertEquals(429, response.statusCode(), response::body);
      assertTrue(response.body().contains(LIMIT), response::body);
      assertEquals(202, node.send(json("dropped 3")).statusCode());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("all")
  void shouldKeepTheOrderAtACoordinatorThatDoesNotLead(boolean windows) throws Exception {
    try (LocalCluster cluster = new LocalCluster(dir, "rules: []", LIMIT, "3")) {
      // given
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);
      LocalNode leader = cluster.leader();
      LocalNode follower = cluster.node((cluster.nodes().indexOf(leader) + 1) % 3);
      Path rules = Files.writeString(dir.resolve("shop.distric"), windows ? SHOP + WINDOW : SHOP);
      await(
          "the rules",
          () -> new Console().run("apply -f " + rules + " --url " + follower.node().url()) == 0);
      assertEquals(List.of(202, 202, 202), batch(follower, "placed 1", "placed 2", "placed 3"));
      await("the replica", () -> follower.count("running") == 3);

      // when, then
      assertOrderOfBatches(follower);
    }
  }

  private LocalNode full(String rules, String... settings) throws Exception {
    LocalNode node = start(rules, settings);
    assertEquals(List.of(202, 202, 202), batch(node, "placed 1", "placed 2", "placed 3"));
    return node;
  }

  private LocalNode start(String rules, String... settings) throws Exception {
    Files.writeString(
        Files.createDirectories(dir.resolve("catalog")).resolve("shop.distric"), rules);
    String[] all = Stream.concat(Stream.of(LIMIT, "3"), Stream.of(settings)).toArray(String[]::new);
    return LocalNode.start(dir, "rules: []", all);
  }

  /** Sends messages such as {@code placed 1} in one request, and returns their statuses. */
  private static List<Integer> batch(LocalNode node, String... messages) throws Exception {
    String body =
        Stream.of(messages).map(FullPartitionTest::json).collect(Collectors.joining("\n"));
    HttpResponse<String> response =
        node.post("/api/v1/messages", "application/x-ndjson", bytes(body));
    if (response.statusCode() == 429) {
      return Stream.of(messages).map(_ -> 429).toList();
    }
    return LocalNode.lines(response).stream()
        .map(it -> it.containsKey("error") ? it.getJsonObject("error").getInteger("status") : 202)
        .toList();
  }

  private static int hook(LocalNode node, String message) throws Exception {
    byte[] body = bytes(json(message));
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(bytes(SECRET), "HmacSHA256"));
    String signature = Base64.getEncoder().encodeToString(mac.doFinal(body));
    return node.post("/hooks/carrier", "application/json", body, "X-Sig", signature).statusCode();
  }

  private static String json(String message) {
    String[] words = message.split(" ", 2);
    return JsonObject.of("type", words[0], "order_id", words[1]).encode();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}

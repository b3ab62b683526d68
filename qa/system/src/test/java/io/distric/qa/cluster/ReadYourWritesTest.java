package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.StreamEvent;
import io.distric.grpc.v1.SubscribeRequest;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Sends a request to one coordinator, and at once a request that depends on it to another one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ReadYourWritesTest {

  private static final String CATALOG =
      """
      rules:
        - {id: order, when: order is present, actions: [{workflow: ship, key: {ref: order}}]} # intended: R490
        - {id: bad, when: bad is present, actions: [{workflow: broken}]}
        - {id: load, when: load is present, actions: [{workflow: echo}]}
      workflows:
        - {id: ship, tasks: [{id: paid, wait: {signal: go}}]}
        - {id: broken, tasks: [{id: fail, task: core.fail}]}
        - {id: echo, tasks: [{id: echo, task: core.echo}]}
      """;

  private static final int PAIRS = Integer.getInteger("distric.pairs", Cases.of(30, 300));
  private static final int CLIENTS = 8;
  private static final String INSTANCES = "/api/v1/instances/";
  private static final String UNKNOWN = INSTANCES + "00000000-0000-8000-8000-000000000000";
  private static final String SIGNAL = "{\"name\": \"go\"}";

  private LocalCluster cluster;

  /** The second request of a pair. */
  private enum Action {
    READ,
    LIST,
    LIST_TASKS,
    EXPLAIN,
    SIGNAL,
    SIGNAL_BY_KEY,
    CANCEL,
    MOVE
  }

  @BeforeAll
  void start(@TempDir Path dir) throws Exception {
    cluster =
        LocalCluster.start(
            dir, CATALOG, "coordinate.partitions", "2", "cluster.balanceDelay", "300ms");
    LocalCluster.await(
        "a leadership for each coordinator",
        () -> cluster.leaders(0).stream().sorted().toList().equals(List.of("n0", "n1", "n2")));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void shouldFindTheInstanceOfAReceiptAtAnyCoordinator() throws Exception {
    // given
    long seed = Seed.get();
    AtomicBoolean done = new AtomicBoolean();
    try (ExecutorService load = Executors.newSingleThreadExecutor();
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
      Future<Integer> batches = load.submit(() -> sendUntil(done));
      List<Future<String>> pairs = new ArrayList<>();
      List<String> failures = new ArrayList<>();

      // when
      try {
        for (int i = 0; i < PAIRS; i++) {
          String order = "o" + i;
          Random random = new Random(seed + 7919L * i);
          Action action = Action.values()[i % Action.values().length];
          pairs.add(clients.submit(() -> pair(order, action, random)));
        }
        for (Future<String> pair : pairs) {
          failures.add(pair.get());
        }
      } finally {
        done.set(true);
      }

      // then
      failures.removeIf(String::isEmpty);
      assertEquals(List.of(), failures.stream().limit(5).toList(), failures.size() + " failures");
      assertTrue(batches.get() > 0);
    }
  }

  @Test
  void shouldCountAndExamineAllCoordinatorsAtAnyOfThem() throws Exception {
    // given
    long before = count("instances", "failed");

    // when
    for (int n = 0; n < 3; n++) {
      cluster.node(n).send("{\"bad\": 1}");
    }

    // then
    LocalCluster.await("three more failures", () -> count("instances", "failed") >= before + 3);
    assertEquals(before + 3, count("instances", "failed"));
    String findings = cluster.node(2).get("/api/v1/cluster/findings").body();
    assertTrue(findings.contains("failed workflow instances can be retried"), findings);
    assertFalse(findings.contains("gives no report"), findings);
  }

  @Test
  void shouldShowAnInstanceAsCompletedWhereItsResultWasGiven() throws Exception {
    for (int i = 0; i < PAIRS; i++) {
      // given
      LocalNode node = cluster.node(i % 3);
      JsonObject result = node.result(JsonObject.of("load", i).encode());

      // when
      JsonObject read = ok(node.get(INSTANCES + result.getString("workflow_instance_id")));

      // then
      assertEquals("completed", read.getString("status"));
    }
  }

  /** Returns a sum over the activity of all three coordinators. */
  private long count(String what, String status) throws Exception {
    JsonObject activity = new JsonObject(cluster.node(1).get("/api/v1/cluster/activity").body());
    JsonArray all = activity.getJsonArray("coordinators");
    assertEquals(3, all.size(), activity::encode);
    return all.stream()
        .mapToLong(it -> ((JsonObject) it).getJsonObject(what).getLong(status))
        .sum();
  }

  private int sendUntil(AtomicBoolean done) throws Exception {
    String batch = "[" + "{\"load\": 1},".repeat(19) + "{\"load\": 1}]";
    int batches = 0;
    for (; !done.get(); batches++) {
      cluster.node(batches % 3).send(batch);
    }
    return batches;
  }

  /** Returns the description of a wrong answer, or an empty text. */
  private String pair(String order, Action action, Random random) throws Exception {
    LocalNode second = cluster.node(random.nextInt(3));
    String id = start(cluster.node(random.nextInt(3)), order);
    HttpResponse<String> answer =
        switch (action) {
          case READ -> second.get(INSTANCES + id);
          case LIST -> second.get("/api/v1/instances?message=" + order);
          case LIST_TASKS -> second.get("/api/v1/tasks?business_key=" + order);
          case EXPLAIN -> second.get("/api/v1/messages/" + order + "/explain");
          case SIGNAL -> post(second, INSTANCES + id + "/signals", SIGNAL);
          case SIGNAL_BY_KEY ->
              post(second, "/api/v1/workflows/ship/signals?business_key=" + order, SIGNAL);
          case CANCEL -> post(second, INSTANCES + id + "/cancel", "");
          case MOVE -> post(second, INSTANCES + id + "/move", "");
        };
    boolean right = answer.statusCode() == 200 && answer.body().contains(id);
    return right ? "" : "%s %s: %d %s".formatted(action, id, answer.statusCode(), answer.body());
  }

  @Test
  void shouldShowACommandToTheNextRequest() throws Exception {
    for (int n = 0; n < 6; n++) {
      // given
      LocalNode node = cluster.node(n % 3);
      LocalNode other = cluster.node((n + 1) % 3);
      LocalNode third = cluster.node((n + 2) % 3);
      String id = start(other, "cancel" + n);

      // when
      JsonObject cancelled = ok(post(node, INSTANCES + id + "/cancel", ""));
      String position = "?position=" + cancelled.getString("position");

      // then
      assertEquals("cancelled", ok(other.get(INSTANCES + id + position)).getString("status"));
      assertEquals("cancelled", node.instance(id).getString("status"));
      String again =
          ok(post(third, INSTANCES + id + "/retry", "")).getString("workflow_instance_id");
      JsonObject task = ok(node.get(INSTANCES + again)).getJsonArray("tasks").getJsonObject(0);
      ok(other.get("/api/v1/tasks/" + task.getString("task_instance_id")));
    }
  }

  @Test
  void shouldDiscardADeadLetterThatAnotherCoordinatorHasShown() throws Exception {
    for (int n = 0; n < 3; n++) {
      // given
      JsonObject failed = cluster.node(n).result("{\"bad\": 1}");
      String id = failed.getString("workflow_instance_id");
      String body = new JsonObject().put("instances", List.of(id)).encode();

      // when
      JsonObject answer = ok(post(cluster.node((n + 1) % 3), "/api/v1/dead-letters/discard", body));

      // then
      String list = "/api/v1/dead-letters/instances?position=" + answer.getString("position");
      assertEquals(
          "done",
          answer.getJsonArray("results").getJsonObject(0).getString("status"),
          answer::encode);
      assertEquals(
          new JsonArray(), ok(cluster.node((n + 2) % 3).get(list)).getJsonArray("instances"));
    }
  }

  @Test
  void shouldKeepTheCodeOfARefusalAtEveryCoordinator() throws Exception {
    for (LocalNode node : cluster.nodes()) {
      // given
      String id = start(node, "refused-" + node.node().nodeId());

      // when
      HttpResponse<String> moved = post(node, INSTANCES + id + "/move?to=999", "");

      // then
      assertEquals("DC-3007", LocalNode.object(moved).getString("code"), moved::body);
      assertEquals(404, node.get(UNKNOWN).statusCode());
      assertEquals(404, post(node, UNKNOWN + "/signals", SIGNAL).statusCode());
    }
  }

  @Test
  void shouldRefusePositionsThatTheClusterDoesNotHave() throws Exception {
    // given
    List<String> positions =
        List.of(
            "nonsense",
            Cursor.of(new Position(0, 1L << 40, 0)).text(),
            Cursor.of(new Position(7, 1, 0)).text(),
            new Cursor(5, List.of(new Position(0, 1, 0))).text());

    for (String position : positions) {
      // when
      HttpResponse<String> answer = cluster.node(1).get("/api/v1/instances?position=" + position);

      // then
      assertEquals("DC-4002", LocalNode.object(answer).getString("code"), answer::body);
    }
  }

  @Test
  void shouldStreamTheEventsAfterAReceiptOfAnotherCoordinator() throws Exception {
    try (GrpcClient sender = new GrpcClient(cluster.node(0).node());
        GrpcClient reader = new GrpcClient(cluster.node(1).node())) {
      for (int i = 0; i < 4; i++) {
        // given
        SendRequest message =
            SendRequest.newBuilder()
                .setPayload(ByteString.copyFromUtf8("{\"order\": \"grpc" + i + "\"}"))
                .build();
        MessageReceipt receipt =
            sender
                .call(
                    "distric.v1.Ingest",
                    "Send",
                    "",
                    MessageReceipt.getDefaultInstance(),
                    List.of(message))
                .next();
        String id = receipt.getInstances(0);

        // when
        SubscribeRequest subscribe =
            SubscribeRequest.newBuilder()
                .setWorkflowInstanceId(id)
                .setFrom(receipt.getPosition())
                .build();
        GrpcClient.Call<StreamEvent> events =
            reader.call(
                "distric.v1.Results",
                "Subscribe",
                "",
                StreamEvent.getDefaultInstance(),
                List.of(subscribe));
        ok(post(cluster.node(2), INSTANCES + id + "/signals", SIGNAL));

        // then
        assertEquals("subscribed", new JsonObject(events.next().getFrame()).getString("op"));
        for (String frame = ""; !frame.contains("instance.completed"); ) {
          frame = events.next().getFrame();
          assertEquals("event", new JsonObject(frame).getString("op"), frame);
        }
      }
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void shouldNotConfirmAMissWithoutAMajority() throws Exception {
    // given: a leader that has not noticed yet that it is alone
    LocalNode leader = cluster.nodes().getFirst();
    ok(post(leader, "/api/v1/cluster/nodes/n0/transfer-leader", ""));
    String id = start(leader, "alone");
    cluster.stop(1);
    cluster.stop(2);

    // when
    HttpResponse<String> miss = leader.get(UNKNOWN);

    // then
    assertEquals(503, miss.statusCode(), miss::body);
    assertEquals("DC-5004", LocalNode.object(miss).getString("code"));
    assertEquals(200, leader.get(INSTANCES + id).statusCode());
  }

  /** Starts an instance whose message id and business key are the order, and returns its id. */
  private static String start(LocalNode node, String order) throws Exception {
    HttpResponse<String> receipt =
        node.send(new JsonObject().put("message_id", order).put("order", order).encode());
    JsonArray instances = LocalNode.object(receipt).getJsonArray("instances");
    assertTrue(instances != null && instances.size() == 1, receipt::body);
    return instances.getString(0);
  }

  private static HttpResponse<String> post(LocalNode node, String path, String json)
      throws Exception {
    return node.post(path, "application/json", json.getBytes(StandardCharsets.UTF_8));
  }

  private static JsonObject ok(HttpResponse<String> response) {
    assertEquals(200, response.statusCode(), response::body);
    return LocalNode.object(response);
  }
}

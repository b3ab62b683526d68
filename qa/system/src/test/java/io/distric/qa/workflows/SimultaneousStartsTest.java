package io.distric.qa.workflows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts with one key of {@code once} reach several partitions at the same moment. */
final class SimultaneousStartsTest {

  private static final int ORDERS = 20;
  private static final String[] SETTINGS = {
    "coordinate.partitions", "3", "coordinate.partitionBy", "customer"
  };
  private static final String RULES =
      """
      rules:
        - id: placed
          when: {expr: n > 0}
          actions: [{workflow: order, params: {id: {ref: id}}}]
      workflows:
        - {id: order, key: {ref: input.id}, once: 30d, tasks: [{id: w, wait: {signal: go}}]}
        - id: opening
          tasks: [{id: o, workflow: order, params: {id: {ref: input.id}}, detached: true}]
          output: {order: {ref: o.result}}
      """;

  @TempDir private Path dir;

  @Test
  void shouldStartOnceForTheMessagesOfOneBatch() throws Exception {
    try (LocalNode node = LocalNode.start(dir, RULES, SETTINGS)) {
      // given
      JsonArray batch = new JsonArray();
      for (int i = 0; i < 4 * ORDERS; i++) {
        batch.add(JsonObject.of("n", 1, "id", "o" + i / 4, "customer", "c" + i));
      }

      // when
      HttpResponse<String> receipts = node.send(batch.encode());

      // then
      assertEquals(2, receipts.statusCode() / 100, receipts::body);
      assertEquals(3 * ORDERS, receipts.body().split("\"skipped\"", -1).length - 1, receipts::body);
      assertEquals(ORDERS, node.count("running"));
    }
  }

  @Test
  void shouldStartOnceForMessagesDirectStartsAndDetachedSteps() throws Exception {
    try (LocalNode node = LocalNode.start(dir, RULES, SETTINGS)) {
      for (int i = 0; i < ORDERS; i++) {
        race(List.of(node), "o" + i, List.of());
      }

      assertEquals(ORDERS, node.count("running"));
    }
  }

  @Test
  void shouldLetADetachedStepFindTheInstanceOfAnEarlierMessageInEachPartition() throws Exception {
    try (LocalNode node = LocalNode.start(dir, RULES, SETTINGS)) {
      String first = byMessage(node, "o", "first");

      for (int i = 0; i < 8; i++) {
        assertEquals(first, byDetachedStep(node, "o", "c" + i));
      }
    }
  }

  @Test
  @Tag("all")
  void shouldStartOnceWhileTheLeadersChangeAndANodeStops() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, RULES, SETTINGS)) {
      cluster.awaitMembers(0, 3);
      cluster.awaitNewestLevel();
      List<LocalNode> asked = List.of(cluster.node(0), cluster.node(1));

      for (int i = 0; i < ORDERS; i++) {
        String path = "/api/v1/cluster/nodes/n" + i / 3 % 3 + "/transfer-leader";
        Callable<?> transfer = () -> cluster.node(0).post(path, "application/json", new byte[0]);
        race(asked, "o" + i, i % 3 == 0 ? List.of(transfer) : List.of());
      }
      race(asked, "a", List.of(() -> transferAndStop(cluster)));
      race(asked, "b", List.of());

      LocalCluster.await("each order", () -> cluster.node(0).count("running") == ORDERS + 2);
    }
  }

  private static boolean transferAndStop(LocalCluster cluster) throws Exception {
    String path = "/api/v1/cluster/nodes/n2/transfer-leader";
    var _ = cluster.node(0).post(path, "application/json", new byte[0]);
    cluster.stop(2);
    return true;
  }

  /** Starts an order in six ways at once, and checks that all name the same instance. */
  private static void race(List<LocalNode> nodes, String id, List<Callable<?>> beside)
      throws Exception {
    List<Callable<String>> starts = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      LocalNode node = nodes.get(i % nodes.size());
      String customer = id + "-" + i;
      starts.add(() -> byMessage(node, id, "m" + customer));
      starts.add(() -> byDetachedStep(node, id, "d" + customer));
      starts.add(() -> first(post(node, "workflows/order/run", id, "r" + customer)));
    }
    Set<String> instances = new HashSet<>();
    try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> others = beside.stream().<Future<?>>map(senders::submit).toList();
      for (Future<String> start : senders.invokeAll(starts)) {
        instances.add(start.get());
      }
      for (Future<?> other : others) {
        other.get();
      }
    }
    assertEquals(1, instances.size(), () -> id + " has the instances " + instances);
  }

  private static String byMessage(LocalNode node, String id, String customer) {
    return first(post(node, "messages", id, customer));
  }

  private static String byDetachedStep(LocalNode node, String id, String customer) {
    String starter = first(post(node, "workflows/opening/run", id, customer));
    AtomicReference<JsonObject> ended = new AtomicReference<>(new JsonObject());
    LocalCluster.await(
        "the end of " + starter,
        () -> {
          ended.set(LocalNode.object(node.get("/api/v1/instances/" + starter)));
          return Set.of("completed", "failed")
              .contains(String.valueOf(ended.get().getValue("status")));
        });
    assertEquals("completed", ended.get().getString("status"), ended::toString);
    return ended.get().getJsonObject("output").getString("order");
  }

  /** Repeats the request after status 503, as a client does. */
  private static JsonObject post(LocalNode node, String path, String id, String key) {
    JsonObject body = path.equals("messages") ? JsonObject.of("n", 1) : new JsonObject();
    byte[] sent = body.put("id", id).encode().getBytes(UTF_8);
    String[] headers = {"Message-Key", key, "Idempotency-Key", key};
    AtomicReference<JsonObject> receipt = new AtomicReference<>(new JsonObject());
    LocalCluster.await(
        "a receipt of " + path,
        () -> {
          HttpResponse<String> answer =
              node.post("/api/v1/" + path, "application/json", sent, headers);
          assertTrue(answer.statusCode() / 100 == 2 || answer.statusCode() == 503, answer::body);
          receipt.set(LocalNode.object(answer));
          return answer.statusCode() != 503;
        });
    return receipt.get();
  }

  private static String first(JsonObject receipt) {
    return receipt.getJsonArray("instances").getString(0);
  }
}

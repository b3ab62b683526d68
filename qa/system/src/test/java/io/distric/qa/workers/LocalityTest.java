package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that tasks run on workers with the labels of their option {@code locality}. */
final class LocalityTest {

  private static final String CATALOG =
      """
      rules:
        - {id: train, when: kind == "train", actions: [{workflow: train}]}
        - {id: near, when: kind == "near", actions: [{workflow: near}]}
        - {id: nobody, when: kind == "nobody", actions: [{workflow: nobody}]}
        - {id: plain, when: kind == "plain", actions: [{workflow: plain}]}
      workflows:
        - {id: train, tasks: [{id: t, task: core.noop, locality: {expr: 'require(gpu: "yes")'}}]}
        - {id: near, tasks: [{id: t, task: core.noop, locality: {expr: 'prefer(zone: "eu")'}}]}
        - {id: nobody, tasks: [{id: t, task: no.such}]}
        - {id: plain, tasks: [{id: t, task: core.noop}]}
      """;

  private static final int WAITING = 1000;

  private final int port = FreePorts.find(1).getFirst();
  private final String coordinators = "127.0.0.1:" + port;
  private LocalNode node;

  @TempDir private Path dir;

  @BeforeEach
  void start() throws Exception {
    node =
        LocalNode.start(
            dir,
            CATALOG,
            "ports.grpc",
            String.valueOf(port),
            "execute.capacity",
            "0",
            "gossip.enabled",
            "false");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shouldRunTasksOnlyOnWorkersWithTheRequiredLabels() throws Exception {
    // given
    try (var _ = LocalWorker.start("plain", coordinators, "node.zone", "eu")) {
      JsonObject waiting = new JsonObject(node.send("{\"kind\": \"train\"}").body());
      String id = waiting.getJsonArray("instances").getString(0);
      assertEquals("plain", worker("{\"kind\": \"plain\"}"));
      assertEquals(
          "a worker for 'core.noop' with the labels of require(gpu: \"yes\")",
          task(id).getString("waiting_for"));

      // when
      try (var _ = LocalWorker.start("gpu", coordinators, "execute.labels", "gpu=yes")) {
        HeldCalls.await(() -> "the task does not start", () -> isCompleted(id));

        // then
        assertEquals("gpu", task(id).getString("assigned_worker"));
        for (int i = 0; i < 10; i++) {
          assertEquals("gpu", worker("{\"kind\": \"train\"}"));
          assertEquals("plain", worker("{\"kind\": \"near\"}"));
        }
        assertEquals(Set.of("{\"gpu\":\"yes\"}", "{\"zone\":\"eu\"}"), labels());
      }
    }
  }

  @Test
  void shouldReportLabelsUntilAWorkerHasThem() throws Exception {
    // given
    String finding =
        "2 tasks of type core.noop wait, but no active worker for this type has the labels of"
            + " require(gpu: \"yes\")";
    try (var _ = LocalWorker.start("plain", coordinators)) {
      node.send("{\"kind\": \"train\"}");
      node.send("{\"kind\": \"train\"}");
      HeldCalls.await(() -> "the findings are " + findings(), () -> findings().contains(finding));

      // when
      try (var _ = LocalWorker.start("gpu", coordinators, "execute.labels", "gpu=yes")) {

        // then
        LocalCluster.await(
            "the metric has no row", () -> !node.get("/metrics").body().contains("locality="));
        assertFalse(findings().contains(finding));
        JsonObject first = node.json("/api/v1/workers").getJsonArray("workers").getJsonObject(0);
        assertEquals(JsonObject.of("gpu", "yes"), first.getJsonObject("labels"));
      }
    }
  }

  @Test
  void shouldNotDelayTasksBehindThoseThatNobodyCanRun() throws Exception {
    // given
    try (var _ = LocalWorker.start("plain", coordinators)) {
      String nobody = "{\"kind\": \"nobody\"}\n{\"kind\": \"train\"}\n";
      byte[] messages = nobody.repeat(WAITING / 2).getBytes(StandardCharsets.UTF_8);
      node.post("/api/v1/messages", "application/x-ndjson", messages);

      // when
      long begin = System.nanoTime();
      for (int i = 0; i < 10; i++) {
        assertEquals("plain", worker("{\"kind\": \"plain\"}"));
      }

      // then
      System.out.printf(
          "10 tasks behind %d others took %d ms%n",
          WAITING, (System.nanoTime() - begin) / 1_000_000);
    }
  }

  /** Sends a message, and returns the worker that ran its task. */
  private String worker(String message) throws Exception {
    JsonObject result = node.result(message);
    assertEquals("completed", result.getString("status"), result::encode);
    return task(result.getString("workflow_instance_id")).getString("assigned_worker");
  }

  private List<String> findings() {
    return node.json("/api/v1/cluster/findings").getJsonArray("findings").stream()
        .map(finding -> ((JsonObject) finding).getString("what"))
        .toList();
  }

  private boolean isCompleted(String instance) {
    return node.instance(instance).getString("status").equals("completed");
  }

  private JsonObject task(String instance) {
    return node.instance(instance).getJsonArray("tasks").getJsonObject(0);
  }

  private Set<String> labels() {
    Set<String> labels = new TreeSet<>();
    JsonArray nodes = node.json("/api/v1/cluster/nodes").getJsonArray("nodes");
    for (int i = 0; i < nodes.size(); i++) {
      JsonObject worker = nodes.getJsonObject(i);
      if (!worker.getJsonObject("labels").isEmpty()) {
        labels.add(worker.getJsonObject("labels").encode());
      }
    }
    return labels;
  }
}

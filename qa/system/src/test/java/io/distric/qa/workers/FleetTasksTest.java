package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tasks {@code workers.list} and {@code table.get} on nodes. */
final class FleetTasksTest {

  private static final String FLEET =
      """
      rule clean { when clean is present  run clean { host: clean } }
      rule patch { when patch is present  run patch { role: patch } }
      table maintenance key host live

      workflow clean {
        input { host: string }
        task window: table.get { table: "maintenance", key: input.host }
        finish later: { outcome: "maintenance" } after window if window.result.found
        task free: host.cleanup { days: 7 } after later with {
          locality: require(host: input.host),
          concurrency: { key: "host/${input.host}", max: 1 },
          start_timeout: 2m
        }
        output { outcome: "cleaned", said: free.result.stdout }
      }

      workflow patch {
        input { role: string }
        task fleet: workers.list { labels: { role: input.role } }
        foreach waves: wave in chunk(fleet.result.workers, 2) after fleet {
          foreach hosts: worker in wave with { parallel: 2 } {
            task patch: host.patch {} with {
              locality: require(host: worker.labels.host),
              concurrency: { key: "host/${worker.labels.host}", max: 1 },
              start_timeout: 10m
            }
          }
        }
        output { said: flatten(map(waves.result, w => map(w.hosts, h => h.patch.stdout))) }
      }
      """;

  private static final String LIST =
      """
      rules:
        - {id: list, when: list is present, actions: [{workflow: list}]}
        - {id: echo, when: echo is present, actions: [{workflow: echo}]}
      workflows:
        - id: list
          tasks: [{id: t, task: workers.list, params: {labels: {role: {ref: message.role}}}}]
          output:
            workers: {expr: "map(t.result.workers, w => w.name)"}
            absent: {expr: "map(t.result.absent, w => w.labels.host)"}
        - {id: echo, tasks: [{id: a, task: core.sleep, params: {duration: 100ms}}]}
      """;

  private static final String WEB = "{\"list\": 1, \"role\": \"web\"}";

  @TempDir private Path dir;

  @Test
  void shouldCleanAndPatchHosts() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "");
        ScriptedWorker c = worker("c", "web");
        ScriptedWorker a = worker("a", "web");
        ScriptedWorker b = worker("b", "web");
        ScriptedWorker db = worker("db", "db")) {
      // given
      run(node, "apply -f " + Files.writeString(dir.resolve("fleet.distric"), FLEET));
      run(node, "table put maintenance a");
      for (ScriptedWorker worker : List.of(c, a, b, db)) {
        worker.connect(List.of(node));
      }

      // when
      JsonObject held = node.result("{\"clean\": \"a\"}");
      String clean = start(node, "{\"clean\": \"db\"}");
      answer(db, "freed");
      String patch = start(node, "{\"patch\": \"web\"}");
      a.awaitAttempts(1);
      answer(b, "b");
      assertTrue(c.attempts().isEmpty());
      answer(a, "a");
      answer(c, "c");

      // then
      assertEquals(JsonObject.of("outcome", "maintenance"), held.getJsonObject("output"));
      assertEquals(JsonObject.of("outcome", "cleaned", "said", "freed"), output(node, clean));
      assertEquals(JsonObject.of("said", JsonArray.of("a", "b", "c")), output(node, patch));
    }
  }

  @Test
  void shouldRememberLostWorkersAfterARestartAndAChangeOfLeader() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, LIST, "coordinate.partitions", "2");
        ScriptedWorker b = worker("b", "web");
        ScriptedWorker a = worker("a", "web")) {
      // given
      cluster.awaitNewestLevel();
      a.connect(cluster.nodes());
      b.connect(cluster.nodes());
      assertEquals("{\"workers\":[\"a\",\"b\"],\"absent\":[]}", list(cluster.node(0)));
      String expected = "{\"workers\":[\"a\"],\"absent\":[\"b\"]}";
      b.disconnect(cluster.nodes());
      LocalCluster.await("b is absent", () -> list(cluster.node(0)).equals(expected));

      // when: no node that has heard of b is left
      for (int n = 0; n < 3; n++) {
        cluster.stop(n);
        cluster.start(n);
        a.connect(List.of(cluster.node(n)));
      }

      // then: the messages reach both partitions
      for (int i = 0; i < 9; i++) {
        assertEquals(expected, list(cluster.node(i % 3)));
      }
    }
  }

  @Test
  void shouldNotListAllWorkersIfTheLabelHasNoValue() throws Exception {
    String lenient = LIST.replace("    tasks:", "    defaults: {strict_values: false}\n    tasks:");
    try (LocalNode node = LocalNode.start(dir, lenient)) {
      JsonObject result = node.result("{\"list\": 1}");

      assertEquals("bad_input", result.getJsonObject("error").getString("code"), result::encode);
      assertTrue(result.encode().contains("the label 'role' has no value"), result::encode);
    }
  }

  private static ScriptedWorker worker(String host, String role) {
    return new ScriptedWorker(
        host, List.of("host.cleanup", "host.patch"), 4, Map.of("host", host, "role", role));
  }

  private static void answer(ScriptedWorker worker, String stdout) {
    worker.awaitAttempts(1);
    worker.complete(JsonObject.of("stdout", stdout).encode());
  }

  private static String list(LocalNode node) throws Exception {
    return node.result(WEB).getJsonObject("output").encode();
  }

  private static String start(LocalNode node, String message) throws Exception {
    return LocalNode.object(node.send(message)).getJsonArray("instances").getString(0);
  }

  private static JsonObject output(LocalNode node, String id) {
    LocalCluster.await(
        "the result", () -> node.instance(id).getString("status").equals("completed"));
    return node.instance(id).getJsonObject("output");
  }

  private static void run(LocalNode at, String command) {
    Console console = new Console();
    assertEquals(0, console.run(command + " --url " + at.node().url()), console::err);
  }
}

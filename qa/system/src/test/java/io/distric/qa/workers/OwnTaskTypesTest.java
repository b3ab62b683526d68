package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A built-in task never runs in place of a user's task type with the same name. */
final class OwnTaskTypesTest {

  /** The built-in {@code http.put} fails at once, because it has no url. */
  private static final String CATALOG =
      """
      rules:
        - {id: send, when: {expr: t == "send"}, actions: [{workflow: send}]}
        - {id: put, when: {expr: t == "put"}, actions: [{workflow: put}]}
        - {id: echo, when: {expr: t == "echo"}, actions: [{workflow: echo}]}
      workflows:
        - {id: send, tasks: [{id: a, task: message.send, params: {message: {}}}]}
        - {id: put, tasks: [{id: a, task: http.put, params: {url: {ref: message.t}}}]}
        - id: echo
          tasks:
            - {id: a, task: core.sleep, params: {duration: 100ms}}
            - {id: b, task: core.echo, after: [a]}
      """;

  @TempDir private Path dir;

  @Test
  void shouldRememberTheTypeOfAWorkerUntilTheOperatorReleasesIt() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG);
        ScriptedWorker worker = new ScriptedWorker("own", "message.send", 1)) {
      worker.connect(List.of(node));
      node.result("{\"t\":\"echo\"}");
    }

    // when
    String waiting;
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      waiting = start(node, "send");

      // then
      assertEquals("failed", node.result("{\"t\":\"put\"}").getString("status"));
      assertWaits(node, waiting);
      assertEquals("no_worker", node.instance(waiting).getJsonObject("reason").getString("kind"));
    }
    try (LocalNode node =
        LocalNode.start(dir, CATALOG, "coordinate.builtInTasks", "message.send")) {
      LocalCluster.await("the task", () -> status(node, waiting).equals("completed"));
    }
  }

  @Test
  void shouldMissNoWorkerForATaskThatCoordinatorsRun() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      var _ = node.result("{\"t\":\"send\"}");
      for (int i = 0; i < 50; i++) {
        // when
        String instance = node.instance(start(node, "send")).encode();

        // then
        assertFalse(instance.contains("worker that can run"), instance);
        assertFalse(instance.contains("no_worker"), instance);
      }
    }
  }

  /** A workflow that starts later and takes longer ends, and the instance is still open. */
  private static void assertWaits(LocalNode node, String instance) throws Exception {
    assertEquals("completed", node.result("{\"t\":\"echo\"}").getString("status"));
    JsonObject task = node.instance(instance).getJsonArray("tasks").getJsonObject(0);
    assertEquals("pending", task.getString("status"), task::encode);
  }

  private static String status(LocalNode node, String instance) {
    return node.instance(instance).getString("status");
  }

  private static String start(LocalNode node, String kind) throws Exception {
    JsonObject receipt = LocalNode.object(node.send("{\"t\":\"" + kind + "\"}"));
    return receipt.getJsonArray("instances").getString(0);
  }
}

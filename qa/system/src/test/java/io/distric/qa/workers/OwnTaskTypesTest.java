package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.EngineFeature;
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
        - {id: put, tasks: [{id: a, task: http.put}]}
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
    }
    try (LocalNode node =
        LocalNode.start(dir, CATALOG, "coordinate.builtInTasks", "message.send")) {
      LocalCluster.await("the task", () -> status(node, waiting).equals("completed"));
    }
  }

  @Test
  void shouldWaitForTheWorkerOfAWorkflowFromAnOlderRelease() throws Exception {
    // given
    String open;
    try (LocalNode node = LocalNode.start(EngineFeature.TASK_OWNERS.level() - 1, dir, CATALOG)) {
      open = start(node, "send");
      assertWaits(node, open);
    }

    // when
    try (LocalNode node = LocalNode.start(dir, CATALOG);
        ScriptedWorker worker = new ScriptedWorker("own", "message.send", 1)) {
      String neverRun = start(node, "put");

      // then
      assertWaits(node, open);
      assertWaits(node, neverRun);
      worker.connect(List.of(node));
      worker.awaitAttempts(1);
    }
  }

  @Test
  void shouldLeaveTheNameOfTheMailTaskToAWorkflowOfAnOlderRelease() throws Exception {
    // given
    String catalog = CATALOG.replace("http.put", "smtp.send");
    LocalNode.start(EngineFeature.MAIL_TASK.level() - 1, dir, catalog).close();

    // when
    try (LocalNode node = LocalNode.start(dir, catalog);
        ScriptedWorker worker = new ScriptedWorker("own", "smtp.send", 1)) {
      String instance = start(node, "put");

      // then
      assertWaits(node, instance);
      worker.connect(List.of(node));
      worker.awaitAttempts(1);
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

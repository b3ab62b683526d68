package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.EngineFeature;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the task {@code decision.evaluate} on a node. */
final class DecisionStepTest {

  private static final String CATALOG =
      """
      decisions:
        - name: fee
          when: {amount: decimal}
          then: {price: decimal}
          hit: first
          rows: [{amount: {"<": 2 ** 10}, price: {expr: amount / 8}}]
      """;

  private static final String WORKFLOWS =
      """
      rules:
        - {id: quote, when: amount is present, actions: [{workflow: quote}]}
        - {id: echo, when: echo is present, actions: [{workflow: echo}]}
      workflows:
        - id: quote
          tasks:
            - id: fee
              task: decision.evaluate
              params: {decision: fee, inputs: {amount: {ref: message.amount}}}
          output: {price: {ref: fee.result.value.price}}
        - {id: echo, tasks: [{id: a, task: message.send, params: {message: {}}}]}
      """;

  @TempDir private Path dir;

  @Test
  void shouldGiveTheWorkflowTheResult() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG + WORKFLOWS)) {
      JsonObject result = node.result("{\"amount\": 100}");

      assertEquals(JsonObject.of("price", 12.5), result.getJsonObject("output"), result::encode);
    }
  }

  @Test
  void shouldLeaveTheNameToAWorkflowFromAnOlderRelease() throws Exception {
    int before = EngineFeature.DECISION_TASKS.level() - 1;
    try (LocalNode node = LocalNode.start(before, dir, WORKFLOWS)) {
      assertEquals("completed", node.result("{\"echo\": 1}").getString("status"));
    }

    try (LocalNode node = LocalNode.start(dir, WORKFLOWS)) {
      String own =
          LocalNode.object(node.send("{\"amount\": 1}")).getJsonArray("instances").getString(0);

      // The built-in tasks of the older release still run.
      assertEquals("completed", node.result("{\"echo\": 2}").getString("status"));
      JsonObject task = node.instance(own).getJsonArray("tasks").getJsonObject(0);
      assertEquals("pending", task.getString("status"), task::encode);
    }
  }
}

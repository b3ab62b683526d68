package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
      workflows:
        - id: quote
          tasks:
            - id: fee
              task: decision.evaluate
              params: {decision: fee, inputs: {amount: {ref: message.amount}}}
          output: {price: {ref: fee.result.value.price}}
      """;

  @TempDir private Path dir;

  @Test
  void shouldGiveTheWorkflowTheResult() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG + WORKFLOWS)) {
      JsonObject result = node.result("{\"amount\": 100}");

      assertEquals(JsonObject.of("price", 12.5), result.getJsonObject("output"), result::encode);
    }
  }
}

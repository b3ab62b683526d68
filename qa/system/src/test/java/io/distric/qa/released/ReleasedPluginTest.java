package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Task plugins written for the first release keep working. */
final class ReleasedPluginTest {

  private static final Path RELEASED = Path.of("../released");
  private static final String STAMPED =
      """
      rules: [{id: z, when: {field: kind, operator: equals, value: z}, actions: [{workflow: z}]}]
      workflows:
        - id: z
          tasks:
            - id: stamp
              task: released.stamp
              params: {amount: 5}
              retry: {attempts: 2, backoff: "fixed(1ms)"}
          output:
            amount: {ref: stamp.result.amount}
            step: {ref: stamp.result.step}
            named: {ref: stamp.result.named}
      """;

  @Test
  void shouldRunACompiledTaskPlugin(@TempDir Path dir) throws Exception {
    // given
    String plugins = RELEASED.resolve("programs").toString();
    try (LocalNode node = LocalNode.start(dir, "rules: []", "execute.pluginsDir", plugins)) {
      node.post("/api/v1/catalog", "application/yaml", STAMPED.getBytes(UTF_8));

      // when
      JsonObject result = node.result("{\"kind\": \"z\"}");

      // then
      JsonObject expected = JsonObject.of("amount", 5, "step", "stamp", "named", true);
      assertEquals(expected, result.getValue("output"), result::encode);
    }
  }
}

package io.distric.source.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.source.ReadingNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A publisher gets no receipt, so only the dead letter tells of its other input. */
@Tag("all")
final class MqttOtherInputTest {

  private static final String RULES =
      """
      message Payment match n is present { id: string  n: int }
      rule all { on Payment  run work { id: id, n: n } }
      workflow work {
        input { id: string  n: int }
        key input.id with { once: 1d, other_input: "fail" }
        steps { task echo: core.echo { n: input.n } }
      }
      """;

  @TempDir private Path dir;

  @Test
  void shouldKeepARequestWithAnotherInputOnce() throws Exception {
    // given
    try (MosquittoBroker broker = new MosquittoBroker(dir, "allow_anonymous true");
        ReadingNode node =
            new ReadingNode(dir, RULES, Map.of("mqtt.url", broker.url(), "mqtt.topics", "pay"))) {
      assertTrue(ReadingNode.await(() -> node.state().equals("reads 1 of 1 topic filters")));

      // when
      broker.publish(
          "pay",
          payment("a", 10),
          payment("a", 900),
          payment("a", 900),
          payment("a", 10),
          payment("b", 1));

      // then
      List<String> expected = List.of("a 10 completed", "a 900 input_differs", "b 1 completed");
      ReadingNode.await(() -> endings(node).equals(expected));
      assertEquals(expected, endings(node));
      assertEquals(List.of(), node.refused());
    }
  }

  private static String payment(String id, int amount) {
    return JsonObject.of("id", id, "n", amount).encode();
  }

  private static List<String> endings(ReadingNode node) {
    return node.getIn("default", "/api/v1/instances").getJsonArray("instances").stream()
        .map(it -> ((JsonObject) it).getString("workflow_instance_id"))
        .map(id -> ending(node.getIn("default", "/api/v1/instances/" + id)))
        .sorted()
        .toList();
  }

  private static String ending(JsonObject instance) {
    JsonObject input = instance.getJsonObject("input");
    JsonObject error = instance.getJsonObject("error");
    String end = error == null ? instance.getString("status") : error.getString("code");
    return input.getString("id") + " " + input.getInteger("n") + " " + end;
  }
}

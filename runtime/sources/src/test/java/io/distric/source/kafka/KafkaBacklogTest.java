package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.source.ReadingNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("all")
final class KafkaBacklogTest {

  private static final String RULES =
      """
      rule placed { when type == "placed"  run work { id: id } }
      rule shipped { when type == "shipped"  signal work.shipped {} with { key: id } }
      rule early { when type == "early"  signal work.shipped {} with { key: id, keep: 1h } }
      workflow work {
        input { id: int }
        key input.id
        wait shipping: signal("shipped")
      }
      """;

  @TempDir private Path brokerDir;
  @TempDir private Path dir;

  @Test
  void shouldReadOnToTheSignalsThatMakeRoomAndKeepTheOrderOfEachKey() throws Exception {
    try (KafkaBroker kafka = new KafkaBroker(brokerDir)) {
      // given
      kafka.create("shop", 1);
      Map<String, String> config =
          Map.of(
              "kafka.servers", kafka.servers(),
              "kafka.topics", "shop",
              "coordinate.openInstancesMax", "3");
      try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
        send(kafka, "placed", 1, 2, 3);
        assertTrue(ReadingNode.await(() -> node.instances().size() == 3));
        send(kafka, "placed", 4);
        assertTrue(ReadingNode.await(() -> node.state().contains("coordinate.openInstancesMax")));
        // A signal that overtakes its start is lost.
        send(kafka, "shipped", 4);
        kafka.send("shop", 0, "a", "{");
        send(kafka, "placed", 5);
        send(kafka, "early", 99);
        assertTrue(ReadingNode.await(() -> node.metric("distric_signals_kept_bytes") > 0));
      }

      // when
      try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
        assertTrue(ReadingNode.await(() -> node.state().contains("coordinate.openInstancesMax")));
        send(kafka, "shipped", 5, 1);

        // then
        assertTrue(ReadingNode.await(() -> count(node, "completed") == 3), node::state);
        assertEquals(5, node.instances().size());
        assertTrue(ReadingNode.await(() -> !node.refused().isEmpty()));
        assertEquals(List.of("kafka/shop/0 5 DC-1001"), node.refused());
      }
    }
  }

  private static void send(KafkaBroker kafka, String type, int... ids) throws Exception {
    for (int id : ids) {
      kafka.send("shop", 0, "a", "{\"type\": \"" + type + "\", \"id\": " + id + "}");
    }
  }

  private static int count(ReadingNode node, String status) {
    return node.getIn("default", "/api/v1/instances?status=" + status)
        .getJsonArray("instances")
        .size();
  }
}

package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.source.ReadingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("all")
final class KafkaNamespacesTest {

  private static final String RULES =
      "rule all { when n > 0  run work {} }  workflow work { task echo: core.echo {} }";

  @TempDir private Path dir;
  @TempDir private Path brokerDir;
  @TempDir private Path teams;

  @Test
  void shouldKeepThePositionsOfEachNamespace() throws Exception {
    try (KafkaBroker kafka = new KafkaBroker(brokerDir)) {
      // given: default and pay read the same topic, and pay2 has no settings
      kafka.create("orders", 1);
      kafka.send("orders", 0, "a", "{\"n\": 1}");
      writeRules("pay");
      writeRules("pay2");
      Files.writeString(
          teams.resolve("pay.yaml"),
          "kafka: {servers: '%s', topics: orders, startTime: '1970-01-01T00:00:00Z'}"
              .formatted(kafka.servers()));
      Map<String, String> config =
          Map.of(
              "kafka.servers", kafka.servers(),
              "kafka.topics", "orders",
              "namespaces.configDir", teams.toString(),
              "namespaces.catalogDir", teams.toString());
      try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
        awaitInstances(node, "default", 1);

        // when: pay begins after default has read the record
        node.createNamespace("pay", 0);
        node.createNamespace("pay2", 0);

        // then
        awaitInstances(node, "pay", 1);
        assertEquals(List.of(), listed(node, "pay2", "sources"));
      }

      // when
      kafka.send("orders", 0, "a", "{\"n\": 2}");
      try (ReadingNode node = new ReadingNode(dir, RULES, config)) {

        // then
        awaitInstances(node, "default", 2);
        awaitInstances(node, "pay", 2);
        awaitInstances(node, "pay2", 0);
      }
    }
  }

  private void writeRules(String namespace) throws IOException {
    Files.writeString(Files.createDirectory(teams.resolve(namespace)).resolve("a.distric"), RULES);
  }

  private static void awaitInstances(ReadingNode node, String namespace, int count) {
    assertTrue(
        ReadingNode.await(
            () ->
                node.getIn(namespace, "/api/v1/instances").containsKey("instances")
                    && listed(node, namespace, "instances").size() == count),
        () -> node.getIn(namespace, "/api/v1/instances").encode());
  }

  private static List<Object> listed(ReadingNode node, String namespace, String what) {
    return node.getIn(namespace, "/api/v1/" + what).getJsonArray(what).stream().toList();
  }
}

package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Sha256;
import io.distric.command.EngineFeature;
import io.distric.source.ReadingNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which records a node takes, by their times and ids. */
@Tag("all")
final class KafkaSelectionTest {

  private static final String RULES =
      "rule all { when n > 0  run work {} }  workflow work { task echo: core.echo {} }";
  private static final String BODY = "{\"n\": 1}";
  private static final String[] EVENT = {
    "ce_specversion=1.0", "ce_id=e", "ce_source=s", "ce_type=t"
  };

  @TempDir private static Path brokerDir;
  private static KafkaBroker kafka;

  @TempDir private Path dir;

  @BeforeAll
  static void startBroker() throws Exception {
    kafka = new KafkaBroker(brokerDir);
  }

  @AfterAll
  static void stopBroker() {
    kafka.close();
  }

  @Test
  void shouldSkipRecordsThatArriveBeforeAFutureStartTime() throws Exception {
    // given
    kafka.create("planned", 1);
    Instant far = Instant.now().plusSeconds(7200);
    try (ReadingNode node = open("planned", "kafka.startTime", far.toString())) {
      assertTrue(ReadingNode.await(() -> node.state().contains("1 of them only from " + far)));
      send("planned");
    }

    // when
    Instant near = Instant.now().plusSeconds(5);
    try (ReadingNode node = open("planned", "kafka.startTime", near.toString())) {
      kafka.send("planned", near, BODY);

      // then
      assertIds(node, "kafka/planned/0/1");
    }
  }

  @Test
  void shouldTakeEachRecordIfHeadersGiveNoId() throws Exception {
    // given
    kafka.create("lines", 1);
    send("lines", "Idempotency-Key=a");
    send("lines", "Idempotency-Key=a");
    send("lines", "Idempotency-Key=");
    send("lines", EVENT);
    kafka.send("lines", 0, "k", "{\"n\": 1, \"message_id\": \"own\"}");

    // when
    try (ReadingNode node = open("lines", "kafka.headerIds", "ignored")) {

      // then
      assertIds(
          node,
          "kafka/lines/0/0",
          "kafka/lines/0/1",
          "kafka/lines/0/2",
          "kafka/lines/0/3",
          "lines:own");
    }
  }

  @Test
  void shouldTakeAnIdOnceForEachTopic() throws Exception {
    // given
    String longest = "x".repeat(128);
    for (String topic : List.of("orders", "refunds")) {
      kafka.create(topic, 1);
      send(topic, "Idempotency-Key=a");
      send(topic, "Idempotency-Key=a");
    }
    send("orders", EVENT);
    send("refunds", "Idempotency-Key=" + longest);

    // when
    try (ReadingNode node = open("orders,refunds", "kafka.headerIds", "per-topic")) {

      // then
      assertIds(node, Sha256.hex("refunds:" + longest), "orders:a", "orders:e|s", "refunds:a");
    }
  }

  @Test
  void shouldCountIdsWithinTheirTopicsUnlessTheyAreGlobal() throws Exception {
    // given
    for (String topic : List.of("east", "west")) {
      kafka.create(topic, 1);
      for (int copy = 0; copy < 2; copy++) {
        send(topic, "Idempotency-Key=h");
        kafka.send(topic, 0, "k", "{\"n\": 1, \"message_id\": \"f\"}");
      }
    }

    // when
    try (ReadingNode node = open("east,west", "kafka.name", "kafka")) {

      // then
      assertIds(node, "east:f", "east:h", "west:f", "west:h");
    }
    try (ReadingNode node = open("east,west", "kafka.headerIds", "global")) {
      send("east", "Idempotency-Key=g");
      send("west", "Idempotency-Key=g");
      send("west", "Idempotency-Key=z");
      assertIds(node, "east:f", "east:h", "g", "west:f", "west:h", "z");
    }
  }

  @Test
  void shouldKeepOldIdsAndTopicsAfterAnUpgrade() throws Exception {
    // given
    kafka.create("old", 1);
    kafka.create("young", 1);
    send("old", "Idempotency-Key=a");
    Map<String, String> config =
        Map.of("kafka.servers", kafka.servers(), "kafka.topics", "old", "kafka.startTime", "");
    try (ReadingNode node = new ReadingNode(dir, RULES, config, EngineFeature.LEVEL_WORKING)) {
      kafka.send("old", 0, "k", "{\"n\": 1, \"message_id\": \"b\"}");
      assertIds(node, "a", "b");
    }
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      // when
      node.finishUpgrade();
      send("old", "Idempotency-Key=a");
      kafka.send("old", 0, "k", "{\"n\": 1, \"message_id\": \"b\"}");
      send("old", "Idempotency-Key=c");

      // then
      assertIds(node, "a", "b", "old:c");
    }
    send("young");
    send("old", "Idempotency-Key=a");
    send("old", "Idempotency-Key=d");
    try (ReadingNode node = open("old,young", "kafka.startTime", "")) {
      assertIds(node, "a", "b", "old:c", "old:d");
      assertTrue(ReadingNode.await(() -> node.state().contains("new topic 'young'")), node::state);
    }
  }

  @Test
  void shouldReadANewTopicOnlyWhenItHasAStartTime() throws Exception {
    // given
    kafka.create("fresh", 1);
    send("fresh", "Idempotency-Key=a");
    try (ReadingNode node = open("fresh", "kafka.startTime", "")) {
      assertTrue(ReadingNode.await(() -> node.metric("distric_source_failing") == 1));
      assertTrue(node.state().contains("until kafka.startTime says where"), node::state);
      assertIds(node);
    }

    // when
    try (ReadingNode node = open("fresh", "kafka.startTime", Instant.EPOCH.toString())) {
      assertIds(node, "fresh:a");
    }

    // then: the setting is not needed again
    kafka.recreate("fresh");
    send("fresh", "Idempotency-Key=b");
    try (ReadingNode node = open("fresh", "kafka.startTime", "")) {
      assertIds(node, "fresh:a", "fresh:b");
    }
  }

  private ReadingNode open(String topics, String key, String value) throws Exception {
    return new ReadingNode(
        dir, RULES, Map.of("kafka.servers", kafka.servers(), "kafka.topics", topics, key, value));
  }

  private static void send(String topic, String... headers) throws Exception {
    Header[] parsed =
        Stream.of(headers)
            .map(header -> header.split("=", 2))
            .map(it -> new RecordHeader(it[0], it[1].getBytes(StandardCharsets.UTF_8)))
            .toArray(Header[]::new);
    kafka.send(topic, 0, "k", BODY, parsed);
  }

  private static void assertIds(ReadingNode node, String... ids) {
    ReadingNode.await(() -> node.instances().size() + node.refused().size() >= ids.length);
    assertEquals(List.of(), node.refused());
    assertEquals(
        List.of(ids),
        node.instances().stream().map(it -> it.substring(0, it.indexOf(' '))).toList());
  }
}

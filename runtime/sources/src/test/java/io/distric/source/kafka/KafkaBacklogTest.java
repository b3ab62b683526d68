package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ProblemCode;
import io.distric.config.ConfigLoader;
import io.distric.config.KafkaConfig;
import io.distric.source.MemoryNode;
import io.distric.source.ReadingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how Kafka is read while a partition of the cluster is full. */
@Tag("all")
final class KafkaBacklogTest {

  private static final String RULES =
      """
      rule placed { when type == "placed"  run work { id: id } }
      rule shipped { when type == "shipped"  signal work.shipped {} with { key: id } }
      rule early { when type == "early"  signal work.shipped {} with { key: id, keep: 1h } } // intended: R492
      workflow work {
        input { id: int }
        key input.id // intended: R490
        labels {
          a: input.id, b: input.id, c: input.id, d: input.id, e: input.id,
          f: input.id, g: input.id, h: input.id, i: input.id, j: input.id
        }
        wait shipping: signal("shipped")
      }
      """;

  private static final String WINDOW =
      """
      window seen { key id  over 1h }
      rule often { when seen.count > 2  emit "often" }
      """;

  private static final String LIMIT = "coordinate.openInstancesMax";

  /** A record that the reader itself refuses: it has the prefix of a schema registry. */
  private static final String INVALID = "\0\0\0\0\7x";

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
  void shouldReadOnToTheSignalsThatMakeRoomAndKeepTheOrderOfEachKeyAfterARestart()
      throws Exception {
    // given
    Map<String, String> config = create("shop");
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      send("shop", "placed", 1, 2, 3, 4);
      await(node, () -> node.state().contains(LIMIT));
      // A signal that overtakes its start is lost.
      send("shop", "shipped", 4);
      kafka.send("shop", 0, "a", "{");
      send("shop", "placed", 5);
      send("shop", "early", 99);
      await(node, () -> node.metric("distric_signals_kept_bytes") > 0);
    }

    // when
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      await(node, () -> node.state().contains(LIMIT));
      send("shop", "shipped", 5, 1);

      // then
      await(node, () -> count(node, "completed") == 3);
      assertEquals(5, node.instances().size());
      await(node, () -> !node.refused().isEmpty());
      assertEquals(List.of("kafka/shop/0 5 DC-1001"), node.refused());
    }
  }

  @Test
  void shouldMoveThePositionWhileLaterStartsStillWait() throws Exception {
    // given
    Map<String, String> config = create("steady");
    List<String> invalid = List.of("kafka/steady/0 4 DC-1001", "kafka/steady/0 6 DC-1001");
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      send("steady", "placed", 1, 2, 3, 4);
      await(node, () -> node.state().contains(LIMIT));
      kafka.send("steady", 0, "a", "{");
      send("steady", "placed", 5);
      kafka.send("steady", 0, "a", "{");

      // when
      send("steady", "shipped", 1);

      // then
      await(node, () -> node.refused().equals(invalid));
      await(node, () -> node.metric("distric_source_lag") == 3);
    }

    // and: the invalid record behind the waiting start is read again, but listed once
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      send("steady", "shipped", 2);
      await(node, () -> node.instances().size() == 5 && node.metric("distric_source_lag") == 0);
      assertEquals(invalid, node.refused());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldHoldASignalBehindTheRefusedStartOfAnotherTopic(boolean windows) throws Exception {
    String starts = "starts-" + windows;
    String signals = "signals-" + windows;
    String rules = windows ? RULES + WINDOW : RULES;
    try (ReadingNode node = new ReadingNode(dir, rules, create(starts, signals))) {
      // given
      send(starts, "placed", 1, 2, 3, 4);
      await(node, () -> node.state().contains(LIMIT));
      send(starts, "placed", 5);
      await(node, () -> node.metric("distric_messages_received_total") == 5);

      // when
      send(signals, "shipped", 4, 5, 1);

      // then
      await(node, () -> count(node, "completed") == 3);
      assertEquals(2, count(node, "running"));
      assertEquals(8, node.metric("distric_rule_matches_total"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "labels, 3, coordinate.openBytesMax, 20Mi",
    "queue, 3, coordinate.queueMax, 20",
    "priority, 30, ingest.priorities, *=0"
  })
  void shouldReachASignalBehindManyStartsAndAdmitOnlyThoseThatFit(
      String topic, String limit, String key, String value) throws Exception {
    // given
    Map<String, String> config = create(topic);
    config.putAll(Map.of(LIMIT, limit, key, value));
    send(topic, "placed", IntStream.rangeClosed(1, 1000).toArray());

    // when
    send(topic, "shipped", 1000, 1);

    // then
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      await(node, () -> count(node, "completed") == 1 && count(node, "running") >= 3);
      assertEquals(4, node.instances().size());
      assertEquals(1002, node.metric("distric_messages_received_total"));
      assertEquals(1002, node.metric("distric_rule_matches_total"));
    }
  }

  @Test
  void shouldPauseAllTopicsAtTheLimitAndRepeatLessOften() throws Exception {
    // given
    Map<String, String> config = create("placed", "shipped");
    kafka.sendAll("placed", List.of("1", "2"));
    MemoryNode node = new MemoryNode();
    node.fill(2);
    try (var _ = start(node, config)) {
      assertTrue(ReadingNode.await(() -> node.attempts().contains(List.of("1", "2"))));

      // when
      kafka.sendAll("placed", List.of("3"));
      kafka.sendAll("shipped", List.of("signal for 3"));
      int before = node.attempts().size();
      long since = System.nanoTime();
      assertTrue(ReadingNode.await(() -> node.attempts().size() >= before + 3));

      // then
      assertEquals(List.of("1", "2"), node.attempts().getLast());
      assertTrue(System.nanoTime() - since >= Duration.ofSeconds(3).toNanos());
      node.fill(0);
      assertTrue(ReadingNode.await(() -> node.contents().size() == 4));
    }
  }

  @Test
  void shouldReadBeyondDeletedAndInvalidRecordsAndKeepThePosition() throws Exception {
    // given
    Map<String, String> config = create("gap");
    kafka.sendAll("gap", List.of("first"));
    MemoryNode node = new MemoryNode();
    node.fill(1);
    try (var _ = start(node, config)) {
      assertTrue(ReadingNode.await(() -> !node.attempts().isEmpty()));
      // The client may still fetch the first of these records.
      kafka.sendAll("gap", List.of(INVALID));
      kafka.sendAll("gap", Collections.nCopies(3, INVALID + "x".repeat(600_000)));
      kafka.sendAll("gap", Collections.nCopies(1200, INVALID));
      kafka.sendAll("gap", List.of("last"));
      kafka.delete("gap", 0, 5);

      // when
      node.fill(2000);

      // then
      assertTrue(ReadingNode.await(() -> node.attempts().contains(List.of("first", "last"))));
      assertTrue(node.positionMax() <= 0);
      node.fill(0);
      assertTrue(ReadingNode.await(() -> node.positionMax() == 1206));
      assertEquals(List.of("first", "last"), node.contents());
      assertEquals(1, Collections.frequency(node.refused(), ProblemCode.RECORDS_DELETED.code()));
      assertTrue(node.refused().size() > 1200);
      assertEquals(500, node.storedRefusalsMax());
    }
  }

  /** Creates topics, and returns the settings of a node that reads them. */
  private static Map<String, String> create(String... topics) throws Exception {
    for (String topic : topics) {
      kafka.create(topic, 1);
    }
    return new HashMap<>(
        Map.of(
            "kafka.servers",
            kafka.servers(),
            "kafka.topics",
            String.join(",", topics),
            LIMIT,
            "3"));
  }

  private static KafkaSource start(MemoryNode node, Map<String, String> values) throws IOException {
    KafkaConfig config = ConfigLoader.with(values).kafka();
    KafkaSource source = new KafkaSource(config, KafkaSettings.of(config), node);
    source.start();
    return source;
  }

  private static void send(String topic, String type, int... ids) throws Exception {
    kafka.sendAll(
        topic,
        IntStream.of(ids)
            .mapToObj(id -> "{\"type\": \"" + type + "\", \"id\": " + id + "}")
            .toList());
  }

  private static void await(ReadingNode node, BooleanSupplier condition) {
    assertTrue(ReadingNode.await(condition), node::state);
  }

  private static int count(ReadingNode node, String status) {
    return node.getIn("default", "/api/v1/instances?status=" + status)
        .getJsonArray("instances")
        .size();
  }
}

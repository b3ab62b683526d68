package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.KafkaConfig;
import io.distric.source.MemoryNode;
import io.distric.source.ReadingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests partitions that stand, and the memory for their records. */
@Tag("all")
final class KafkaPartitionsTest {

  private static final String RULES =
      "rule all { when n > 0  run work {} }  workflow work { task echo: core.echo {} }";
  private static final String SKIP = "/api/v1/sources/partitions/kafka%2Forders%2F0/skip?offset=";

  /** Position of the version of the format in a batch. The checksum does not cover it. */
  private static final int MAGIC = 16;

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
  void shouldStopOnlyADamagedPartitionAndSkipOneBatchAtATime() throws Exception {
    // given: the offsets 1 to 5 and 7 are damaged
    kafka.create("orders", 2);
    kafka.create("returns", 1);
    kafka.sendNumbers("orders", 1, 1);
    kafka.sendBatch("orders", "none", List.of("{}", "{}", "{}", "{}", "{}"));
    kafka.overwrite("orders", kafka.bytes("orders") - 3, 0);
    kafka.sendNumbers("orders", 2, 3);
    kafka.overwrite("orders", kafka.bytes("orders") - 3, 0);
    kafka.sendNumbers("orders", 4, 9);
    try (ReadingNode node = new ReadingNode(dir, RULES, config("orders,returns"))) {
      awaitPartition(node, "kafka/orders/0 1 13 partition orders-0 stands at offset 1,");
      kafka.send("orders", 1, "a", "{\"n\": 1}");
      kafka.sendNumbers("returns", 1, 2);
      awaitPartition(node, "kafka/orders/1 1 0 reads");
      awaitPartition(node, "kafka/returns/0 2 0 reads");
      assertTrue(node.state().contains("'distric source skip kafka/orders/0 1'"), node::state);
      assertEquals(1, node.metric("distric_source_failing"));
      assertEquals(409, node.post(SKIP + 6));

      // when
      assertEquals(200, node.post(SKIP + 1));
      awaitPartition(node, "kafka/orders/0 7 7 partition orders-0 stands at offset 7,");
      assertEquals(200, node.post(SKIP + 7));

      // then
      awaitPartition(node, "kafka/orders/0 14 0 reads");
      assertEquals(11, node.instances().size());
      assertEquals(List.of("kafka/orders/0 1 DC-1040", "kafka/orders/0 7 DC-1040"), node.refused());
      assertTrue(ReadingNode.await(() -> node.state().equals("reads 3 of 3 partitions")));
    }
  }

  @Test
  void shouldContinueWithoutALossWhenADamagedHeaderIsRepaired() throws Exception {
    // given
    kafka.create("header", 1);
    kafka.create("beside", 1);
    kafka.sendNumbers("header", 1, 2);
    // The broker reads this as an unknown version with gzip.
    int intact = kafka.overwrite("header", MAGIC, 0xFD01);
    MemoryNode node = new MemoryNode();
    try (KafkaSource source = start(node, "header,beside")) {
      assertTrue(
          ReadingNode.await(() -> source.state().contains("header-0 stands at offset 0")),
          source::state);
      kafka.sendNumbers("beside", 3, 3);
      assertTrue(ReadingNode.await(() -> node.contents().size() == 1), source::state);

      // when
      kafka.overwrite("header", MAGIC, intact);
      source.skip("kafka/header/0", 0).orElseThrow().get();

      // then
      assertTrue(ReadingNode.await(() -> node.contents().size() == 3), source::state);
      assertEquals(List.of(), node.refused());
    }
  }

  @Test
  void shouldCountTheLagBehindAnOpenTransactionAndNameIt() throws Exception {
    // given
    kafka.create("open", 1);
    kafka.sendNumbers("open", 1, 1);
    MemoryNode node = new MemoryNode();
    try (var transaction = kafka.openTransaction("open", "{}");
        KafkaSource source = start(node, "open")) {

      // when
      kafka.sendNumbers("open", 2, 20);

      // then
      assertTrue(ReadingNode.await(source::isFailing), source::state);
      assertEquals(20, source.lag());
      assertTrue(
          source.state().contains("offset 1, because a producer's transaction"), source::state);
      transaction.commitTransaction();
      assertTrue(ReadingNode.await(() -> source.lag() == 0 && !source.isFailing()), source::state);
      assertEquals(21, node.contents().size());
    }
  }

  @Test
  void shouldLimitTheUnpackedBytesOfAPoll() throws Exception {
    // given
    kafka.create("scans", 1);
    int size = 1_000_000;
    List<String> scans = IntStream.range(10, 40).mapToObj(n -> n + "0".repeat(size - 2)).toList();
    kafka.sendBatch("scans", "gzip", scans);
    MemoryNode node = new MemoryNode();

    // when
    try (KafkaSource source = start(node, "scans")) {
      assertTrue(ReadingNode.await(() -> node.positionMax() == scans.size()), source::state);

      // then
      assertTrue(scans.equals(node.contents()), "each record arrives once, in order");
      assertTrue(node.batchBytesMax() <= UnpackedBytes.POLL_BYTES_MAX + size);
      assertFalse(source.isFailing(), source::state);
    }
  }

  private static void awaitPartition(ReadingNode node, String start) {
    assertTrue(
        ReadingNode.await(() -> node.partitions().stream().anyMatch(it -> it.startsWith(start))),
        () -> node.state() + node.partitions());
  }

  private static KafkaSource start(MemoryNode node, String topics) throws IOException {
    KafkaConfig config = ConfigLoader.with(config(topics)).kafka();
    KafkaSource source = new KafkaSource(config, KafkaSettings.of(config), node);
    source.start();
    return source;
  }

  private static Map<String, String> config(String topics) {
    return Map.of("kafka.servers", kafka.servers(), "kafka.topics", topics);
  }
}

package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.KafkaConfig;
import io.distric.source.MemoryNode;
import io.distric.source.ReadingNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("all")
final class KafkaSourceTest {

  private static final String RULES =
      """
      rule all {
        when n > 0
        run work { n: n, key: message_headers.key, topic: message_source }
      }
      workflow work {
        input { n: int, key: string, topic: string }
        task echo: core.echo { n: input.n, key: input.key, topic: input.topic }
      }
      """;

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
  void shouldListInvalidAndDeletedRecordsAndAcceptTheOthersOnce() throws Exception {
    // given
    kafka.create("orders", 2);
    kafka.send("orders", 0, "a", "{\"n\": 1}");
    kafka.send("orders", 0, "a", "{\"n\": ");
    kafka.send("orders", 0, "a", "");
    kafka.send("orders", 0, "a", null);
    kafka.send("orders", 0, "a", "{\"n\": 2}");
    Header id = new RecordHeader("Idempotency-Key", "own id".getBytes(StandardCharsets.UTF_8));
    kafka.send("orders", 1, "b", "{\"n\": 3}", id);

    // when
    List<String> refused;
    List<String> before;
    try (ReadingNode node = new ReadingNode(dir, RULES, config("orders"))) {
      ReadingNode.await(() -> node.instances().size() == 3 && node.refused().size() == 2);
      before = node.instances();
      refused = node.refused();
      assertEquals(1, node.metric("distric_source_tombstones_total"));
    }
    // Kafka deletes a record that was not read.
    kafka.send("orders", 0, "a", "{\"n\": 5}");
    kafka.send("orders", 0, "a", "{\"n\": 6}");
    kafka.delete("orders", 0, 6);
    kafka.send("orders", 1, "b", "{\"n\": 4}");
    List<String> after;
    List<String> lost;
    try (ReadingNode node = new ReadingNode(dir, RULES, config("orders"))) {
      ReadingNode.await(() -> node.instances().size() == 5 && node.refused().size() == 3);
      after = node.instances();
      lost = node.refused();
    }

    // then
    assertEquals(List.of("kafka/orders/0 1 DC-1001", "kafka/orders/0 2 DC-1014"), refused);
    assertEquals(
        List.of(
            "kafka/orders/0/0 {\"n\":1,\"key\":\"a\",\"topic\":\"orders\"}",
            "kafka/orders/0/4 {\"n\":2,\"key\":\"a\",\"topic\":\"orders\"}",
            "orders:own id {\"n\":3,\"key\":\"b\",\"topic\":\"orders\"}"),
        before);
    assertEquals(5, after.size(), after::toString);
    assertTrue(after.containsAll(before), after::toString);
    assertTrue(lost.containsAll(refused), lost::toString);
    assertEquals(1, lost.stream().filter(record -> record.endsWith(" DC-1040")).count());
  }

  @Test
  void shouldCountABacklogAtTheTimesOfItsRecords() throws Exception {
    // given
    String rules =
        RULES.replace("n: n,", "n: per_card.count * 10 + own.count,")
            + "window per_card { key card  over 1h }"
            + "\n// intended: R361\nwindow own { key card  over 1h  time at  late 1d }";
    kafka.create("backlog", 1);
    Instant now = Instant.now();
    // The first two records are later than facts.latenessMax allows.
    for (int minutes : List.of(1800, 1799, 600, 590, 400, 10, 5, 0)) {
      // By the times of their events, the last four payments were in one hour.
      Instant at = now.minusSeconds(60L * (minutes > 400 ? minutes : 401));
      String message = "{\"n\": 1, \"card\": \"a\", \"at\": \"" + at + "\"}";
      kafka.send("backlog", now.minusSeconds(60L * minutes), message);
    }

    // when
    List<String> instances;
    try (ReadingNode node = new ReadingNode(dir, rules, config("backlog"))) {
      ReadingNode.await(() -> node.instances().size() == 8);
      instances = node.instances();
    }

    // then
    assertEquals(
        List.of("11", "11", "11", "22", "11", "12", "23", "34"),
        instances.stream().map(text -> text.replaceAll(".*\"n\":(\\d+).*", "$1")).toList());
  }

  @Test
  void shouldAcceptEventsWithoutDataAndForeignMessageIds() throws Exception {
    // given
    kafka.create("foreign", 1);
    kafka.send("foreign", 0, "a", "{\"n\": 1, \"message_id\": \"same\"}");
    kafka.send("foreign", 0, "a", "{\"n\": 2, \"message_id\": \"same\"}");
    kafka.send("foreign", 0, "a", "\0\0\0\0\7{\"n\": 3, \"message_id\": 17}");
    Header[] event =
        Stream.of("specversion=1.0", "id=e1", "source=/shop", "type=ping")
            .map(attribute -> attribute.split("=", 2))
            .map(it -> new RecordHeader("ce_" + it[0], it[1].getBytes(StandardCharsets.UTF_8)))
            .toArray(Header[]::new);
    kafka.send("foreign", 0, "a", null, event);
    String rules =
        RULES
            + "rule ping { when message_source == \"/shop\" run work { n: 0, key: \"\", topic: \"\""
            + " } }";
    Map<String, String> config = new HashMap<>(config("foreign"));
    config.put("kafka.ignoreMessageId", "true");

    // when
    try (ReadingNode node = new ReadingNode(dir, rules, config)) {
      ReadingNode.await(() -> node.instances().size() + node.refused().size() == 4);

      // then
      assertEquals(
          List.of(
              "foreign:e1|/shop", "kafka/foreign/0/0", "kafka/foreign/0/1", "kafka/foreign/0/2"),
          node.instances().stream().map(it -> it.substring(0, it.indexOf(' '))).toList());
    }
  }

  @Test
  void shouldExplainErrors() throws Exception {
    // given
    kafka.create("known", 1);
    Path right = login("right", "");
    Path wrong = login("wrong", "default.api.timeout.ms=1000");

    // then
    assertState("reads 1 of 1 partitions", kafka.secureServers(), "known", right);
    assertState(
        "there is no topic 'orderz': create it, or correct kafka.topics",
        kafka.secureServers(),
        "known,orderz",
        right);
    assertState("Kafka has refused the login", kafka.secureServers(), "known", wrong);
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + silent.getLocalPort();
      assertState("no Kafka broker answers at", address, "known", wrong);
    }
  }

  @Test
  void shouldStopForGoodAtRecordsThatKafkaHasLost() throws Exception {
    // given: Kafka is going to lose the last two records of all topics but one
    Map<String, Long> kept = new HashMap<>();
    for (String topic : List.of("longer", "shorter", "unstored", "intact")) {
      kafka.create(topic, 1);
      kafka.sendNumbers(topic, 1, 1);
      kept.put(topic, kafka.bytes(topic));
      kafka.sendNumbers(topic, 2, 3);
    }
    kept.remove("intact");
    Map<String, String> config = config("longer,shorter,intact");
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      assertTrue(ReadingNode.await(() -> node.instances().size() == 9));
    }
    MemoryNode crashed = new MemoryNode();
    readUntil(crashed, "unstored", 3);
    crashed.rewind(1);

    // when
    kafka.restartWith(kept);
    kafka.sendNumbers("longer", 4, 8);
    kafka.sendNumbers("unstored", 4, 8);
    kafka.sendNumbers("intact", 4, 4);

    // then
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      assertTrue(ReadingNode.await(() -> hasLosses(node.state())), node::state);
      assertTrue(ReadingNode.await(() -> node.instances().size() == 10));
    }
    kafka.sendNumbers("shorter", 4, 8);
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      assertTrue(ReadingNode.await(() -> hasLosses(node.state())), node::state);
      assertEquals(1, node.metric("distric_source_failing"));
      assertEquals(10, node.instances().size());
    }
    try (KafkaSource source = start(crashed, config("unstored"))) {
      assertTrue(ReadingNode.await(() -> source.state().contains("offset 1,")), source::state);
      assertEquals(numbers(1, 2, 3), crashed.contents());
    }
  }

  private static boolean hasLosses(String state) {
    return state.contains("reads 1 of 3 partitions")
        && state.contains("partition longer-0 is not read, because Kafka has lost")
        && state.contains("partition shorter-0 is not read, because Kafka has lost");
  }

  @Test
  void shouldTakeTheRecordsOfATopicThatWasCreatedAgainOnce() throws Exception {
    // given: the reader waits for the node
    kafka.create("again", 1);
    kafka.sendNumbers("again", 1, 1);
    MemoryNode node = new MemoryNode();
    node.reply(MemoryNode.FULL);
    try (KafkaSource source = start(node, config("again"))) {
      assertTrue(ReadingNode.await(() -> source.state().contains("waits")), source::state);

      // when
      kafka.recreate("again");
      kafka.sendNumbers("again", 2, 5);
      node.reply(MemoryNode.ACCEPTED);
      ReadingNode.await(() -> node.contents().containsAll(numbers(2, 5)));

      // then
      assertEquals(numbers(1, 2, 3, 4, 5), node.contents());
      assertFalse(source.isFailing(), source::state);
    }
  }

  @Test
  void shouldKeepThePositionOfATopicThatGetsItsFirstId() throws Exception {
    // given
    kafka.create("upgraded", 1);
    kafka.sendNumbers("upgraded", 1, 3);
    MemoryNode node = new MemoryNode();
    node.advance("kafka/upgraded/0#" + Uuid.ZERO_UUID, 2, List.of()).get();

    // when
    readUntil(node, "upgraded", 3);
    kafka.recreate("upgraded");
    kafka.sendNumbers("upgraded", 4, 7);
    readUntil(node, "upgraded", 7);

    // then
    assertEquals(numbers(3, 4, 5, 6, 7), node.contents());
  }

  @Test
  void shouldNotReportAbortedRecordsAsDeleted() throws Exception {
    // given
    kafka.create("aborted", 1);
    kafka.sendNumbers("aborted", 1, 1);
    MemoryNode node = new MemoryNode();
    try (var _ = start(node, config("aborted"))) {
      ReadingNode.await(() -> node.positionMax() == 1);
      kafka.abortTransaction("aborted");
      assertTrue(ReadingNode.await(() -> node.positionMax() == 3));
    }

    // when
    kafka.delete("aborted", 0, 3);
    kafka.sendNumbers("aborted", 2, 2);
    readUntil(node, "aborted", 2);

    // then
    assertEquals(numbers(1, 2), node.contents());
    assertEquals(List.of(), node.refused());
  }

  @Test
  void shouldCountTheLagWhileTheNodeIsFull() throws Exception {
    // given
    kafka.create("behind", 1);
    kafka.sendNumbers("behind", 1, 1);
    MemoryNode node = new MemoryNode();
    node.reply(MemoryNode.FULL);
    try (KafkaSource source = start(node, config("behind"))) {
      assertTrue(ReadingNode.await(() -> source.state().contains("waits")), source::state);

      // when
      kafka.sendNumbers("behind", 2, 20);

      // then
      assertTrue(ReadingNode.await(() -> source.lag() == 20), () -> "lag " + source.lag());
      node.reply(MemoryNode.ACCEPTED);
      assertTrue(ReadingNode.await(() -> source.lag() == 0), () -> "lag " + source.lag());
    }
  }

  @Test
  void shouldReadOtherTopicsThanTheDeniedOnes() throws Exception {
    // given
    for (String topic : List.of("hidden", "unreadable", "open")) {
      kafka.create(topic, 1);
    }
    kafka.allowOnly("hidden", AclOperation.CREATE);
    kafka.allowOnly("unreadable", AclOperation.DESCRIBE);
    kafka.sendNumbers("unreadable", 9, 9);
    kafka.sendNumbers("open", 1, 1);
    MemoryNode node = new MemoryNode();

    // when
    try (KafkaSource source =
        start(node, config(kafka.secureServers(), "hidden,unreadable,open", login("right", "")))) {
      ReadingNode.await(
          () -> !node.contents().isEmpty() && source.state().contains("'unreadable'"));

      // then
      assertEquals(numbers(1), node.contents());
      assertTrue(source.isFailing());
      assertTrue(source.state().contains("access to the topic 'hidden'"), source::state);
      assertTrue(source.state().contains("access to the topic 'unreadable'"), source::state);
      assertFalse(source.state().contains("open"), source::state);
    }
  }

  @Test
  void shouldAcceptALongTimeOutAndAPasswordFromAnotherFile() throws Exception {
    // given
    kafka.create("provided", 1);
    Path secrets = Files.writeString(dir.resolve("secrets"), "password=right\n");
    Path file =
        login(
            "${file:" + secrets + ":password}",
            """
            request.timeout.ms=30000
            config.providers=file
            config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
            """);

    // then
    assertState("reads 1 of 1 partitions", kafka.secureServers(), "provided", file);
  }

  private Path login(String password, String more) throws IOException {
    String settings =
        """
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=PLAIN
        sasl.jaas.config=%s
        %s
        """
            .formatted(KafkaBroker.LOGIN.formatted(password), more);
    return Files.writeString(Files.createTempFile(dir, "login", ""), settings);
  }

  /** Reads from Kafka until the state contains a text. */
  private static void assertState(String expected, String servers, String topics, Path login)
      throws Exception {
    try (KafkaSource source = start(new MemoryNode(), config(servers, topics, login))) {
      assertTrue(ReadingNode.await(() -> source.state().contains(expected)), source::state);
    }
  }

  /** Reads a topic until the node has a message of {@link KafkaBroker#sendNumbers}. */
  private static void readUntil(MemoryNode node, String topic, int number) throws IOException {
    try (KafkaSource source = start(node, config(topic))) {
      assertTrue(
          ReadingNode.await(() -> node.contents().containsAll(numbers(number))), source::state);
    }
  }

  private static List<String> numbers(int... numbers) {
    return IntStream.of(numbers).mapToObj(n -> "{\"n\": " + n + "}").toList();
  }

  private static KafkaSource start(MemoryNode node, Map<String, String> values) throws IOException {
    KafkaConfig config = ConfigLoader.with(values).kafka();
    KafkaSource source = new KafkaSource(config, KafkaSettings.of(config), node);
    source.start();
    return source;
  }

  @Test
  void shouldSendRecordsThatAReaderAcceptsOnceForEachKey() throws Exception {
    // given
    kafka.create("out.paid", 1);
    String rules =
        """
        rule send { when to != "" run send { to: to, value: value } }
        // intended: R378
        workflow send {
          task write: kafka.send { topic: input.to, key: 7, value: input.value }
            with { idempotency_key: "k1" }
          output { offset: write.result.offset }
        }
        """;
    Map<String, String> config = new HashMap<>(config("out.paid"));
    config.put("kafka.sendTopics", "out.*");

    try (ReadingNode node = new ReadingNode(dir, RULES + rules, config)) {
      // when
      String paid = "{\"to\": \"out.paid\", \"value\": {\"n\": 1}}";
      assertEquals("{\"offset\":0}", node.run(paid));
      assertEquals("{\"offset\":1}", node.run(paid));
      kafka.send("out.paid", 0, "a", "{\"n\": 2}");

      // then
      assertTrue(ReadingNode.await(() -> node.instances().size() == 2));
      assertTrue(
          node.instances().contains("out.paid:k1 {\"n\":1,\"key\":\"7\",\"topic\":\"out.paid\"}"),
          node.instances()::toString);
      assertEquals("forbidden", node.run("{\"to\": \"orders\", \"value\": 1}"));
      assertEquals("value_invalid", node.run("{\"to\": \"out.paid\"}"));
      assertEquals("bad_input", node.run("{\"to\": \"out. x\", \"value\": 1}"));
    }
  }

  @Test
  void shouldNotWriteARecordAfterTheEndOfItsAttempt() throws Exception {
    // given
    kafka.create("late", 1);
    String rules =
        """
        rule slow { when to == "slow" run slow {} }
        rule quick { when to == "quick" run quick {} }
        workflow slow {
          task write: kafka.send { topic: "late", value: 1 } with { timeout: 1m, retry: { attempts: 5 } }
          output { offset: write.result.offset }
        }
        workflow quick { task write: kafka.send { topic: "late", value: 2 } with { timeout: 1s } }
        """;
    Map<String, String> config =
        Map.of("kafka.servers", kafka.servers(), "kafka.sendTopics", "late");

    try (ReadingNode node = new ReadingNode(dir, rules, config)) {
      assertEquals("{\"offset\":0}", node.run("{\"to\": \"slow\"}"));

      // when
      kafka.stop();
      try {
        assertEquals("timeout", node.run("{\"to\": \"quick\"}"));
      } finally {
        kafka.start();
      }

      // then
      assertEquals("{\"offset\":1}", node.run("{\"to\": \"slow\"}"));
    }
  }

  private static Map<String, String> config(String servers, String topics, Path file) {
    return Map.of(
        "kafka.servers", servers, "kafka.topics", topics, "kafka.propertiesFile", file.toString());
  }

  private static Map<String, String> config(String topics) {
    return Map.of("kafka.servers", kafka.servers(), "kafka.topics", topics);
  }
}

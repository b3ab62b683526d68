package io.distric.source.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Sha256;
import io.distric.config.ConfigLoader;
import io.distric.source.FreePort;
import io.distric.source.MemoryNode;
import io.distric.source.ReadingNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("all")
final class MqttSourceTest {

  private static final String READS = "reads 1 of 1 topic filters";

  private static final int SMALL_QUEUE = 1000;

  private static final String RULES =
      """
      rule all {
        when n > 0
        run work { n: n, topic: message_source, device: message_headers.level2 }
      }
      workflow work {
        input { n: int, topic: string, device: string }
        task echo: core.echo { n: input.n, topic: input.topic, device: input.device }
      }
      """;

  @TempDir private static Path brokerDir;
  private static MosquittoBroker broker;

  @TempDir private Path dir;

  /** May download the broker. */
  @BeforeAll
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  static void startBroker() throws Exception {
    broker =
        new MosquittoBroker(
            brokerDir, "allow_anonymous true", "max_inflight_messages 0", "max_queued_messages 0");
  }

  @AfterAll
  static void stopBroker() throws Exception {
    broker.close();
  }

  @Test
  void shouldPublishMessagesAlsoAfterARestartOfTheBroker() throws Exception {
    // given
    String rules =
        """
        rule send { when to != "" run send { to: to, n: m } }
        workflow send {
          defaults { auto_retry: false }
          task write: mqtt.send { topic: input.to, payload: { n: input.n, message_id: "m${input.n}" } }
          output { sent: true }
        }
        """;
    Map<String, String> config =
        Map.of(
            "mqtt.url",
            broker.url(),
            "mqtt.topics",
            "lamps/#",
            "mqtt.sendTopics",
            "lamps/+/set",
            "mqtt.name",
            "lamps");
    try (ReadingNode node = new ReadingNode(dir, RULES + rules, config)) {
      ReadingNode.await(() -> node.state().equals(READS));

      // when
      String first = node.run("{\"to\": \"lamps/a/set\", \"m\": 1}");
      broker.stop();
      String down;
      try {
        down = node.run("{\"to\": \"lamps/a/set\", \"m\": 2}");
      } finally {
        broker.start();
      }
      String again = node.run("{\"to\": \"lamps/b/set\", \"m\": 3}");

      // then
      assertEquals(List.of("{\"sent\":true}", "{\"sent\":true}"), List.of(first, again));
      assertTrue(down.equals("connect_failed") || down.equals("connection_lost"), down);
      ReadingNode.await(() -> node.instances().size() == 2);
      assertEquals(
          List.of(
              "lamps/a/set:m1 {\"n\":1,\"topic\":\"lamps/a/set\",\"device\":\"a\"}",
              "lamps/b/set:m3 {\"n\":3,\"topic\":\"lamps/b/set\",\"device\":\"b\"}"),
          node.instances());
      assertEquals("forbidden", node.run("{\"to\": \"lamps/a/b/set\", \"m\": 4}"));
      assertEquals("bad_input", node.run("{\"to\": \"lamps/+/set\", \"m\": 4}"));
    }
  }

  @Test
  void shouldSendMessagesWithTheRolesOfTheSource() throws Exception {
    // given
    String rules =
        RULES.replace("when n > 0", "when from_role(\"doors\") and not from_role(\"client\")");
    Map<String, String> config =
        Map.of(
            "mqtt.url",
            broker.url(),
            "mqtt.topics",
            "doors/#",
            "mqtt.name",
            "doors",
            "mqtt.roles",
            "doors");
    try (ReadingNode node = new ReadingNode(dir, rules, config)) {
      ReadingNode.await(() -> node.state().equals(READS));

      // when
      broker.publish("doors/a/open", "{\"n\": 1, \"message_id\": \"m\"}");

      // then
      ReadingNode.await(() -> node.instances().size() == 1);
      assertEquals(
          List.of("doors/a/open:m {\"n\":1,\"topic\":\"doors/a/open\",\"device\":\"a\"}"),
          node.instances());
    }
  }

  @Test
  void shouldListARecordThatViolatesADeclaredMessage() throws Exception {
    // given
    Map<String, String> config = Map.of("mqtt.url", broker.url(), "mqtt.topics", "meters/#");
    try (var node = new ReadingNode(dir, RULES + "message Any match true { n: int }", config)) {
      ReadingNode.await(() -> node.state().equals(READS));

      // when
      broker.publish("meters/a/heat", "{\"n\": 1.5}", "{\"n\": 1}");
      ReadingNode.await(() -> !node.instances().isEmpty() && !node.refused().isEmpty());

      // then
      assertEquals(1, node.instances().size());
      assertTrue(node.refused().getFirst().endsWith("DC-1021"), node.refused()::toString);
    }
  }

  @Test
  void shouldAcceptMessagesAfterARestartOfTheBroker() throws Exception {
    // given
    broker.publishRetained("sensors/old/heat", "{\"n\": 9}");
    Map<String, String> config = Map.of("mqtt.url", broker.url(), "mqtt.topics", "sensors/#");
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      ReadingNode.await(() -> node.state().equals(READS));
      broker.publish("sensors/a/heat", "{\"n\": ", "", "{\"n\": 1}", "{\"n\": 1}");
      broker.publish("sensors/b/heat", "{\"n\": 2, \"message_id\": \"m\"}");
      broker.publish("sensors/b/heat", "{\"n\": 2, \"message_id\": \"m\"}");
      ReadingNode.await(() -> node.instances().size() == 3 && !node.refused().isEmpty());

      // when
      broker.stop();
      broker.start();
      broker.publish("sensors/c/heat", "{\"n\": 3}");
      ReadingNode.await(() -> node.instances().size() == 4);

      // then
      assertEquals(
          List.of(
              "{\"n\":1,\"topic\":\"sensors/a/heat\",\"device\":\"a\"}",
              "{\"n\":1,\"topic\":\"sensors/a/heat\",\"device\":\"a\"}",
              "{\"n\":2,\"topic\":\"sensors/b/heat\",\"device\":\"b\"}",
              "{\"n\":3,\"topic\":\"sensors/c/heat\",\"device\":\"c\"}"),
          node.instances().stream().map(it -> it.substring(it.indexOf(' ') + 1)).sorted().toList());
      // A refused message is listed again if the broker has stopped before its acknowledgement.
      assertEquals(
          Set.of("mqtt/sensors/a/heat DC-1001"),
          node.refused().stream()
              .map(it -> it.replaceFirst(" \\d+", ""))
              .collect(Collectors.toSet()));
    }
  }

  @Test
  void shouldKeepASharedSubscriptionAfterARestartOfTheBroker() throws Exception {
    // given
    MemoryNode node = new MemoryNode();
    try (MqttSource source = source(node, broker.url(), "$share/rules/shared/#")) {
      assertTrue(ReadingNode.await(() -> source.state().equals(READS)));

      // when
      broker.stop();
      try {
        assertTrue(ReadingNode.await(source::isFailing));
      } finally {
        broker.start();
      }
      assertTrue(ReadingNode.await(() -> source.state().equals(READS)));
      broker.publish("shared/a", "1");

      // then
      assertTrue(ReadingNode.await(() -> node.contents().equals(List.of("1"))));
    }
  }

  @Test
  void shouldCountAnIdWithinItsTopic() throws Exception {
    // given
    Map<String, String> config = Map.of("mqtt.url", broker.url(), "mqtt.topics", "kwh/#");
    try (ReadingNode node = new ReadingNode(dir, RULES, config)) {
      ReadingNode.await(() -> node.state().equals(READS));

      // when
      for (String sent : List.of("a 1", "b 1", "a 1", "a b:1", "a:b 1", "c kwh/a:b:1")) {
        String[] parts = sent.split(" ", 2);
        broker.publish("kwh/" + parts[0], "{\"n\": 1, \"message_id\": \"" + parts[1] + "\"}");
      }

      // then
      ReadingNode.await(() -> node.instances().size() == 5);
      assertEquals(
          List.of("kwh/a%3Ab:1", "kwh/a:1", "kwh/a:b:1", "kwh/b:1", "kwh/c:kwh/a:b:1"),
          node.instances().stream().map(it -> it.substring(0, it.indexOf(' '))).toList());
    }
  }

  @Test
  void shouldGiveRepeatedMessagesTheirOldIds() throws Exception {
    // given: the broker has a session with three messages
    MemoryNode node = new MemoryNode();
    try (MqttSource subscriber = source(node, broker.url(), "repeated")) {
      ReadingNode.await(() -> subscriber.state().equals(READS));
    }
    broker.publish("repeated", "{\"n\": 1}", "{\"n\": 1}", "{\"n\": 2}");
    node.reply(null);
    try (var _ = source(node, broker.url(), "repeated")) {
      assertTrue(ReadingNode.await(() -> !node.ids().isEmpty()));
    }
    List<String> first = node.ids();

    // when: another coordinator continues
    node.reply(MemoryNode.ACCEPTED);
    try (MqttSource source = source(node, broker.url(), "repeated")) {
      ReadingNode.await(() -> node.ids().size() == first.size() + 3 && source.lag() == 0);
    }

    // then
    List<String> second = node.ids().subList(first.size(), node.ids().size());
    assertEquals(3, new HashSet<>(second).size(), second::toString);
    assertTrue(second.containsAll(first), () -> first + " " + second);
  }

  @Test
  void shouldAcceptEqualMessagesWithTheSamePacketId() throws Exception {
    // given
    MemoryNode node = new MemoryNode();
    String message = "{\"open\": true}";

    // when
    try (ReusingBroker reusing = new ReusingBroker(List.of(message, message, message));
        MqttSource source = source(node, reusing.url(), "door")) {
      ReadingNode.await(() -> node.ids().size() == 3 && source.lag() == 0);
    }

    // then
    assertEquals(3, new HashSet<>(node.ids()).size(), node.ids()::toString);
  }

  @Test
  void shouldContinueAfterAMessageThatIsTooLong() throws Exception {
    // given
    MemoryNode node = new MemoryNode();
    String tooLong = "x".repeat(MqttSettings.PACKET_BYTES_MAX + 100_000);

    // when
    try (ReusingBroker broker = new ReusingBroker(List.of("1", tooLong, "2"));
        MqttSource source = source(node, broker.url(), "door")) {
      ReadingNode.await(() -> node.ids().size() == 3 && source.lag() == 0);
    }

    // then
    assertEquals(3, node.ids().size());
    assertTrue(node.bytesMax() > 16 << 20, "the node would accept the message");
  }

  @Test
  void shouldNotAcknowledgeMessagesWhileTheNodeIsFull() throws Exception {
    // given
    MemoryNode node = new MemoryNode();
    node.reply(MemoryNode.FULL);
    try (MqttSource source = source(node, broker.url(), "full")) {
      ReadingNode.await(() -> source.state().equals(READS));

      // when
      broker.publish("full", "{\"n\": 1}");
      ReadingNode.await(() -> source.state().contains("waits"));

      // then
      assertEquals(READS + "; waits: the node is full", source.state());
      assertEquals(1, source.lag());
      node.reply(MemoryNode.ACCEPTED);
      ReadingNode.await(() -> source.lag() == 0);
      assertEquals(1, node.ids().size());
    }
  }

  @Test
  void shouldReportALostSession() throws Exception {
    // given
    MemoryNode node = new MemoryNode();
    try (var _ = source(node, broker.url(), "lost")) {
      ReadingNode.await(() -> node.position("mqtt/lost#") > 0);
    }

    // when: another broker has no session
    try (ReusingBroker other = new ReusingBroker(List.of());
        MqttSource source = source(node, other.url(), "lost")) {
      ReadingNode.await(() -> source.state().equals(READS));
    }

    // then
    assertEquals(List.of("DC-1040"), node.refused());
  }

  @Test
  void shouldSubscribeOnceSoThatRetainedMessagesAreSentOnce() throws Exception {
    // given
    broker.publishRetained("state", 1500);
    MemoryNode node = new MemoryNode();
    try (MqttSource source = source(node, broker.url(), "state/#", SMALL_QUEUE)) {
      ReadingNode.await(() -> source.state().equals(READS));
      broker.publish("state/live", "1");
      assertTrue(ReadingNode.await(() -> node.ids().size() == 1 && source.lag() == 0));
    }

    // when: one attempt reaches no broker, and the next one does
    try (MqttSource source = source(node, "mqtt://127.0.0.1:" + FreePort.find(), "state/#")) {
      assertTrue(ReadingNode.await(source::isFailing));
    }
    try (MqttSource source = source(node, broker.url(), "state/#", SMALL_QUEUE)) {
      ReadingNode.await(() -> source.state().equals(READS));
      broker.publish("state/live", "2");
      ReadingNode.await(() -> node.contents().contains("2"));
    }

    // then
    assertEquals(Set.of("1", "2"), Set.copyOf(node.contents()));
    assertEquals(1, broker.subscriptions("state/#"));
  }

  @Test
  void shouldSubscribeAgainIfAnAttemptHasLeftAnEmptySession() throws Exception {
    // given: the broker loses the session, and the node crashes directly after it has connected
    MemoryNode node = new MemoryNode();
    try (var _ = source(node, broker.url(), "early")) {
      ReadingNode.await(() -> node.position("mqtt/early#") > 0);
    }
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var _ = source(node, "mqtt://127.0.0.1:" + silent.getLocalPort(), "early")) {
      silent.accept().close();
    }
    broker.replaceSession("mqtt-" + Sha256.hex("early").substring(0, 12));

    // when
    try (MqttSource source = source(node, broker.url(), "early")) {
      ReadingNode.await(() -> source.state().equals(READS));
      broker.publish("early", "1");

      // then
      assertTrue(ReadingNode.await(() -> node.contents().equals(List.of("1"))));
    }
  }

  @Test
  void shouldTakeABurstWithQos0() throws Exception {
    // given
    MemoryNode node = new MemoryNode();
    node.reply(MemoryNode.FULL);
    try (MqttSource source = source(node, broker.url(), "burst")) {
      ReadingNode.await(() -> source.state().equals(READS));

      // when
      broker.publishUnconfirmed("burst", "{}", 5000);
      ReadingNode.await(() -> source.lag() == 5000);
      node.reply(MemoryNode.ACCEPTED);
      ReadingNode.await(() -> source.lag() == 0);

      // then
      assertEquals(5000, new HashSet<>(node.ids()).size());
      assertEquals(0, source.dropped());
    }
  }

  @Test
  void shouldCountDroppedMessagesWithQos0AndKeepOthers() throws Exception {
    // given
    MemoryNode node = new MemoryNode();
    node.reply(MemoryNode.FULL);
    try (MqttSource source = source(node, broker.url(), "flood", SMALL_QUEUE)) {
      ReadingNode.await(() -> source.state().equals(READS));

      // when
      broker.publishUnconfirmed("flood", "x".repeat(SMALL_QUEUE), 10);
      broker.publish("flood", "important");
      ReadingNode.await(() -> source.lag() == 2);
      node.reply(MemoryNode.ACCEPTED);
      ReadingNode.await(() -> source.lag() == 0);

      // then
      assertEquals(9, source.dropped());
      assertEquals(2, node.contents().size());
      assertEquals("important", node.contents().getLast());
    }
  }

  @Test
  void shouldReportABrokerThatSendsTooMuchAgainAndAgain() throws Exception {
    // given
    MemoryNode node = new MemoryNode();
    try (MqttSource source = source(node, broker.url(), "eager")) {
      ReadingNode.await(() -> source.state().equals(READS));
    }
    String[] messages = new String[12];
    Arrays.setAll(messages, i -> i + " ".repeat(SMALL_QUEUE));
    broker.publish("eager", messages);

    // when
    try (MqttSource source = source(node, broker.url(), "eager", SMALL_QUEUE)) {
      ReadingNode.await(() -> node.contents().size() >= messages.length);

      // then
      assertEquals(List.of(messages), node.contents());
      assertTrue(source.isFailing());
      assertTrue(source.state().contains("max_inflight_messages"), source::state);
    }
  }

  private static MqttSource source(MemoryNode node, String url, String topics) throws IOException {
    return source(node, settings(url, topics));
  }

  private static MqttSource source(MemoryNode node, String url, String topics, long queueBytes)
      throws IOException {
    MqttSettings usual = settings(url, topics);
    return source(
        node,
        new MqttSettings(
            usual.config(), usual.host(), usual.port(), false, queueBytes, usual.scope()));
  }

  private static MqttSettings settings(String url, String topics) throws IOException {
    return MqttSettings.of(
        ConfigLoader.with(Map.of("mqtt.url", url, "mqtt.topics", topics)).mqtt());
  }

  private static MqttSource source(MemoryNode node, MqttSettings settings) {
    MqttSource source = new MqttSource(settings, node, InstantSource.system());
    source.start();
    return source;
  }
}

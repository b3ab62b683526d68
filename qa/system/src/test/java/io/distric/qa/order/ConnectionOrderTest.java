package io.distric.qa.order;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.LocalNode;
import io.distric.source.SourceNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages of a connection never overtake each other, however many event loops a node has. */
final class ConnectionOrderTest {

  private static final String WITHOUT_WINDOWS =
      """
      rule note { when n is present  emit "seen" { sender: sender, n: n, count: n + 1 } }
      """;
  private static final String WITH_WINDOWS =
      """
      schema Note match n is present { sender: string, n: int }
      window sent { on Note  key sender  over 1h }
      rule note { on Note  emit "seen" { sender: sender, n: n, count: sent.count } }
      """;
  private static final int MESSAGES = 300;

  /** Successive connections get different event loops, of which only some have an evaluator. */
  private static final int CONNECTIONS = 3;

  @TempDir private Path dir;

  @ParameterizedTest(name = "{0} loops, {1} servers, {2} evaluators, windows: {3}")
  @CsvSource({"1, 1, 1, true", "4, 1, 3, false", "4, 3, 2, false", "4, 3, 2, true"})
  void shouldCountAndStoreTheMessagesOfEachConnectionInTheirOrder(
      String loops, String servers, String evaluators, boolean windows) throws Exception {
    // given
    Path rules = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(rules.resolve("rules.distric"), windows ? WITH_WINDOWS : WITHOUT_WINDOWS);
    String[] settings =
        Map.of(
                "catalog.dir",
                rules.toString(),
                "node.eventLoops",
                loops,
                "ingest.instances",
                servers,
                "evaluate.instances",
                evaluators,
                "kafka.servers",
                "unused.invalid:9092",
                "kafka.topics",
                "topic")
            .entrySet()
            .stream()
            .flatMap(it -> Stream.of(it.getKey(), it.getValue()))
            .toArray(String[]::new);
    AtomicReference<SourceNode> source = new AtomicReference<>();
    try (LocalNode node = ScriptedSource.start(() -> LocalNode.start(dir, "", settings), source)) {

      // when
      int senders = sendAtOnce(node, source.get());

      // then
      assertEquals(Map.of(), firstOutOfOrder(node, senders * MESSAGES));
    }
  }

  /** Returns the number of senders. */
  private static int sendAtOnce(LocalNode node, SourceNode source) throws Exception {
    List<Future<?>> senders = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Transport transport : Transport.values()) {
        for (int i = 0; i < (transport == Transport.SOURCE ? 1 : CONNECTIONS); i++) {
          List<String> messages = messages(transport + "-" + i);
          senders.add(
              threads.submit(
                  () -> {
                    transport.send(node.node(), source, messages);
                    return null;
                  }));
        }
      }
      for (Future<?> sender : senders) {
        sender.get();
      }
    }
    return senders.size();
  }

  private static List<String> messages(String sender) {
    return IntStream.range(0, MESSAGES)
        .mapToObj(n -> JsonObject.of("sender", sender, "n", n).encode())
        .toList();
  }

  /** Returns the first event of each sender that was stored or counted out of its order. */
  private static Map<String, String> firstOutOfOrder(LocalNode node, int count) throws Exception {
    List<JsonObject> stored = new ArrayList<>();
    EventLog.read(
        node.node().url(),
        event -> {
          if (event.getString("type").equals("rule.emitted")) {
            stored.add(event.getJsonObject("data").getJsonObject("data"));
          }
          return stored.size() == count;
        });
    Map<String, Integer> seen = new LinkedHashMap<>();
    Map<String, String> wrong = new LinkedHashMap<>();
    for (JsonObject event : stored) {
      String sender = event.getString("sender");
      int place = seen.merge(sender, 1, Integer::sum);
      if (event.getInteger("n") != place - 1 || event.getInteger("count") != place) {
        wrong.putIfAbsent(sender, "event " + place + " is " + event);
      }
    }
    return wrong;
  }
}

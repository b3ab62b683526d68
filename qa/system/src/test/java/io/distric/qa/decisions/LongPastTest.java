package io.distric.qa.decisions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the readers of decisions with more messages than a page or the memory of a node holds. */
final class LongPastTest {

  private static final int MESSAGES = 1500;
  private static final String RULES =
      """
      window w { key card  over 1h }
      window daily { key card  over day  zone "UTC" }
      rule seen { priority 3  when n % 3 == 0 or card is missing  emit "seen" }
      rule deny { priority 2  when w.count > 140  reply { decision: "deny" }  stop }
      rule allow { when card is present  reply { decision: "allow" } }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Instant lastHundred;

  /**
   * Nine cards have 150 payments each. Each tenth message has no card, and is only in a journal.
   */
  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, "", "facts.keptBytesMax", "400Ki", "coordinate.partitions", "2");
    apply(node, RULES);
    send(node, 0, MESSAGES - 100);
    lastHundred = Instant.now().plusMillis(2);
    LocalCluster.await("a later time", () -> Instant.now().isAfter(lastHundred));
    send(node, MESSAGES - 100, MESSAGES);
    send(node, 0, 100);
    // An export waits until the latest messages are kept.
    run(node, 0, "message export --since 2999-01-01T00:00:00Z");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldExportEachMessageOnceInTheOrderOfCounting() {
    String lines = run(node, 0, "message export");

    assertEquals(ids(_ -> true), ids(lines));
    List<Long> counted =
        lines
            .lines()
            .map(it -> new JsonObject(it).getLong("sequence"))
            .filter(it -> it > 0)
            .toList();
    assertEquals(1350, counted.size());
    assertEquals(counted.stream().sorted().toList(), counted);
  }

  @Test
  void shouldSearchByRuleTimeAndKey() {
    assertEquals(ids(_ -> true), listed("--since 1h"));
    assertEquals(ids(n -> n % 3 == 0 || n % 10 == 0), listed("--rule seen"));
    assertEquals(ids(n -> n >= 1400 && n % 10 > 0), listed("--rule deny --since " + lastHundred));
    assertEquals(List.of(), listed("--rule deny --before " + lastHundred));
    assertEquals(ids(n -> n % 10 == 7), listed("--window daily --window-key c7"));
    assertEquals(
        ids(n -> n % 10 == 7 && n > 1000), listed("--window w --window-key c7 --count 50"));
    assertNull(node.json("/api/v1/decisions").getString("complete_since"));
  }

  @Test
  void shouldSayWhatAnExplanationLeavesOut() {
    String brief = run(node, 0, "explain --message-id m1499");

    assertTrue(brief.contains("from matching:\n  seen\nnote: 1 more rule did not match"), brief);
    assertTrue(brief.contains("no message has been deleted"), brief);
    assertFalse(run(node, 0, "explain --all --message-id m1499").contains("more rule"));
  }

  @Test
  void shouldSayWhyASearchByKeySeesNoEarlierMessages() {
    String search = "/api/v1/decisions?window=w&key=c7&since=";

    JsonObject page = node.json(search + Instant.EPOCH);

    String note = page.getJsonArray("notes").getString(0);
    assertTrue(note.contains("'w' only since " + page.getInstant("complete_since")), note);
    assertTrue(node.json(search + lastHundred).getJsonArray("notes").isEmpty());
  }

  @Test
  void shouldGiveOneNoteForEachLimitOfAReplay(@TempDir Path own) throws Exception {
    String rules =
        """
        table blocked key card live
        table trusted key card live
        window w { key card  over 1h }
        window timed { key card  over 1d  time at  late 1h }
        window usual { key card  over 9d }
        rule deny { when w.count > 5  reply { n: timed.count }  uncount timed  uncount usual }
        """;
    try (LocalNode other = LocalNode.start(own, "")) {
      // given
      apply(other, rules);
      for (int n = 1; n <= 7; n++) {
        other.send(JsonObject.of("message_id", "p" + n, "card", "c1").encode());
      }
      Path file = Files.writeString(dir.resolve("strict.distric"), rules.replace("> 5", "> 3"));

      // when
      String report = run(other, 1, "replay --since 24h -f " + file);

      // then
      assertTrue(report.contains("7 messages counted at their receipt"), report);
      assertTrue(report.contains("different messages in windows 'timed', 'usual'"), report);
      assertEquals(5, report.lines().filter(it -> it.startsWith("note:")).count(), report);
    }
  }

  @Test
  void shouldRefuseAnIncompleteKey() throws Exception {
    assertEquals(400, node.get("/api/v1/decisions?key=c7").statusCode());
    assertEquals(400, node.get("/api/v1/decisions?window=w").statusCode());
    assertEquals(404, node.get("/api/v1/decisions?window=v&key=c7").statusCode());
  }

  @Test
  void shouldReplayWithTheValuesThatWindowsHadBeforeThePeriod() throws Exception {
    JsonObject report = replay(RULES.replace("> 140", "> 145"), lastHundred);

    assertEquals(100, report.getInteger("messages"));
    assertEquals(45, report.getInteger("changed"));
    assertFalse(report.encode().contains("'w' starts empty"), report::encode);
  }

  @Test
  void shouldCountAWindowAgainIfRulesNeedOtherValues() throws Exception {
    for (String rules :
        List.of(
            RULES.replace("w.count", "w.count_before"),
            RULES.replace("w.count > 140", "w[lower(card)].count > 141"),
            RULES.replace("1h", "2h").replace("> 140", "> 141"))) {
      JsonObject report = replay(rules, Instant.EPOCH);

      assertEquals(MESSAGES, report.getInteger("messages"));
      assertEquals(9, report.getInteger("changed"), rules);
      assertTrue(report.encode().contains("'w' starts empty"), rules);
    }
  }

  @Test
  void shouldCountAWindowAgainAfterADifferentUncount() throws Exception {
    JsonObject report = replay(RULES + "rule free { when n < 50  uncount w }", Instant.EPOCH);

    assertEquals(45, report.getInteger("changed"));
    assertTrue(report.encode().contains("uncount different messages"), report::encode);
  }

  @Test
  void shouldFillAWindowFromDisk() throws Exception {
    apply(node, "window later { key card  over 1d }");

    run(node, 0, "window fill later --since 1h");

    assertTrue(run(node, 0, "window show later c7").startsWith("count: 150"));
  }

  /** Returns the report of the node, with which that of the command must agree. */
  private static JsonObject replay(String rules, Instant since) throws Exception {
    byte[] body = JsonObject.of("rules", rules, "since", since.toString()).toBuffer().getBytes();
    List<String> lines =
        node.post("/api/v1/catalog/replay?progress=true", "application/json", body)
            .body()
            .lines()
            .toList();
    assertEquals(0, new JsonObject(lines.getFirst()).getInteger("percent"), lines::toString);
    JsonObject report = new JsonObject(lines.getLast());
    Path file = Files.writeString(dir.resolve("new.distric"), rules);
    String local = run(node, 1, "replay -o json --since %s -f %s".formatted(since, file));
    assertEquals(report.getJsonObject("rules"), new JsonObject(local).getJsonObject("rules"));
    return report;
  }

  private static void apply(LocalNode to, String rules) throws Exception {
    var answer = to.post("/api/v1/catalog", "text/x-distric", rules.getBytes(UTF_8));
    assertEquals(200, answer.statusCode(), answer.body());
  }

  private static void send(LocalNode to, int from, int end) throws Exception {
    for (int n = from; n < end; n += 100) {
      String batch =
          IntStream.range(n, n + 100).mapToObj(LongPastTest::message).toList().toString();
      assertEquals(2, to.send(batch).statusCode() / 100);
    }
  }

  private static JsonObject message(int n) {
    JsonObject message = JsonObject.of("message_id", "m" + n, "n", n, "text", "x".repeat(4000));
    return n % 10 == 0 ? message : message.put("card", "c" + n % 10);
  }

  private static List<String> listed(String options) {
    return ids(run(node, 0, "message list " + options));
  }

  private static List<String> ids(IntPredicate wanted) {
    return IntStream.range(0, MESSAGES).filter(wanted).mapToObj(n -> "m" + n).sorted().toList();
  }

  private static List<String> ids(String lines) {
    return lines.lines().map(it -> new JsonObject(it).getString("message_id")).sorted().toList();
  }

  private static String run(LocalNode on, int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command + " --url " + on.node().url()), console::err);
    return console.out();
  }
}

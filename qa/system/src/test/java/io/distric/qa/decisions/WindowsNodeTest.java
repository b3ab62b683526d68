package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests time windows on a single node. */
final class WindowsNodeTest {

  private static final String RULES =
      """
      schema Payment match type == "payment" { type: string, card: string, amount: int }
      window per_card { on Payment  key card  over 1h  sum spent: amount }
      window pairs { on Payment  key card, amount  over 1h }
      rule hide { on Payment  priority 20  remove card }
      rule many { on Payment  when per_card.count > 2  reply { seen: per_card.count } }
      rule large { on Payment  when amount > 1000 and per_card.count > 0  run check { seen: per_card.count } }
      window tips { key tipper  over 1h  max top: 1 }
      rule tip { priority 5  when tips.count > 1 and tip > 5  reply { seen: tips.count } }
      table blocked key card live
      rule ping { when ping is present  reply { pong: ping } }
      workflow check { input { seen: int }  task look: core.echo { seen: input.seen } }
      """;

  @TempDir private static Path shared;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = start(shared, RULES, "ingest.validation", "strict", "coordinate.partitions", "2");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldCountABatchInItsOrderWithoutInvalidAndRepeatedMessages() throws Exception {
    // given
    String invalid = "{\"type\": \"payment\", \"card\": \"batch\", \"amount\": \"x\"}";
    String lines =
        String.join(
            "\n",
            pay("b1", "batch", 1),
            invalid,
            pay("b2", "batch", 2),
            pay("b1", "batch", 1),
            pay("b2", "batch", 9),
            pay("b3", "batch", 4));

    // when
    List<JsonObject> receipts = LocalNode.lines(batch(node, lines));

    // then
    assertEquals(
        List.of("[\"hide\"]", "422", "[\"hide\"]", "[\"hide\"]", "409", "[\"hide\",\"many\"]"),
        receipts.stream()
            .map(
                it ->
                    it.containsKey("error")
                        ? it.getJsonObject("error").getValue("status")
                        : it.getValue("matched"))
            .map(String::valueOf)
            .toList());
    assertTrue(
        run(node, 0, "window show per_card batch").startsWith("count: 3\nspent: 7\ndistric: note"));
    assertTrue(run(node, 0, "window show pairs batch 4").startsWith("count: 1\ndistric: note"));
    assertTrue(run(node, 1, "window show pairs batch").contains("one value for each field"));
  }

  @Test
  void shouldNotCountAMessageThatARuleRefusesForAWrongType() throws Exception {
    // given
    assertEquals(202, tip("w1", "ann", "9").statusCode(), "no rule depends on the first tip");

    // when
    HttpResponse<String> wrongTip = tip("w2", "ann", "9");
    HttpResponse<String> wrongKey = tip("w2", List.of("ann"), 9);
    HttpResponse<String> corrected = tip("w2", "ann", 9);

    // then
    assertEquals(422, wrongTip.statusCode(), wrongTip::body);
    assertEquals(422, wrongKey.statusCode(), wrongKey::body);
    assertEquals(JsonObject.of("seen", 2), LocalNode.object(corrected).getJsonObject("reply"));
    assertEquals(202, tip("w1", "ann", "9").statusCode(), "the first tip can be repeated");
  }

  private static HttpResponse<String> tip(String id, Object tipper, Object tip) throws Exception {
    return node.send(JsonObject.of("message_id", id, "tipper", tipper, "tip", tip).encode());
  }

  @Test
  void shouldTryAMessageWithoutCountingIt() throws Exception {
    // given
    node.send(pay("t1", "trial", 1));
    node.send(pay("t2", "trial", 1));
    byte[] body = ("{\"message\": " + pay("t1", "trial", 1) + "}").getBytes(StandardCharsets.UTF_8);

    // when
    HttpResponse<String> trial = node.post("/api/v1/catalog/trial", "application/json", body);

    // then
    assertEquals(
        List.of("hide", "many"), LocalNode.object(trial).getJsonArray("matched").getList());
    assertEquals(2, count(node, "trial"));
  }

  @Test
  void shouldExplainPastMessagesWithTheirValuesAndStoreNoRemovedField() throws Exception {
    // given
    String card = "4111-secret";
    node.send(pay("e1", card, 1));
    assertEquals("completed", node.result(pay("e2", card, 2000)).getString("status"));
    byte[] third = pay("e3", card, 1).getBytes(StandardCharsets.UTF_8);
    JsonObject receipt =
        LocalNode.object(node.post("/api/v1/messages?explain=true", "application/json", third));
    node.send(pay("e4", card, 1));
    node.send("{\"message_id\": \"e5\", \"ping\": 7}");

    // when
    List<JsonObject> past =
        Stream.of("e2", "e3", "e5")
            .map(id -> node.json("/api/v1/messages/" + id + "/explain"))
            .toList();

    // then
    assertTrue(
        receipt.getJsonObject("explain").encode().contains("\"per_card.count\":3"),
        receipt::encode);
    assertEquals(
        "{\"count\":2,\"spent\":2001}",
        past.get(0).getJsonObject("windows").getJsonObject("per_card").encode());
    assertEquals(1, past.get(0).getJsonArray("instances").size());
    assertEquals("{\"seen\":3}", past.get(1).getJsonObject("reply").encode());
    assertEquals("{\"pong\":7}", past.get(2).getJsonObject("reply").encode());
    assertTrue(past.get(2).getBoolean("agrees"));
    assertTrue(run(node, 0, "explain --message-id e3").contains("window per_card: {\"count\":3"));
    try (Stream<Path> files = Files.walk(node.node().data())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(
            Files.readString(file, StandardCharsets.ISO_8859_1).contains(card), file::toString);
      }
    }
  }

  @Test
  void shouldKeepALiveTableIfASpreadsheetHasRoundedAKey(@TempDir Path dir) throws Exception {
    // given
    run(node, 0, "table put blocked 4111222233334444");
    Path file = Files.writeString(dir.resolve("blocked.csv"), "card;reason\n4,11122E+15;lost\n");
    Path lines = Files.writeString(dir.resolve("blocked.ndjson"), "{\"card\":\"4,11122E+15\"}");

    // when
    String refusal = run(node, 1, "table load blocked -f " + file);
    String ofNode = run(node, 1, "table load blocked -f " + lines);

    // then
    assertTrue(refusal.contains("line 2 of the file 'blocked.csv'"), refusal);
    assertTrue(refusal.contains("has rounded this key"), refusal);
    assertTrue(ofNode.contains("has rounded the key '4,11122E+15'"), ofNode);
    assertTrue(run(node, 0, "table rows blocked").contains("4111222233334444"));
  }

  @Test
  void shouldNotStoreARemovedValueInAViolation(@TempDir Path dir) throws Exception {
    try (LocalNode flagging = start(dir, RULES, "ingest.validation", "flag")) {
      // given
      String card = "4111222233334444";

      // when
      JsonObject receipt =
          flagging.result("{\"type\": \"payment\", \"card\": " + card + ", \"amount\": 2000.5}");

      // then
      assertEquals("completed", receipt.getString("status"));
      StringBuilder stored = new StringBuilder();
      try (Stream<Path> files = Files.walk(flagging.node().data())) {
        // The node renames a part file when it is complete.
        for (Path file :
            files
                .filter(it -> !it.toString().endsWith(".part") && Files.isRegularFile(it))
                .toList()) {
          stored.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
      }
      assertEquals(-1, stored.indexOf(card));
      assertTrue(stored.indexOf("must be a whole number, not the number 2000.5") >= 0);
    }
  }

  @Test
  void shouldKeepWindowsAcrossChangesOfRulesRestartsAndBackups(@TempDir Path dir) throws Exception {
    // given
    String backup = dir.resolve("one.backup").toString();
    try (LocalNode old = start(dir, "rule none { when a is present  set b = 1 }")) {
      assertFalse(old.get("/api/v1/cluster/status").body().contains("facts"));
    }
    try (LocalNode first = start(dir, RULES)) {
      first.send(pay("r1", "kept", 1));
    }
    try (LocalNode restarted = start(dir, RULES.replace("> 2", "> 1"))) {
      restarted.send(pay("r2", "kept", 1));
      run(restarted, 0, "backup create " + backup);
    }

    // when
    Path copy = Files.createDirectories(dir.resolve("copy"));
    assertEquals(
        0, new Console().run("backup restore " + backup + " --data " + copy.resolve("data")));

    // then
    try (LocalNode restored = start(copy, RULES, "coordinate.openInstancesMax", "1")) {
      restored.release();
      restored.send(pay("r1", "kept", 1));
      restored.send(pay("r3", "kept", 1));
      assertEquals(3, count(restored, "kept"));
      assertEquals(200, restored.get("/api/v1/messages/r1/explain").statusCode());
      assertRefusesEffectsBeforeCounting(restored, copy);
    }
  }

  private static void assertRefusesEffectsBeforeCounting(LocalNode full, Path dir)
      throws Exception {
    Files.writeString(
        dir.resolve("rules/wait.distric"), "workflow idle { wait pause: signal(\"never\") }");
    byte[] input = {'{', '}'};
    LocalCluster.await(
        "an open instance",
        () ->
            full.post("/api/v1/workflows/idle/run", "application/json", input).statusCode() == 202);
    assertEquals(429, full.send(pay("o1", "full", 2000)).statusCode());
    assertEquals(202, full.send(pay("o2", "full", 1)).statusCode());
    assertEquals(1, count(full, "full"));
  }

  private static LocalNode start(Path dir, String rules, String... settings) throws Exception {
    Path folder = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(folder.resolve("rules.distric"), rules);
    return LocalNode.start(
        dir,
        "",
        Stream.concat(Stream.of("catalog.dir", folder.toString()), Stream.of(settings))
            .toArray(String[]::new));
  }

  private static String pay(String id, String card, int amount) {
    return JsonObject.of("message_id", id, "type", "payment", "card", card, "amount", amount)
        .encode();
  }

  private static HttpResponse<String> batch(LocalNode to, String lines) throws Exception {
    return to.post(
        "/api/v1/messages", "application/x-ndjson", lines.getBytes(StandardCharsets.UTF_8));
  }

  private static int count(LocalNode at, String card) {
    return at.json("/api/v1/windows/per_card?key=" + card)
        .getJsonObject("values")
        .getInteger("count");
  }

  private static String run(LocalNode at, int code, String command) {
    Console console = new Console();
    int exit = console.run(command + " --url " + at.node().url());
    assertEquals(code, exit, console::err);
    return console.out() + console.err();
  }
}

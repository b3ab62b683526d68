package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests replay and export with the messages that a node has stored. */
final class ReplayNodeTest {

  private static final String RULES =
      """
      window w { key card  where card is present  over 1h }
      table blocked key shop live
      rule hide { priority 20  when pin is present  remove pin }
      rule many { when w.count > 2  reply { seen: w.count }  emit "many" { n: n } }
      rule order { when order is present  run check { at: now() } }
      rule closed { when blocked[shop] is present  emit "closed" { n: n } }
      rule tryout { shadow true  when n > 1  emit "tried" }
      workflow check { input { at: timestamp }  task look: core.echo { a: 1 } }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Path folder = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(folder.resolve("rules.distric"), RULES);
    node = LocalNode.start(dir, "", "catalog.dir", folder.toString(), "coordinate.partitions", "2");
    Path rows = Files.writeString(dir.resolve("rows.csv"), "shop\ns1\n");
    run(0, "table load blocked -f " + rows);
    for (int n = 1; n <= 4; n++) {
      node.send("{\"message_id\":\"c%d\",\"card\":\"a\",\"n\":%d}".formatted(n, n));
    }
    node.send("{\"message_id\":\"o1\",\"order\":1,\"pin\":\"pin-secret\"}");
    node.send("{\"message_id\":\"o2\",\"order\":2,\"shop\":\"s1\"}");
    node.send("{\"message_id\":\"o3\",\"order\":3}");
    byte[] input = "{\"at\":\"2026-01-15T12:00:00Z\"}".getBytes(StandardCharsets.UTF_8);
    assertEquals(
        2, node.post("/api/v1/workflows/check/run", "application/json", input).statusCode() / 100);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldExportEachMessageOnceInOrderWithoutRemovedFields() {
    String lines = run(0, "message export --since 1h");
    assertEquals(
        List.of("c1", "c2", "c3", "c4", "o1", "o2", "o3"),
        lines.lines().map(it -> new JsonObject(it).getString("message_id")).toList());
    assertFalse(lines.contains("pin-secret"));
    assertEquals("", run(0, "message export --since 2999-01-01T00:00:00Z"));
  }

  @Test
  void shouldSearchTheDecisionsOfBothStores() {
    // An export waits until the latest messages are kept.
    run(0, "message export");

    assertEquals(List.of("c1", "c2", "c3", "c4", "o1", "o2", "o3"), listed("--since 1h"));
    assertEquals(List.of("o1", "o2", "o3"), listed("--rule order"));
    assertEquals(List.of("c4"), listed("--reply SEEN --text :4"));
    assertEquals(List.of("o2"), listed("--message o2"));
    assertEquals(List.of(), listed("--text pin-secret"));
    assertEquals(List.of(), listed("--before 1h"));
    assertEquals(2, listed("--count 2").size());
    assertEquals("", run(2, "message list --from start"));
  }

  @Test
  void shouldExplainWithThePayloadButWithoutRemovedFields() {
    JsonObject explained = node.json("/api/v1/messages/o1/explain");

    assertEquals(1, explained.getJsonObject("message").getInteger("order"));
    assertEquals("[\"/pin\"]", explained.getJsonArray("lost").encode());
    assertFalse(explained.encode().contains("pin-secret"));
  }

  private static List<String> listed(String options) {
    String lines = run(0, "message list " + options);
    return lines.lines().map(it -> new JsonObject(it).getString("message_id")).sorted().toList();
  }

  @Test
  void shouldFindNoDifferenceForTheActiveCatalog() throws Exception {
    String report = run(0, "replay --since 1h -f " + write(RULES));
    for (String part :
        List.of("0 of 7 results", "/pin in 1 messages", "messages are from", "of then: 1 in")) {
      assertTrue(report.contains(part), report);
    }
    // Only this message differs: the rule that removed its field does not find it again.
    assertTrue(report.contains("note: 1 messages matched other rules"), report);
    assertTrue(report.contains("does here; the first is o1"), report);
  }

  @Test
  void shouldReportChangedDecisionsWithExamples() throws Exception {
    // given
    Path fresh = write(RULES.replace("> 2", "> 1").replace("order is present", "order > 1"));

    // when
    JsonObject report = new JsonObject(run(1, "replay -o json --since 1h -f " + fresh));

    // then
    assertEquals(
        "{\"reply\":1,\"workflows\":1,\"signals\":0,\"events\":1}",
        report.getJsonObject("changes").encode());
    assertEquals(
        "{\"before\":2,\"after\":3}", report.getJsonObject("rules").getJsonObject("many").encode());
    assertEquals("c2", report.getJsonArray("examples").getJsonObject(0).getString("message"));
  }

  @Test
  void shouldReportTheSameOnTheNode() throws Exception {
    // given
    String rules = RULES.replace("> 2", "> 1").replace("order is present", "order > 1");
    JsonObject body = JsonObject.of("rules", rules, "since", "2020-01-01T00:00:00Z");

    // when
    JsonObject here = new JsonObject(run(1, "replay -o json --since 1h -f " + write(rules)));
    JsonObject there =
        new JsonObject(
            node.post("/api/v1/catalog/replay", "application/json", body.toBuffer().getBytes())
                .body());

    // then
    here.remove("notes");
    there.remove("notes");
    assertEquals(here, there);
  }

  @Test
  void shouldReplayAFileAcrossAQuietPeriod() throws Exception {
    // given
    Path lines =
        Files.writeString(
            dir.resolve("past.jsonl"),
            """
            {"card": "a", "t": 1000}
            {"card": "a", "t": 1001}
            {"card":
            {"card": "a", "t": 900000}
            {"card": "a", "t": 900001}
            """);
    Path fresh = write(RULES.replace("> 2", "> 1"));

    // when
    String report =
        run(
            1,
            "replay -m %s --time-field t -f %s --against %s".formatted(lines, fresh, write(RULES)));

    // then
    assertTrue(report.startsWith("2 of 4 results change"), report);
    assertTrue(report.contains("reply: none -> {\"seen\":2}"), report);
    assertTrue(report.contains("1 messages could not be read; the first is line 3"), report);
  }

  @Test
  void shouldReplayAWindowWhoseKeyIsRemoved(@TempDir Path own) throws Exception {
    // given
    String rules =
        """
        window w { key card  over 1h }
        rule hide { priority 20  remove card }
        rule many { when w.count > 2  reply { deny: true } }
        """;
    Path folder = Files.createDirectories(own.resolve("rules"));
    Files.writeString(folder.resolve("rules.distric"), rules);
    try (LocalNode other = LocalNode.start(own, "", "catalog.dir", folder.toString())) {
      other.send("[{\"card\":\"a\"},{\"card\":\"a\"},{\"card\":\"a\"}]");
      Console console = new Console();

      // when
      console.run(
          "replay --since 1h -f %s --url %s"
              .formatted(write(rules.replace("> 2", "> 1")), other.node().url()));

      // then
      assertTrue(console.out().startsWith("1 of 3 results"), console.out() + console.err());
    }
  }

  @Test
  void shouldCountRulesAndShadowRules() throws Exception {
    List<String> lines = node.get("/metrics").body().lines().toList();
    assertTrue(lines.contains("distric_rule_hits_total{rule=\"many\"} 2.0"), lines::toString);
    assertTrue(lines.contains("distric_rule_hits_total{rule=\"tryout\"} 3.0"), lines::toString);
  }

  private static Path write(String rules) throws Exception {
    return Files.writeString(Files.createTempFile(dir, "new", ".distric"), rules);
  }

  private static String run(int code, String command) {
    Console console = new Console();
    int exit = console.run(command + " --url " + node.node().url());
    assertEquals(code, exit, () -> console.err() + console.out());
    return console.out();
  }
}

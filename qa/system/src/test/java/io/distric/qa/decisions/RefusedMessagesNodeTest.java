package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a message which the rules refuse changes no window of a node. */
final class RefusedMessagesNodeTest {

  private static final String RULES =
      """
      window seen { key card  over 1h  max top: n  previous last: n }
      decision fee { when { v: int }  then { points: int }  hit first  row any => 1 }
      decision zone { when { z: enum("a", "b") = lower(v) }  then { p: int }  hit first  row any => 1 }
      model risk from "risk.txt" { a: v }
      rule count { priority 9  reply { count: seen.count, top: seen.top, last: seen.last } }
      rule by_table { when kind == "table"  reply { fee: fee.points } }
      rule by_column { when kind == "column"  reply { zone: zone.p } }
      rule by_model { when kind == "model"  reply { risk: risk.value } }
      rule by_key { when kind == "key"  run job {} with { key: v, on_running: "wait" } }
      rule by_delay { when kind == "delay"  run job {} with { delay: v } }
      rule by_time { when kind == "time"  run job {} with { start_at: v } }
      rule by_let { let due = timestamp(v) - 1d  when kind == "let"  run job {} with { start_at: due } }
      rule by_cooldown { when kind == "cooldown"  run job {} with { key: card, cooldown: v } }
      rule by_timeout { when kind == "timeout"  run job {} with { timeout: v } }
      rule by_batch { when kind == "batch"  run many {} with { key: card, batch: { quiet: v } } }
      rule by_keep { when kind == "keep"  signal idle.go { id: card } with { key: card, keep: v } }
      rule first { when kind == "first" and seen.count == 1  run job {} with { delay: v } }
      rule later { when kind == "later" and seen.count > 1  run job {} with { delay: v } }
      workflow job { task look: core.echo {} }
      workflow many { task look: core.echo { items: input.items } }
      workflow idle { wait pause: signal("go") with { where: pause.result.id == input.id } }
      """;
  private static final String TREES =
      """
      tree
      objective=regression
      feature_names=a
      feature_infos=[0:100]

      Tree=0
      split_feature=0
      threshold=10
      decision_type=8
      left_child=-1
      right_child=-2
      leaf_value=1 2

      end of trees
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Path folder = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(folder.resolve("rules.distric"), RULES);
    Files.writeString(folder.resolve("risk.txt"), TREES);
    node = LocalNode.start(dir, "", "catalog.dir", folder.toString(), "coordinate.partitions", "2");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          table    | 99.5         | 99
          table    | "99"         | 99
          column   | "C"          | "A"
          model    | "7"          | 7
          key      | null         | "k"
          key      | ["k"]        | "k"
          delay    | null         | "1h"
          delay    | "soon"       | "1h"
          delay    | 5            | "1h"
          time     | "2030-01-01" | "2030-01-01T00:00:00Z"
          let      | "never"      | "2030-01-01T00:00:00Z"
          cooldown | "soon"       | "1h"
          timeout  | "soon"       | "1h"
          batch    | null         | "1h"
          batch    | "soon"       | "1h"
          keep     | "soon"       | "1h"
          """)
  void shouldCountOnlyTheCorrectedMessage(String kind, String wrong, String right)
      throws Exception {
    // given
    String card = kind + wrong.hashCode();
    HttpResponse<String> refused = node.send(message(card, 9, kind, wrong));
    assertEquals(422, refused.statusCode(), refused::body);

    // when
    HttpResponse<String> corrected = node.send(message(card, 1, kind, right));

    // then
    assertEquals(202, corrected.statusCode(), corrected::body);
    JsonObject reply = LocalNode.object(corrected).getJsonObject("reply");
    assertEquals(1, reply.getInteger("count"));
    assertEquals(1, reply.getInteger("top"));
    assertEquals(null, reply.getValue("last"));
  }

  @Test
  void shouldJudgeAMessageOfABatchByTheCountsOfTheEarlierOnes() throws Exception {
    // when
    List<String> results =
        batch(
            line("l1", "later", "null"),
            line("l1", "later", "null"),
            line("l2", "later", "null"),
            line("l2", "later", "\"1h\""),
            line("l3", "later", "\"soon\""),
            line("l4", "later", "\"1h\""));

    // then
    assertEquals(List.of("count 1", "count 1", "422", "count 2", "422", "count 3"), results);
  }

  @Test
  void shouldAcceptAMessageWhoseRuleOnlyAppliesToAnEarlierOneOfItsBatch() throws Exception {
    // when
    List<String> results = batch(line("f1", "first", "\"1h\""), line("f2", "first", "null"));

    // then
    assertEquals(List.of("count 1", "count 2"), results);
  }

  private static String message(String card, int n, String kind, String value) {
    return "{\"message_id\": \"%s\", \"card\": \"%s\", \"n\": %d, \"kind\": \"%s\", \"v\": %s}"
        .formatted(card, card, n, kind, value);
  }

  private static String line(String id, String kind, String value) {
    return "{\"message_id\": \"%s\", \"card\": \"%s\", \"kind\": \"%s\", \"v\": %s}"
        .formatted(id, kind, kind, value);
  }

  private static List<String> batch(String... lines) throws Exception {
    byte[] body = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    return LocalNode.lines(node.post("/api/v1/messages", "application/x-ndjson", body)).stream()
        .map(
            it ->
                it.containsKey("error")
                    ? String.valueOf(it.getJsonObject("error").getValue("status"))
                    : "count " + it.getJsonObject("reply").getValue("count"))
        .toList();
  }
}

package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests windows with {@code time} on a node. */
final class EventTimeTest {

  private static final String RULES =
      """
      schema Payment match type == "payment" { type: string, card: string, at?: timestamp }
      window recent { on Payment  key card  over 1h  time at  late 1d  min first: at }
      rule answer {
        on Payment
        reply { earlier: recent.count_before, own: recent.now == at, first: recent.first }
      }
      """;

  @Test
  void shouldCountADelayedBatchAtItsOwnTimesAndReplayIt(@TempDir Path dir) throws Exception {
    // given
    Path folder = Files.createDirectories(dir.resolve("rules"));
    Path rules = Files.writeString(folder.resolve("rules.distric"), RULES);
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofHours(10));
    Instant second = start.plus(Duration.ofHours(2));
    String lines =
        String.join(
            "\n",
            pay("a", start),
            pay("b", second),
            pay("c", second.plusSeconds(60)),
            pay("b", second),
            pay("d", start.minus(Duration.ofDays(2))));
    try (LocalNode node = LocalNode.start(dir, "", "catalog.dir", folder.toString())) {

      // when
      byte[] body = lines.getBytes(StandardCharsets.UTF_8);
      List<JsonObject> replies =
          LocalNode.lines(node.post("/api/v1/messages", "application/x-ndjson", body)).stream()
              .map(receipt -> receipt.getJsonObject("reply"))
              .toList();

      // then
      assertEquals(
          List.of("0 true", "0 true", "1 true", "0 true", "0 false"),
          replies.stream().map(it -> it.getValue("earlier") + " " + it.getValue("own")).toList());
      assertEquals(second.toString(), replies.get(2).getString("first"));
      assertTrue(node.get("/metrics").body().contains("distric_window_untimed_total 1"));
      assertTrue(run(node, "explain --message-id d").contains("answer"));
      assertEquals("count: 1", run(node, "window show recent 4111").lines().findFirst().orElse(""));
      String replay = run(node, "replay -f " + rules + " --since 1h");
      assertTrue(replay.contains("counted at their receipt in window 'recent'"), replay);
    }
  }

  private static String pay(String id, Instant at) {
    return JsonObject.of("message_id", id, "type", "payment", "card", "4111", "at", at.toString())
        .encode();
  }

  private static String run(LocalNode node, String command) {
    Console console = new Console();
    assertEquals(0, console.run(command + " --url " + node.node().url()), console::err);
    return console.out() + console.err();
  }
}

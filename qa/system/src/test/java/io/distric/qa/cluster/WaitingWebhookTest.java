package io.distric.qa.cluster;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A webhook whose receiver refuses its events, as an operator sees it. */
final class WaitingWebhookTest {

  private static final String RULES = "rule tell { when n > 0  emit \"told\" { n: n } }";

  private final AtomicInteger answer = new AtomicInteger(401);

  @TempDir private Path dir;

  @Test
  void shouldListTheGapAcrossARestartUntilAnOperatorSkipsIt() throws Exception {
    try (WebhookReceiver hooks = new WebhookReceiver(_ -> answer.get())) {
      // given: the refused event expires
      try (LocalNode node = start()) {
        run(node, 0, "webhook create " + hooks.url() + " --type rule.emitted");
        String early = run(node, 5, "webhook skip " + webhook(node).getString("webhook_id"));
        assertTrue(early.contains("waits at no event or gap"), early);
        node.send("{\"n\": 1}");
        await("it is suspended", () -> webhook(node).getString("status").equals("suspended"));
      }
      answer.set(200);
      try (LocalNode node = start()) {
        String id = webhook(node).getString("webhook_id");
        String from = webhook(node).getJsonObject("gap").getString("from");
        assertTrue(run(node, 0, "webhook list").contains("the journal lacks the unsent events"));
        await("the metric", () -> node.get("/metrics").body().contains("webhook=\"" + id));
        assertTrue(run(node, 1, "doctor").contains("webhook " + id + " is suspended"));
        assertEquals(List.of(), hooks.accepted());

        // when
        run(node, 0, "webhook skip " + id);

        // then
        await("it is active", () -> webhook(node).getString("status").equals("active"));
        JsonObject gap = new JsonObject(hooks.accepted().getFirst().body());
        assertEquals("stream.gap", gap.getString("type"));
        assertEquals(from, gap.getJsonObject("data").getString("from"));
        node.send("{\"n\": 2}");
        await("the next event", () -> hooks.accepted().getLast().body().contains("\"n\":2"));
      }
    }
  }

  private LocalNode start() throws Exception {
    Files.writeString(Files.createDirectories(dir.resolve("catalog")).resolve("a.distric"), RULES);
    return LocalNode.start(
        dir, "rules: []", "journal.retention", "2s", "webhook.retryDelayMax", "1s");
  }

  private static JsonObject webhook(LocalNode node) {
    return node.json("/api/v1/webhooks").getJsonArray("webhooks").getJsonObject(0);
  }

  private static String run(LocalNode node, int code, String command) {
    Console console = new Console();
    int exit = console.run(command + " --url " + node.node().url());
    assertEquals(code, exit, () -> console.out() + console.err());
    return console.out() + console.err();
  }
}

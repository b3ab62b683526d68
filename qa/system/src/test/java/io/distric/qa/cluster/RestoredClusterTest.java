package io.distric.qa.cluster;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Cursor;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a restored copy beside its original. */
@Tag("all")
final class RestoredClusterTest {

  private static final String CATALOG =
      """
      rules:
        - {id: call, when: delay is present, actions: [{workflow: call, delay: {ref: delay}}]}
        - {id: echo, when: n is present, actions: [{workflow: echo}]}
      workflows:
        - {id: call, tasks: [{id: post, task: http.post, params: {url: "URL"}}]}
        - {id: echo, tasks: [{id: echo, task: core.echo}]}
      """;

  private static final String[] PARTITIONS = {"coordinate.partitions", "2"};

  @TempDir private Path dir;

  @Test
  void shouldStartNothingUntilItIsReleasedAndGiveItsEventsOtherIds() throws Exception {
    try (HeldCalls calls = new HeldCalls();
        WebhookReceiver hooks = new WebhookReceiver(request -> 200)) {
      // given: a task that runs, an instance that starts soon, and events after the backup
      String catalog = CATALOG.replace("URL", calls.url());
      String backup = dir.resolve("one.backup").toString();
      String delayed;
      List<String> aroundBackup;
      String cursor;
      try (LocalNode old = LocalNode.start(dir, catalog, PARTITIONS)) {
        run(old, 0, "webhook create " + hooks.url() + " --type message.accepted");
        old.send("{\"message_id\": \"a\", \"delay\": \"0s\"}");
        calls.awaitRunning(1);
        JsonObject receipt = LocalNode.object(old.send("{\"delay\": \"3s\"}"));
        delayed = receipt.getJsonArray("instances").getString(0);
        String before = old.instance(delayed).getString("status");
        run(old, 0, "backup create " + backup);
        // On a slow machine, the delay can end during the backup.
        aroundBackup = List.of(before, old.instance(delayed).getString("status"));
        cursor = LocalNode.object(old.send("{\"n\": 1}")).getString("position");
        await("three events", () -> hooks.accepted().size() == 3);
        calls.awaitRunning(2);
      }
      Path copy = Files.createDirectories(dir.resolve("copy"));
      Console console = new Console();
      int exit = console.run("backup restore " + backup + " --data " + copy.resolve("data"));
      assertEquals(0, exit, console::err);

      // when
      try (LocalNode held = startWithBrokenSource(copy, catalog, calls.url())) {
        // then
        assertTrue(run(held, 1, "doctor").contains("distric cluster release"));
        HttpResponse<String> refused = held.send("{\"n\": 2}");
        assertEquals(503, refused.statusCode(), refused.body());
        assertTrue(refused.body().contains("distric cluster release"), refused.body());
      }
      try (LocalNode node = LocalNode.start(copy, catalog, PARTITIONS)) {
        assertTrue(run(node, 0, "cluster status").contains("Held"));
        String status = node.instance(delayed).getString("status");
        assertTrue(aroundBackup.contains(status), status);
        assertEquals(List.of(2, 3), List.of(calls.received(), hooks.accepted().size()));

        // when
        assertFalse(run(node, 0, "cluster release --yes").contains("Held"));

        // then
        await("both tasks start", () -> calls.received() == 4);
        node.send("{\"message_id\": \"new\", \"n\": 3}");
        await("the new event", () -> hooks.accepted().toString().contains("\"new\""));
        assertNamesAnotherCluster(hooks, cursor, node);
      }
    }
  }

  /** This start fails if the node opens its source, because the package is missing. */
  private static LocalNode startWithBrokenSource(Path dir, String catalog, String url)
      throws Exception {
    return LocalNode.start(
        dir,
        catalog,
        "coordinate.partitions",
        "2",
        "mqtt.url",
        "mqtt://" + URI.create(url).getAuthority(),
        "mqtt.topics",
        "orders",
        "mqtt.packageDir",
        dir.resolve("missing").toString());
  }

  private static void assertNamesAnotherCluster(WebhookReceiver hooks, String old, LocalNode node) {
    List<Long> clusters =
        hooks.accepted().stream().map(it -> Cursor.parse(it.id()).orElseThrow().cluster()).toList();
    assertEquals(Cursor.parse(old).orElseThrow().cluster(), clusters.getFirst());
    assertNotEquals(clusters.getFirst(), clusters.getLast());
    String refused =
        run(node, 1, "webhook create " + hooks.url() + " --type task.failed --from " + old);
    assertTrue(refused.contains("cursor of another cluster"), refused);
  }

  private static String run(LocalNode node, int code, String command) {
    Console console = new Console();
    int exit = console.run(command + " --url " + node.node().url());
    assertEquals(code, exit, console::err);
    return console.out() + console.err();
  }
}

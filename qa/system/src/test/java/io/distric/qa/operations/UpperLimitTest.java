package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Expired data leaves the answers and the files of idle nodes. */
final class UpperLimitTest {

  private static final String MARKER = "DE02120300000000202051";

  private static final String[] SHORT_TIMES = {
    "journal.retention", "4s",
    "coordinate.dedupWindow", "4s",
    "coordinate.deadLetterRetention", "4s",
    "coordinate.purgeWithin", "2s"
  };

  private static final String RULES =
      """
      window seen { key iban  over 30d }
      rule seen { when kind == "seen"  reply { count: seen.count, iban: iban } }
      rule done { when kind == "done"  run copy { iban: iban } }
      rule bad { when kind == "bad"  run refuse { iban: iban } }
      rule open { when kind == "open"  run wait_for_go { iban: iban } }
      workflow copy { task copy: core.echo { iban: input.iban } }
      workflow refuse { fail no: "declined" }
      workflow wait_for_go { wait go: signal("go") }
      """;

  @TempDir private Path dir;

  @Test
  void shouldRemoveExpiredDataOfEachNamespaceForGoodAndKeepOpenInstances() throws Exception {
    Path data = dir.resolve("data");
    String open;
    try (LocalNode node = LocalNode.start(dir, "rules: []", SHORT_TIMES)) {
      // given
      Console console = new Console();
      assertEquals(0, console.run("namespace create shop --url " + node.node().url()));
      applyRules(node, "default");
      applyRules(node, "shop");
      open = start(node, "default", "open", "neighbour");
      List<String> paths = sendMarker(node, "default");
      sendMarker(node, "shop");
      assertFalse(filesWithMarker(data.resolve("namespaces")).isEmpty());

      // when
      awaitNoMarker(data);

      // then
      assertNoMarker(node, paths);
      assertTrue(node.get("/metrics").body().contains("distric_retention_upper_limit 1"));
    }
    try (LocalNode node = LocalNode.start(dir, "rules: []", SHORT_TIMES)) {
      assertEquals(List.of(), filesWithMarker(data));
      assertTrue(node.instance(open).encode().contains("neighbour"));
      assertFalse(findings(node).contains("lacks"), findings(node));
    }
  }

  @Test
  @Tag("all")
  void shouldRemoveExpiredDataOnLeaderAndFollowersAlsoOnOneThatWasDown() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, "rules: []", SHORT_TIMES)) {
      // given
      cluster.awaitNewestLevel();
      applyRules(cluster.node(0), "default");
      String open = start(cluster.node(0), "default", "open", "neighbour");
      List<String> paths = sendMarker(cluster.node(0), "default");
      await("the third has the data", () -> !filesWithMarker(cluster.data(2)).isEmpty());
      cluster.stop(2);

      // when
      awaitNoMarker(cluster.data(0));
      awaitNoMarker(cluster.data(1));
      cluster.start(2);
      awaitNoMarker(cluster.data(2));

      // then
      for (LocalNode node : cluster.nodes()) {
        assertNoMarker(node, paths);
        assertTrue(node.instance(open).encode().contains("neighbour"));
      }
    }
  }

  private static void applyRules(LocalNode node, String namespace) {
    byte[] rules = RULES.getBytes(UTF_8);
    await(
        "the rules are stored",
        () ->
            node.post("/api/v1/catalog", "text/x-distric", rules, "Namespace", namespace)
                    .statusCode()
                < 300);
  }

  /** Returns the routes that show the marker. */
  private static List<String> sendMarker(LocalNode node, String namespace) throws Exception {
    List<String> paths = new ArrayList<>();
    for (String kind : List.of("seen", "unmatched", "done", "bad")) {
      JsonObject receipt = send(node, namespace, kind, MARKER);
      paths.add("/api/v1/messages/" + kind + "/explain");
      if (kind.equals("done") || kind.equals("bad")) {
        paths.add("/api/v1/instances/" + receipt.getJsonArray("instances").getString(0));
      }
    }
    return paths;
  }

  private static String start(LocalNode node, String namespace, String kind, String iban)
      throws Exception {
    return send(node, namespace, kind, iban).getJsonArray("instances").getString(0);
  }

  private static JsonObject send(LocalNode node, String namespace, String kind, String iban)
      throws Exception {
    String json = JsonObject.of("message_id", kind, "kind", kind, "iban", iban).encode();
    await(
        "the message is accepted",
        () -> node.send(json, "Namespace", namespace).statusCode() < 300);
    return LocalNode.object(node.send(json, "Namespace", namespace));
  }

  private static void assertNoMarker(LocalNode node, List<String> paths) throws Exception {
    for (String path : paths) {
      HttpResponse<String> answer = node.get(path);
      assertEquals(404, answer.statusCode(), () -> path + ": " + answer.body());
    }
  }

  private static String findings(LocalNode node) {
    return node.json("/api/v1/cluster/findings").encode();
  }

  private static void awaitNoMarker(Path data) throws IOException {
    try {
      await("no file has the marker", () -> filesWithMarker(data).isEmpty());
    } catch (AssertionError late) {
      throw new AssertionError("the marker is in " + filesWithMarker(data), late);
    }
  }

  private static List<Path> filesWithMarker(Path data) throws IOException {
    return FileSearch.filesWith(MARKER, data);
  }
}

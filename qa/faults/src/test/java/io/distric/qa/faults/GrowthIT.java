package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.NodeProcess;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One namespace multiplies its memory on a node with a small heap, and another one goes on. */
@Tag("all")
final class GrowthIT {

  private static final String HEAP = "256m";

  /** The advised heap for six namespaces: three fixed ones, two teams, and one that closes. */
  private static final String HEAP_OF_TEAMS = "512m";

  private static final String RULES = "text/x-distric";
  private static final String JSON = "application/json";
  private static final String CALM =
      "rule ping { run pong { n: n } } workflow pong { task a: core.echo { n: input.n } }";

  /** A namespace without a rule answers messages with status 503, like a closed one. */
  private static final String IDLE = "rule idle { enabled false  emit \"idle\" }\n";

  private static final String LONG_TEXT =
      IDLE + "workflow main { task a: core.echo { t: \"" + "${input.s}".repeat(900) + "\" } }";
  private static final String LOOPS =
      IDLE
          + """
          // intended: R841
          workflow main {
            foreach a: x in input.l with { parallel: 1000 } {
              foreach b: y in input.l with { parallel: 1000 } {
                foreach c: z in input.l with { parallel: 1000 } { wait s: signal("go") }
              }
            }
          }
          """;
  private static final String INPUT =
      "{\"s\":\"€%s\",\"l\":[%s0]}".formatted("x".repeat(600_000), "0,".repeat(999));

  private final HttpClient client = HttpClient.newHttpClient();
  @TempDir private Path dir;
  private Path data;
  private Path catalog;

  @BeforeEach
  void createFolders() throws IOException {
    data = Files.createDirectory(dir.resolve("data"));
    catalog = Files.createDirectory(dir.resolve("catalog"));
  }

  @Test
  void shouldServeAnotherNamespaceWhileRandomCatalogsGrow() throws Exception {
    // given
    GrowingCatalogs catalogs = new GrowingCatalogs(Seed.random());
    Map<Integer, Integer> statuses = new TreeMap<>();
    try (NodeProcess node = NodeProcess.startWithHeap(HEAP_OF_TEAMS, data, catalog)) {
      create(node, "calm", 4, CALM);
      create(node, "text", 4, LONG_TEXT);
      create(node, "loops", 4, LOOPS);

      // when
      String failed = post(node, "text", "/workflows/main/run?wait=result", JSON, INPUT).body();
      assertEquals(202, post(node, "loops", "/workflows/main/run", JSON, INPUT).statusCode());
      for (int i = 0; i < Cases.of(4, 12); i++) {
        String name = "team" + i;
        create(node, name, i % 2 == 0 ? 4 : 30, catalogs.catalog());
        for (int round = 0; round < 6; round++) {
          String path = round % 3 == 0 ? "/messages" : "/workflows/main/run";
          statuses.merge(
              post(node, name, path, JSON, catalogs.input()).statusCode(), 1, Integer::sum);
          assertCalmWorks(node);
        }
        // The last namespaces go on growing beside the next ones.
        if (i > 0) {
          delete(node, "team" + (i - 1));
        }
      }
      node.kill();

      // then
      assertTrue(failed.contains("value_too_large"), failed);
    }
    System.out.println("statuses: " + statuses);
    assertTrue(
        Set.of(200, 202, 413, 422, 429, 503).containsAll(statuses.keySet()), statuses::toString);
    try (NodeProcess node = NodeProcess.startWithHeap(HEAP_OF_TEAMS, data, catalog)) {
      awaitOpen(node, "calm");
      awaitOpen(node, "loops");
      awaitOpen(node, "text");
      assertCalmWorks(node);
    }
    assertFalse(log().contains("because of a bug"), "the log of the node reports a bug");
  }

  @Test
  void shouldKeepANamespaceClosedThatHasTwiceRunOutOfMemory() throws Exception {
    // given: the budget follows the size of results, and exceeds the heap
    String settings = "execute: {resultBytesMax: 15Mi}\nreplica: {entryBytesMax: 32Mi%s}\n";
    Path file = Files.writeString(dir.resolve("node.yaml"), settings.formatted(""));
    String[] options = {"--config", file.toString()};
    try (NodeProcess node = NodeProcess.startWithHeap(HEAP, data, catalog, options)) {
      create(node, "calm", 4, CALM);
      create(node, "team", 4, LONG_TEXT);
      var _ =
          client.sendAsync(
              request(node, "team", "/workflows/main/run", JSON, INPUT), BodyHandlers.discarding());
      assertEquals(3, node.awaitEnd());
    }

    // when
    for (int i = 0; i < 2; i++) {
      assertEquals(3, NodeProcess.runToEnd(HEAP, data, catalog, options));
    }

    // then
    Matcher entry = Pattern.compile("stays closed.* log entry (team/tasks-0:\\d+)").matcher("");
    try (NodeProcess node = NodeProcess.startWithHeap(HEAP, data, catalog, options)) {
      LocalCluster.await("the log names the entry", () -> entry.reset(log()).find());
      awaitOpen(node, "calm");
      assertCalmWorks(node);
      assertEquals(503, post(node, "team", "/messages", JSON, "{}").statusCode());
    }
    assertTrue(entry.reset(log()).find());
    Files.writeString(file, settings.formatted(", skipEntries: \"" + entry.group(1) + "\""));
    try (NodeProcess node = NodeProcess.startWithHeap(HEAP, data, catalog, options)) {
      awaitOpen(node, "team");
    }
  }

  private void create(NodeProcess node, String name, int memory, String rules) throws Exception {
    String body = JsonObject.of("name", name, "memory_percent", memory).encode();
    HttpResponse<String> created = post(node, "default", "/namespaces", JSON, body);
    assertEquals(201, created.statusCode(), created::body);
    HttpResponse<String> applied = post(node, name, "/catalog", RULES, rules);
    assertEquals(200, applied.statusCode(), applied::body);
  }

  private void delete(NodeProcess node, String name) throws Exception {
    URI uri = URI.create(node.url() + "/api/v1/namespaces/" + name + "?confirm=" + name);
    HttpResponse<String> deleted =
        client.send(HttpRequest.newBuilder(uri).DELETE().build(), BodyHandlers.ofString());
    assertTrue(deleted.statusCode() < 300, deleted::body);
  }

  private void awaitOpen(NodeProcess node, String name) {
    LocalCluster.await(
        name + " is open", () -> post(node, name, "/messages", JSON, "{}").statusCode() != 503);
  }

  private void assertCalmWorks(NodeProcess node) throws InterruptedException {
    HttpResponse<String> result = post(node, "calm", "/messages?wait=result", JSON, "{\"n\":1}");
    assertEquals(200, result.statusCode(), () -> result.body() + node.state());
    assertTrue(result.body().contains("\"completed\""), result::body);
  }

  private HttpResponse<String> post(
      NodeProcess node, String namespace, String path, String type, String body)
      throws InterruptedException {
    try {
      return client.send(request(node, namespace, path, type, body), BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new AssertionError("no answer to " + path + " in " + namespace + node.state(), failed);
    }
  }

  private static HttpRequest request(
      NodeProcess node, String namespace, String path, String type, String body) {
    return HttpRequest.newBuilder(URI.create(node.url() + "/api/v1" + path))
        .header("Namespace", namespace)
        .header("Content-Type", type)
        .timeout(Duration.ofSeconds(90))
        .POST(BodyPublishers.ofString(body))
        .build();
  }

  private String log() throws IOException {
    return Files.readString(dir.resolve("data.log"));
  }
}

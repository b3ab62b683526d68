package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts of a node that cannot use its data folder. */
@Tag("all")
final class RefusedStartTest {

  private static final String CATALOG =
      """
      rules: [{id: all, actions: [{workflow: pay}]}]
      workflows: [{id: pay, tasks: [{id: book, task: core.noop}]}]
      """;

  @TempDir private Path dir;

  @Test
  void shouldChangeNoFileIfThePartitionsOrTheEngineLevelDoNotFit() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      node.result("{}");
    }
    Map<Path, FileTime> before = files();

    // when
    String partitions = refusal(() -> LocalNode.start(dir, CATALOG, "coordinate.partitions", "4"));
    String level = refusal(() -> LocalNode.start(12, dir, CATALOG));

    // then
    assertEquals(before, files());
    assertTrue(partitions.contains("Set coordinate.partitions=1"), partitions);
    assertTrue(level.endsWith("use a newer release"), level);

    // when: a crash has prevented the note of the level
    Files.delete(dir.resolve("data/raft/engine-level"));
    String late = refusal(() -> LocalNode.start(12, dir, CATALOG));

    // then
    assertTrue(late.contains("use a newer release"), late);
    assertFalse(late.contains("Recovery from faults"), late);
  }

  @Test
  void shouldAnswerHealthChecksWhileACoordinatorWaitsForDiskSpace() throws Exception {
    // given
    String port = FreePorts.find(1).getFirst().toString();
    String[] settings = {
      "replica.freeSpaceMin",
      "1000000Gi",
      "http.port",
      port,
      "cluster.coordinators",
      "127.0.0.1:" + port
    };
    FutureTask<LocalNode> start = new FutureTask<>(() -> LocalNode.start(dir, CATALOG, settings));

    // when
    Thread starting = Thread.ofPlatform().start(start);

    // then
    try (HttpClient client = HttpClient.newHttpClient()) {
      LocalCluster.await("the port", () -> get(client, port, "/health/live").statusCode() == 200);
      HttpResponse<String> ready = get(client, port, "/health/ready");
      assertEquals(503, ready.statusCode());
      assertTrue(ready.body().contains("free some space"), ready::body);
      assertEquals(503, get(client, port, "/api/v1/cluster/status").statusCode());
    } finally {
      start.cancel(true);
      starting.join();
    }
  }

  private static HttpResponse<String> get(HttpClient client, String port, String path)
      throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static String refusal(Callable<LocalNode> start) {
    return String.valueOf(assertThrows(IOException.class, () -> start.call().close()).getMessage());
  }

  private Map<Path, FileTime> files() throws IOException {
    Map<Path, FileTime> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(dir.resolve("data"))) {
      for (Path file : all.toList()) {
        files.put(file, Files.getLastModifiedTime(file));
      }
    }
    return files;
  }
}

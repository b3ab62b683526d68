package io.distric.qa.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.launch.Main;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a node whose waiting instances need more than twice the memory that it has for them. */
final class InstancesOnDiskTest {

  private static final String CATALOG =
      """
      rules:
        - {id: r, actions: [{workflow: order, params: {id: {ref: order}, text: {ref: text}}}]}
      workflows:
        - id: order
          inputs: {id: {type: string}, text: {type: string}}
          key: {ref: input.id} # intended: R490
          labels: {order: {ref: input.id}}
          tasks:
            - {id: shipping, wait: {signal: shipped}, timeout: 1h}
            - {id: copy, task: core.echo, params: {text: {ref: input.text}}, after: [shipping]}
          output: {text: {ref: copy.result.text}}
      """;
  private static final String TEXT = "x".repeat(8000);
  private static final int ORDERS = 300;
  private static final int BATCH = 10;

  @TempDir private Path dir;

  @Test
  void shouldKeepInstancesOnDiskThroughARestartAndABackup() throws Exception {
    // given
    Path backup = dir.resolve("backup");
    try (LocalNode node = start(dir)) {
      placeOrders(node);
      assertOnDisk(node, ORDERS);
      ship(node, 0);
    }
    assertEquals(List.of(), files(dir));

    // when
    try (LocalNode node = start(dir)) {
      assertOnDisk(node, ORDERS - 1);
      ship(node, 1);
      assertEquals(0, cli("backup", "create", backup.toString(), "--url", node.node().url()));
    }
    Path other = Files.createDirectories(dir.resolve("other"));
    String data = other.resolve("data").toString();
    assertEquals(0, cli("backup", "restore", backup.toString(), "--data", data));

    // then
    try (LocalNode node = start(other)) {
      assertOnDisk(node, ORDERS - 2);
      assertEquals(0, cli("cluster", "release", "--yes", "--url", node.node().url()));
      ship(node, 2);
    }
  }

  @Test
  void shouldCreateDamagedFilesAgainFromTheLog() throws Exception {
    try (LocalNode node = start(dir)) {
      // given
      placeOrders(node);
      List<Path> damaged = files(dir);
      for (Path file : damaged) {
        Files.write(file, new byte[0]);
      }

      // when
      HttpResponse<String> failed = signal(node, 0);

      // then
      assertEquals(500, failed.statusCode(), failed::body);
      assertTrue(failed.body().contains("could not read or write data;"), failed::body);
      LocalCluster.await("the files are replaced", () -> damaged.stream().noneMatch(Files::exists));
      LocalCluster.await("the node is ready", () -> node.get("/health/ready").statusCode() == 200);
      assertOnDisk(node, ORDERS);
      ship(node, 0);
    }
  }

  private static LocalNode start(Path folder) throws IOException, InterruptedException {
    return LocalNode.start(folder, CATALOG, "coordinate.openBytesMax", "1Mi");
  }

  private static void placeOrders(LocalNode node) throws Exception {
    for (int first = 0; first < ORDERS; first += BATCH) {
      JsonArray batch = new JsonArray();
      for (int n = first; n < first + BATCH; n++) {
        batch.add(JsonObject.of("order", "o-" + n, "text", TEXT));
      }
      HttpResponse<String> answer = node.send(batch.encode());
      assertEquals(202, answer.statusCode(), answer::body);
    }
  }

  private static void assertOnDisk(LocalNode node, int open) throws Exception {
    assertEquals(open, node.count("running"));
    JsonObject labelled = node.json("/api/v1/instances?label=order:o-7");
    assertEquals(1, labelled.getJsonArray("instances").size(), labelled::encode);
    assertTrue(gauge(node, "distric_instances_on_disk") > open * 0.8);
    assertTrue(gauge(node, "distric_instances_disk_bytes") > open * 0.8 * TEXT.length());
    assertTrue(gauge(node, "distric_instances_bytes") < 1 << 20);
  }

  private static void ship(LocalNode node, int order) throws Exception {
    HttpResponse<String> answer = signal(node, order);
    assertEquals(200, answer.statusCode(), answer::body);
    String id = LocalNode.object(answer).getString("workflow_instance_id");
    LocalCluster.await(
        "the order is completed", () -> "completed".equals(node.instance(id).getString("status")));
    assertEquals(TEXT, node.instance(id).getJsonObject("output").getString("text"));
  }

  private static HttpResponse<String> signal(LocalNode node, int order) throws Exception {
    return node.post(
        "/api/v1/workflows/order/signals?business_key=o-" + order,
        "application/json",
        "{\"name\": \"shipped\"}".getBytes(UTF_8));
  }

  private static int cli(String... arguments) {
    return Main.run(arguments);
  }

  private static double gauge(LocalNode node, String name) throws Exception {
    return node.get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(name + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve("data/instances/tasks-0"))) {
      return all.toList();
    }
  }
}

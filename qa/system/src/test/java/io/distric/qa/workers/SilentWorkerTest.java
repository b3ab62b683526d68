package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.EventPage;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.NodeProcess;
import io.distric.verticle.cli.session.JavaCommand;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a worker without gossip whose process is stopped and continued. */
@Tag("all")
final class SilentWorkerTest {

  private final int port = FreePorts.find(1).getFirst();
  @AutoClose private final HeldCalls calls = new HeldCalls();
  private LocalNode node;
  private Process worker;

  @TempDir private Path dir;

  @BeforeEach
  void start() throws Exception {
    worker = startWorker();
    node =
        LocalNode.start(
            dir.resolve("node"),
            calls.catalog(),
            "ports.grpc",
            String.valueOf(port),
            "execute.capacity",
            "0",
            // No lease ends during the test.
            "coordinate.leaseDuration",
            "1h",
            "gossip.enabled",
            "false");
  }

  @AfterEach
  void stop() throws InterruptedException {
    worker.destroyForcibly().waitFor();
    node.close();
  }

  @Test
  void shouldGiveASilentWorkerNoNewTasksUntilItResumes() throws Exception {
    // given
    node.send("{}");
    calls.awaitRunning(1);
    JsonObject joined = awaitEvent("node.joined", "");

    // when
    NodeProcess.signal(worker.pid(), "STOP");
    JsonObject silent = awaitEvent("node.silent", joined.getString("id"));
    LocalCluster.await("the worker is suspected", () -> status().equals("suspected"));
    JsonObject receipt = LocalNode.object(node.send("{}"));

    // then
    assertTrue(isListedAsSilent());
    assertEquals("127.0.0.1", silent.getJsonObject("data").getString("address"));
    assertFalse(silent.getJsonObject("data").getString("version").isEmpty());
    JsonObject waits = node.instance(receipt.getJsonArray("instances").getValue(0));
    JsonObject task = waits.getJsonArray("tasks").getJsonObject(0);
    assertEquals("pending", task.getString("status"));
    assertTrue(task.encode().contains("that is not silent"), task::encode);

    // when
    NodeProcess.signal(worker.pid(), "CONT");
    awaitEvent("node.resumed", silent.getString("id"));
    calls.awaitRunning(2);
    calls.answer();

    // then
    LocalCluster.await("both instances complete", () -> node.count("completed") == 2);
    assertEquals(2, calls.received(), "the first task has kept its lease");
    LocalCluster.await("the worker is active", () -> status().equals("active"));
    assertFalse(isListedAsSilent());
  }

  private Process startWorker() throws IOException {
    return new ProcessBuilder(
            JavaCommand.distric(
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                "worker",
                "--data=" + dir.resolve("w1"),
                "--set=node.id=w1",
                "--set=http.insecure=true",
                "--set=gossip.enabled=false",
                "--set=cluster.coordinators=127.0.0.1:" + port))
        .redirectErrorStream(true)
        .redirectOutput(dir.resolve("w1.log").toFile())
        .start();
  }

  /** Returns the first event of the worker with a type after another event. */
  private JsonObject awaitEvent(String type, String after) throws Exception {
    return EventPage.read(node, "type=" + type, after, it -> "w1".equals(it.getString("subject")))
        .getLast();
  }

  private boolean isListedAsSilent() {
    return node.json("/api/v1/workers").getJsonArray("workers").stream()
        .map(JsonObject.class::cast)
        .anyMatch(each -> each.getString("worker").equals("w1") && each.getBoolean("silent"));
  }

  private String status() {
    return node.json("/api/v1/cluster/nodes").getJsonArray("nodes").stream()
        .map(JsonObject.class::cast)
        .filter(each -> each.getString("node_id").equals("w1"))
        .map(each -> each.getString("status"))
        .findFirst()
        .orElse("");
  }
}

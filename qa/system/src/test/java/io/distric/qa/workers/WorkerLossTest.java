package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to the tasks of a worker that stops or is killed. */
final class WorkerLossTest {

  /** Tasks of the worker that is killed. */
  private static final int TASKS = Integer.getInteger("distric.tasks", 20);

  private static final String SLOTS = "execute.capacity";

  private final HeldCalls calls = new HeldCalls();
  private final int port = FreePorts.find(1).getFirst();
  private final String coordinators = "127.0.0.1:" + port;
  private LocalNode node;
  private int submitted;

  @TempDir private Path dir;

  @BeforeEach
  void start() throws Exception {
    node =
        LocalNode.start(
            dir,
            calls.catalog(),
            "ports.grpc",
            String.valueOf(port),
            SLOTS,
            "1",
            // No lease ends during the test.
            "coordinate.leaseDuration",
            "1h",
            "gossip.enabled",
            "false");
  }

  @AfterEach
  void stop() {
    node.close();
    calls.close();
  }

  @Test
  void shouldStartTheTasksOfAKilledWorkerElsewhere() throws Exception {
    // given
    // The host of the calls does not answer, so it gets only nine tenths of the slots.
    LocalWorker killed =
        LocalWorker.start("w1", coordinators, SLOTS, String.valueOf(TASKS * 7 / 6));
    submit(TASKS);
    int more = TASKS + 10;
    try (var _ = LocalWorker.start("w2", coordinators, SLOTS, String.valueOf(more + 9));
        var _ = LocalWorker.start("w3", coordinators, SLOTS, String.valueOf(more))) {
      // Neither of them has enough slots for these tasks.
      submit(more + 10);

      // when
      long killedAt = System.nanoTime();
      killed.kill();

      // then
      awaitBroken(TASKS - 1);
      calls.awaitRunning(submitted);
      Duration took = Duration.ofNanos(System.nanoTime() - killedAt);
      System.out.printf(
          "%d tasks of a killed worker ran elsewhere after %d ms%n",
          calls.broken(), took.toMillis());
      complete();
    }
  }

  @Test
  void shouldNotCountTheAttemptsOfAWorkerThatStops() throws Exception {
    // given
    LocalWorker stopped = LocalWorker.start("w1", coordinators, SLOTS, "23");
    submit(20);
    try (var _ = LocalWorker.start("w2", coordinators, SLOTS, "40")) {
      submit(10);

      // when
      stopped.close();

      // then
      awaitBroken(19);
      calls.awaitRunning(submitted);
      complete();
    }
  }

  /** Starts tasks, and waits until they run. */
  private void submit(int tasks) throws Exception {
    submitted += tasks;
    byte[] messages = "{}\n".repeat(tasks).getBytes(StandardCharsets.UTF_8);
    assertEquals(202, node.post("/api/v1/messages", "application/x-ndjson", messages).statusCode());
    calls.awaitRunning(submitted);
  }

  /** Waits until tasks of the lost worker are interrupted. One of its tasks can run on the node. */
  private void awaitBroken(int tasks) {
    HeldCalls.await(
        () -> "only " + calls.broken() + " tasks were interrupted", () -> calls.broken() >= tasks);
  }

  /** Ends the tasks, also those that start again meanwhile, and checks that no instance failed. */
  private void complete() {
    HeldCalls.await(
        () -> "the instances do not complete",
        () -> {
          calls.answer();
          return node.count("completed") == submitted;
        });
  }
}

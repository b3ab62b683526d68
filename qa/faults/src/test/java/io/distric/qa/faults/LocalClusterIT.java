package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.ClusterLoad;
import io.distric.qa.fixtures.PluginJar;
import io.distric.qa.fixtures.ProcessedOnce;
import io.distric.verticle.cli.local.LocalCluster;
import io.distric.verticle.cli.local.LocalNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests coordinators and workers that the command line starts as processes. {@code
 * scripts/fault-test workers} pauses a worker more often.
 */
@Tag("all")
final class LocalClusterIT {

  private static final String CATALOG =
      """
      rules:
        - id: go
          when: event_type == "go"
          actions: [{workflow: two, params: {n: {ref: n}}}]
      workflows:
        - id: two
          tasks:
            - {id: first, task: core.echo, params: {n: {ref: input.n}}}
            - {id: second, task: core.sleep, params: {duration: 5ms}, after: [first]}
      """;

  /**
   * Returns its attempt. The second attempt takes longer, so that it still runs when a paused
   * worker reports the first one.
   */
  private static final String ATTEMPT =
      """
      import io.distric.task.api.*;
      public final class Attempt implements TaskPlugin {
        public String name() { return "test.attempt"; }
        public TaskOutcome execute(TaskContext context) throws InterruptedException {
          java.util.concurrent.TimeUnit.SECONDS.sleep(context.attempt() == 2 ? 5 : 1);
          return TaskOutcome.completed(java.util.Map.of("attempt", context.attempt()));
        }
      }
      """;

  private static final int MESSAGES = 30;
  private static final int PAUSES = Integer.getInteger("distric.worker.pauses", 1);
  private static final int COORDINATORS = Integer.getInteger("distric.worker.coordinators", 1);
  private static final int RATE = Integer.getInteger("distric.worker.rate", 20);

  /** Longer than the lease of a worker. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(3500);

  @TempDir private Path dir;

  @Test
  void shouldCompleteEveryAcknowledgedMessageOnceWhenTheLeaderIsKilled() throws Exception {
    // given
    LocalCluster cluster = new LocalCluster(dir.resolve("cluster"));
    try {
      startCluster(CATALOG, "--workers", "1");
      try (ClusterLoad load = new ClusterLoad(urls(cluster))) {
        load.start(20, 4);
        awaitReceipts(load, MESSAGES);

        // when
        String leader = cluster.leader("tasks-0").name();
        run("kill", leader);
        awaitReceipts(load, load.receipts().size() + MESSAGES);
        load.stop();

        // then
        List<String> left = urls(cluster);
        assertEquals(2, left.size());
        ProcessedOnce.check(left.getFirst(), load.receipts());
        assertStatus(leader + " +coordinator +stopped", "w1 +worker +ready");
      }
      run("down");
      for (LocalNode node : cluster.nodes()) {
        assertTrue(node.process().isEmpty(), node.name() + " still runs");
      }
    } finally {
      cluster.stop();
    }
  }

  @Test
  void shouldCommitNoStaleResultOfAPausedWorker() throws Exception {
    // given
    LocalCluster cluster = new LocalCluster(dir.resolve("cluster"));
    try {
      startCluster(
          CATALOG.replace("core.sleep, params: {duration: 5ms}", "test.attempt"),
          "--set",
          "execute.isolatedJars=false",
          "--set",
          "execute.pluginsDir=" + PluginJar.write(dir, "Attempt", ATTEMPT),
          "--coordinators",
          Integer.toString(COORDINATORS),
          "--workers",
          "2",
          "--set",
          "coordinate.leaseDuration=2s",
          "--set",
          "execute.heartbeat=500ms");
      try (ClusterLoad load = new ClusterLoad(urls(cluster))) {
        load.start(RATE, Math.max(4, RATE / 4));

        // when
        for (int i = 0; i < PAUSES; i++) {
          awaitReceipts(load, load.receipts().size() + MESSAGES);
          String paused = "w" + (1 + i % 2);
          run("pause", paused);
          long end = System.nanoTime() + PAUSE_NANOS;
          assertStatus(paused + " +worker +paused");
          // One call can return early.
          while (System.nanoTime() - end < 0) {
            LockSupport.parkNanos(end - System.nanoTime());
          }
          run("resume", paused);
        }
        awaitReceipts(load, load.receipts().size() + MESSAGES);
        load.stop();

        // then
        assertStatus("w1 +worker +ready", "w2 +worker +ready");
        for (String url : urls(cluster)) {
          int repeated = ProcessedOnce.check(url, load.receipts());
          System.out.printf(
              "%d pauses, %d messages, %d attempts repeated%n",
              PAUSES, load.receipts().size(), repeated);
          assertTrue(repeated >= PAUSES, "the pauses interrupted too few tasks");
        }
      }
    } finally {
      cluster.stop();
    }
  }

  private void startCluster(String rules, String... arguments)
      throws IOException, InterruptedException {
    Path catalog = Files.createDirectory(dir.resolve("catalog"));
    Files.writeString(catalog.resolve("rules.yaml"), rules);
    List<String> up = new ArrayList<>(List.of("up", "--insecure", "--catalog", catalog.toString()));
    up.addAll(List.of(arguments));
    run(up.toArray(String[]::new));
  }

  /** Checks that the output of {@code status} has a line that begins with each pattern. */
  private void assertStatus(String... patterns) throws IOException, InterruptedException {
    String status = run("status");
    for (String pattern : patterns) {
      assertTrue(Pattern.compile("(?m)^" + pattern).matcher(status).find(), status);
    }
  }

  /** Runs {@code distric local-cluster}, and returns its output. */
  private String run(String... arguments) throws IOException, InterruptedException {
    Path output = dir.resolve("output.txt");
    List<String> command = new ArrayList<>();
    command.addAll(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-jar",
            System.getProperty("distric.jar"),
            "local-cluster",
            "--data",
            dir.resolve("cluster").toString()));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertEquals(0, process.waitFor(), () -> read(output));
    return read(output);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  private static List<String> urls(LocalCluster cluster) throws IOException {
    return cluster.client().orElseThrow().build().urls().stream().map(URI::toString).toList();
  }

  private static void awaitReceipts(ClusterLoad load, int count) {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (load.receipts().size() < count) {
      assertTrue(System.nanoTime() < deadline, () -> "receipts: " + load.receipts().size());
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }
}

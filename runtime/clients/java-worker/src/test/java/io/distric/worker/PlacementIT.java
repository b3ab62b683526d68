package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.InstanceHandle;
import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves the namespace of a running worker between the coordinators of a real cluster. */
@Tag("all")
final class PlacementIT {

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch placed = new CountDownLatch(1);
  private final AtomicInteger longRuns = new AtomicInteger();

  @TempDir private Path dir;

  @AfterEach
  void stop() throws Exception {
    distric("local-cluster down --data cluster");
  }

  @Test
  void shouldKeepItsTaskAndGetNewOnesWhenItsNamespaceMoves() throws Exception {
    // given: the worker knows only n1, which never holds the namespace
    distric("local-cluster up --coordinators 3 --workers 0 --data cluster");
    distric("namespace create fraud --on n2 --data cluster/n1");
    String key =
        distric("token create app --role admin --namespace fraud --data cluster/n1").strip();
    JsonMap listen =
        Json.parseObject(Files.readString(dir.resolve("cluster/n1/node.json"))).object("listen");
    Client client =
        Client.builder().url("http://" + listen.text("http")).key(key).namespace("fraud").build();
    client
        .catalog()
        .apply(
            Definition.language(
                "workflow slow { task t: app.slow {} with { timeout: 5m } }\n"
                    + "workflow fast { task t: app.fast {} }"));
    String ofWorker =
        distric("token create tasks --role worker --namespace fraud --data cluster/n1").strip();
    try (Worker _ = worker(listen.text("grpc"), ofWorker).start()) {
      InstanceHandle slow = client.run("slow", Map.of());
      assertTrue(started.await(PATIENCE.toSeconds(), TimeUnit.SECONDS), "the task has not begun");

      // when
      distric("namespace place fraud --on n3 --timeout 2m --data cluster/n1");
      placed.countDown();

      // then
      assertEquals(Status.COMPLETED, slow.await(PATIENCE).status());
      assertEquals(Status.COMPLETED, client.run("fast", Map.of()).await(PATIENCE).status());
      assertEquals(1, longRuns.get());
    }
  }

  private Worker worker(String coordinator, String key) {
    return Worker.builder(Map.of())
        .coordinators(coordinator)
        .key(key)
        .namespace("fraud")
        .grace(Duration.ZERO)
        .build()
        .task("app.fast", JsonMap.class, (input, _) -> input)
        .task(
            "app.slow",
            JsonMap.class,
            (input, _) -> {
              longRuns.incrementAndGet();
              started.countDown();
              placed.await();
              return input;
            });
  }

  /** Runs a command that must succeed, and returns its standard output. */
  private String distric(String arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", System.getProperty("distric.jar")));
    command.addAll(List.of(arguments.split(" ")));
    Path out = dir.resolve("out");
    Path err = dir.resolve("err");
    ProcessBuilder builder = new ProcessBuilder(command).directory(dir.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("DISTRIC_"));
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      assertTrue(process.waitFor(5, TimeUnit.MINUTES), arguments + " has not ended");
    } finally {
      process.destroyForcibly();
    }
    assertEquals(0, process.exitValue(), arguments + ": " + Files.readString(err));
    return Files.readString(out);
  }
}

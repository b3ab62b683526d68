package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.config.NodeConfig;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no process of a command outlives its worker for long. */
@Tag("all")
final class KilledCommandsIT {

  /** Its children ignore SIGTERM, and leave their parent, their group or their session. */
  private static final String SCRIPT =
      """
      #!/bin/sh
      trap 'touch ../warned; exit 1' TERM
      stubborn='trap "" TERM; echo $$ >>../pids; exec sleep 600'
      (env -i sh -c "$stubborn" &)
      (env -i timeout 600 sh -c "$stubborn" &)
      (setsid sh -c "$stubborn" >/dev/null 2>&1 &)
      env -i setsid sh -c "$stubborn" &
      echo $$ >>../pids
      wait
      """;

  private static final int PROCESSES = 5;

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"KILL", "TERM"})
  void shouldEndAllProcessesWithinTheLease(String signal) throws Exception {
    // given
    Path commands = Files.createDirectory(dir.resolve("commands"));
    assertTrue(Files.writeString(commands.resolve("hang.sh"), SCRIPT).toFile().setExecutable(true));
    Path catalog = Files.createDirectory(dir.resolve("catalog"));
    Files.writeString(catalog.resolve("a.distric"), "workflow stay { task go: hang }");
    Files.createFile(dir.resolve("pids"));

    try (NodeProcess node =
        NodeProcess.start(
            dir.resolve("data"),
            catalog,
            "--set",
            "execute.commandsDir=" + commands,
            "--set",
            "execute.isolatedCommands=requested")) {
      var _ = Client.builder().url(node.url()).build().run("stay", Map.of());
      LocalCluster.await("all processes run", () -> living() == PROCESSES);

      // when
      node.signal(signal);
      var _ = node.awaitEnd();
      long ended = System.nanoTime();
      LocalCluster.await("no process is left", () -> living() == 0);

      // then
      Duration taken = Duration.ofNanos(System.nanoTime() - ended);
      assertTrue(
          taken.compareTo(NodeConfig.defaults().coordinate().leaseDuration()) < 0, taken::toString);
      assertTrue(Files.exists(dir.resolve("warned")), node::state);
    }
  }

  /** A zombie has no command. */
  private long living() throws IOException {
    return Files.readAllLines(dir.resolve("pids")).stream()
        .filter(
            pid ->
                ProcessHandle.of(Long.parseLong(pid))
                    .flatMap(it -> it.info().command())
                    .isPresent())
        .count();
  }
}

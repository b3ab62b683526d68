package io.distric.qa.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests scripts on workers that take their system for one without the sandbox. */
@Isolated
@Tag("linux")
final class MissingSandboxTest {

  private static final String CATALOG =
      "workflow w { task a: host.run with { at_most_once: true } }";

  @TempDir private Path dir;

  @Test
  void shouldLeaveAScriptToAWorkerThatMayRunIt() throws Exception {
    // given
    Path script = Files.createDirectory(dir.resolve("commands")).resolve("host.run");
    Files.writeString(script, "#!/bin/sh\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    Files.writeString(Files.createDirectory(dir.resolve("catalog")).resolve("a.distric"), CATALOG);
    String port = FreePorts.find(1).getFirst().toString();
    try (LocalNode node =
            LocalNode.start(dir, "rules: []", "execute.capacity", "0", "ports.grpc", port);
        LocalWorker _ = worker("strict", port, true)) {
      // when
      var started = node.post("/api/v1/workflows/w/run", "application/json", "{}".getBytes(UTF_8));
      String id = LocalNode.object(started).getJsonArray("instances").getString(0);

      // then
      LocalCluster.await(
          "the reason",
          () -> node.instance(id).encode().contains("a worker for 'host.run' that has a sandbox"));
      try (LocalWorker _ = worker("lenient", port, false)) {
        LocalCluster.await(
            "the end", () -> node.instance(id).getString("status", "").equals("completed"));
      }
    }
  }

  private LocalWorker worker(String id, String port, boolean required) throws Exception {
    String system = System.setProperty("os.name", "Other");
    try {
      return LocalWorker.start(
          id,
          "127.0.0.1:" + port,
          "execute.commandsDir",
          dir.resolve("commands").toString(),
          "execute.isolationRequired",
          String.valueOf(required));
    } finally {
      System.setProperty("os.name", system);
    }
  }
}

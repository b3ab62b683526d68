package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.NodeProcess;
import io.distric.qa.fixtures.PluginJar;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node process whose plugin calls {@link System#exit}. */
@Tag("all")
final class PluginExitIT {

  /** Waits for a file, so that the node ends only when the test is ready for it. */
  private static final String PLUGIN =
      """
      import io.distric.task.api.*;
      public final class Exit implements TaskPlugin {
        public String name() { return "acme.exit"; }
        public TaskOutcome execute(TaskContext context) throws Exception {
          while (!new java.io.File("TRIGGER").exists()) {
            Thread.sleep(10);
          }
          System.exit(0);
          return TaskOutcome.completed();
        }
      }
      """;

  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @TempDir private Path dir;

  @Test
  void shouldEndAsAfterACrashAndNameThePlugin() throws Exception {
    // given
    Path trigger = dir.resolve("trigger");
    String plugins =
        "execute.pluginsDir="
            + PluginJar.write(dir, "Exit", PLUGIN.replace("TRIGGER", trigger.toString()));
    Path catalog = Files.createDirectory(dir.resolve("catalog"));
    Files.writeString(catalog.resolve("a.distric"), "workflow leave { task go: acme.exit }");
    Path data = dir.resolve("data");

    try (NodeProcess node =
        NodeProcess.start(data, catalog, "--set", plugins, "--set", "execute.isolatedJars=false")) {
      // when
      http.send(
          HttpRequest.newBuilder(URI.create(node.url() + "/api/v1/workflows/leave/run"))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString("{}"))
              .build(),
          HttpResponse.BodyHandlers.discarding());
      Files.createFile(trigger);

      // then
      assertEquals(8, node.awaitEnd(), node::state);
      String cause =
          "The plugin Exit.jar called System.exit in Exit.execute, on the thread 'acme.exit'";
      assertTrue(node.state().contains(cause), node::state);
      assertTrue(
          Files.exists(data.resolve("node.json")), "an orderly stop would not count the attempt");
    }
  }
}

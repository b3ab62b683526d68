package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.PluginJar;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs scripts and jars whose tasks have no options. */
@Tag("linux") // other systems cannot isolate tasks
final class OwnCodeDefaultsTest {

  private static final String PLUGIN =
      """
      import io.distric.task.api.*;
      import java.nio.file.*;
      import java.util.Map;
      public final class Read implements TaskPlugin {
        public String name() { return "acme.read"; }
        public TaskOutcome execute(TaskContext context) throws Exception {
          Path file = Path.of((String) context.input().get("file"));
          return TaskOutcome.completed(Map.of("text", Files.readString(file)));
        }
      }
      """;

  private static final String CATALOG =
      """
      rules:
        - {id: script, when: {expr: script is present}, actions: [{workflow: script}]}
        - {id: jar, when: {expr: file is present}, actions: [{workflow: jar, params: {file: {ref: file}}}]}
      workflows:
        - {id: script, tasks: [{id: run, task: host.run}]}
        - {id: jar, tasks: [{id: run, task: acme.read, params: {file: {ref: input.file}}}]}
      """;

  @TempDir private Path dir;

  @Test
  void shouldHideTheFilesOfAWorkerAndNameTheException() throws Exception {
    // given
    Path key = Files.writeString(dir.resolve("key"), "planted");
    String commands = commands("cat ../key");
    String plugins = PluginJar.write(dir, "Read", PLUGIN).toString();
    try (LocalNode node = LocalNode.start(dir, CATALOG, "execute.capacity", "0");
        var _ =
            LocalWorker.start(
                "w",
                "127.0.0.1:" + ScriptedWorker.port(node),
                "execute.commandsDir",
                commands,
                "execute.pluginsDir",
                plugins)) {
      // when
      String script = node.result("{\"script\":true}").encode();
      String jar = node.result("{\"file\":\"" + key + "\"}").encode();

      // then
      assertTrue(script.contains("set execute.isolatedCommands to requested"), script);
      assertTrue(jar.contains("set execute.isolatedJars to false"), jar);
      assertFalse((script + jar).contains("planted"));
    }
  }

  @Test
  void shouldLetARunningScriptEndWhenTheNodeStops() throws Exception {
    // given
    Path marks = dir.resolve("marks");
    String[] settings = {
      "execute.commandsDir", commands("echo booked >>../marks; sleep 1; echo done >>../marks"),
      "execute.isolatedCommands", "requested",
      "execute.grace", "25s"
    };

    // when
    try (LocalNode node = LocalNode.start(dir, CATALOG, settings)) {
      var _ = Client.builder().url(node.node().url()).build().run("script", Map.of());
      LocalCluster.await("the script runs", () -> Files.exists(marks));
    }

    // then
    assertEquals("booked\ndone\n", Files.readString(marks));
  }

  @Test
  void shouldIsolateUpgradedDataOnlyAfterTheUpgradeHasListedIt() throws Exception {
    // given
    Path key = Files.writeString(dir.resolve("key"), "planted");
    String[] settings = {
      "execute.commandsDir", commands("cat ../key"),
      "execute.pluginsDir", PluginJar.write(dir, "Read", PLUGIN).toString()
    };
    String read = "{\"file\":\"" + key + "\"}";
    LocalNode.start(12, dir, CATALOG, settings).close();
    try (LocalNode node = LocalNode.start(dir, CATALOG, settings)) {
      String finish = "cluster finish-upgrade --url " + node.node().url();
      Console console = new Console();

      // when
      var _ = console.run(finish + " --dry-run");

      // then
      String listed = console.out() + console.err();
      assertTrue(listed.contains("execute.isolatedCommands: requested"), listed);
      assertTrue(listed.contains("execute.isolatedJars: false"), listed);
      assertEquals("completed", node.result("{\"script\":true}").getString("status"));
      assertEquals("completed", node.result(read).getString("status"));
      assertEquals(0, new Console().run(finish + " --accept-all"));
      assertEquals("failed", node.result("{\"script\":true}").getString("status"));
      assertEquals("failed", node.result(read).getString("status"));
    }
  }

  @Test
  void shouldWaitForTheWorkersOfUpgradedDataAndListTheirScripts() throws Exception {
    // given
    String catalog = "workflows: [{id: script, tasks: [{id: run, task: host.run}]}]";
    LocalNode.start(12, dir, catalog, "ports.grpc", "0").close();
    try (LocalNode node = LocalNode.start(dir, catalog, "ports.grpc", "0")) {
      String address = "127.0.0.1:" + ScriptedWorker.port(node);
      assertTrue(dryRun(node).contains("no connected worker offers it"));
      assertTrue(waitsForScript(node));

      // when
      try (var _ = LocalWorker.start("w", address, "execute.commandsDir", commands("true"))) {
        // then
        LocalCluster.await("the entry", () -> dryRun(node).contains("isolatedCommands: requested"));
        assertEquals(12, level(node));
      }

      // when
      String folder = dir.resolve("commands").toString();
      try (var _ =
          LocalWorker.start(
              "w",
              address,
              "execute.commandsDir",
              folder,
              "execute.isolatedCommands",
              "requested")) {
        // then
        LocalCluster.await("the node looks again", () -> !waitsForScript(node));
      }
    }
  }

  @Test
  void shouldNameTheWorkersThatStillLackTheSetting() throws Exception {
    // given
    String catalog = "workflows: [{id: script, tasks: [{id: run, task: host.run}]}]";
    String folder = commands("true");
    String key = "execute.commandsDir";
    LocalNode.start(12, dir, catalog, "ports.grpc", "0").close();
    try (LocalNode node = LocalNode.start(dir, catalog, "ports.grpc", "0")) {
      String address = "127.0.0.1:" + ScriptedWorker.port(node);

      // when
      try (var _ = LocalWorker.start("web3", address, key, folder);
          var _ = LocalWorker.start("web2", address, key, folder);
          var _ =
              LocalWorker.start(
                  "web1", address, key, folder, "execute.isolatedCommands", "requested")) {
        // then
        LocalCluster.await("web1", () -> node.get("/api/v1/cluster/nodes").body().contains("web1"));
        LocalCluster.await("the names", () -> dryRun(node).contains("requested' on web2, web3\n"));
      }
    }
  }

  @Test
  void shouldLoadAJarThatNeedsFilesUntilTheUpgradeIsFinished() throws Exception {
    // given
    Path key = Files.writeString(dir.resolve("key"), "planted");
    String constructor =
        "public Read() throws Exception { Files.readString(Path.of(\"%s\")); }".formatted(key);
    String source = PLUGIN.replace("public String", constructor + " public String");
    String plugins = PluginJar.write(dir, "Read", source).toString();
    LocalNode.start(12, dir, CATALOG).close();

    // when
    try (LocalNode node = LocalNode.start(dir, CATALOG, "execute.pluginsDir", plugins)) {
      // then
      assertTrue(dryRun(node).contains("execute.isolatedJars: false"));
      assertEquals("completed", node.result("{\"file\":\"" + key + "\"}").getString("status"));
    }
  }

  private static String dryRun(LocalNode node) {
    Console console = new Console();
    var _ = console.run("cluster finish-upgrade --dry-run --url " + node.node().url());
    return console.out() + console.err();
  }

  private static boolean waitsForScript(LocalNode node) throws Exception {
    return node.get("/health/ready").body().contains("task/host.run");
  }

  private static int level(LocalNode node) {
    return node.json("/api/v1/cluster/status").getJsonObject("engine_level").getInteger("used");
  }

  private String commands(String script) throws IOException {
    Path folder = Files.createDirectory(dir.resolve("commands"));
    Path file = Files.writeString(folder.resolve("host.run"), "#!/bin/sh\n" + script + "\n");
    assertTrue(file.toFile().setExecutable(true));
    return folder.toString();
  }
}

package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.config.ConfigLoader;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.PluginJar;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.verticle.cli.Console;
import io.distric.verticle.launch.WorkerNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a plugin in a jar and a script on a worker, with and without the options for isolation. */
@Tag("linux") // other systems cannot isolate tasks
final class IsolatedTasksTest {

  private static final String PLUGIN =
      """
      import io.distric.task.api.*;
      import java.io.IOException;
      import java.util.Map;
      public final class Probe implements TaskPlugin {
        public String name() { return "acme.probe"; }
        public TaskOutcome execute(TaskContext context) throws Exception {
          context.log().info("probe runs");
          if (context.input().get("bytes") instanceof Number bytes) {
            return TaskOutcome.completed(Map.of("bytes", new byte[bytes.intValue()].length));
          }
          boolean connects = false;
          boolean starts = false;
          if (context.input().get("port") instanceof Number port) {
            try {
              new java.net.Socket("127.0.0.1", port.intValue()).close();
              connects = true;
            } catch (IOException denied) { context.log().warn(denied.toString()); }
            try {
              starts = new ProcessBuilder("/bin/sh", "-c", ":").start().waitFor() == 0;
            } catch (IOException denied) { context.log().warn(denied.toString()); }
          }
          long pid = ProcessHandle.current().pid();
          return TaskOutcome.completed(Map.of("pid", pid, "connects", connects, "starts", starts));
        }
      }
      """;

  private static final String CATALOG =
      """
      rules:
        - {id: options, when: {expr: port is present}, actions: [{workflow: options, params: {port: {ref: port}}}]}
        - {id: many, when: {expr: many is present}, actions: [{workflow: many, isolation: wasm}]}
        - {id: script, when: {expr: script is present}, actions: [{workflow: script}]}
      workflows:
        - id: script
          tasks:
            - {id: free, task: host.key}
            - {id: first, task: host.key, isolation: process}
            - {id: second, task: host.key, limits: {memory: 16Mi, network: false}}
          output: {free: {ref: free.result.stdout}, first: {ref: first.result.stdout}, second: {ref: second.result.stdout}}
        - id: options
          defaults: {limits: {network: false, processes: false}}
          tasks:
            - {id: inside, task: acme.probe, params: {port: {ref: input.port}}, isolation: jvm}
            - {id: denied, task: acme.probe, params: {port: {ref: input.port}}, limits: {memory: 32Mi, cpu: 20s}}
            - {id: greedy, task: acme.probe, params: {bytes: 50000000}, limits: {memory: 32Mi}, optional: true, after: [denied]}
            - {id: builtin, task: core.noop}
          output: {inside: {ref: inside.result}, denied: {ref: denied.result}, greedy: {ref: greedy.error.message}}
        - id: many
          tasks:
            - {id: all, foreach: {as: n, in: [1, 2, 3, 4, 5, 6, 7, 8], parallel: 8}, tasks: [{id: probe, task: acme.probe}]}
          output: {all: {ref: all.result}}
        - {id: app, tasks: [{id: task, task: app.task, isolation: process}]}
      """;

  private static final long OWN_PROCESS = ProcessHandle.current().pid();

  @TempDir private static Path dir;

  private static LocalNode node;
  private static WorkerNode worker;

  /** A plugin that is in no file, so that no other process can load it. */
  private record Embedded(String name) implements TaskPlugin {
    @Override
    public TaskOutcome execute(TaskContext context) {
      return TaskOutcome.completed();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG, "execute.capacity", "0");
    JsonObject announced = new JsonObject(Files.readString(dir.resolve("data/node.json")));
    Path script = Files.createDirectory(dir.resolve("commands")).resolve("host.key");
    Files.writeString(dir.resolve("key"), "key");
    Files.writeString(script, "#!/bin/sh\ncat ../key || printf hidden\n");
    assertTrue(script.toFile().setExecutable(true));
    Map<String, String> settings =
        Map.of(
            "cluster.coordinators",
            announced.getJsonObject("listen").getString("grpc"),
            "http.insecure",
            "true",
            "execute.pluginsDir",
            PluginJar.write(dir, "Probe", PLUGIN).toString(),
            "execute.commandsDir",
            dir.resolve("commands").toString(),
            "execute.isolatedCommands",
            "requested",
            "execute.isolatedJars",
            "false",
            "execute.isolatedTasks",
            "1");
    worker =
        WorkerNode.start(
            ConfigLoader.load(null, Map.of(), settings), List.of(new Embedded("app.task")));
  }

  @AfterAll
  static void stop() {
    worker.stop();
    node.close();
  }

  @Test
  void shouldCombineTheOptionsOfATaskWithTheDefaults() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      // when
      JsonObject result = node.result("{\"port\":" + server.getLocalPort() + "}");

      // then
      assertEquals("completed", result.getString("status"), result::encode);
      JsonObject output = result.getJsonObject("output");
      JsonObject inside = output.getJsonObject("inside");
      assertEquals(OWN_PROCESS, inside.getLong("pid"));
      assertTrue(inside.getBoolean("connects") && inside.getBoolean("starts"), inside::encode);
      JsonObject denied = output.getJsonObject("denied");
      assertNotEquals(OWN_PROCESS, denied.getLong("pid"));
      assertFalse(denied.getBoolean("connects") || denied.getBoolean("starts"), denied::encode);
      assertEquals(
          "acme.probe ran out of memory; if it needs more than 32 MiB of memory, raise"
              + " limits.memory of the task",
          output.getString("greedy"));
    }
  }

  @Test
  void shouldHideTheFilesOfTheWorkerFromAScriptWithTheOptions() throws Exception {
    // when
    JsonObject result = node.result("{\"script\":true}");

    // then
    assertEquals(
        JsonObject.of("free", "key", "first", "hidden", "second", "hidden"),
        result.getJsonObject("output"),
        result::encode);
  }

  @Test
  void shouldRunNoMoreProcessesThanTheWorkerAllows() throws Exception {
    // when
    JsonObject result = node.result("{\"many\":true}");

    // then
    assertEquals("completed", result.getString("status"), result::encode);
    JsonArray all = result.getJsonObject("output").getJsonArray("all");
    Set<Long> processes =
        all.stream()
            .map(each -> ((JsonObject) each).getJsonObject("probe").getLong("pid"))
            .collect(Collectors.toSet());
    assertEquals(8, all.size());
    assertEquals(1, processes.size(), processes::toString);
    assertFalse(processes.contains(OWN_PROCESS));
  }

  @Test
  void shouldWarnAndWaitIfNoWorkerCanIsolateATask() throws Exception {
    // given
    Path file =
        Files.writeString(
            dir.resolve("more.distric"),
            """
            rule other { when other is present  run plain with { isolation: "process" } }
            workflow plain { task a: app.task }
            workflow limited {
              defaults { limits: { cpu: 1s } }
              task a: app.task
              task b: acme.probe
              task c: core.noop
            }
            """);
    Console console = new Console();

    // when
    var instance = Client.builder().url(node.node().url()).build().run("app", Map.of());
    int exit = console.run("apply -f " + file + " --url " + node.node().url());

    // then
    String printed = console.out() + console.err();
    assertEquals(0, exit, printed);
    List<String> warnings = printed.lines().filter(line -> line.contains("warning R513")).toList();
    assertEquals(2, warnings.size(), printed);
    warnings.forEach(line -> assertTrue(line.contains("no worker for 'app.task'"), line));
    LocalCluster.await(
        "the task says what it waits for",
        () ->
            instance.get().tasks().stream()
                .anyMatch(it -> it.waitingFor().orElse("").contains("that supports isolation;")));
  }
}

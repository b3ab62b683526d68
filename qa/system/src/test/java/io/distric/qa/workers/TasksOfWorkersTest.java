package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.model.Instance;
import io.distric.client.model.LogLine;
import io.distric.client.model.Task;
import io.distric.client.model.TaskType;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.PluginJar;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the log lines and the parameters of a plugin whose worker is connected over gRPC. */
final class TasksOfWorkersTest {

  private static final String CATALOG =
      """
      workflows:
        - id: twice
          tasks:
            - id: tax
              task: shop.tax
              params: {amount: 1, country: {expr: 'secret("country")'}}
              retry: {attempts: 2, backoff: fixed(1ms)}
        - id: hangs
          tasks: [{id: tax, task: shop.tax, params: {amount: 0}, timeout: 3s, retry: {attempts: 1}}]
      """;

  /** Without an amount it ignores interrupts until the test ends. Its first attempt throws. */
  private static final String PLUGIN =
      """
      import io.distric.task.api.*;
      import java.util.Optional;

      public final class Tax implements TaskPlugin {
        public String name() { return "shop.tax"; }

        public Optional<TaskSignature> signature() {
          return Optional.of(TaskSignature.of("Computes the tax.")
              .required("amount", TaskSignature.Shape.NUMBER).optional("country", TaskSignature.Shape.TEXT)
              .result("tax", TaskSignature.Shape.NUMBER));
        }

        public TaskOutcome execute(TaskContext context) {
          context.log().info("country " + context.input().get("country"));
          while (context.input().get("amount").toString().equals("0") && !Boolean.getBoolean("tax.ends")) {
            Thread.interrupted();
            java.util.concurrent.locks.LockSupport.parkNanos(10_000_000);
          }
          if (context.attempt() == 1) {
            throw new IllegalStateException("no rates");
          }
          context.log().warn("red " + (char) 27 + "[31m" + (char) 0x9b);
          return TaskOutcome.completed();
        }
      }
      """;

  private static final String MISTAKES =
      """
      workflow mistakes {
        task a: shop.tax { amont: 1, country: 49 }
        task b: shop.tex
        output { tax: a.result.taxes, high: a.result.tax == "high" }
      }
      """;

  @TempDir static Path dir;
  private static LocalNode node;
  private static LocalWorker worker;
  private static Client client;

  private final Console console = new Console();

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectory(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("country"), "Atlantis-7731");
    String plugins = PluginJar.write(dir, "Tax", PLUGIN).toString();
    node = LocalNode.start(dir, CATALOG, "ports.grpc", "0");
    String address = "127.0.0.1:" + ScriptedWorker.port(node);
    worker =
        LocalWorker.start(
            "w",
            address,
            "execute.isolatedJars",
            "false",
            "execute.pluginsDir",
            plugins,
            "secrets.dir",
            secrets.toString());
    client = Client.builder().url(node.node().url()).build();
    LocalCluster.await(
        "the worker connects", () -> node.json("/api/v1/task-types").encode().contains("shop.tax"));
  }

  @AfterAll
  static void stop() {
    System.setProperty("tax.ends", "true");
    worker.close();
    node.close();
  }

  @Test
  void shouldShowTheLinesOfEachAttemptWithoutSecretsAndControlCharacters() throws Exception {
    // given
    String id = endedTask("twice");

    // when
    Task task = client.instances().task(id);
    assertEquals(ExitCode.OK, console.run("task show " + id + " --url " + node.node().url()));

    // then
    assertEquals(List.of("info country ***", "warn red \u001b[31m\u009b"), texts(task.log()));
    String thrown = texts(task.pastAttempts().getFirst().log()).getLast();
    assertTrue(thrown.matches("(?s)error shop.tax threw .*no rates.*Tax.execute.*"), thrown);
    Instance instance = client.instance(task.instanceId()).get();
    assertEquals(task.log(), instance.tasks().getFirst().log());
    assertEquals(task.pastAttempts(), instance.pastAttempts());
    assertFalse(node.json("/api/v1/instances").encode().contains("log_dropped"));
    assertTrue(console.out().contains("attempt 1 on w failed with plugin_error"), console.out());
    assertTrue(console.out().contains("Z warn  red \\u001b[31m\\u009b\n"), console.out());
  }

  @Test
  void shouldKeepTheLinesOfAnAttemptThatHangsAfterItsTimeLimit() throws Exception {
    // when
    String id = endedTask("hangs");

    // then
    LocalCluster.await("the lines arrive", () -> !client.instances().task(id).log().isEmpty());
    Task task = client.instances().task(id);
    assertEquals("timeout", task.error().orElseThrow().code());
    assertEquals(List.of("info country null"), texts(task.log()));
  }

  @Test
  void shouldListTheParameters() {
    // when
    List<TaskType> types = client.workers().taskTypes();

    // then
    TaskType tax = types.stream().filter(type -> !type.isBuiltIn()).findFirst().orElseThrow();
    assertEquals(
        """
        {"task_type":"shop.tax","built_in":false,"workers":1,"consistent":true,"signature":\
        {"summary":"Computes the tax.","parameters":[{"name":"amount","shape":"number","required":true},\
        {"name":"country","shape":"text","required":false}],"accepts_others":false,\
        "results":[{"name":"tax","shape":"number"}]}}\
        """,
        tax.json().toString());
    assertTrue(types.stream().anyMatch(type -> type.name().equals("http.get") && type.isBuiltIn()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply --dry-run", "check"})
  void shouldRefuseParametersThatDoNotFit(String command) throws Exception {
    // given
    Path file = Files.writeString(dir.resolve("mistakes.distric"), MISTAKES);

    // when
    int exit = console.run(command + " -f " + file + " --url " + node.node().url());

    // then
    String text = console.out() + console.err();
    assertEquals(ExitCode.FAILED, exit, text);
    for (String expected :
        List.of(
            "mistakes.distric:2:",
            "shop.tax has no parameter 'amont'",
            "did you mean amount?",
            "shop.tax needs the parameter 'amount'",
            "the parameter 'country' of shop.tax must be a text, but is a number",
            "the type of a.result has no field 'taxes'",
            "R257",
            "did you mean shop.tax?")) {
      assertTrue(text.contains(expected), expected + " is missing in " + text);
    }
  }

  @Test
  void shouldCheckWithoutANodeAndIfItDoesNotAnswer() throws Exception {
    // given
    Path file = Files.writeString(dir.resolve("mistakes.distric"), MISTAKES);

    // then
    assertEquals(ExitCode.OK, console.run("check --strict -f " + file));
    assertEquals("", console.err());
    assertEquals(
        ExitCode.OK, console.run("check --strict -f " + file + " --data " + dir.resolve("none")));
    assertTrue(console.err().contains("are not checked"), console.err());
  }

  private static String endedTask(String workflow) throws Exception {
    InstanceHandle instance = client.run(workflow, Map.of());
    LocalCluster.await(
        "the task ends", () -> instance.get().tasks().getFirst().completedAt().isPresent());
    return instance.get().tasks().getFirst().id();
  }

  private static List<String> texts(List<LogLine> log) {
    return log.stream().map(line -> line.level() + " " + line.text()).toList();
  }
}

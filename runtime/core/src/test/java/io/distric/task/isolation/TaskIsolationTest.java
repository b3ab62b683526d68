package io.distric.task.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.command.LogLines;
import io.distric.config.ConfigLoader;
import io.distric.config.ExecuteConfig;
import io.distric.dsl.ast.Isolation;
import io.distric.task.CCompiler;
import io.distric.task.HiddenFiles;
import io.distric.task.PlainJson;
import io.distric.task.TestAssignments;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.tracing.Tracing;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a task in C with the options {@code isolation} and {@code limits}. */
@Tag("all")
final class TaskIsolationTest {

  private static final String TYPE = "acme.limited";
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir private static Path folder;

  private static ExecuteConfig config;
  private static TaskRunner runner;

  /** A plugin that is in no file, so that no other process can load it. */
  private record Embedded(String name) implements TaskPlugin {
    @Override
    public TaskOutcome execute(TaskContext context) {
      return TaskOutcome.completed();
    }
  }

  /** May download the compiler. */
  @BeforeAll
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  static void loadLibrary() throws IOException, InterruptedException {
    try (InputStream source = TaskIsolationTest.class.getResourceAsStream("limited.c")) {
      new CCompiler().compile(new String(source.readAllBytes(), UTF_8), folder.resolve("a.so"));
    }
    config =
        ConfigLoader.with(
                Map.of(
                    "execute.pluginsDir", folder.toString(), "execute.isolationRequired", "true"))
            .execute();
    runner = runner(config);
  }

  @Test
  void shouldDenyOnlyWhatTheTaskNames() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      // given
      String input = "{\"mebibytes\":1,\"port\":" + server.getLocalPort() + "}";

      // when
      Set<String> offline = abilities(input, new Isolation(0, 0, true, false));
      Set<String> alone = abilities(input, new Isolation(0, 0, false, true));
      Set<String> free = abilities(input, Isolation.PROCESS);

      // then
      assertEquals(Set.of("forks", "runs", "thread", "allocates"), offline);
      assertEquals(Set.of("connects", "thread", "allocates"), alone);
      assertEquals(Set.of("connects", "forks", "runs", "thread", "allocates"), free);
    }
  }

  @Test
  void shouldLimitMemoryByTheTaskAndByTheWorker() throws IOException {
    // given
    Isolation small = new Isolation(32 << 20, 0, false, false);
    Isolation huge = new Isolation(1L << 40, 0, false, false);

    // then
    assertTrue(abilities("{\"mebibytes\":32}", small).contains("allocates"));
    assertFalse(abilities("{\"mebibytes\":100}", small).contains("allocates"));
    assertTrue(abilities("{\"mebibytes\":100}", huge).contains("allocates"));
    assertFalse(abilities("{\"mebibytes\":300}", huge).contains("allocates"));
  }

  @Test
  void shouldEndATaskAfterItsProcessorTime() {
    // when
    FailTask failed = fail("{\"loop\":1}", new Isolation(0, 200, false, false), LONG);

    // then
    assertEquals(
        "acme.limited used more than 200 ms of processor time; if it needs more, raise limits.cpu"
            + " of the task",
        failed.message());
    assertEquals("connection_lost", failed.code());
    assertEquals(List.of("WARN attempt 1 begins"), texts(failed.log()));
  }

  @Test
  void shouldKeepTheLogLinesOfEachAttemptHoweverItEnds() {
    // when
    FailTask crashed = fail("{\"crash\":1}", Isolation.PROCESS, LONG);
    CompleteTask completed = (CompleteTask) run(runner, TYPE, "{}", Isolation.PROCESS, LONG);
    FailTask late = fail("{\"loop\":1}", Isolation.PROCESS, Duration.ofSeconds(1));

    // then
    assertEquals("connection_lost", crashed.code());
    assertEquals(List.of("WARN attempt 1 begins"), texts(crashed.log()));
    assertEquals(List.of("WARN attempt 1 begins", "DEBUG from a thread"), texts(completed.log()));
    assertEquals("timeout", late.code());
    assertEquals(List.of("WARN attempt 1 begins"), texts(late.log()));
  }

  @Test
  void shouldFailWithoutIsolationOnlyIfItIsRequired() {
    // given
    TaskRunner lenient = runner(ConfigLoader.with(Map.of()).execute());

    // when
    Command refused = run(runner, "app.task", "{}", Isolation.PROCESS, LONG);
    Command tolerated = run(lenient, "app.task", "{}", Isolation.PROCESS, LONG);
    Command builtIn = run(runner, "core.noop", "{}", Isolation.PROCESS, LONG);

    // then
    FailTask failed = assertInstanceOf(FailTask.class, refused);
    assertEquals("isolation_unavailable", failed.code());
    assertFalse(failed.retryable());
    assertInstanceOf(CompleteTask.class, tolerated);
    assertInstanceOf(CompleteTask.class, builtIn);
  }

  @Test
  void shouldRefuseToDenyTheNetworkOnASystemWithoutFilters() {
    // given
    TaskIsolation isolation =
        new TaskIsolation(config.isolationRequired(), TaskIsolation.Support.PROCESSES);
    IsolatedTask task =
        new TaskProcesses(folder.resolve("a.so"), config, HiddenFiles.NONE).task(TYPE);
    isolation.add(task);

    // when
    TaskPlugin offline = isolation.apply(task, new Isolation(0, 0, true, false), true);
    TaskPlugin small = isolation.apply(task, new Isolation(1 << 20, 0, false, false), true);

    // then
    TaskRunner refusing =
        new TaskRunner(
            TaskRegistry.load(ConfigLoader.with(Map.of()).execute(), List.of(offline)),
            1000,
            Tracing.OFF);
    FailTask failed = (FailTask) refusing.run(TestAssignments.of(TYPE, "{}"));
    assertEquals("isolation_unavailable", failed.code());
    assertTrue(failed.message().contains("cannot deny it the network"), failed::message);
    assertInstanceOf(IsolatedTask.class, small);
  }

  private static TaskRunner runner(ExecuteConfig settings) {
    TaskRegistry registry = TaskRegistry.load(settings, List.of(new Embedded("app.task")));
    assertEquals(List.of(), registry.problems());
    return new TaskRunner(registry, 1000, Tracing.OFF);
  }

  /** Returns what the task was able to do. */
  private static Set<String> abilities(String input, Isolation isolation) throws IOException {
    Command report = run(runner, TYPE, input, isolation, LONG);
    byte[] result = assertInstanceOf(CompleteTask.class, report, report::toString).result();
    return PlainJson.readObject(result).entrySet().stream()
        .filter(entry -> entry.getValue().toString().equals("1"))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static FailTask fail(String input, Isolation isolation, Duration timeout) {
    Command report = run(runner, TYPE, input, isolation, timeout);
    return assertInstanceOf(FailTask.class, report, report::toString);
  }

  private static Command run(
      TaskRunner on, String type, String input, Isolation isolation, Duration timeout) {
    return on.run(TestAssignments.of(type, input, 1, timeout, null, isolation));
  }

  private static List<String> texts(LogLines log) {
    return log.lines().stream().map(line -> line.level() + " " + line.text()).toList();
  }
}

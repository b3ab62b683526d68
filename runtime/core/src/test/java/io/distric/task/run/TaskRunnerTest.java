package io.distric.task.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.config.NodeConfig;
import io.distric.task.TestAssignments;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.tracing.Tracing;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class TaskRunnerTest {

  private final TaskRegistry registry = TaskRegistry.load(NodeConfig.defaults().execute());
  private final TaskRunner runner = new TaskRunner(registry, 100, Tracing.OFF);

  private record Fake(Body body) implements TaskPlugin {
    private interface Body {
      TaskOutcome run(TaskContext context) throws Exception;
    }

    @Override
    public String name() {
      return "fake";
    }

    @Override
    public TaskOutcome execute(TaskContext context) throws Exception {
      return body.run(context);
    }
  }

  @Test
  void shouldCompleteWithoutAResult() {
    // when
    Command report = runner.run(TestAssignments.of("core.noop", "{}"));

    // then
    assertEquals("{}", result(report));
  }

  @Test
  void shouldRunPluginsOnlyOnThreadsThatTheNodeDoesNotNeed() {
    // given
    registry.add(new Fake(context -> TaskOutcome.completed()), "test");

    // then
    assertEquals(TaskThread.PLATFORM, runner.thread("fake"));
    assertEquals(TaskThread.EVENT_LOOP, runner.thread("core.noop"));
    assertEquals(TaskThread.WAITING, runner.thread("core.sleep"));
    assertEquals(TaskThread.VIRTUAL, runner.thread("http.get"));
  }

  @Test
  void shouldReturnItsInputWithCoreEcho() {
    // when
    Command report =
        runner.run(
            TestAssignments.of(
                "core.echo", "{\"a\":[1,2.50,\"x\",null,true],\"b\":{\"c\":1e3},\"d\":{}}"));

    // then
    assertEquals("{\"a\":[1,2.50,\"x\",null,true],\"b\":{\"c\":1E+3},\"d\":{}}", result(report));
  }

  @Test
  void shouldPassBytesBetweenTasks() {
    // given
    registry.add(
        new Fake(context -> TaskOutcome.completed(Map.of("out", context.bytes("in")))), "test");

    // when
    Command report = runner.run(TestAssignments.of("fake", "{\"in\":\"AP9/\"}"));

    // then
    assertEquals("{\"out\":\"AP9/\"}", result(report));
  }

  @Test
  void shouldFailWithTheGivenErrorWithCoreFail() {
    // when
    FailTask report =
        failure(
            TestAssignments.of(
                "core.fail", "{\"code\":\"c\",\"message\":\"m\",\"retryable\":false}"));

    // then
    assertEquals(new FailTask(TestAssignments.TASK, 1, "c", "m", false), report);
  }

  @Test
  void shouldSucceedAfterTheGivenAttemptWithCoreFail() {
    // given
    String input = "{\"until_attempt\":2}";

    // when
    Command second = runner.run(TestAssignments.of("core.fail", input, 2, Duration.ofMinutes(1)));
    Command third = runner.run(TestAssignments.of("core.fail", input, 3, Duration.ofMinutes(1)));

    // then
    assertInstanceOf(FailTask.class, second);
    assertEquals("{\"attempt\":3}", result(third));
  }

  @Test
  void shouldWaitForTheGivenTimeWithCoreSleep() {
    // when
    long start = System.nanoTime();
    Command report = runner.run(TestAssignments.of("core.sleep", "{\"duration\":\"20ms\"}"));

    // then
    assertInstanceOf(CompleteTask.class, report);
    assertTrue(System.nanoTime() - start >= 20_000_000);
  }

  @Test
  void shouldRefuseAnInvalidDuration() {
    // when
    FailTask report = failure(TestAssignments.of("core.sleep", "{\"duration\":\"soon\"}"));

    // then
    assertEquals("bad_input", report.code());
    assertFalse(report.retryable());
    assertEquals(
        List.of(TaskDuration.fault("soon")),
        plugin("core.sleep").validate(Map.of("duration", "soon")));
    assertEquals(List.of(), plugin("core.sleep").validate(Map.of("duration", "1m")));
    assertEquals(
        1, plugin("core.sleep").validate(Map.of("duration", new BigDecimal("1e19"))).size());
  }

  @Test
  void shouldReportAnInterruptAsTimeout() throws Exception {
    // given
    CompletableFuture<Command> report = new CompletableFuture<>();
    Thread thread =
        Thread.ofVirtual()
            .start(
                () ->
                    report.complete(
                        runner.run(TestAssignments.of("core.sleep", "{\"duration\":\"1h\"}"))));

    // when
    thread.interrupt();

    // then
    assertEquals("timeout", ((FailTask) report.get()).code());
  }

  @Test
  void shouldReportAnUnknownType() {
    // when
    FailTask report = failure(TestAssignments.of("no.such", "{}"));

    // then
    assertEquals("unknown_type", report.code());
    assertTrue(report.message().contains("'no.such'"));
  }

  @Test
  void shouldReportAnExceptionOfAPluginAsFailure() {
    // given
    registry.add(
        new Fake(
            context -> {
              throw new IllegalStateException("broken", new Error("port 81"));
            }),
        "test");

    // when
    FailTask report = failure(TestAssignments.of("fake", "{}"));

    // then
    assertEquals("plugin_error", report.code());
    assertTrue(report.message().endsWith("broken; caused by java.lang.Error: port 81"));
    assertTrue(report.retryable());
  }

  @Test
  void shouldKeepTheOutcomeIfThePluginCannotCleanUp() {
    // given
    registry.add(new Untidy(), "test");

    // when
    Command report = runner.run(TestAssignments.of("untidy", "{}"));

    // then
    assertInstanceOf(CompleteTask.class, report);
  }

  private record Untidy() implements TaskPlugin {
    @Override
    public String name() {
      return "untidy";
    }

    @Override
    public TaskOutcome execute(TaskContext context) {
      return TaskOutcome.completed();
    }

    @Override
    public void cleanup(TaskOutcome outcome) {
      throw new IllegalStateException("the file is gone");
    }
  }

  @Test
  void shouldRefuseAResultThatIsTooLong() {
    // given
    registry.add(new Fake(context -> TaskOutcome.completed(Map.of("x", "y".repeat(200)))), "test");

    // when
    FailTask report = failure(TestAssignments.of("fake", "{}"));

    // then
    assertEquals("result_too_large", report.code());
  }

  @Test
  void shouldPassTheContextOfTheAttempt() {
    // given
    AtomicReference<String> seen = new AtomicReference<>();
    registry.add(
        new Fake(
            context -> {
              seen.set(
                  context.stepId()
                      + context.attempt()
                      + context.idempotencyKey()
                      + context.input().get("a")
                      + context.taskId().equals(TestAssignments.TASK.toString())
                      + context.instanceId().endsWith("0")
                      + (context.deadline() != null));
              return TaskOutcome.completed();
            }),
        "test");

    // when
    runner.run(TestAssignments.of("fake", "{\"a\":7}"));

    // then
    assertEquals("step1key-17truetruetrue", seen.get());
  }

  @Test
  void shouldListAllTypes() {
    // then
    assertEquals(
        List.of(
            "core.echo",
            "core.fail",
            "core.noop",
            "core.sleep",
            "http.delete",
            "http.get",
            "http.head",
            "http.options",
            "http.patch",
            "http.post",
            "http.put",
            "http.request",
            "notify.webhook",
            "smtp.send"),
        registry.types());
  }

  private TaskPlugin plugin(String type) {
    return java.util.Objects.requireNonNull(registry.find(type));
  }

  private FailTask failure(io.distric.protocol.Assignment assignment) {
    return assertInstanceOf(FailTask.class, runner.run(assignment));
  }

  private static String result(Command report) {
    return new String(assertInstanceOf(CompleteTask.class, report).result(), UTF_8);
  }
}

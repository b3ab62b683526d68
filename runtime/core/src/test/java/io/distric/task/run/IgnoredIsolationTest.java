package io.distric.task.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.distric.command.Command;
import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.Isolation;
import io.distric.task.TestAssignments;
import io.distric.task.isolation.TaskIsolation;
import io.distric.tracing.Tracing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class IgnoredIsolationTest {

  private final TaskRunner runner =
      new TaskRunner(
          TaskRegistry.load(ConfigLoader.with(Map.of("execute.isolationRequired", "true"))),
          1 << 20,
          Tracing.OFF);

  @Test
  void shouldRunABuiltInTaskWithLimitsAndWarnOnce() {
    // given
    Logger logger = (Logger) LoggerFactory.getLogger(TaskIsolation.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);

    // when
    try {
      complete("core.noop", null);
      complete("core.echo", new Isolation(0, 0, true, false));
      complete("core.echo", Isolation.PROCESS);
    } finally {
      logger.detachAppender(lines);
    }

    // then
    assertEquals(
        List.of(
            "The task core.echo is built in, and ignores the options isolation and limits; write"
                + " isolation: \"jvm\" at the task"),
        lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList());
  }

  private void complete(String type, @Nullable Isolation limits) {
    Command report =
        runner.run(TestAssignments.of(type, "{}", 1, Duration.ofMinutes(1), null, limits));
    assertInstanceOf(Command.CompleteTask.class, report);
  }
}

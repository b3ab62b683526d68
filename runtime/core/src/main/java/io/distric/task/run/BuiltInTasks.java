package io.distric.task.run;

import io.distric.task.HideableTask;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.http.HttpTask;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The built-in tasks {@code core.*}. */
final class BuiltInTasks {

  static final List<TaskPlugin> ALL =
      List.of(
          new InlineTask("core.noop", _ -> TaskOutcome.completed()),
          new InlineTask("core.echo", context -> TaskOutcome.completed(context.input())),
          new InlineTask("core.fail", BuiltInTasks::fail),
          new Sleep());

  private BuiltInTasks() {}

  /** Returns the origins of the built-in types that no command can replace, by type. */
  static Map<String, String> reservedTypes() {
    return Stream.concat(
            ALL.stream().filter(it -> !(it instanceof HideableTask)).map(TaskPlugin::name),
            Stream.of(HttpTask.Kind.values())
                .filter(HttpTask.Kind::isReserved)
                .map(HttpTask.Kind::type))
        .collect(Collectors.toMap(type -> type, _ -> "DistriC"));
  }

  /** {@code core.sleep { duration: 2s }}: completes after the duration. */
  static final class Sleep implements TaskPlugin {
    @Override
    public String name() {
      return "core.sleep";
    }

    @Override
    public List<String> validate(Map<String, Object> constants) {
      Object given = constants.get("duration");
      return given == null || TaskDuration.parse(given).isPresent()
          ? List.of()
          : List.of(TaskDuration.fault(given));
    }

    @Override
    public TaskOutcome execute(TaskContext context) throws InterruptedException {
      Object given = context.input().get("duration");
      Duration duration = TaskDuration.parse(given).orElse(null);
      if (duration == null) {
        return TaskOutcome.rejected("bad_input", TaskDuration.fault(given));
      }
      Thread.sleep(duration);
      return TaskOutcome.completed();
    }
  }

  /**
   * {@code core.fail { code, message, retryable, until_attempt }}: fails, to test error handling.
   */
  private static TaskOutcome fail(TaskContext context) {
    Map<String, Object> input = context.input();
    if (input.get("until_attempt") instanceof BigDecimal last
        && BigDecimal.valueOf(context.attempt()).compareTo(last) > 0) {
      return TaskOutcome.completed(Map.of("attempt", context.attempt()));
    }
    String code = text(input.get("code"), "failed");
    String message = text(input.get("message"), "core.fail was asked to fail");
    boolean retryable = !Boolean.FALSE.equals(input.get("retryable"));
    return new TaskOutcome.Failed(code, message, retryable);
  }

  private static String text(@Nullable Object given, String otherwise) {
    return given instanceof String text ? text : otherwise;
  }
}

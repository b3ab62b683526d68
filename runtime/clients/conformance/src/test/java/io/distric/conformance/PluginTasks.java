package io.distric.conformance;

import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskLog;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.api.TaskSignature;
import io.distric.task.api.TaskSignature.Shape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The task types of the contract, as plugins for {@code distric worker}. */
public final class PluginTasks {

  private PluginTasks() {}

  /** A plugin that has the name of its class. */
  public interface Named extends TaskPlugin {
    @Override
    default String name() {
      return "conformance." + getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns its value. */
  public static final class Echo implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      return TaskOutcome.completed(Collections.singletonMap("value", task.input().get("value")));
    }
  }

  /** Returns its context. */
  public static final class Context implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      return TaskOutcome.completed(
          Map.of(
              "attempt", task.attempt(),
              "idempotency_key", task.idempotencyKey(),
              "instance_id", task.instanceId(),
              "task_id", task.taskId(),
              "step", task.stepId(),
              "millis_left", Duration.between(Instant.now(), task.deadline()).toMillis(),
              "traceparent", task.traceparent().orElse(""),
              "tracestate", task.tracestate().orElse("")));
    }
  }

  /** Waits until its time has passed, or it is interrupted. */
  public static final class Wait implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) throws InterruptedException {
      mark(task, "started");
      task.log().info("waiting");
      try {
        boolean _ = new CountDownLatch(1).await(number(task, "millis"), TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        mark(task, "cancelled");
        throw e;
      }
      return finish(task);
    }
  }

  /** Waits, and ignores interrupts. */
  public static final class Stubborn implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      task.log().info("started");
      if (task.input().containsKey("file")) {
        mark(task, "started");
      }
      return new CompletableFuture<TaskOutcome>()
          .completeOnTimeout(TaskOutcome.completed(), number(task, "millis"), TimeUnit.MILLISECONDS)
          .join();
    }
  }

  /** Logs numbered lines, and then waits. */
  public static final class Chatter implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) throws InterruptedException {
      String suffix = task.input().containsKey("text") ? " " + text(task, "text") : "";
      for (int i = 1; i <= number(task, "lines"); i++) {
        task.log().info("line " + i + suffix);
      }
      boolean _ = new CountDownLatch(1).await(number(task, "millis"), TimeUnit.MILLISECONDS);
      return TaskOutcome.completed(Map.of());
    }
  }

  /** Ends the process. */
  public static final class Crash implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      Runtime.getRuntime().halt(9);
      return TaskOutcome.completed();
    }
  }

  /** Has one more parameter in its second version. */
  public static final class Versioned implements Named {
    private final boolean second = "2".equals(System.getenv("CONFORMANCE_VERSION"));

    @Override
    public Optional<TaskSignature> signature() {
      TaskSignature first = TaskSignature.of("Returns its version.").required("to", Shape.TEXT);
      return Optional.of(second ? first.required("lang", Shape.TEXT) : first);
    }

    @Override
    public TaskOutcome execute(TaskContext task) {
      return TaskOutcome.completed(Map.of("version", second ? 2 : 1));
    }
  }

  /** Keeps a processor busy, and ignores interrupts. */
  public static final class Compute implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      mark(task, "started");
      long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(number(task, "millis"));
      while (System.nanoTime() - end < 0) {
        Thread.onSpinWait();
      }
      return finish(task);
    }
  }

  /** Fails with the given error. */
  public static final class Fail implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      boolean retryable = (Boolean) task.input().get("retryable");
      return new TaskOutcome.Failed(text(task, "code"), text(task, "message"), retryable);
    }
  }

  /** Throws an exception. */
  public static final class Throw implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      throw new IllegalStateException(text(task, "message"));
    }
  }

  /** Returns a long text. */
  public static final class Large implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      return TaskOutcome.completed(Map.of("value", "x".repeat(number(task, "length"))));
    }
  }

  /** Returns a value that JSON does not have. */
  public static final class Unusual implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      List<Object> cycle = new ArrayList<>();
      cycle.add(cycle);
      Object odd =
          switch (text(task, "kind")) {
            case "nan" -> Double.NaN;
            case "cycle" -> cycle;
            case "bytes" -> new byte[] {(byte) 0xff, (byte) 0xfe};
            case "date" -> Instant.parse("2020-01-02T03:04:05Z");
            default -> (Runnable) () -> {};
          };
      return TaskOutcome.completed(Map.of("odd", odd));
    }
  }

  /** Logs numbered lines. */
  public static final class Log implements Named {
    @Override
    public TaskOutcome execute(TaskContext task) {
      String text = text(task, "text");
      TaskLog.Level[] levels = TaskLog.Level.values();
      for (int i = 0; i < number(task, "count"); i++) {
        task.log().write(levels[i % levels.length], i + " " + text);
      }
      String reversed = new StringBuilder(text).reverse().toString();
      return TaskOutcome.completed(Map.of("text", text, "reversed", reversed));
    }
  }

  /** Declares its parameters. A plugin checks its input itself. */
  public static final class Typed implements Named {
    @Override
    public Optional<TaskSignature> signature() {
      return Optional.of(
          TaskSignature.of("Has a parameter of each shape.")
              .required("text", Shape.TEXT)
              .required("number", Shape.NUMBER)
              .required("flag", Shape.BOOLEAN)
              .required("items", Shape.LIST)
              .required("fields", Shape.MAP)
              .optional("note", Shape.TEXT));
    }

    @Override
    public TaskOutcome execute(TaskContext task) {
      return task.input().get("flag") instanceof Boolean
          ? TaskOutcome.completed(Map.of())
          : TaskOutcome.rejected("bad_input", "flag must be true or false");
    }
  }

  private static String text(TaskContext task, String name) {
    return (String) task.input().get(name);
  }

  private static int number(TaskContext task, String name) {
    return ((Number) task.input().get(name)).intValue();
  }

  private static TaskOutcome finish(TaskContext task) {
    mark(task, "finished");
    return TaskOutcome.completed(Map.of("attempt", task.attempt()));
  }

  private static void mark(TaskContext task, String event) {
    try {
      Files.writeString(
          Path.of(text(task, "file")),
          event + " " + task.attempt() + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

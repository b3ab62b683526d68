package io.distric.task;

import io.distric.security.HostAuthorities;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskLog;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.api.TaskSignature;
import io.distric.task.host.CallReplies;
import io.distric.task.host.HostedTasks;
import io.distric.task.host.TaskCall;
import io.distric.task.host.TaskHost;
import io.distric.task.host.TaskReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.TreeMap;

/**
 * A program that runs the task plugins of a JAR file for a node. Arguments: the file, and the
 * maximum size of a result. Uses few classes, so that the process starts quickly.
 */
public final class JarHost implements HostedTasks {

  /** The levels of log lines by their numbers in {@code distric_task.h}. */
  public static final List<TaskLog.Level> LEVELS =
      List.of(TaskLog.Level.DEBUG, TaskLog.Level.INFO, TaskLog.Level.WARN, TaskLog.Level.ERROR);

  private final Map<String, TaskPlugin> plugins = new TreeMap<>();
  private final int resultBytesMax;

  private JarHost(String jar, int resultBytesMax) throws IOException {
    this.resultBytesMax = resultBytesMax;
    try {
      for (TaskPlugin plugin : PluginFiles.services(Path.of(jar), TaskPlugin.class)) {
        plugins.put(plugin.name(), plugin);
      }
    } catch (ServiceConfigurationError | LinkageError | RuntimeException e) {
      throw new IOException(PluginFiles.reason(e).toString(), e);
    }
    if (plugins.isEmpty()) {
      throw new IOException(PluginFiles.NO_TASKS);
    }
  }

  /** Runs the program. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    HostAuthorities.install();
    TaskHost.run(() -> new JarHost(arguments[0], Integer.parseInt(arguments[1])));
  }

  @Override
  public List<String> types() {
    return List.copyOf(plugins.keySet());
  }

  @Override
  public void stop() {
    // The interrupt of the thread is enough.
  }

  @Override
  public TaskReply call(TaskCall call, CallReplies lines) {
    TaskPlugin plugin = plugins.get(call.type());
    if (plugin == null) {
      return failed("unknown_type", "the file has no task '" + call.type() + "'", false);
    }
    if (call.kind() == TaskCall.Kind.DESCRIBE) {
      return describe(plugin);
    }
    TaskLog log = (level, text) -> lines.log(LEVELS.indexOf(level), String.valueOf(text));
    try {
      Map<String, Object> input = PlainJson.readObject(call.json());
      return call.kind() == TaskCall.Kind.VALIDATE
          ? faults(plugin.validate(input))
          : execute(plugin, context(call, input, log));
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      log(e);
      log.error(call.type() + " threw an exception", e);
      return call.kind() == TaskCall.Kind.VALIDATE
          ? faults(List.of("its method validate threw " + Causes.summary(e)))
          : failed("plugin_error", call.type() + " threw " + Causes.summary(e), true);
    }
  }

  private static TaskReply describe(TaskPlugin plugin) {
    try {
      Optional<TaskSignature> signature = plugin.signature();
      byte[] bytes = signature.isPresent() ? HostedSignature.write(signature.get()) : new byte[0];
      return new TaskReply(TaskReply.Kind.RETURNED, 0, bytes);
    } catch (IOException | RuntimeException | LinkageError e) {
      return TaskReply.of(TaskReply.Kind.UNUSABLE, "threw " + e);
    }
  }

  private static TaskReply faults(List<String> faults) {
    return new TaskReply(TaskReply.Kind.RETURNED, 0, PlainJson.write(faults));
  }

  private TaskReply execute(TaskPlugin plugin, TaskContext context) throws Exception {
    TaskOutcome outcome = plugin.execute(context);
    TaskReply reply =
        switch (outcome) {
          case null -> unusable(plugin, UnusableResult.NULL);
          case TaskOutcome.Completed completed -> completed(plugin, completed.output());
          case TaskOutcome.Failed(String code, String message, boolean retryable) ->
              failed(code, message, retryable);
        };
    try {
      plugin.cleanup(outcome);
    } catch (RuntimeException e) {
      // The task has ended, and must not run again because of its cleanup.
      log(e);
    }
    return reply;
  }

  /** Prints the error. The node logs it. */
  private static void log(Throwable e) {
    e.printStackTrace();
  }

  private TaskReply completed(TaskPlugin plugin, Map<String, ?> output) {
    byte[] json;
    try {
      json = PlainJson.write(output);
    } catch (RuntimeException | StackOverflowError e) {
      return unusable(plugin, UnusableResult.of(e));
    }
    return json.length > resultBytesMax
        ? TaskReply.of(TaskReply.Kind.TOO_LARGE, Integer.toString(json.length))
        : new TaskReply(TaskReply.Kind.RETURNED, TaskReply.COMPLETED, json);
  }

  private static TaskReply unusable(TaskPlugin plugin, String predicate) {
    return failed("effect_unknown", plugin.name() + ' ' + predicate, false);
  }

  private static TaskReply failed(String code, String message, boolean retryable) {
    return new TaskReply(
        TaskReply.Kind.RETURNED,
        retryable ? TaskReply.FAILED : TaskReply.REJECTED,
        PlainJson.write(Map.of("code", code, "message", message)));
  }

  private Context context(TaskCall call, Map<String, Object> input, TaskLog log) {
    // IsolatedTask.execute creates this list.
    List<String> texts = call.texts();
    return new Context(
        texts.get(0),
        texts.get(1),
        texts.get(2),
        texts.get(3),
        Optional.of(texts.get(4)).filter(text -> !text.isEmpty()),
        Optional.of(texts.get(5)).filter(text -> !text.isEmpty()),
        call.attempt(),
        Instant.ofEpochMilli(call.deadline()),
        resultBytesMax,
        input,
        log);
  }

  /** The context of an attempt that another process describes. */
  private record Context(
      String instanceId,
      String taskId,
      String stepId,
      String idempotencyKey,
      Optional<String> traceparent,
      Optional<String> tracestate,
      int attempt,
      Instant deadline,
      int resultBytesMax,
      Map<String, Object> input,
      TaskLog log)
      implements TaskContext {}
}

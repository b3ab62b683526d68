package io.distric.task.isolation;

import io.distric.config.ExecuteConfig;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.ast.TaskError;
import io.distric.task.HostedSignature;
import io.distric.task.PlainJson;
import io.distric.task.UnusableResult;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskLog;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.api.TaskSignature;
import io.distric.task.host.TaskCall;
import io.distric.task.host.TaskReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A task type of a plugin that runs in processes of its own. */
public final class IsolatedTask implements TaskPlugin {

  /** Maximum time to check parameters. The start of a process alone can take seconds. */
  private static final Duration VALIDATE_MAX = Duration.ofSeconds(30);

  private static final String TRUST =
      "; the task is isolated. If it needs files, set execute.isolatedJars to false, with which all"
          + " jars can read the keys and data of this node";

  private final String type;
  private final TaskProcesses processes;
  private final ExecuteConfig config;
  private final Isolation isolation;

  IsolatedTask(String type, TaskProcesses processes, ExecuteConfig config, Isolation isolation) {
    this.type = type;
    this.processes = processes;
    this.config = config;
    this.isolation = isolation;
  }

  /** Returns the same task type with the limits of a task. */
  IsolatedTask with(Isolation limits) {
    return new IsolatedTask(type, processes, config, limits);
  }

  public int runningMax() {
    return config.isolatedTasks();
  }

  @Override
  public String name() {
    return type;
  }

  @Override
  public Optional<TaskSignature> signature() {
    long deadline = Instant.now().plus(VALIDATE_MAX).toEpochMilli();
    TaskCall call = TaskCall.of(TaskCall.Kind.DESCRIBE, type, deadline, new byte[0]);
    try {
      TaskReply reply = processes.call(call, VALIDATE_MAX, isolation, TaskLog.NONE);
      if (reply == null || reply.kind() != TaskReply.Kind.RETURNED) {
        throw new IOException(
            "its process " + (reply == null ? "does not answer" : reply.asText()));
      }
      return reply.text().length == 0
          ? Optional.empty()
          : Optional.of(HostedSignature.read(reply.text()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  @Override
  public List<String> validate(Map<String, Object> constants) {
    long deadline = Instant.now().plus(VALIDATE_MAX).toEpochMilli();
    TaskCall call = TaskCall.of(TaskCall.Kind.VALIDATE, type, deadline, PlainJson.write(constants));
    try {
      TaskReply reply = processes.call(call, VALIDATE_MAX, isolation, TaskLog.NONE);
      if (reply == null) {
        return List.of(
            "its function validate did not return within " + VALIDATE_MAX.toSeconds() + " s");
      }
      if (reply.kind() != TaskReply.Kind.RETURNED) {
        return List.of("cannot check the parameters, because its process " + reply.asText());
      }
      return reply.result() == 0
          ? faults(reply.text())
          : List.of("the parameters are invalid (validate returned " + reply.result() + ")");
    } catch (IOException e) {
      return List.of("cannot check the parameters: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of("the check of the parameters was interrupted");
    }
  }

  /** Reads the errors that a plugin in Java found. Functions in C return none. */
  private static List<String> faults(byte[] json) throws IOException {
    return json.length > 0 && PlainJson.readValue(json) instanceof List<?> faults
        ? faults.stream().map(String::valueOf).toList()
        : List.of();
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    List<String> texts =
        List.of(
            context.instanceId(),
            context.taskId(),
            context.stepId(),
            context.idempotencyKey(),
            context.traceparent().orElse(""),
            context.tracestate().orElse(""));
    TaskCall call =
        new TaskCall(
            TaskCall.Kind.EXECUTE,
            type,
            texts,
            context.attempt(),
            context.deadline().toEpochMilli(),
            PlainJson.write(context.input()));
    try {
      TaskReply reply =
          processes.call(
              call, Duration.between(Instant.now(), context.deadline()), isolation, context.log());
      return reply == null
          ? failed(TaskError.TIMEOUT, "exceeded its time limit, and its process was killed")
          : outcome(reply);
    } catch (IOException e) {
      return failed(TaskError.PLUGIN_ERROR, "could not be started: " + e.getMessage());
    }
  }

  private TaskOutcome outcome(TaskReply reply) {
    return switch (reply.kind()) {
      case RETURNED -> returned(reply);
      case TOO_LARGE ->
          TaskOutcome.rejected(
              TaskError.RESULT_TOO_LARGE.code(),
              "the result has %s bytes, but execute.resultBytesMax allows %d"
                  .formatted(reply.asText(), config.resultBytesMax()));
      // The task may have had its effect before the crash.
      case ENDED -> failed(TaskError.CONNECTION_LOST, reply.asText());
      case LOADED, UNUSABLE, LOGGED ->
          failed(TaskError.CONNECTION_LOST, "sent an unexpected response");
    };
  }

  private TaskOutcome returned(TaskReply reply) {
    Map<String, Object> output;
    try {
      output = output(reply.text());
    } catch (IOException e) {
      return reply.result() == TaskReply.COMPLETED
          ? TaskOutcome.rejected(TaskError.EFFECT_UNKNOWN.code(), type + ' ' + UnusableResult.of(e))
          : new TaskOutcome.Failed(
              TaskError.PLUGIN_ERROR.code(),
              type + " failed, and its output is invalid JSON: " + e.getMessage(),
              reply.result() != TaskReply.REJECTED);
    }
    if (reply.result() == TaskReply.COMPLETED) {
      return TaskOutcome.completed(output);
    }
    String code = output.get("code") instanceof String it ? it : TaskError.PLUGIN_ERROR.code();
    boolean mayLackRights =
        code.equals(TaskError.PLUGIN_ERROR.code())
            && processes.isJar()
            && config.isolatedJars().isDefault();
    return new TaskOutcome.Failed(
        code,
        output.get("message") instanceof String message
            ? message + (mayLackRights ? TRUST : "")
            : type + " returned " + reply.result(),
        reply.result() != TaskReply.REJECTED);
  }

  /** Unlike {@link PlainJson#readObject}, checks short texts and the text after the object. */
  private static Map<String, Object> output(byte[] json) throws IOException {
    if (json.length > 0 && !(PlainJson.readValue(json) instanceof Map)) {
      throw new IOException("expected a JSON object, such as {\"total\": 5}");
    }
    return PlainJson.readObject(json);
  }

  private TaskOutcome failed(TaskError error, String predicate) {
    return TaskOutcome.failed(error.code(), type + ' ' + predicate);
  }
}

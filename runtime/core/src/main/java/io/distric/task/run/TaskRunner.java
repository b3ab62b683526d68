package io.distric.task.run;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.command.TraceContext;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.expand.TaskSettings;
import io.distric.packages.PackageFaults;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences.TaskGuard;
import io.distric.secret.Mask;
import io.distric.task.Causes;
import io.distric.task.PlainJson;
import io.distric.task.UnusableResult;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskLog;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.distric.task.command.CommandAttempt;
import io.distric.task.command.CommandTask;
import io.distric.task.http.HttpAccess;
import io.distric.task.http.HttpAttempt;
import io.distric.task.http.HttpBody;
import io.distric.task.http.HttpCall;
import io.distric.task.http.HttpShortForm;
import io.distric.task.http.HttpTask;
import io.distric.tracing.LogIds;
import io.distric.tracing.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs task attempts on the current thread. Thread-safe. */
public final class TaskRunner {

  private static final Logger LOG = LoggerFactory.getLogger(TaskRunner.class);
  private static final byte[] NOTHING = {'{', '}'};

  /** Exact codes of SQL tasks that have had no effect, with the codes that results show. */
  private static final Map<String, String> ROLLED_BACK =
      Map.of("sql_timeout", "timeout", "sql_connection_lost", "connection_lost");

  private final TaskRegistry registry;
  private final int resultBytesMax;
  private final Tracing tracing;
  private final ResolvingRunner resolving;

  /**
   * Creates a runner.
   *
   * @param registry the task types
   * @param resultBytesMax maximum size of a result; with a larger one, the task fails
   * @param tracing creates the spans of the attempts
   */
  public TaskRunner(TaskRegistry registry, int resultBytesMax, Tracing tracing) {
    this.registry = registry;
    this.resolving = new ResolvingRunner(registry);
    this.resultBytesMax = resultBytesMax;
    this.tracing = tracing;
  }

  /** Returns the kind of thread on which a task type must run. */
  public TaskThread thread(String type) {
    return registry.thread(type);
  }

  /** Returns the kind of thread on which an attempt must run. Reading a secret can block. */
  public TaskThread thread(Assignment assignment) {
    TaskThread usual =
        registry.hasBegun(assignment) ? TaskThread.PLATFORM : thread(assignment.type());
    return usual == TaskThread.EVENT_LOOP && !assignment.references().isEmpty()
        ? TaskThread.VIRTUAL
        : usual;
  }

  /**
   * Sends the request of an HTTP attempt, without blocking. Returns null, and sends nothing, if the
   * attempt needs {@link #run} on a thread.
   */
  public @Nullable BegunAttempt begin(Assignment assignment, AttemptLog log) {
    TaskPlugin found = registry.find(assignment.type());
    TaskPlugin plugin = found instanceof HttpShortForm form ? form.task() : found;
    if (!(plugin instanceof HttpTask task)
        || assignment.trace() != null
        || !assignment.references().isEmpty()
        || assignment.input().length > HttpCall.QUICK_BYTES_MAX) {
      return null;
    }
    Context context = new Context(assignment, tracing, Span.getInvalid(), resultBytesMax, false);
    try {
      context.call = task.call(context);
    } catch (RuntimeException | StackOverflowError invalidInput) {
      return null;
    }
    HttpCall call = context.call;
    return new BegunAttempt(
        call.begin(), call::endsQuickly, () -> log.addTo(execute(task, context, log)));
  }

  /** Runs an attempt and returns its report. Never throws an exception. */
  public Command run(Assignment assignment) {
    return run(assignment, new AttemptLog());
  }

  /**
   * Runs an attempt and returns its report. Never throws an exception.
   *
   * @param log collects the lines of the task, which are also in the report
   */
  public Command run(Assignment assignment, AttemptLog log) {
    if (assignment.trace() == null) {
      return log.addTo(run(assignment, Span.getInvalid(), false, log));
    }
    Span span = tracing.start("run " + assignment.type(), SpanKind.INTERNAL, assignment.trace());
    span.setAttribute("distric.instance.id", assignment.instance().toString());
    span.setAttribute("distric.task.id", assignment.task().toString());
    span.setAttribute("distric.task.type", assignment.type());
    span.setAttribute("distric.task.step", assignment.step());
    span.setAttribute("distric.task.attempt", assignment.attempt());
    try (LogIds _ = LogIds.of(Tracing.reference(span))) {
      Command report = log.addTo(run(assignment, span, false, log));
      if (report instanceof Command.FailTask failed) {
        span.setAttribute("error.type", failed.exactCode());
        span.setStatus(StatusCode.ERROR, failed.message());
      }
      return report;
    } finally {
      span.end();
    }
  }

  /**
   * Sends an event to a webhook with the task {@code http.post}. The report is a completion only if
   * the receiver itself has answered with a status from 200 to 299.
   */
  public Command deliver(Assignment request) {
    return run(request, Span.getInvalid(), true, new AttemptLog());
  }

  private Command run(Assignment assignment, Span span, boolean event, AttemptLog log) {
    if (assignment.references().isEmpty() && (event || !resolving.mayHaveSealedLink(assignment))) {
      return execute(registry.find(assignment), assignment, span, event, HttpAccess.PLAIN, log);
    }
    try {
      AtomicBoolean resolved = new AtomicBoolean();
      Command report =
          resolving.run(
              assignment,
              (filled, access) -> {
                resolved.set(true);
                return execute(registry.find(filled), filled, span, event, access, log);
              });
      if (resolved.get() || !registry.hasBegun(assignment)) {
        return report;
      }
      // The command has got its secrets from an earlier process of the agent.
      TaskPlugin begun =
          registry.rootCommands().orElseThrow().continuationWithoutOutput(assignment.type());
      return execute(begun, assignment, span, event, HttpAccess.PLAIN, log);
    } catch (InterruptedException e) {
      return interrupted(assignment);
    } catch (RuntimeException | StackOverflowError e) {
      // The message of the exception can quote a secret.
      String message = "the secrets of the task cannot be used: " + e.getClass().getName();
      return failure(assignment, TaskError.EFFECT_UNKNOWN.code(), message);
    }
  }

  private Command execute(
      @Nullable TaskPlugin plugin,
      Assignment assignment,
      Span span,
      boolean event,
      HttpAccess access,
      AttemptLog log) {
    if (plugin == null) {
      return failure(
          assignment, "unknown_type", "this worker has no task '" + assignment.type() + "'");
    }
    Context context = new Context(assignment, tracing, span, resultBytesMax, event);
    context.access = access;
    return execute(plugin, context, log);
  }

  private Command execute(TaskPlugin plugin, Context context, AttemptLog log) {
    Assignment assignment = context.assignment;
    HttpAccess access = context.access;
    try {
      context.log = log;
      log.hide(access.mask());
      if (plugin instanceof CommandTask) {
        context.takeExitCodes();
      }
      TaskOutcome outcome = context.call == null ? plugin.execute(context) : context.call.run();
      Command report = report(assignment, outcome, context.retryAfter);
      if (report instanceof Command.FailTask failed) {
        report =
            (context.details.isEmpty() ? failed : failed.withDetails(context.details))
                .withDelivery(context.delivery);
      }
      cleanUp(plugin, outcome, access.mask());
      return report instanceof Command.FailTask failed
              && (context.effectPossible
                  || (plugin instanceof CommandTask && CommandTask.hasRun(failed.code())))
          ? afterEffect(failed)
          : report;
    } catch (InterruptedException e) {
      return interrupted(assignment);
    } catch (Throwable e) {
      // The plugin may have wrapped the InterruptedException.
      if (Thread.interrupted()) {
        return interrupted(assignment);
      }
      var _ = PackageFaults.note(e);
      LOG.warn(
          "An attempt of task {} failed, because the plugin for '{}' threw an exception",
          assignment.task(),
          assignment.type(),
          MaskedReports.of(e, access.mask()));
      log.error(assignment.type() + " threw an exception", e);
      return failure(assignment, "plugin_error", assignment.type() + " threw " + Causes.summary(e));
    }
  }

  /** Returns a failure that compensation undoes. Results show the same error code. */
  public static Command.FailTask afterEffect(Command.FailTask failed) {
    if (TaskError.leavesEffectUnknown(failed.exactCode())) {
      return failed;
    }
    return new Command.FailTask(
            failed.task(),
            failed.attempt(),
            failed.code(),
            TaskError.EFFECT_UNKNOWN.code(),
            failed.message(),
            failed.retryable(),
            failed.retryAfterMillis(),
            failed.details())
        .withDelivery(failed.delivery().isUnsent() ? Delivery.UNREPORTED : failed.delivery());
  }

  /** Ignores errors: the task has ended and must not run again because of its cleanup. */
  private static void cleanUp(TaskPlugin plugin, TaskOutcome outcome, Mask mask) {
    try {
      plugin.cleanup(outcome);
    } catch (Throwable e) {
      LOG.warn(
          "The method cleanup of the plugin for '{}' threw an exception; the result of the task is"
              + " kept",
          plugin.name(),
          MaskedReports.of(e, mask));
    }
  }

  private Command report(Assignment assignment, TaskOutcome outcome, Duration retryAfter) {
    return switch (outcome) {
      case null -> unusable(assignment, UnusableResult.NULL);
      case TaskOutcome.Completed completed -> completed(assignment, completed.output());
      case TaskOutcome.Failed(String code, String message, boolean retryable) ->
          failure(assignment, code, message, retryable, retryAfter);
    };
  }

  /** Returns the report of a task that has failed. The code decides whether it can be retried. */
  public Command.FailTask failure(Assignment assignment, String code, String message) {
    return failure(assignment, code, message, TaskError.isRetryable(code), Duration.ZERO);
  }

  private Command.FailTask failure(
      Assignment assignment, String code, String message, boolean retryable, Duration retryAfter) {
    // Results show a general code such as http_5xx, but retry.on can also select http_503.
    boolean http = registry.isHttp(assignment.type());
    boolean hasStatus = http && code.matches("http_[45][0-9][0-9]");
    return new Command.FailTask(
        assignment.task(),
        assignment.attempt(),
        http ? TaskError.general(code) : ROLLED_BACK.getOrDefault(code, code),
        code,
        message,
        retryable,
        retryAfter.toMillis(),
        hasStatus ? HttpBody.details(Integer.parseInt(code.substring("http_".length()))) : "");
  }

  private Command completed(Assignment assignment, Map<String, ?> output) {
    byte[] result;
    try {
      result = output.isEmpty() ? NOTHING : PlainJson.write(output);
    } catch (RuntimeException | StackOverflowError e) {
      return unusable(assignment, UnusableResult.of(e));
    }
    if (result.length > resultBytesMax) {
      return failure(
          assignment,
          TaskError.RESULT_TOO_LARGE.code(),
          "the result has %d bytes, but execute.resultBytesMax allows %d"
              .formatted(result.length, resultBytesMax));
    }
    return new Command.CompleteTask(assignment.task(), assignment.attempt(), result);
  }

  private Command unusable(Assignment assignment, String predicate) {
    return failure(
        assignment, TaskError.EFFECT_UNKNOWN.code(), assignment.type() + ' ' + predicate);
  }

  private Command interrupted(Assignment assignment) {
    return failure(
        assignment,
        TaskError.TIMEOUT.code(),
        "the attempt was interrupted, because its time limit was reached or it was cancelled");
  }

  /** The context of an attempt. Parses the input when the task reads it for the first time. */
  private static final class Context implements TaskContext, HttpAttempt, CommandAttempt {

    private final Assignment assignment;
    private final Tracing tracing;
    private final Span span;
    private final int resultBytesMax;
    private final boolean event;
    private HttpAccess access = HttpAccess.PLAIN;
    private TaskLog log = TaskLog.NONE;
    private @Nullable HttpCall call;
    private boolean effectPossible;
    private Delivery delivery = Delivery.UNREPORTED;
    private @Nullable List<?> exitCodes;
    private @Nullable Map<String, Object> input;
    private Duration retryAfter = Duration.ZERO;
    private String details = "";

    Context(Assignment assignment, Tracing tracing, Span span, int resultBytesMax, boolean event) {
      this.assignment = assignment;
      this.tracing = tracing;
      this.span = span;
      this.event = event;
      this.resultBytesMax = resultBytesMax;
    }

    /** The option {@code ok} travels in the input, but is no parameter of the command. */
    void takeExitCodes() {
      Map<String, Object> parameters = new LinkedHashMap<>(input());
      if (parameters.remove(TaskSettings.KEY) instanceof Map<?, ?> settings
          && settings.get(TaskSettings.OK) instanceof List<?> codes) {
        exitCodes = codes;
        input = parameters;
      }
    }

    @Override
    public boolean accepts(int exitCode) {
      return exitCodes != null
          && (exitCode == 0
              || exitCodes.stream()
                  .anyMatch(it -> it instanceof Number code && code.intValue() == exitCode));
    }

    @Override
    public void extendLog() {
      if (log instanceof AttemptLog kept) {
        kept.extend();
      }
    }

    @Override
    public String errors() {
      return log instanceof AttemptLog kept ? kept.text() : "";
    }

    @Override
    public @Nullable TaskGuard guard() {
      return assignment.references().guard();
    }

    @Override
    public HttpAccess access() {
      return access;
    }

    @Override
    public Span startCall(String name) {
      String parent = TraceContext.ofTasks(Tracing.reference(span), assignment.trace());
      return tracing.start(name, SpanKind.CLIENT, parent);
    }

    @Override
    public void retryAfter(Duration wait) {
      retryAfter = wait;
    }

    @Override
    public void details(String json) {
      details = json;
    }

    @Override
    public boolean deliversEvent() {
      return event;
    }

    @Override
    public void effectPossible() {
      effectPossible = true;
    }

    @Override
    public void reached(Delivery reached) {
      delivery = reached;
    }

    @Override
    public int resultBytesMax() {
      return resultBytesMax;
    }

    @Override
    public TaskLog log() {
      return log;
    }

    @Override
    public boolean atMostOnce() {
      return assignment.atMostOnce();
    }

    @Override
    public String taskId() {
      return assignment.task().toString();
    }

    @Override
    public String instanceId() {
      return assignment.instance().toString();
    }

    @Override
    public String stepId() {
      return assignment.step();
    }

    @Override
    public int attempt() {
      return assignment.attempt();
    }

    @Override
    public String idempotencyKey() {
      return assignment.idempotencyKey();
    }

    @Override
    public Optional<String> traceparent() {
      return Optional.ofNullable(Tracing.reference(span));
    }

    @Override
    public Optional<String> tracestate() {
      return Optional.of(TraceContext.state(assignment.trace())).filter(state -> !state.isEmpty());
    }

    @Override
    public Instant deadline() {
      return Instant.ofEpochMilli(assignment.deadline());
    }

    @Override
    public Map<String, Object> input() {
      Map<String, Object> read = input;
      if (read == null) {
        try {
          read = PlainJson.readObject(assignment.input());
        } catch (IOException e) {
          throw new IllegalStateException("the input of the task is not a JSON object", e);
        }
        input = read;
      }
      return read;
    }
  }
}

package io.distric.worker;

import com.google.protobuf.ByteString;
import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Failure;
import io.distric.grpc.v1.Guard;
import io.distric.grpc.v1.Report;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the code of one attempt, and turns each outcome into a report. Used by one thread at a time.
 */
final class Execution {

  private static final System.Logger LOG = System.getLogger(Worker.class.getName());
  private static final int DETAILS_BYTES_MAX = 64 << 10;
  private static final int CAUSES_MAX = 8;

  private final Attempt attempt;
  private final Assignment assignment;
  private final int resultBytesMax;
  private final Settings settings;
  private final Consumer<Report> receiver;
  private Mask mask = Mask.NONE;

  Execution(Attempt attempt, Settings settings, int resultBytesMax, Consumer<Report> receiver) {
    this.attempt = attempt;
    this.assignment = attempt.assignment();
    this.settings = settings;
    this.resultBytesMax = resultBytesMax;
    this.receiver = receiver;
  }

  /** Reads the input on this thread, and calls the task on the executor. */
  void start(Offer<?> offer, Executor executor) {
    try {
      JsonMap input = input(settings.secrets());
      executor.execute(() -> run(offer, input));
    } catch (Throwable e) {
      end(null, e);
    }
  }

  private void run(Offer<?> offer, JsonMap input) {
    attempt.runsOn(offer.blocks() ? Thread.currentThread() : null);
    try {
      if (attempt.isCancelled()) {
        receiver.accept(attempt.released("the attempt was cancelled before it started"));
      } else {
        end(offer.run(input, attempt), null);
      }
    } catch (Throwable e) {
      end(null, e);
    } finally {
      attempt.runsOn(null);
    }
  }

  private void end(@Nullable Object result, @Nullable Throwable failure) {
    if (result instanceof CompletionStage<?> stage) {
      var unused = stage.whenComplete((value, error) -> end(value, cause(error)));
      return;
    }
    Report report;
    try {
      report = outcome(result, failure);
    } catch (Throwable e) {
      report = attempt.failed("plugin_error", "the error of the task cannot be described", true);
    }
    receiver.accept(report);
  }

  private static @Nullable Throwable cause(@Nullable Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  private Report outcome(@Nullable Object result, @Nullable Throwable failure) {
    if (failure != null && settings.host().isCausedByStop(failure)) {
      attempt.log().warn("the task failed while its application stopped: " + failure);
      return attempt.handedBack("the worker stops");
    }
    if (failure != null) {
      return thrown(failure);
    }
    try {
      return completed(result);
    } catch (Throwable e) {
      return thrown(e);
    }
  }

  private JsonMap input(Secrets secrets) {
    JsonMap input = Json.parseObject(assignment.getInput().toStringUtf8());
    if (assignment.getSecretsCount() == 0) {
      return input;
    }
    Map<String, String> values = secrets.read(assignment.getSecretsList());
    mask = new Mask(values.values());
    attempt.log().hide(mask);
    return Secrets.fill(input, assignment.getSecretsList(), values);
  }

  private Report completed(@Nullable Object result) {
    ByteString json;
    try {
      String plain = result == null ? "{}" : Json.write(result);
      String masked = mask.inJson(plain);
      if (!masked.equals(plain)) {
        requireUnread(Json.parse(plain));
      }
      json = ByteString.copyFromUtf8(masked);
      if (json.size() <= resultBytesMax) {
        // The writer does not check Json.raw and unknown subclasses of Number.
        var unused = Json.parse(json.toStringUtf8());
      }
    } catch (IllegalArgumentException e) {
      throw new TaskException(
          "effect_unknown",
          "the result of %s is not JSON: %s".formatted(assignment.getType(), e.getMessage()));
    }
    if (json.size() > resultBytesMax) {
      throw new TaskException(
          "result_too_large",
          "the result has %d bytes, but the coordinators accept at most %d"
              .formatted(json.size(), resultBytesMax));
    }
    return attempt.completed(json);
  }

  /** Fails the attempt if the mask changes a part of the result that the workflow reads. */
  private void requireUnread(@Nullable Object result) {
    for (Guard.Read read : assignment.getGuard().getReadsList()) {
      if (mask.changes(result, read.getPathList(), read.getByStep())) {
        throw new TaskException(
            "effect_unknown",
            ("the task has run, but %s contains one of its secrets, and the workflow would go on"
                    + " with *** in its place. Read only fields without the secret")
                .formatted(read.getPathList().stream().reduce("result", (a, b) -> a + "." + b)));
      }
    }
  }

  private Report failed(TaskException failure) {
    ByteString details = ByteString.copyFromUtf8(mask.inJson(failure.details().toString()));
    boolean hasDetails = !failure.details().isEmpty() && details.size() <= DETAILS_BYTES_MAX;
    return attempt.failed(
        Failure.newBuilder()
            .setCode(mask.inMessage(failure.code()))
            .setMessage(AttemptLog.cut(mask.inMessage(failure.getMessage())))
            .setRetryable(failure.isRetryable())
            .setRetryAfterMillis(TimeUnit.MILLISECONDS.convert(failure.retryAfter()))
            .setDetailsBytes(hasDetails ? details : ByteString.EMPTY));
  }

  private Report thrown(Throwable thrown) {
    if (thrown instanceof TaskException known) {
      if (known.getCause() != null) {
        logStack(known.getCause());
      }
      return failed(known);
    }
    if (!attempt.isCancelled()) {
      String text = logStack(thrown);
      LOG.log(
          System.Logger.Level.WARNING,
          "Task %s of type '%s' threw %s".formatted(attempt.taskId(), assignment.getType(), text));
    }
    return failed(
        new TaskException("plugin_error", assignment.getType() + " threw " + summary(thrown))
            .retryable());
  }

  private String logStack(Throwable thrown) {
    StringWriter stack = new StringWriter();
    thrown.printStackTrace(new PrintWriter(stack));
    String text = AttemptLog.cut(mask.inMessage(stack.toString().strip()));
    attempt.log().error(text);
    return text;
  }

  /** Names an exception and its causes, except those that an outer one quotes. */
  private static String summary(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(CAUSES_MAX)
        .map(Throwable::toString)
        .reduce((text, cause) -> text.contains(cause) ? text : text + "; caused by " + cause)
        .orElseThrow();
  }
}

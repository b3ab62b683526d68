package io.distric.vertx;

import static io.vertx.core.Future.succeededFuture;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.distric.worker.Context;
import io.distric.worker.TaskException;
import io.vertx.core.Future;
import io.vertx.core.Timer;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The program that the conformance suite tests. Its README describes the task types. */
public final class ConformanceVerticle extends TaskVerticle {

  private static final List<Level> LEVELS =
      List.of(Level.DEBUG, Level.INFO, Level.WARNING, Level.ERROR);

  record Echo(Object value) {}

  record Nothing() {}

  record Timed(String file, long millis) {}

  record Stubborn(Optional<String> file, long millis) {}

  record Chatter(int lines, long millis, Optional<String> text) {}

  record FirstVersion(String to) {}

  record SecondVersion(String to, String lang) {}

  record Fail(String code, String message, boolean retryable) {}

  record Throw(String message) {}

  record Large(int length) {}

  record Unusual(String kind) {}

  record Lines(String text, int count) {}

  record Typed(
      String text,
      double number,
      boolean flag,
      JsonArray items,
      JsonObject fields,
      Optional<String> note) {}

  ConformanceVerticle() {}

  public static void main(String[] arguments) {
    Vertx vertx = Vertx.vertx().exceptionHandler(ConformanceVerticle::abort);
    Runnable close =
        () -> {
          vertx.close().await();
          Runtime.getRuntime().halt(0);
        };
    Runtime.getRuntime().addShutdownHook(new Thread(close));
    vertx.deployVerticle(new ConformanceVerticle()).onFailure(ConformanceVerticle::abort);
  }

  private static void abort(Throwable failure) {
    System.err.println(failure.getMessage());
    Runtime.getRuntime().halt(1);
  }

  @Override
  public Future<?> start() {
    if ("2".equals(System.getenv("CONFORMANCE_VERSION"))) {
      task("conformance.versioned", SecondVersion.class, (_, _) -> succeededFuture(version(2)));
    } else {
      task("conformance.versioned", FirstVersion.class, (_, _) -> succeededFuture(version(1)));
    }
    task("conformance.echo", Echo.class, (input, _) -> succeededFuture(input));
    task("conformance.context", Nothing.class, (_, task) -> succeededFuture(describe(task)));
    task("conformance.wait", Timed.class, this::pause);
    task("conformance.stubborn", Stubborn.class, this::persist);
    task("conformance.chatter", Chatter.class, this::chatter);
    task("conformance.crash", Nothing.class, (_, _) -> succeededFuture(crash()));
    // This blocks the event loop on purpose: the heartbeats must go on.
    task(
        "conformance.compute", Timed.class, (input, task) -> succeededFuture(compute(input, task)));
    task("conformance.fail", Fail.class, (input, _) -> fail(input));
    task(
        "conformance.throw",
        Throw.class,
        (input, _) -> {
          throw new IOException(input.message());
        });
    task(
        "conformance.large",
        Large.class,
        (input, _) -> succeededFuture(new Echo("x".repeat(input.length()))));
    task(
        "conformance.unusual",
        Unusual.class,
        (input, _) -> succeededFuture(JsonObject.of("odd", odd(input.kind()))));
    task("conformance.log", Lines.class, (input, task) -> succeededFuture(log(input, task)));
    task("conformance.typed", Typed.class, (_, _) -> succeededFuture());
    return succeededFuture();
  }

  private static Object version(int number) {
    return JsonObject.of("version", number);
  }

  private static Object describe(Context context) {
    return JsonObject.of(
        "attempt", context.attempt(),
        "idempotency_key", context.idempotencyKey(),
        "instance_id", context.instanceId(),
        "task_id", context.taskId(),
        "step", context.step(),
        "millis_left", context.timeLeft().toMillis(),
        "traceparent", context.traceparent().orElse(""),
        "tracestate", context.tracestate().orElse(""));
  }

  private Future<?> pause(Timed input, Context task) {
    task.log().info("waiting");
    return markLater(input, "started", task)
        .compose(_ -> waitUnlessCancelled(input.millis(), task))
        .eventually(() -> markLater(input, task.isCancelled() ? "cancelled" : "finished", task))
        .map(JsonObject.of("attempt", task.attempt()));
  }

  private Future<?> persist(Stubborn input, Context task) {
    task.log().info("started");
    return input
        .file()
        .map(file -> markLater(new Timed(file, 0), "started", task))
        .orElse(succeededFuture())
        .compose(_ -> vertx.timer(Math.max(1, input.millis())));
  }

  private Future<?> chatter(Chatter input, Context task) {
    for (int i = 1; i <= input.lines(); i++) {
      task.log().info("line " + i + input.text().map(text -> " " + text).orElse(""));
    }
    return waitUnlessCancelled(input.millis(), task);
  }

  private Future<Void> waitUnlessCancelled(long millis, Context task) {
    Timer timer = vertx.timer(Math.max(1, millis));
    task.onCancel(timer::cancel);
    return timer;
  }

  private Future<Void> markLater(Timed input, String word, Context task) {
    return vertx.executeBlocking(
        () -> {
          mark(input, word, task);
          return null;
        });
  }

  private static Object crash() {
    Runtime.getRuntime().halt(9);
    return JsonObject.of();
  }

  private static Object compute(Timed input, Context context) throws IOException {
    mark(input, "started", context);
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(input.millis());
    while (System.nanoTime() - end < 0) {
      Thread.onSpinWait();
    }
    mark(input, "finished", context);
    return JsonObject.of("attempt", context.attempt());
  }

  private static void mark(Timed input, String word, Context context) throws IOException {
    Files.writeString(Path.of(input.file()), word + " " + context.attempt() + "\n", CREATE, APPEND);
  }

  private static Future<?> fail(Fail input) {
    TaskException failure = new TaskException(input.code(), input.message());
    return Future.failedFuture(input.retryable() ? failure.retryable() : failure);
  }

  private static Object odd(String kind) {
    List<Object> cycle = new ArrayList<>();
    cycle.add(List.of(cycle));
    return switch (kind) {
      case "nan" -> Double.NaN;
      case "cycle" -> cycle;
      case "function" -> (Runnable) () -> {};
      case "bytes" -> new byte[] {-1, -2};
      default -> Instant.parse("2020-01-02T03:04:05Z");
    };
  }

  private static Object log(Lines input, Context context) {
    for (int i = 0; i < input.count(); i++) {
      context.log().add(LEVELS.get(i % LEVELS.size()), i + " " + input.text());
    }
    return JsonObject.of(
        "text", input.text(), "reversed", new StringBuilder(input.text()).reverse());
  }
}

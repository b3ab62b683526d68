package io.distric.worker;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.distric.client.json.JsonMap;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The program that the conformance suite tests. Its README describes the task types. */
public final class ConformanceWorker {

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
      List<Object> items,
      JsonMap fields,
      Optional<String> note) {}

  private ConformanceWorker() {}

  public static void main(String[] arguments) {
    offer(Worker.fromEnvironment()).run();
  }

  static Worker offer(Worker worker) {
    if ("2".equals(System.getenv("CONFORMANCE_VERSION"))) {
      worker.task("conformance.versioned", SecondVersion.class, (input, context) -> version(2));
    } else {
      worker.task("conformance.versioned", FirstVersion.class, (input, context) -> version(1));
    }
    return worker
        .task("conformance.echo", Echo.class, (input, context) -> input)
        .task("conformance.context", Nothing.class, (input, context) -> describe(context))
        .task("conformance.wait", Timed.class, ConformanceWorker::pause)
        .task("conformance.stubborn", Stubborn.class, ConformanceWorker::persist)
        .task("conformance.chatter", Chatter.class, ConformanceWorker::chatter)
        .task("conformance.crash", Nothing.class, (input, context) -> crash())
        .task("conformance.compute", Timed.class, ConformanceWorker::compute)
        .task("conformance.fail", Fail.class, (input, context) -> fail(input))
        .task(
            "conformance.throw",
            Throw.class,
            (input, context) -> {
              throw new IOException(input.message());
            })
        .task(
            "conformance.large",
            Large.class,
            (input, context) -> new Echo("x".repeat(input.length())))
        .task(
            "conformance.unusual",
            Unusual.class,
            (input, context) -> Map.of("odd", odd(input.kind())))
        .task("conformance.log", Lines.class, ConformanceWorker::log)
        .task("conformance.typed", Typed.class, (input, context) -> null);
  }

  private static Object version(int number) {
    return Map.of("version", number);
  }

  private static Object describe(Context context) {
    return Map.of(
        "attempt", context.attempt(),
        "idempotency_key", context.idempotencyKey(),
        "instance_id", context.instanceId(),
        "task_id", context.taskId(),
        "step", context.step(),
        "millis_left", context.timeLeft().toMillis(),
        "traceparent", context.traceparent().orElse(""),
        "tracestate", context.tracestate().orElse(""));
  }

  private static Object pause(Timed input, Context context) throws Exception {
    mark(input, "started", context);
    context.log().info("waiting");
    try {
      var _ = new CountDownLatch(1).await(input.millis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      mark(input, "cancelled", context);
      throw e;
    }
    mark(input, "finished", context);
    return Map.of("attempt", context.attempt());
  }

  private static Object persist(Stubborn input, Context context) throws IOException {
    context.log().info("started");
    if (input.file().isPresent()) {
      mark(new Timed(input.file().get(), input.millis()), "started", context);
    }
    // The method join ignores interrupts.
    return new CompletableFuture<>()
        .completeOnTimeout(Map.of(), input.millis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private static Object chatter(Chatter input, Context context) throws InterruptedException {
    for (int i = 1; i <= input.lines(); i++) {
      context.log().info("line " + i + input.text().map(text -> " " + text).orElse(""));
    }
    var _ = new CountDownLatch(1).await(input.millis(), TimeUnit.MILLISECONDS);
    return Map.of();
  }

  private static Object crash() {
    Runtime.getRuntime().halt(9);
    return Map.of();
  }

  private static Object compute(Timed input, Context context) throws IOException {
    mark(input, "started", context);
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(input.millis());
    while (System.nanoTime() - end < 0) {
      Thread.onSpinWait();
    }
    mark(input, "finished", context);
    return Map.of("attempt", context.attempt());
  }

  private static void mark(Timed input, String word, Context context) throws IOException {
    Files.writeString(Path.of(input.file()), word + " " + context.attempt() + "\n", CREATE, APPEND);
  }

  private static Object fail(Fail input) {
    TaskException failure = new TaskException(input.code(), input.message());
    throw input.retryable() ? failure.retryable() : failure;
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
    return Map.of("text", input.text(), "reversed", new StringBuilder(input.text()).reverse());
  }
}

package io.distric.worker;

import io.distric.client.Client;
import io.distric.client.RunOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The application in Java that {@code scripts/benchmarks/applications.py} describes and runs. */
public final class BenchmarkApplication {

  private static final Duration REPORT_INTERVAL = Duration.ofMillis(50);
  private static final Duration SLOW_INTERVAL = Duration.ofMillis(100);

  /** The input and the result of the workflow and of each task. */
  public record Value(String value) {}

  private final Client client = Client.fromEnvironment();
  private final AtomicLong started = new AtomicLong();
  private final AtomicLong completed = new AtomicLong();
  private volatile boolean flooding = true;

  private BenchmarkApplication() {}

  /** Takes {@code worker}, or {@code client CALLERS FILE}. */
  public static void main(String[] arguments) throws InterruptedException {
    if (arguments[0].equals("worker")) {
      Worker.fromEnvironment().task("bench.echo", Value.class, (value, context) -> value).run();
      return;
    }
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> {
          System.getLogger("benchmark").log(System.Logger.Level.ERROR, thread.getName(), failure);
          System.exit(1);
        });
    BenchmarkApplication application = new BenchmarkApplication();
    application.flood(Integer.parseInt(arguments[1]), Path.of(arguments[2]));
    application.callSlowly();
  }

  private void flood(int count, Path end) throws InterruptedException {
    List<Thread> callers = Stream.generate(() -> new Thread(this::call)).limit(count).toList();
    callers.forEach(Thread::start);
    while (!Files.exists(end)) {
      System.out.println("completed " + completed.get());
      LockSupport.parkNanos(REPORT_INTERVAL.toNanos());
    }
    flooding = false;
    for (Thread caller : callers) {
      caller.join();
    }
  }

  private void call() {
    while (flooding) {
      runWorkflow();
    }
  }

  private void callSlowly() {
    for (long due = System.nanoTime(); ; due += SLOW_INTERVAL.toNanos()) {
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      runWorkflow();
      System.out.println("millis " + (System.nanoTime() - due) / 1e6);
    }
  }

  private void runWorkflow() {
    Value input = new Value("w" + started.incrementAndGet());
    Value result =
        client
            .run("three", input, RunOptions.NONE.id(input.value()))
            .result(Value.class, Duration.ofMinutes(1));
    if (!input.equals(result)) {
      throw new IllegalStateException("expected the result " + input + ", but got " + result);
    }
    completed.incrementAndGet();
  }
}

package io.distric.worker;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks for the coordinators of a cluster. Thread-safe.
 *
 * <pre>{@code
 * record Order(long amount, String country) {}
 *
 * Worker worker = Worker.builder().coordinators("127.0.0.1:9090").build();
 * worker.task("shop.tax", Order.class, (order, context) -> Map.of("tax", order.amount() * 19 / 100));
 * worker.run();
 * }</pre>
 */
public final class Worker implements AutoCloseable {

  private final Settings settings;
  private final Map<String, Offer<?>> offers = new LinkedHashMap<>();
  private @Nullable Session session;
  private boolean stopped;

  Worker(Settings settings) {
    this.settings = settings;
  }

  /** Creates a worker with the settings in the variables of the process. */
  public static Worker fromEnvironment() {
    return builder().build();
  }

  /** Begins with the settings in the variables of the process. */
  public static WorkerBuilder builder() {
    return builder(System.getenv());
  }

  /** Begins with the settings in these variables, and ignores those of the process. */
  public static WorkerBuilder builder(Map<String, String> variables) {
    return new WorkerBuilder(variables);
  }

  /**
   * Offers a task type.
   *
   * @param type the name that workflows use, such as {@code shop.tax}
   * @param input a record whose components are the parameters. They are required, unless they are
   *     {@code Optional} or {@code Nullable}. {@link io.distric.client.json.JsonMap} accepts all
   *     parameters
   * @throws IllegalArgumentException if the type is offered twice, or JSON cannot fill the record
   */
  public <I> Worker task(String type, Class<I> input, TaskFunction<I> function) {
    return task(type, input, TaskOptions.NONE, function);
  }

  /** Offers a task type with its own settings. */
  public <I> Worker task(
      String type, Class<I> input, TaskOptions options, TaskFunction<I> function) {
    return offer(type, new Offer<>(new InputType<>(input), options, function, true));
  }

  /** Offers a task type that returns a stage, and needs no thread while it waits. */
  public <I> Worker asyncTask(String type, Class<I> input, AsyncTaskFunction<I> function) {
    return asyncTask(type, input, TaskOptions.NONE, function);
  }

  /** Offers an asynchronous task type with its own settings. */
  public <I> Worker asyncTask(
      String type, Class<I> input, TaskOptions options, AsyncTaskFunction<I> function) {
    TaskFunction<I> start =
        (parameters, context) ->
            Objects.requireNonNull(
                function.start(parameters, context),
                "the task returned null instead of a CompletionStage");
    return offer(type, new Offer<>(new InputType<>(input), options, start, false));
  }

  /** Returns the name under which the coordinators know the worker. */
  public String name() {
    return settings.name();
  }

  private synchronized Worker offer(String type, Offer<?> offer) {
    if (session != null) {
      throw new IllegalStateException(
          "offer the task type '" + type + "' before the worker starts");
    }
    if (!type.matches("\\S+")) {
      throw new IllegalArgumentException("'" + type + "' is not a task type such as shop.tax");
    }
    if (offers.putIfAbsent(type, offer) != null) {
      throw new IllegalArgumentException("the worker already offers the task type '" + type + "'");
    }
    return this;
  }

  /**
   * Runs tasks until the process gets SIGTERM or SIGINT, or another thread calls {@link #stop}.
   * Tasks then have the grace time to finish. A second signal ends the grace time.
   *
   * @throws WorkerException if the coordinators refuse the key or the certificate
   */
  public void run() {
    Session running = open();
    Signals signals = Signals.handle(running::signal);
    try {
      running.start();
      await(running);
    } finally {
      signals.restore();
    }
  }

  /**
   * Runs tasks in the background, for an application that handles signals itself and then calls
   * {@link #stop}. The threads of the worker do not keep the JVM alive.
   */
  public Worker start() {
    open().start();
    return this;
  }

  private synchronized Session open() {
    if (session != null || stopped) {
      throw new IllegalStateException("a worker can run only once; build a new one");
    }
    if (offers.isEmpty()) {
      throw new IllegalStateException("the worker has no task types; call task(...) first");
    }
    Session opened = new Session(settings, new LinkedHashMap<>(offers));
    session = opened;
    return opened;
  }

  /**
   * Takes no more tasks, waits for the running ones for at most the grace time, and gives the rest
   * back to the coordinators. Returns when the worker has stopped.
   *
   * @throws WorkerException if the worker has ended earlier because of an error
   */
  public void stop() {
    beginStop().ifPresent(Worker::await);
  }

  /** Does the same as {@link #stop}, but returns at once. The stage completes at the end. */
  public CompletionStage<Void> stopAsync() {
    return beginStop().map(Session::end).orElseGet(CompletableFuture::allOf);
  }

  private synchronized Optional<Session> beginStop() {
    stopped = true;
    if (session != null) {
      session.stop();
    }
    return Optional.ofNullable(session);
  }

  /** Does the same as {@link #stop}. */
  @Override
  public void close() {
    stop();
  }

  private static void await(Session running) {
    try {
      running.awaitEnd();
    } catch (CompletionException e) {
      Throwable cause = e.getCause();
      throw cause instanceof WorkerException known
          ? new WorkerException(String.valueOf(known.getMessage()), null)
          : new WorkerException("the worker has ended because of an internal error", cause);
    }
  }
}

package io.distric.verticle.route;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.verticle.http.HttpResponses;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs blocking reads on threads of their own, and limits how many run at once. Thread-safe. */
public final class BlockingReads {

  private final int inflightMax;

  /** The permits of each HTTP port, so that reads on one port do not delay operators on another. */
  private final Map<Integer, Semaphore> permits = new ConcurrentHashMap<>();

  // Platform threads, because virtual threads would have to wait while those of tasks compute.
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().name("distric-read-", 0).daemon().factory());

  private final ExecutorService queued =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("distric-read-queued").daemon().factory());

  public BlockingReads(int inflightMax) {
    this.inflightMax = inflightMax;
  }

  /**
   * Reads on another thread, then answers on the event loop of the request.
   *
   * @param call the request
   * @param read may block
   * @param answer sends the result
   */
  public <T> void run(Call call, Callable<T> read, Consumer<T> answer) {
    SocketAddress server = call.request().localAddress();
    Semaphore permit =
        permits.computeIfAbsent(
            server == null ? 0 : server.port(), port -> new Semaphore(inflightMax));
    if (!permit.tryAcquire()) {
      HttpResponses.problem(
          call.request(),
          ProblemCode.OVERLOADED.retry(
              "the node already reads data for as many requests as http.readsInflightMax allows;"
                  + " try again",
              1));
      return;
    }
    Context loop = Objects.requireNonNull(Vertx.currentContext(), "not on an event loop");
    threads.execute(
        () -> {
          try {
            read(call, loop, read, answer);
          } finally {
            permit.release();
          }
        });
  }

  /**
   * Like {@link #run}, but the reads wait for each other and are never refused. For requests that
   * were admitted earlier; the caller limits their number.
   */
  public <T> void queue(Call call, Callable<T> read, Consumer<T> answer) {
    Context loop = Objects.requireNonNull(Vertx.currentContext(), "not on an event loop");
    queued.execute(() -> read(call, loop, read, answer));
  }

  /** Does the same for a caller that answers by itself. The future completes on its event loop. */
  public <T> Future<T> queue(Callable<T> read) {
    Context loop = Objects.requireNonNull(Vertx.currentContext(), "not on an event loop");
    Promise<T> result = Promise.promise();
    queued.execute(
        () -> {
          try {
            T value = read.call();
            loop.runOnContext(_ -> result.complete(value));
          } catch (Exception | Error e) {
            loop.runOnContext(_ -> result.fail(e));
          }
        });
    return result.future();
  }

  /** Like {@link #run}, and sends the result as JSON with status 200. */
  public void json(Call call, Callable<JsonText> read) {
    run(call, read, body -> HttpResponses.json(call.request(), 200, body));
  }

  private static <T> void read(Call call, Context loop, Callable<T> read, Consumer<T> answer) {
    try {
      T result = read.call();
      loop.runOnContext(done -> RequestGate.handle(call, _ -> answer.accept(result)));
    } catch (Exception | Error e) {
      loop.runOnContext(done -> call.fail(e));
    }
  }
}
